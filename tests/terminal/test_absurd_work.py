"""Every command refuses absurd work with the exit code 2 before it simulates anything, and starts work that is only large."""

import json
import shlex
from io import StringIO

import pytest
from django.core.management import call_command

import distviz
from simulator.python_api import local_runner
from simulator.scenarios import local_limits, play
from simulator.terminal.command import CommandError
from tests.studies.pool_files import write_log
from tests.studies.questions import single

pytestmark = pytest.mark.slow

RATE, FLOOD = "arrivals.rate_per_s", "--set arrivals.rate_per_s=1e7"
MANY_SERVERS = "--set servers.0.count=1000 --set servers.0.slots=100"


class Started(BaseException):
    """Raised in place of the first simulation."""


@pytest.fixture(autouse=True)
def nothing_runs(monkeypatch):
    def start(*_arguments, **_named):
        raise Started

    monkeypatch.setattr(play, "prepare", start)
    monkeypatch.setattr(local_runner, "Pool", start)
    monkeypatch.setattr(local_limits, "_measure_memory_mb", lambda: 16_000)


@pytest.fixture
def call(tmp_path):
    (diagram := tmp_path / "diagram.json").write_text(json.dumps(single(200_000, duration_s=60)))
    return lambda line: call_command(*line.format(diagram=diagram).split(), stdout=StringIO(), stderr=StringIO())


@pytest.mark.parametrize(
    "line",
    [
        f"stress calm --tests none,slow {FLOOD}",
        "stress calm --load 1000 --fault-duration 3000",
        "stress {diagram} --seeds 100",
        f"fix calm {FLOOD}",
        f"simulate calm {FLOOD}",
        f"simulate calm --causes {FLOOD}",
        f"simulate calm --set duration_s=7e6 --set {RATE}=1000",
        f"simulate calm --set duration_s=9e4 --set {RATE}=2000",
        f"compare calm --vary {RATE}=10,1e7",
        f"experiment calm --vary {RATE}=10,1e6",
        f"experiment calm --vary {RATE}=140,150 --set duration_s=6e6 --seeds 1000",
        "ask {diagram} capacity --set duration_s=600",
        "hunt paxos-lost-disk --seeds 1000000000000",
        "hunt raft-lagging-follower --seeds 1000000 --set duration_s=86400",
    ],
)
def test_absurd_work_is_refused(call, line):
    with pytest.raises(CommandError, match=r"limit|capacity") as refusal:
        call(line)
    assert refusal.value.returncode == 2


@pytest.mark.parametrize(
    ("option", "code"),
    [("--set duration_s=1e12", 2), ("--set arrivals.rate_per_s=1e9", 2), ("--rate 1e9", 2), ("--set duration_s=-1", 1)],
)
def test_a_load_above_its_range_is_too_much_work_and_another_value_is_invalid(call, option, code):
    with pytest.raises(CommandError) as refusal:
        call(f"simulate one-slow-server {option}")
    assert refusal.value.returncode == code


@pytest.mark.parametrize("command", ["stress", "fix"])
def test_a_log_that_the_scenario_ignores_is_refused_with_options_that_replay_it(call, tmp_path, command):
    (log := tmp_path / "access.csv").write_bytes(write_log())
    with pytest.raises(CommandError) as refusal:
        call(f"{command} calm --recording {log}")
    assert refusal.value.returncode == 2
    options = shlex.split(str(refusal.value).partition(" or add ")[2].removesuffix("."))
    with pytest.raises(Started):
        call_command(command, "calm", "--recording", log, *options)


@pytest.mark.parametrize("load", [0.002, 1000])
def test_a_load_that_a_log_cannot_be_scaled_to_is_refused_by_its_flag(call, tmp_path, load):
    (log := tmp_path / "access.csv").write_bytes(write_log())
    with pytest.raises(CommandError, match=rf"^--load {load} ") as refusal:
        call(f"stress --recording {log} --load {load}")
    assert refusal.value.returncode == 2


@pytest.mark.parametrize(
    "line",
    [
        f"stress calm {MANY_SERVERS} --set {RATE}=7e5 --seeds 100",
        "stress calm --load 100",
        "simulate calm --set duration_s=7e6",
        f"simulate calm --set duration_s=9e4 --set {RATE}=2000 --set servers.0.queue_limit=10",
        f"simulate calm --set {RATE}=1e5",
        f"simulate calm --set {RATE}=1e5 --set duration_s=5000 --set servers.0.count=1 --set servers.0.slots=20 --set scaling.maximum=1000",
        f"experiment calm --vary {RATE}=140,150 --set duration_s=1e5 --seeds 1000",
        "ask {diagram} size api",
        "hunt raft-lagging-follower --seeds 1000000",
        "hunt paxos-lost-disk --seeds 1000000000000 --stop-at-first",
    ],
)
def test_large_work_starts(call, line):
    with pytest.raises(Started):
        call(line)


@pytest.mark.parametrize("compute", [distviz.simulate, distviz.stress, distviz.fix])
def test_python_raises_its_own_error(compute):
    with pytest.raises(distviz.DistvizError, match="50,000 times"):
        compute("calm", options={RATE: 1e7})


def test_running_out_of_memory_is_not_reported_as_a_failed_test(call, monkeypatch):
    def allocate(*_arguments):
        raise MemoryError

    monkeypatch.setattr(local_runner, "Pool", allocate)
    with pytest.raises(CommandError, match="memory") as refusal:
        call("stress calm")
    assert refusal.value.returncode == 2
