"""Who is blamed for a lack of progress, and what a pass says that it exercised."""

import io
from dataclasses import replace

import pytest

from simulator.engine.action import Action
from simulator.engine.chance import Stream
from simulator.engine.clock import MS, S
from simulator.maelstrom.client import ClientLog
from simulator.maelstrom.config import Config
from simulator.maelstrom.outputs import CoreWait, Provenance
from simulator.maelstrom.problems import problem
from simulator.maelstrom.progress import progress_verdict, stalled_nodes
from simulator.maelstrom.results import Facts, results_of
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.lin_kv import LinKv
from simulator.programs import node_process, process_groups
from simulator.scenarios.mistake import restored
from simulator.terminal.maelstrom_report import report_of
from tests.maelstrom.hosting import program, replayed, results

pytestmark = pytest.mark.slow

WORKLOAD = LinKv(Config(time_limit_s=20.0), Stream(1, "workload"))
WRITE, READ = ("write", 1, None), ("read", None, None)
COUNTER = "count += 1; reply(**({'id': [me, count]} if kind == 'generate' else {}))", "count = 0"


def log_of(operations, periods=()):
    """One operation a second, each as f, value and error. Reads return 1."""
    history = [
        Record(number, "c1", "n1", f, "0", value, number * S, False, number * S + MS, {None: "ok", 0: "info"}.get(error, "fail"), 1, error)
        for number, (f, value, error) in enumerate(operations)
    ]
    return ClientLog(history, periods=[seconds * S for seconds in periods])


@pytest.mark.parametrize(
    ("operations", "periods", "verdict"),
    [
        ([("cas", [0, 1], 20), WRITE, *[("cas", [2, 3], 22)] * 30], (), "yes"),
        ([*[("read", None, 20)] * 9, WRITE], (), "yes"),
        ([WRITE, *[("cas", [1, 3], 22)] * 5, ("cas", [2, 3], 22)], (), "no"),
        ([("read", None, 20), WRITE, *[("read", None, 20)] * 5], (), "no"),
        ([WRITE, *[("cas", [2, 3], 22)] * 200], (), "no"),
        ([WRITE, *[("cas", [1, 3], 0)] * 9], (), "no"),
        ([WRITE, *[("cas", [1, 3], 0)] * 9], (0, 8), "unknown"),
        ([WRITE, *[("cas", [1, 3], 0)] * 9], (0, 1), "no"),
        ([("cas", [1, 3], 11), WRITE], (), "unknown"),
        ([WRITE, ("cas", [1, 3], 10)], (0, 8), "no"),
    ],
)
def test_only_failures_that_neither_chance_nor_faults_explain_are_invalid(operations, periods, verdict):
    assert progress_verdict(WORKLOAD, log_of(operations, periods), None).verdict == verdict


def test_failures_are_counted_against_the_time_under_faults():
    text = restored(progress_verdict(WORKLOAD, log_of([("write", 1, 11)] * 3 + [("write", 1, 0)] * 9, (1, 2, 8, 10)), None).row())
    assert "9 × timeout, 3 × error 11 (temporarily-unavailable). Faults were active for 3 of 20 s, and 7 of these" in text


@pytest.mark.parametrize(
    ("operations", "ended_by", "verdict"),
    [
        ([("write", 1, 0)] * 9, None, "unknown"),
        ([], problem("init_unread", node="n1", seconds=10), "unknown"),
        ([], problem("exited", node="n1", status=1), "no"),
        ([WRITE, ("write", 2, None), READ], None, "no"),
    ],
)
def test_nodes_without_a_core_are_blamed_only_for_wrong_replies_and_crashes(operations, ended_by, verdict):
    facts = Facts(WORKLOAD.config, WORKLOAD, log_of(operations), 0, 0, ended_by, Provenance())
    assert results_of(facts).valid == "no"
    assert results_of(replace(facts, provenance=Provenance(starved=CoreWait("n1", 6, 10)))).valid == verdict


def test_a_node_that_stops_serving_a_healthy_cluster_gets_a_warning():
    refusing = [WRITE, *[("write", 1, 11)] * 12]
    assert restored(stalled_nodes(log_of(refusing, (1, 2)))[0].row()).endswith("2 s: 9 × error 11 (temporarily-unavailable).")
    assert stalled_nodes(log_of(refusing, (1, 9))) == stalled_nodes(log_of([*refusing, READ])) == []


def test_a_crash_during_recovery_names_the_kill(tmp_path):
    kill = [Action(150 * MS, "crash", "n0"), Action(200 * MS, "restart", "n0")]
    run = replayed(program(tmp_path, setup="open('lock', 'x')"), actions=kill, deterministic=True)
    assert report_of(run).findings[-1].steps[0].startswith("n0 down from 150")


def test_a_pass_names_a_node_without_a_final_read(tmp_path):
    handler = "reply(**({} if kind == 'init' else {'value': 0} if me == 'n0' else {'type': 'error', 'code': 11}))"
    found = results(program(tmp_path, handler), workload="g-counter", nodes=("n0", "n1"), rate_per_s=0, deterministic=True)
    assert [text.partition(",")[0] for text in found["warnings"]] == [
        "Only the final reads ran. Raise --rate.",
        "No final read succeeded on n1",
    ]


def test_the_wait_for_a_core_is_that_of_the_worst_thread(monkeypatch):
    files = {"/proc/0/task/1/schedstat": b"900 70 3", "/proc/0/task/2/schedstat": b"5 200 1"}
    monkeypatch.setattr(process_groups.os, "listdir", lambda _path: ["1", "2"])
    monkeypatch.setattr(process_groups, "open", lambda path, *_mode, **_options: io.BytesIO(files[path]), raising=False)
    assert process_groups.core_wait_ns(0) == 200


def test_the_recording_keeps_the_wait_for_a_core(tmp_path, monkeypatch):
    monkeypatch.setattr(node_process, "core_wait_ns", lambda _pid: 500 * S)
    found = results(program(tmp_path, "pass"), init_timeout_s=0.05)
    assert found["valid"] == "unknown" and "n0 waited for a CPU core for 500.0 of" in found["checks"][0]["message"]


def test_a_pass_warns_of_blocked_clients_and_an_idle_restarted_node(tmp_path):
    kill = [Action(400 * MS, "crash", "n0"), Action(900 * MS, "restart", "n0")]
    run = replayed(program(tmp_path, *COUNTER), workload="unique-ids", time_limit_s=2, actions=kill, deterministic=True)
    report = report_of(run)
    assert report.outcome == "yes" and "Faults (1 × kill) were active for 500 ms of 2 s" in report.basis
    few, idle = report.warnings
    assert few.startswith(f"Only {len(run.history)} of about 100 requested")
    assert idle == "n0 served no client directly after a restart, so recovery may be untested."


def test_a_counterexample_names_the_active_faults_and_the_earlier_ones(tmp_path):
    actions = [
        Action(150 * MS, "loss", "", {"share": 0.5}),
        Action(200 * MS, "loss", "", {"share": 0.0}),
        Action(300 * MS, "partition", "", {"groups": "n0|n1"}),
        Action(400 * MS, "crash", "n0"),
        Action(400 * MS, "restart", "n0"),
        Action(1000 * MS, "pause", "n1"),
    ]
    options = {"workload": "unique-ids", "nodes": ("n0", "n1"), "time_limit_s": 1, "deterministic": True}
    report = report_of(replayed(program(tmp_path, *COUNTER), actions=actions, **options))
    (faults,) = (finding for finding in report.findings if finding.kind == "faults")
    assert report.basis.startswith("n0 generated the ID") and faults.title.endswith(": a network partition from 300 ms to 1.1 s (n0 | n1)")
    assert [step.split()[:2] for step in faults.steps] == [["Message", "loss"], ["n0", "restarted"]]


SLOW_LOG = """
if kind == "send":
    records.append([len(records), body["msg"]])
    reply(offset=len(records) - 1)
elif kind == "poll":
    polls[message["src"]] = body["msg_id"], {key: records[offset : offset + 1] for key, offset in body["offsets"].items()}
    send("distviz", {"type": "set_timer", "timer": message["src"], "after_ms": 4000})
elif kind == "timer":
    send(body["timer"], dict(zip(("in_reply_to", "msgs"), polls[body["timer"]]), type="poll_ok"))
else:
    reply(**({"offsets": {}} if kind == "list_committed_offsets" else {}))
"""


def test_a_final_poll_that_is_still_paging_has_not_timed_out(tmp_path):
    node = program(tmp_path, SLOW_LOG, "records, polls = [], {}")
    found = results(node, workload="kafka", key_count=1, concurrency=8, time_limit_s=1, availability=1.0, deterministic=True)
    assert found["valid"] == "unknown" and "still paging" in found["checks"][0]["message"]
    assert not any("× timeout" in check["message"] for check in found["checks"])


@pytest.mark.parametrize(("periods", "is_warned"), [((0, 1, 12, 20), True), ((0, 3, 12, 20), False), ((8, 20), False)])
def test_a_long_timeout_on_a_healthy_cluster_is_not_excused_by_a_later_fault(periods, is_warned):
    log = log_of([*[WRITE] * 4, ("write", 1, 0)], periods)
    log.history[-1].completed_ns = 9 * S
    assert bool(stalled_nodes(log)) == is_warned


def test_a_single_node_exercises_no_message_loss(tmp_path):
    found = results(program(tmp_path), nemesis={"faults": ("loss",), "rate_per_s": 10}, deterministic=True)
    assert found["warnings"] == ["These faults were requested, but never occurred: loss."]


@pytest.mark.parametrize(("clients", "unused"), [(1, ["n1, n2"]), (3, [])])
def test_a_pass_names_the_nodes_without_a_client(tmp_path, clients, unused):
    run = replayed(program(tmp_path), nodes=("n0", "n1", "n2"), concurrency=clients, deterministic=True)
    expected = [f"No client used {nodes}, so nothing was checked there. Raise --concurrency to at least 3." for nodes in unused]
    assert [*report_of(run).warnings] == expected


def test_a_report_names_only_the_faults_that_occurred(tmp_path):
    nemesis = {"faults": ("loss", "pause"), "rate_per_s": 10}
    report = report_of(replayed(program(tmp_path), nemesis=nemesis, time_limit_s=2, deterministic=True))
    assert report.headline.startswith("Valid: every check passed") and report.conditions == "Assumptions: Random faults (pause)."


def test_no_latency_target_is_met_while_elements_are_missing(tmp_path):
    node = program(
        tmp_path, "kind == 'add' and own.append(body['element']); reply(**({'value': own} if kind == 'read' else {}))", "own = []"
    )
    options = {"workload": "g-set", "nodes": ("n0", "n1"), "time_limit_s": 1, "targets": {"median_latency_ms": 9000}}
    found = results(node, deterministic=True, **options)
    assert found["valid"] is False and "no stable latency" in found["checks"][-1]["message"]


def test_many_network_faults_do_not_crowd_out_a_kill(tmp_path):
    losses = [Action((200 + step) * MS, "loss", "", {"share": (0.5, 0.0)[step % 2]}) for step in range(24)]
    actions = [*losses, Action(400 * MS, "crash", "n0"), Action(400 * MS, "restart", "n0")]
    options = {"workload": "unique-ids", "nodes": ("n0", "n1"), "time_limit_s": 1, "deterministic": True}
    steps = report_of(replayed(program(tmp_path, *COUNTER), actions=actions, **options)).findings[-1].steps
    assert len(steps) == 8 and steps[-1].startswith("n0 restarted")


def test_a_counterexample_on_a_single_node_names_no_network_fault(tmp_path):
    actions = [Action(150 * MS, "loss", "", {"share": 0.5}), Action(400 * MS, "crash", "n0"), Action(400 * MS, "restart", "n0")]
    run = replayed(program(tmp_path, *COUNTER), actions=actions, workload="unique-ids", time_limit_s=1, deterministic=True)
    faults = report_of(run).findings[-1]
    assert faults.title.endswith(": none") and [step.split()[:2] for step in faults.steps] == [["n0", "restarted"]]
