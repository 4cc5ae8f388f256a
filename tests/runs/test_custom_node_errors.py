"""A lease lock as a newcomer writes it: each broken rule is reported in one sentence, and once it is fixed a hunt finds its bug."""

import re

import pytest
from django.core.management import call_command

from simulator.engine.custom.node_warnings import NodeWarning
from simulator.runs.models import State
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.presentation import run_json
from simulator.runs.runs.worker import execute
from simulator.scenarios.document import parse
from simulator.studies.hunt import search
from simulator.terminal.command import CommandError
from tests.own_folder import opened

pytestmark = pytest.mark.slow

WITH_LIST = """\
from typing import Any, Literal, NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, quantity


class Config(ActorConfig):
    clients: int = quantity(3, N_("Clients"), ge=1, le=20)
    lease_ms: float = quantity(200.0, N_("Lease"), "ms", ge=1, le=10_000)
    work_ms: float = quantity(50.0, N_("Work"), "ms", ge=1, le=10_000)
    faulty: Literal["none", "no_fencing"] = quantity("none", N_("Bug to find"))


class Acquire(NamedTuple):
    pass


class Grant(NamedTuple):
    token: int


class Write(NamedTuple):
    token: int


class LockServer(Node):
    role = "lock"
    durable = ("token",)

    def begin(self) -> None:
        self.token = 0
        self.holder = None
        self.waiting = []

    def on_acquire(self, m: Acquire, src: str) -> None:
        if src not in self.waiting:
            self.waiting.append(src)
        self.grant()

    def grant(self) -> None:
        if self.holder is None and self.waiting:
            self.holder = self.waiting.pop(0)
            self.token += 1
            self.persist("token")
            self.send(self.holder, Grant(self.token))
            self.set_timer("lease", round(self.options.lease_ms * MS))

    def on_lease_timeout(self) -> None:
        self.holder = None
        self.grant()


class Client(Node):
    role = "client"

    def begin(self) -> None:
        self.state = "idle"
        self.token = 0

    def on_start(self) -> None:
        self.on_retry_timeout()

    def on_retry_timeout(self) -> None:
        self.state = "waiting"
        self.send(self.roster["lock"][0], Acquire())
        self.set_timer("retry", 500 * MS)

    def on_grant(self, m: Grant, src: str) -> None:
        self.state, self.token = "working", m.token
        self.set_timer("work", round(self.options.work_ms * MS))

    def on_work_timeout(self) -> None:
        self.send(self.roster["storage"][0], Write(self.token))
        self.on_retry_timeout()


class Storage(Node):
    role = "storage"
    durable = ("highest",)

    def begin(self) -> None:
        self.highest = 0

    def on_write(self, m: Write, src: str) -> None:
        if m.token < self.highest and not self.lacks("no_fencing"):
            return
        self.highest = m.token
        self.persist("highest")


@always(N_("Tokens of accepted writes never go down."), watch=("highest",))
def tokens_rise(world: Any) -> Breach | None:
    last, now = world.ghost.get("last", 0), world.disk("storage-0").get("highest", 0)
    world.ghost["last"] = now
    return Breach(N_("A write with token {now} came after {last}."), now=now, last=last) if 0 < now < last else None


@sometimes(N_("A second lease is granted."), watch=("token",))
def handed_on(world: Any) -> bool:
    return world.of("lock")[0].token > 1


@actors(title=N_("Lease lock"), summary=N_("A lock with leases and fencing tokens."), config=Config,
        roles={"lock": N_("Lock server"), "client": N_("Client"), "storage": N_("Storage")}, sources=("Gray, Cheriton 1989",),
        modelled=(), left_out=(N_("Renewal."),), messages=(Acquire, Grant, Write), timers=("lease", "retry", "work"),
        properties=(tokens_rise, handed_on), twins={"no_fencing": N_("The storage accepts any token.")})
def cast(config: Config) -> dict[str, type[Node]]:
    return {"lock-0": LockServer, "storage-0": Storage} | {f"client-{n}": Client for n in range(config.clients)}
"""
FIXED = (
    WITH_LIST.replace("self.waiting = []", "self.waiting = ()")
    .replace("self.waiting.append(src)", "self.waiting += (src,)")
    .replace("self.holder = self.waiting.pop(0)", "self.holder, self.waiting = self.waiting[0], self.waiting[1:]")
)
SCENARIO = {"format": "distviz-scenario/1", "system": "lease_lock", "title": "Lock", "duration_s": 10}
MISTAKES = {
    "timer": (
        FIXED.replace('"retry", "work")', '"retry")'),
        r"^lease_lock\.py, line \d+: The timer 'work' is not declared: add it to timers= in @actors\..* self\.set_timer\(.*$",
    ),
}
RISKY = {
    "list": (WITH_LIST, "LockServer.waiting was mutated in place: assign a new value to the field instead."),
    "name": (FIXED.replace("highest", "seen"), "Storage.seen is reserved by the engine: choose another name."),
}


@pytest.fixture
def own(tmp_path):
    with opened(tmp_path) as folder:
        yield folder


@pytest.mark.parametrize("command", ["simulate", "hunt"])
@pytest.mark.parametrize("mistake", MISTAKES)
def test_command_fails_with_one_line_error(own, mistake, command):
    source, said = MISTAKES[mistake]
    own.save("lease_lock.py", source)
    with pytest.raises(CommandError, match=said):
        call_command(command, "lease-lock", "--systems", str(own.path))


@pytest.mark.django_db
@pytest.mark.parametrize("mistake", MISTAKES)
def test_web_run_fails_with_same_error(own, who, mistake):
    source, said = MISTAKES[mistake]
    own.save("lease_lock.py", source)
    run = create_run(SCENARIO, who)
    execute(run.pk, "a task")
    run.refresh_from_db()
    assert run.state == State.FAILED
    assert re.search(said, run_json(run, who)["error"])


@pytest.mark.proof
@pytest.mark.parametrize("pattern", RISKY)
def test_hunt_finds_the_same_with_a_risky_pattern_and_warns_once(own, pattern):
    source, said = RISKY[pattern]
    with pytest.warns(NodeWarning) as warned:
        found = violations(own, source, "no_fencing", 6)
    assert [str(warning.message) for warning in warned] == [said]
    assert found == violations(own, FIXED, "no_fencing", 6) > 0


def violations(own, source, faulty, seeds, strategy="auto"):
    own.save("lease_lock.py", source)
    config = {"faulty": faulty, "nemesis": {"strategy": strategy}}
    return search.search(search.hunted(parse(SCENARIO | {"config": config})), range(1, seeds + 1))["violations"]


@pytest.mark.proof
def test_hunt_finds_missing_fencing_regardless_of_field_name(own):
    assert violations(own, FIXED, "no_fencing", 12) == violations(own, FIXED.replace("self.state", "self.doing"), "no_fencing", 12) > 0


@pytest.mark.proof
def test_hunt_finds_no_violation_with_fencing(own):
    assert violations(own, FIXED, "none", 12) == 0


@pytest.mark.soak
def test_hunt_finds_violations_in_a_third_of_seeds_only_without_fencing(own):
    assert 20 <= violations(own, FIXED, "no_fencing", 100, "uniform") <= 45
    assert violations(own, FIXED, "none", 100) == 0
