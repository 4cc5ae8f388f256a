"""What scripts written for Maelstrom read: results.edn, the history, the links and the closing line."""

import json
import re

import pytest

from simulator.engine.action import Action
from simulator.judges.consistency.reading import read
from simulator.judges.telling.jepsen import edn_lines
from simulator.maelstrom.config import WORKLOADS
from simulator.programs import store
from simulator.programs.jepsen_files.layout import flat, pretty, single_precision
from simulator.programs.jepsen_files.nemesis import nemesis_operations
from simulator.programs.jepsen_files.results import results_edn
from simulator.programs.replay import replay
from simulator.programs.runner import run_test
from tests.maelstrom.commands import maelstrom, saved
from tests.maelstrom.hosting import ECHO, program, replayed, trial

pytestmark = pytest.mark.slow

FLOOD = """
if kind in ("broadcast", "gossip"):
    seen.append(body["message"])
if kind == "broadcast":
    send("n1" if me == "n0" else "n0", {"type": "gossip", "message": body["message"]})
if kind != "gossip":
    reply(**({"messages": seen} if kind == "read" else {}))
"""
ONLY_ERRORS = "reply() if kind in ('init', 'topology') else reply(type='error', code=11)"
FLOODED = {"workload": "broadcast", "nodes": ("n0", "n1"), "deterministic": True, "time_limit_s": 1, "recovery_s": 1}
SHORT = ("-w", "echo", "--node-count", "1", "--time-limit", "0.2", "--rate", "50", "--deterministic", "--seed", "1", "--no-store")


def test_collections_break_beyond_column_70_and_ratios_have_single_precision():
    assert pretty({":a": (1, 2), ":b": [3]}, 52) == "{:a (1 2), :b [3]}"
    assert pretty({":a": (1, 2), ":b": [3]}, 53) == "{:a (1 2),\n" + " " * 54 + ":b [3]}"
    assert flat([*map(single_precision, (1020 / 183, 1406 / 183, 2, 0))]) == "[5.5737705 7.68306 2.0 0.0]"


def test_valid_broadcast_has_maelstroms_lines_and_links(tmp_path):
    run = replayed(program(tmp_path, FLOOD, "seen = []"), **FLOODED, network={"latency_ms": 100})
    folder = saved(tmp_path, run)
    text = (folder / "results.edn").read_text()
    assert " ".join(re.findall(r"(?m)^.:(\S+)", text)) == "perf timeline exceptions stats availability net workload valid?"
    ratio = re.fullmatch(r" +:msgs-per-op (.*)\},", text.splitlines()[29])[1]
    assert float(ratio) == pytest.approx(run.results["net"]["servers"]["msgs_per_op"]) and text.endswith("\n :valid? true}\n")
    assert re.findall(r":send-count (\d+)", text) == re.findall(r":recv-count (\d+)", text)
    worst = re.search(r":stable-latencies \{0 [^}]* 1 (\d+)\}", text)[1]
    assert 0 < int(worst) <= 101 and re.search(r":stable-latency (\d+)", text)[1] == worst
    assert (folder / "jepsen.log").read_text("utf-8").startswith(f"{text}\n\nEverything looks good! ")
    assert (folder / "history.edn").read_text() == "".join(edn_lines(run.history))
    running = store.new_folder(tmp_path, "echo")
    assert [(tmp_path / link).resolve() for link in ("latest", "broadcast/latest", "current")] == [folder, folder, running]


def test_faults_are_in_the_history_and_dropped_messages_are_not_received(tmp_path):
    actions = (
        Action(4 * 10**8, "partition", "", {"groups": "n0|n1"}),
        Action(5 * 10**8, "crash", "n1"),
        Action(6 * 10**8, "restart", "n1"),
    )
    run = replay(run_test(trial(program(tmp_path, FLOOD, "seen = []"), actions=actions, **FLOODED)), False)
    folder = saved(tmp_path, run)
    text = (folder / "history.edn").read_text()
    assert ':process :nemesis, :f :start-partition, :value [:isolated {"n0" #{"n1"}, "n1" #{"n0"}}]' in text
    assert [*map(int, re.findall(r":index (\d+)", text))] == [*range(text.count("\n"))]
    history, plain = read(text)[0].history, read((folder / "history.txt").read_text())[0].history
    partition, kill = history.faults
    assert len(history.operations) == len(plain.operations) == len(run.history)
    assert kill == {"what": "kill", "from_ns": 5 * 10**8, "until_ns": 6 * 10**8} and partition["until_ns"] >= 10**9
    assert 0 < run.results["net"]["servers"]["recv_count"] < run.results["net"]["servers"]["msg_count"]
    assert len(re.search(r":lost \(([^)]*)", results_edn(run))[1].split()) == run.results["lost"] > 0


def test_packet_faults_last_until_the_last_one_ends():
    steps = [("loss", {"share": 0.3}), ("extra_delay", {"ms": 50.0}), ("loss", {"share": 0.0}), ("heal", {})]
    found = [*nemesis_operations([Action(at, kind, "", params).document() for at, (kind, params) in enumerate(steps)], ("n0", "n1"))]
    assert [operation.f for operation in found] == ["start-packet"] * 3 + ["stop-packet"]
    assert flat(found[2].value) == '[:all {:delay {:time "50ms"}}]'


@pytest.mark.proof
@pytest.mark.soak_except("exit-echo", "exit-kafka", "errors-broadcast", "errors-lin-kv", "errors-txn-list-append")
@pytest.mark.parametrize("name", WORKLOADS)
@pytest.mark.parametrize("handler", ["sys.exit(1)", ONLY_ERRORS], ids=["exit", "errors"])
def test_broken_program_never_looks_valid(tmp_path, name, handler):
    text = (saved(tmp_path, replayed(program(tmp_path, handler), workload=name, deterministic=True)) / "jepsen.log").read_text("utf-8")
    assert ":valid? true" not in text and "looks good" not in text and re.search(r"\n :valid\? (false|:unknown)\}\n", text)


@pytest.mark.parametrize(
    ("handler", "flags", "code", "line"),
    [
        (ECHO, ("--test-count", 2), 0, "Everything looks good!"),
        ("reply(echo=1)", (), 1, "Analysis invalid!"),
        (ECHO, ("--rate", 0), 2, "Errors occurred during analysis, but no anomalies found."),
    ],
    ids=["valid", "invalid", "unknown"],
)
def test_closing_line_comes_once_and_last_in_any_encoding(tmp_path, handler, flags, code, line):
    found, out = maelstrom("--edn", "test", "--bin", program(tmp_path, handler), *SHORT, *flags, encoding="ascii")
    assert (found, out.splitlines()[-1], out.count(line), ":valid? true" in out) == (code, line, 1, code == 0)


def test_json_has_no_closing_line(tmp_path):
    assert json.loads(maelstrom("--edn", "test", "--bin", program(tmp_path), *SHORT, "--json")[1])["valid"] is True
