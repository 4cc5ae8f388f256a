"""Each counterexample begins with its decisive fact, which a recount of the history confirms."""

import re
from collections import Counter

import pytest

from simulator.maelstrom.workloads.counterexamples import including
from tests.maelstrom.recorded_runs import digest_today
from tests.maelstrom.workload_driver import complaint, drive, records, sentence, workload
from tests.maelstrom.workload_models import BUGS, MODELS, Database, Log, Registers

pytestmark = pytest.mark.slow


class Phantoms(Log):
    def poll(self, node, body):
        found = super().poll(node, body)["msgs"]
        return {"msgs": {key: [[at, 0 if record == 7 else record] for at, record in pairs or ()] for key, pairs in found.items()}}


class Snapshots(Database):
    """Reads miss the previous transaction, unless it wrote a key that this one writes."""

    snapshot = None

    def txn(self, node, body):
        store, written = self.stores["shared"], {key for f, key, _value in body["txn"] if f != "r"}
        old, self.snapshot = self.snapshot or {}, dict(store)
        conflicts = any(old.get(key) != store.get(key) for key in written)
        steps = super().txn(node, body)["txn"]
        return {"txn": [[f, key, value if conflicts or key in written else old.get(key, (0, None))[1]] for f, key, value in steps]}


def violations(name, model, bug, seeds=8, count=120, **options):
    """(sentence, verdict, decisive operation, history) for each. Every other seed has timeouts."""
    found = []
    for seed in range(seeds):
        load = workload(name, seed, **options)
        history = drive(load, model(bug), count, seed, timeouts=0.1 * (seed % 2))
        failed = [verdict for verdict in load.check(history).verdicts if verdict.verdict == "no"]
        found += [(sentence(verdict.template, verdict.values), verdict, history[verdict.more["decisive"]], history) for verdict in failed]
    assert found
    return found


def time_of(record):
    return f"{record.completed_ns / 1e9:.3f} s"


def left_by(record):
    return record.value[1] if record.f == "cas" else record.value if record.f == "write" else record.result


@pytest.mark.parametrize(("name", "bug"), [row[:2] for row in BUGS])
def test_the_decisive_operation_is_part_of_the_counterexample(name, bug):
    assert all(decisive.id in verdict.conflict for _text, verdict, decisive, _history in violations(name, MODELS[name], bug, 1))


@pytest.mark.parametrize("bug", ["unreplicated", "blind cas"])
def test_a_replaced_value(bug):
    replaced = 0
    for text, verdict, wrong, history in violations("lin-kv", Registers, bug, 16):
        seen = wrong.result if wrong.f == "read" else wrong.value[0]
        action = f"returned {seen} for key {wrong.key}" if wrong.f == "read" else f"accepted a cas of key {wrong.key} from {seen}"
        assert f"{wrong.node} {action} at {time_of(wrong)}" in text.split(",")[0]
        updates = [one for one in history if one.key == wrong.key and one.f != "read" and one.outcome != "fail" and one is not wrong]
        sources = [one for one in updates if left_by(one) == seen and one.invoked_ns <= wrong.completed_ns]
        assert bool(re.search("no client had written|reported as failed", text)) == (not sources)
        if claim := re.search(r"(?:replaced:|although) (n\d) had \D+ (\d) at (\S+ s)", text):
            conflict = [history[number] for number in verdict.conflict]
            newer = next(one for one in conflict if (one.node, str(left_by(one)), time_of(one)) == claim.groups())
            assert newer.outcome == "ok" and left_by(newer) != seen and newer.completed_ns < wrong.invoked_ns
            assert ("replaced" in text) == all(one.outcome == "ok" and one.completed_ns < newer.invoked_ns for one in sources)
            replaced += "replaced" in text
    assert replaced > 3


@pytest.mark.parametrize(("reads", "is_lost"), [([(0, 1)], True), ([(1, 1)], False), ([(0, 1), (1, 2)], False)])
def test_a_write_may_be_lost_if_even_its_own_node_lacks_it(reads, is_lost):
    rows = [(node, "read", "0", None, value, 4 + 2 * at, 5 + 2 * at) for at, (node, value) in enumerate(reads)]
    history = records((0, "write", "0", 1, None, 0, 1), (0, "write", "0", 2, None, 2, 3), *rows)
    assert ("may be lost" in complaint(workload("lin-kv").check(history))) == is_lost


def test_a_write_may_be_lost_although_another_follows_the_read():
    writes = [(0, "write", "0", value, None, start, start + 1) for value, start in ((1, 0), (2, 2), (3, 6))]
    history = records(*writes[:2], (0, "read", "0", None, 1, 4, 5), writes[2])
    assert "may be lost" in complaint(workload("lin-kv").check(history))


def test_a_record_that_nobody_sent():
    found = [row for row in violations("kafka", Phantoms, None, 4) if row[1].model == "one_log"]
    for text, verdict, poll, history in found:
        pattern = rf"Record 0, which no client sent to key (\d+), was returned at offset (\d+) by a poll on {poll.node}"
        key, offset = re.match(pattern, text).groups()
        assert [int(offset), 0] in poll.result[0][1][key] and all(record.value != 0 for record in history)
        assert re.match(rf'{{"{key}": .*\[{offset}, 0\]', verdict.more["excerpts"][str(poll.id)])
    assert len(found) == 4


def test_a_skipped_offset():
    found = [row for row in violations("kafka", Log, "skips", 4) if row[1].model == "in_order"]
    for text, _verdict, poll, history in found:
        pattern = rf"A poll on {poll.node} skipped offset (\d+) of key (\d+): {poll.client} read offset (\d+) and then (\d+)"
        skipped, key, first, second = map(int, re.match(pattern, text).groups())
        offsets = dict(poll.result[0][1][str(key)])
        assert first < skipped < second and second in offsets and skipped not in offsets and f"[{second}, " in text
        assert any((record.key, record.result) == (str(key), skipped) for record in history)
    assert len(found) == 4


@pytest.mark.parametrize("name", ["txn-rw-register", "txn-list-append"])
def test_the_dependencies_of_a_cycle(name):
    anomalies = Counter()
    for text, verdict, decisive, history in violations(
        name, Snapshots, None, 14, 40, consistency_models=("serializable", "pl-ss", "sequential")
    ):

        def values(number, key, is_read, history=history):
            record = history[int(number)]
            found = [value for f, other, value in record.result or record.value if (f == "r", other) == (is_read, int(key))]
            return [value if isinstance(value, list) else [value] for value in found]

        assert text.startswith(f"T{decisive.id} read key ")
        for reader, key, writer, value in re.findall(r"T(\d+) read key (\d+) without T(\d+)'s (\d+)", text):
            assert [int(value)] in values(writer, key, False) and any(int(value) not in read for read in values(reader, key, True))
            assert f'["r", {key}, ' in verdict.more["excerpts"][reader] and f", {key}, {value}]" in verdict.more["excerpts"][writer]
        for reader, writer, value, key in re.findall(r"T(\d+) read T(\d+)'s (\d+) from key (\d+)", text):
            assert [int(value)] in values(writer, key, False) and any(int(value) in read for read in values(reader, key, True))
        for first, second in re.findall(r"T(\d+) completed before T(\d+) began", text):
            assert history[int(first)].completed_ns < history[int(second)].invoked_ns
        anomalies[verdict.more["anomaly"]] += 1
    assert anomalies.total() >= 10 and (anomalies["G2-item"] or name == "txn-rw-register")


def test_long_transactions_are_quoted_where_they_conflict():
    def txn(node, read, written):
        steps = [*(["r", key, None] for key in range(20)), ["r", read, None], ["w", written, 9]]
        return node, "txn", None, steps, steps, 0, 1

    text = complaint(workload("txn-rw-register").check(records(txn(0, 34, 35), txn(1, 35, 34))))
    assert text.startswith("T1 read key 35 without T0's 9, and T0 read key 34 without T1's 9. Anomaly G2-item")
    assert text.endswith('T0@n0 […, ["r", 34, null], ["w", 35, 9]]; T1@n1 […, ["r", 35, null], ["w", 34, 9]].')


@pytest.mark.parametrize(("name", "bug"), [("g-counter", "miscounts"), ("pn-counter", "unreplicated")])
def test_the_difference_of_a_counter(name, bug):
    for text, _verdict, read, history in violations(name, MODELS[name], bug, 20, 40):
        adds = [record for record in history if record.f == "add"]
        possible = {0}
        for add in adds:
            possible = {total + add.value for total in possible} | (possible if add.outcome == "info" else set())
        difference = min(abs(read.result - total) for total in possible)
        side = "high" if read.result > max(possible) else "low"
        claim = f"off by at least {difference}" if len(possible) > 1 else f"{difference} too {side}"
        assert text.startswith(f"The final read on {read.node} is {claim}: it returned {read.result},")
        assert all(f"{other.node} → {other.result}" in text for other in history if other.final and other is not read)
        repeated = [add for add in adds if read.result - add.value in possible]
        missed = [add for add in adds if add.outcome == "ok" and read.result + add.value in possible]
        assert re.findall(r"(\S+) \((n\d), (\S+ s)\)", text) == [(f"{a.value:+}", a.node, time_of(a)) for a in repeated[:6] + missed[:6]]
        assert ("twice would" in text, "Missing one" in text, "No single" in text) == (bool(repeated), bool(missed), not repeated + missed)


def test_a_long_read_is_quoted_around_the_missing_element():
    adds = [(0, "add", None, element, None, 2 * element, 2 * element + 1) for element in range(90)]
    read = (1, "read", None, None, [element for element in range(90) if element != 70], 200, 201, {"final": True})
    assert workload("g-set").check(records(*adds, read)).verdicts[0].more["excerpts"] == {"90": "[…, 68, 69, 71, 72, 73, …]"}
    assert including(range(50), 40, 3) == [0, 1, 40]


@pytest.mark.parametrize(("name", "recorded"), [("stale_read", "9c01354c68801102"), ("stale_transaction", "20e0a24322345b32")])
def test_explanations_leave_the_digest_unchanged(name, recorded):
    assert digest_today(name).startswith(recorded)


@pytest.mark.parametrize(("value", "is_noted"), [(2**62, True), (str(2**62), False), (7, False)])
def test_a_huge_duplicated_id_is_called_a_number(value, is_noted):
    history = records(*[(node, "generate", None, None, value, 0, 1) for node in (0, 1)])
    assert ("a number beyond 2^53" in complaint(workload("unique-ids").check(history))) == is_noted


def test_a_write_order_that_no_read_shows_is_called_inferred():
    steps = [[["w", 1, 1], ["w", 2, 1]], [["w", 1, 2], ["w", 2, 2]], [["r", 1, 1], ["r", 2, 2]]]
    history = records(*[(node, "txn", None, txn, txn, 0, 1) for node, txn in enumerate(steps)])
    assert "it is inferred" in complaint(workload("txn-rw-register").check(history))
