"""The real-time and lock-step hosts: exact replay, faults, reported state, limits and repeatability."""

from dataclasses import replace

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.maelstrom.outputs import Send
from simulator.programs import node_process, recorder, stderr_lines
from simulator.programs.host import Logging
from simulator.programs.replay import replay
from simulator.programs.runner import run_test, same_faults
from simulator.scenarios import play
from simulator.terminal.maelstrom_report import results_document
from tests.maelstrom.hosting import ECHO, GOSSIP, THREE, program, replayed, results, trial

pytestmark = pytest.mark.slow


def tables(recorded, name):
    playing = play.prepare(recorded.document, inputs={recorded.recording.key: recorded.recording})
    return [row for segment in playing.segments() for row in segment.tables[name]]


@pytest.mark.proof
def test_real_time_run_replays_as_the_programs_saw_it(tmp_path):
    lines = []
    test = trial(program(tmp_path, GOSSIP, "seen = []"), **THREE, time_limit_s=0.4, recovery_s=0.3, network={"latency_ms": 20})
    recorded = run_test(replace(test, logging=Logging(tmp_path, lines.append, receives=True)))
    first, second = replay(recorded, False), replay(recorded, False)
    assert first.summary == second.summary and first.results["repeatable"] is None
    received = [line.split()[-1] for log in tmp_path.glob("*.log") for line in log.read_text().splitlines() if "pid" in line]
    operations, net = first.results["operations"], first.results["net"]
    assert len(received) == len(lines) and received.count("read") + received.count("broadcast") == operations["count"]
    assert net["servers"]["msg_count"] == 2 * received.count("broadcast") == operations["count"] * net["servers"]["msgs_per_op"]
    assert net["clients"]["msg_count"] == 2 * (operations["count"] + 2 * 3)


@pytest.mark.proof
def test_reported_state_becomes_fields_and_other_lines_become_notes(tmp_path):
    recorded = run_test(trial(program(tmp_path, GOSSIP, "seen = []"), **THREE, deterministic=True, time_limit_s=0.5, recovery_s=1))
    last = {row["field"]: row["value"] for row in tables(recorded, "changes") if row["node"] == "n1" and row["field"] != "send"}
    count = replay(recorded, False).results["operations"]["by_f"]["broadcast"]["ok"]
    assert last == {"role": "relay", "state": "busy", "count": count} and count > 5
    notes = [row["values"]["line"] for row in tables(recorded, "notes") if row["node"] == "n1"]
    assert notes[0].endswith(" init") and not any("@state" in line for line in notes)


@pytest.mark.proof_rows("True")
@pytest.mark.parametrize("deterministic", [False, True])
def test_kill_starts_a_new_process_with_init_and_topology(tmp_path, deterministic):
    actions = [Action(50 * MS, "crash", "n1"), Action(100 * MS, "restart", "n1")]
    test = trial(program(tmp_path, GOSSIP, "seen = []"), **THREE, deterministic=deterministic, actions=actions, rate_per_s=0)
    recorded = run_test(replace(test, actions_start_ns=0, logging=Logging(tmp_path)))
    lines = [line.split() for line in (tmp_path / "n1.log").read_text().splitlines()]
    assert [line[2] for line in lines] == ["init", "topology", "init", "topology", "read"] and lines[0][1] != lines[2][1]
    assert [action["at_ns"] - recorded.recording.header.start_ns for action in recorded.recording.header.actions] == [50 * MS, 100 * MS]


def test_pause_stops_a_real_process_until_the_test_resumes_it(tmp_path):
    setup = "import signal; signal.signal(signal.SIGCONT, lambda *_: print('continued', file=sys.stderr, flush=True))"
    test = trial(program(tmp_path, ECHO, setup), actions=[Action(1, "pause", "n0")], time_limit_s=0.3)
    recorded = run_test(replace(test, actions_start_ns=0))
    start_ns = recorded.recording.header.start_ns
    assert [row["at_ns"] >= start_ns + 300 * MS for row in tables(recorded, "notes")] == [True]
    assert replay(recorded, False).results["valid"] == "yes"


@pytest.mark.proof
@pytest.mark.parametrize(
    ("fault", "is_valid"), [("partition", False), ("kill", False), ("loss", False), ("pause", True), ("duplication", True), ("delay", True)]
)
@pytest.mark.soak_except("loss-False", "duplication-True")
def test_gossip_without_retries_fails_only_under_lossy_faults(tmp_path, fault, is_valid):
    found = replayed(
        program(tmp_path, GOSSIP, "seen = []"),
        **THREE,
        deterministic=True,
        time_limit_s=3,
        rate_per_s=20,
        recovery_s=2,
        nemesis={"faults": (fault,), "rate_per_s": 2},
    )
    assert found.results["valid"] == ("yes" if is_valid else "no")
    assert len(tables(found.recorded, "actions")) >= 2
    if fault == "duplication":
        assert found.summary["messages"]["sent"] > found.results["net"]["all"]["msg_count"]


@pytest.mark.proof
def test_same_faults_in_another_real_time_run(tmp_path):
    test = trial(
        program(tmp_path),
        nodes=("n0", "n1", "n2"),
        nemesis={"faults": ("partition", "delay"), "rate_per_s": 30},
        actions=[Action(70 * MS, "isolate", "n2")],
    )
    first = run_test(replace(test, actions_start_ns=0))
    first, second = (
        [(row["at_ns"] - run.recording.header.start_ns, row["kind"], row["params"]) for row in tables(run, "actions")]
        for run in (first, run_test(same_faults(first, test.command)))
    )
    assert first == second and {"partition", "extra_delay", "isolate"} <= {kind for _at_ns, kind, _params in first}


def test_fault_outside_the_load_is_refused(tmp_path):
    actions = [Action(1, "crash", "n0"), Action(S, "crash", "n0")]
    assert run_test(trial(program(tmp_path), deterministic=True, actions=actions)).recording.header.actions == []


@pytest.mark.proof
def test_timers_and_seed_come_from_the_simulator(tmp_path):
    handler = """
    if kind == 'init':
        for name, after_ms in (('a', 30), ('b', 10), ('c', 20), ('a', 40)):
            send('distviz', {'type': 'set_timer', 'timer': name, 'after_ms': after_ms})
        send('distviz', {'type': 'cancel_timer', 'timer': 'c'})
        began = message['time']
        reply(seed=body['seed'])
    elif kind == 'timer':
        send('c0', {'type': 'fired', 'timer': body['timer'], 'after_ns': message['time'] - began})
    """

    def sent(seed):
        recording = run_test(trial(program(tmp_path, handler), seed, deterministic=True, rate_per_s=0)).recording
        return [output.body for entry in recording.entries() for output in entry.outputs if isinstance(output, Send)]

    first = sent(1)
    assert [(body["timer"], body["after_ns"]) for body in first[1:]] == [("b", 10 * MS), ("a", 40 * MS)]
    assert first == sent(1) and first[0]["seed"] != sent(2)[0]["seed"]


def test_repeatability_is_verified(tmp_path):
    options = {"workload": "unique-ids", "deterministic": True}
    steady = results(program(tmp_path, "print(os.getpid(), file=sys.stderr); reply(id=message['time'])"), **options)
    assert (steady["valid"], steady["repeatable"], steady["difference"]) == (True, True, None)
    unsteady = results(program(tmp_path, "reply(id=os.urandom(8).hex() if body['msg_id'] == 3 else message['time'])"), **options)
    assert (unsteady["valid"], unsteady["repeatable"]) == ("unknown", False) and '"in_reply_to": 3' in unsteady["difference"]


@pytest.mark.proof
def test_large_and_odd_values_arrive_unchanged(tmp_path):
    handler = """
    value = {'big': 2**70 + 1, 'list': list(range(30_000)), 'text': '<b>\\u00e9\\U0001f600', 'float': 1.0}
    if kind == 'init':
        first = message
        send(me, [value])
        send('lin-kv', {'type': 'write', 'key': 1, 'value': value, 'msg_id': 1})
    elif kind == 'write_ok':
        send('lin-kv', {'type': 'read', 'key': 1, 'msg_id': 2})
    elif kind == 'read_ok':
        assert repr(body['value']) == repr(value) == repr(from_itself)
        send('c0', {'type': 'init_ok', 'in_reply_to': 1})
    elif kind == 'list':
        from_itself = body['value']
    else:
        reply(id=2**70 + body['msg_id'])
    """
    path = program(tmp_path, handler)
    path.write_text(
        path.read_text().replace(
            '    kind = body["type"]',
            "    body = body if type(body) is dict else {'type': 'list', 'value': body[0]}\n    kind = body['type']",
        )
    )
    found = replayed(path, workload="unique-ids")
    assert found.results["valid"] == "yes" and found.history[0]["result"] == str(2**70 + 1)


@pytest.mark.proof
def test_flood_of_log_lines_is_thinned_and_its_file_is_bounded(tmp_path, monkeypatch):
    monkeypatch.setattr(stderr_lines, "MAX_FILE_BYTES", 100_000)
    test = trial(
        program(tmp_path, f"sys.stderr.write(('x' * 50 + chr(10)) * 3000); sys.stderr.flush(); {ECHO}"),
        deterministic=True,
        time_limit_s=1,
        recovery_s=10,
        rate_per_s=20,
    )
    recorded = run_test(replace(test, logging=Logging(tmp_path)))
    notes = [row["values"]["line"] for row in tables(recorded, "notes")]
    assert 200 < len(notes) < 3000 and any(line.startswith("[+") for line in notes)
    assert (tmp_path / "n0.log").stat().st_size < 101_000 and replay(recorded, False).results["valid"] == "yes"


@pytest.mark.parametrize(
    ("kind", "handler"),
    [
        ("message_limit", "send(me, {'type': 'again'})"),
        ("line_limit", "sys.stdout.write('x' * 17_000_000); sys.stdout.flush()"),
        ("memory_limit", "held = bytearray(b'x') * 60_000_000; sys.stdin.read()"),
        ("input_limit", "while True: send(me, {'type': 'large', 'text': 'x' * 100_000})"),
    ],
)
def test_limit_ends_the_test_without_a_verdict(tmp_path, monkeypatch, kind, handler):
    monkeypatch.setattr(recorder, "MAX_OUTPUTS", 500 if kind == "message_limit" else 10**6)
    monkeypatch.setattr(node_process, "MAX_UNREAD_MB", 1)
    test = trial(program(tmp_path, handler), init_timeout_s=60)
    recorded = run_test(replace(test, command=replace(test.command, memory_mb=50 if kind == "memory_limit" else 1000)))
    found = results_document(replay(recorded, False), None)
    assert found["valid"] == "unknown" and [check["check"] for check in found["checks"]] == [kind]
