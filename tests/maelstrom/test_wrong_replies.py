"""Wrong replies that Maelstrom accepts fail the test, unless the specification permits them. Correct clusters give none."""

import json
import re
import sys

import pytest

import distviz
from simulator.maelstrom.config import WORKLOADS
from simulator.maelstrom.workloads.kafka_offsets import CommittedOffsets
from simulator.maelstrom.wrong_replies import MODEL, with_replies_checked
from tests.maelstrom.hosting import program
from tests.maelstrom.in_process import KIT
from tests.maelstrom.workload_driver import answers, drive, records, sentence, workload
from tests.maelstrom.workload_models import MODELS, Database, Log, Registers
from tests.regressions import CASES
from tests.regressions.commands import run_command
from tests.terminal.screens import shown

pytestmark = pytest.mark.slow

WEAK = {"consistency_models": ("read-uncommitted",)}


class Commits(Log):
    """Keeps the highest commit, where Log keeps the latest."""

    def commit_offsets(self, node, body):
        for key, offset in body["offsets"].items():
            self.committed(node)[key] = max(offset, self.committed(node).get(key, 0))
            if self.strikes("partial", 3):
                return {"code": 11}
        return None

    def list_committed_offsets(self, node, body):
        found = {key: offset for key, offset in self.committed(node).items() if key in body["keys"]}
        variants = {"junk": dict.fromkeys(body["keys"], 10**13), "discards": {}, "zero": dict.fromkeys(body["keys"], 0) | found}
        variants["next"] = {key: offset + 1 for key, offset in found.items()}
        return {"offsets": variants.get(self.bug, found)}

    def committed(self, node):
        return self.stores["committed", node if self.bug == "local" else None]


class WrongErrors(Registers):
    def read(self, node, body):
        return {"code": 20} if self.strikes(20) else super().read(node, body)

    def cas(self, node, body):
        return {"code": 22} if self.strikes(22, 2) else super().cas(node, body)


class Forgetful(Database):
    def txn(self, node, body):
        if self.bug == "per transaction":
            self.stores.clear()
            return super().txn(node, body)
        return {"txn": [[f, key, self.bug if f == "r" else value] for f, key, value in body["txn"]]}


def warned(load, history):
    """{kind: (sentence, decisive operation, other operations)} of a history that is not invalid."""
    checked = load.check(history)
    assert "no" not in answers(checked).values()
    return {
        found.model: (
            sentence(found.template, found.values),
            history[found.more["decisive"]],
            [history[number] for number in found.conflict if number != found.more["decisive"]],
        )
        for found in checked.warnings
    }


def warnings_of(name, model, count=300, seed=1, timeouts=0.0, pause_ms=2, **options):
    load = workload(name, seed, nemesis={"faults": ("loss",)}, **options)
    return warned(load, drive(load, model, count, seed, timeouts, pause_ms=pause_ms))


@pytest.mark.parametrize("name", WORKLOADS)
def test_a_correct_cluster_gets_no_warning(name):
    for seed in range(3):
        assert warnings_of(name, MODELS[name](), 200, seed, 0.05 * seed, 500, concurrency=7, **WEAK) == {}


@pytest.mark.parametrize("variant", [None, "zero", "partial"])
def test_other_ways_to_keep_commits_are_accepted(variant):
    assert warnings_of("kafka", Commits(variant), 500, timeouts=0.05, pause_ms=500, rate_per_s=1) == {}


@pytest.mark.parametrize(("bug", "kind"), [("discards", "lost_commit"), ("local", "unshared_commits")])
def test_wrong_committed_offsets(bug, kind):
    found = warnings_of("kafka", Commits(bug), 600, pause_ms=2000, rate_per_s=1)
    text, listing, commits = found.pop(kind)
    key = re.search(r"for key (\d+)", text)[1]
    assert not found and key in listing.value and f"{listing.node} listed" in text and len(commits) == 1
    for poll in commits:
        assert f"a commit of offset {poll.result[0][1][key][-1][0]} at {poll.completed_ns / 1e9:.3f} s" in text
        assert poll.completed_ns < listing.invoked_ns and (poll.node == listing.node) == (bug == "discards")


@pytest.mark.parametrize(("commits", "went_back"), [((3, 5), True), ((5, 3), False)])
def test_a_listed_offset_may_only_go_back_to_a_later_commit(commits, went_back):
    steps = [*((0, "poll", offset) for offset in commits), (1, "assign", 5), (1, "assign", 3)]
    history = records(*((node, f, None, None, None, 2 * at, 2 * at + 1) for at, (node, f, _offset) in enumerate(steps)))
    committed = CommittedOffsets()
    for record, (node, _f, offset) in zip(history, steps, strict=True):
        committed.note(node, {"9": offset})
        committed.ended(node, record)
    assert [(found.conflict, "went back" in found.template) for found in committed.warnings()] == [((2, 3), True)] * went_back


def test_an_omitted_offset_is_not_quoted_as_null():
    committed = CommittedOffsets()
    for record, offset in zip(records((0, "poll", None, None, None, 0, 1), (0, "assign", None, None, None, 2, 3)), (5, None), strict=True):
        committed.note(0, {"9": offset})
        committed.ended(0, record)
    assert committed.warnings()[0].more["excerpts"] == {"0": 'commit_offsets {"9": 5}', "1": 'list_committed_offsets without "9"'}


@pytest.mark.parametrize(("code", "kind"), [(20, "existing_key_denied"), (22, "wrong_error")])
def test_errors_that_no_linearization_explains(code, kind):
    for seed in range(5):
        text, wrong, (witness,) = warnings_of("lin-kv", WrongErrors(code), seed=seed, pause_ms=500)[kind]
        assert text.startswith(f"{wrong.node} replied with error {code}") and wrong.error == code
        assert witness.outcome == "ok" and witness.completed_ns < wrong.invoked_ns
        held = witness.value[1] if witness.f == "cas" else witness.value if witness.f == "write" else witness.result
        assert f" {held} at {witness.completed_ns / 1e9:.3f} s" in text and (code == 20 or held == wrong.value[0])


@pytest.mark.parametrize(
    ("name", "bug", "kinds"),
    [
        ("txn-rw-register", None, {"own_write_missed", "nothing_stored"}),
        ("txn-rw-register", 0, {"own_write_missed", "nothing_stored"}),
        ("txn-list-append", [], {"own_write_missed", "nothing_stored"}),
        ("txn-rw-register", "per transaction", {"nothing_stored"}),
    ],
)
def test_a_store_that_keeps_nothing(name, bug, kinds):
    found = warnings_of(name, Forgetful(bug), 100, **WEAK)
    text, reader, (writer,) = found["nothing_stored"]
    key, value = map(int, re.search(rf"T{reader.id} on .* from key (\d+) .* T{writer.id}'s (\d+)", text).groups())
    assert found.keys() == kinds and ("Reads of 0" in text) == (bug == 0)
    assert [key, value] in [step[1:] for step in writer.value] and writer.completed_ns < reader.invoked_ns


def test_a_store_that_replicates_nothing_is_only_mentioned_without_faults():
    assert warnings_of("txn-rw-register", Database("asynchronous"), pause_ms=500, **WEAK) == {}
    load = workload("txn-rw-register", **WEAK)
    history = drive(load, Database("unreplicated"), 200, pause_ms=500)
    _text, reader, (writer,) = warned(load, history)["nothing_replicated"]
    load.faults = ["a partition"]
    assert reader.node != writer.node and warned(load, history) == {}


def txn(node, at, *steps):
    return node, "txn", None, [[f, key, None if f == "r" else value] for f, key, value in steps], [*map(list, steps)], at, at + 1


def call(f, value, at, **more):
    return 0, f, None, *((None, value) if f == "read" else (value, None)), at, at + 1, more


@pytest.mark.parametrize(
    ("name", "rows", "expected"),
    [
        ("txn-rw-register", [txn(0, 0, ("r", 1, 5)), txn(1, 2, ("w", 1, 5))], {"unwritten_value": 0}),
        ("txn-rw-register", [txn(0, 0, ("r", 1, 5)), txn(1, 1, ("w", 1, 5))], {}),
        ("txn-rw-register", [txn(0, 0, ("r", 1, 5), ("w", 1, 5))], {"unwritten_value": 0}),
        ("txn-rw-register", [txn(0, 0, ("w", 1, 4)), txn(0, 2, ("w", 1, 5), ("r", 1, 4))], {"own_write_missed": 1}),
        ("txn-rw-register", [txn(1, 0, ("w", 1, 4)), txn(0, 2, ("w", 1, 5), ("r", 1, 4))], {}),
        ("pn-counter", [call("add", 4, 0), call("add", -3, 2), call("read", -3, 4), call("read", 2, 6)], {"impossible_sum": 3}),
        ("g-counter", [call("read", 4, 0), call("add", 4, 2)], {"impossible_sum": 0}),
        ("g-counter", [call("read", 4, 0), call("add", 4, 1, outcome="info")], {}),
        ("g-counter", [call("add", 4, 0, outcome="fail"), call("read", 4, 2)], {"impossible_sum": 1}),
        ("g-set", [call("read", [0], 0), call("add", 0, 2), call("read", [0], 4)], {"early_element": 0}),
        ("g-set", [call("add", 0, 0, outcome="fail", error=11), call("read", [0], 2)], {"rejected_element": 1}),
    ],
)
def test_small_histories(name, rows, expected):
    load, history = workload(name, **WEAK), records(*rows)
    assert {kind: found[1].id for kind, found in warned(load, history).items()} == expected
    assert answers(with_replies_checked(load.check(history))).get(MODEL) == ("no" if expected else None)


@pytest.mark.parametrize(
    ("name", "model", "kind", "verdict"),
    [
        ("lin-kv", WrongErrors(20), "existing_key_denied", "no"),
        ("lin-kv", WrongErrors(22), "wrong_error", None),
        ("kafka", Commits("junk"), "skipping_offset", "no"),
        ("kafka", Commits("next"), "uncommitted_offset", None),
        ("kafka", Commits("discards"), "lost_commit", None),
        ("kafka", Commits("local"), "unshared_commits", None),
        ("txn-rw-register", Forgetful(None), "own_write_missed", "no"),
        ("txn-rw-register", Forgetful("per transaction"), "nothing_stored", "unknown"),
        ("txn-rw-register", Database("unreplicated"), "nothing_replicated", "unknown"),
    ],
)
def test_only_a_violation_of_the_specification_fails(name, model, kind, verdict):
    load = workload(name, 1, rate_per_s=1, **WEAK)
    checked = with_replies_checked(load.check(drive(load, model, 600 if name == "kafka" else 200, pause_ms=2000)))
    assert answers(checked).get(MODEL) == verdict
    assert kind in ([checked.verdicts[-1].more["anomaly"]] if verdict else [warning.model for warning in checked.warnings])


@pytest.mark.parametrize(("listed", "skipped"), [(10, []), (11, []), (20, []), (21, [(1, 3)])])
def test_a_listed_offset_may_be_that_of_the_next_record(listed, skipped):
    sends = [(0, "send", "9", offset, offset, 0, 1) for offset in (10, 20)]
    history = records(*sends, (0, "poll", None, None, None, 2, 3), (0, "assign", None, None, None, 4, 5))
    committed = CommittedOffsets()
    for record, offset in zip(history[2:], (10, listed), strict=True):
        committed.note(0, {"9": offset})
        committed.ended(0, record)
    assert [found.conflict for found in committed.skipping(history)] == skipped


@pytest.mark.parametrize(("outcome", "denied_at", "verdict"), [("ok", 2, "no"), ("ok", 1, None), ("info", 2, None)])
def test_a_key_may_be_missing_until_its_write_is_acknowledged(outcome, denied_at, verdict):
    write = (0, "write", "0", 3, None, 0, 1, {"outcome": outcome})
    read = (1, "read", "0", None, None, denied_at, 3, {"outcome": "fail", "error": 20})
    assert answers(with_replies_checked(workload("lin-kv").check(records(write, read)))).get(MODEL) == verdict


def test_the_command_and_python_report_a_wrong_reply_as_the_reason(tmp_path):
    node = program(tmp_path, "reply(**({'txn': body['txn']} if kind == 'txn' else {}))")
    flags = "-w txn-rw-register --node-count 1 --rate 100 --time-limit 0.3 --consistency-models read-committed --deterministic --seed 1"
    words = ("maelstrom", "test", "--bin", str(node), "--store", str(tmp_path / "store"), *flags.split())
    finished = run_command(*words)
    results = json.loads((tmp_path / "store/latest/results.json").read_text())
    wrong, (failed,) = results["wrong_replies"][0], [check for check in results["checks"] if not check["valid"]]
    assert (finished.exit_code, results["valid"], wrong["kind"]) == (1, False, "own_write_missed")
    assert (failed["check"], failed["counterexample"]) == (MODEL, wrong["counterexample"]) and "Maelstrom" in failed["message"]
    assert [found.message for found in distviz.simulate(tmp_path / "store/latest/run.json").violations] == [wrong["message"]]


@pytest.mark.proof
def test_a_hunt_saves_a_suspicious_reply_with_its_page(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(KIT))
    flags = ["-w", "lin-kv", "--node-count", "3", "--rate", "100", "--time-limit", "5", "--seeds", "1", "--store", str(tmp_path / "store")]
    text = shown("maelstrom", "hunt", *flags, "--bin", sys.executable, str(CASES / "programs/kv.py"), "cached_cas")
    assert "To see the suspicious reply of seed 1" in text and (tmp_path / "store/latest/run.html").stat().st_size
