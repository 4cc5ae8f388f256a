"""The generators and isolation levels of the transaction workloads."""

import random
from collections import Counter, defaultdict
from itertools import permutations

import pytest

from simulator.judges.transactions.judging import judge
from simulator.maelstrom.workloads.consistency_models import isolation_levels
from simulator.maelstrom.workloads.dirty_writes import write_cycle
from simulator.maelstrom.workloads.histories import history_of
from tests.maelstrom.transaction_records import transactions
from tests.maelstrom.workload_driver import answers, complaint, drive, workload
from tests.maelstrom.workload_models import Database

pytestmark = pytest.mark.slow

WEAK = ("read-committed", "read-uncommitted")


def test_keys_are_exponentially_distributed_and_written_with_unique_values():
    load = workload("txn-list-append", key_count=4, max_writes_per_key=10**6)
    txns = [load.call(0).value for _ in range(3000)]
    keys = Counter(key for txn in txns for _f, key, _value in txn)
    assert [15 * keys[key] / keys.total() for key in range(4)] == pytest.approx([1, 2, 4, 8], rel=0.12)
    assert {len(txn) for txn in txns} == {1, 2, 3, 4}
    load, written = workload("txn-rw-register", key_count=1000), defaultdict(list)
    for f, key, value in (step for _ in range(500) for step in load.call(0).value):
        written[key] += [value] * (f == "w")
    assert all(values == list(range(1, len(values) + 1)) for values in written.values())
    assert max(map(len, written.values())) == 16


def test_consistency_models_have_elles_names():
    assert isolation_levels(["PL-2", " strong-serializable", "read-committed"]) == ("strict-serializable", "read-committed")
    with pytest.raises(ValueError, match=r'"casual" cannot be checked\. Choose from: strict-serializable, '):
        isolation_levels(["serializable", "casual"])


@pytest.mark.proof
def test_a_totally_available_store_is_read_committed_but_not_serializable():
    load = workload("txn-rw-register", nodes=2, concurrency=4, consistency_models=WEAK)
    history = drive(load, Database("asynchronous"), 3000, timeouts=0.01)
    assert answers(load.check(history)) == dict.fromkeys(WEAK, "yes")
    assert answers(workload("txn-rw-register", consistency_models=("serializable",)).check(history[:500])) == {"serializable": "no"}


@pytest.mark.parametrize(
    ("name", "bug", "expected"),
    [("txn-rw-register", "aborts but applies", ["no", "yes"]), ("txn-list-append", "appends twice", ["no", "no"])],
)
def test_the_weak_levels(name, bug, expected):
    load = workload(name, consistency_models=WEAK)
    assert answers(load.check(drive(load, Database(bug), 300))) == dict(zip(WEAK, expected, strict=True))


def test_a_transaction_need_not_see_its_own_write_under_read_committed():
    history = transactions([["w", 1, 1]], [["r", 1, 1], ["w", 1, 2], ["r", 1, 1]])
    load = workload("txn-rw-register", consistency_models=("serializable", *WEAK))
    assert answers(load.check(history)) == {"serializable": "no"} | dict.fromkeys(WEAK, "yes")


def interleaved(rng):
    """Three transactions whose micro-operations run in any order on one store, and each key's writers in the true order."""
    store, writers, txns = {}, defaultdict(list), [[], [], []]
    order = [index for index in range(3) for _ in range(5)]
    for value, index in enumerate(rng.sample(order, len(order)) if rng.random() < 0.8 else order):
        key = rng.randrange(2)
        if rng.random() < 0.5:
            store[key] = value
            writers[key].append(index)
            txns[index].append(["w", key, value])
        else:
            txns[index].append(["r", key, store.get(key)])
    return txns, writers


@pytest.mark.proof
def test_a_write_cycle_is_reported_only_if_the_writes_really_had_no_serial_order():
    found = 0
    for seed in range(1600):
        txns, writers = interleaved(random.Random(seed))
        if write_cycle(history_of(transactions(*txns))) is not None:
            found += 1
            assert not any(all(order == sorted(order, key=serial.index) for order in writers.values()) for serial in permutations(range(3)))
    assert found > 100


def test_an_exhausted_search_falls_back_on_elles_inference():
    stale = transactions([["w", 1, 1]], [["r", 1, 1], ["w", 1, 2]], [["r", 1, 1]], overlapping=False)
    assert judge(history_of(stale), ["strict-serializable"], 0).verdicts[0].verdict == "unknown"
    (verdict,) = judge(history_of(stale), ["strict-serializable"], 0, as_elle=True).verdicts
    assert (verdict.verdict, sorted(verdict.conflict)) == ("no", [1, 2])
    decided = 0
    for seed in range(60):
        history = history_of(drive(workload("txn-rw-register", seed, key_count=2), Database(("asynchronous", None)[seed % 2]), 12, seed))
        for quick, full in zip(judge(history, steps=0, as_elle=True).verdicts, judge(history).verdicts, strict=True):
            assert quick.verdict in (full.verdict, "unknown")
            decided += quick.verdict == "no"
    assert decided > 20


def test_the_sentence_names_the_anomaly_and_the_nodes():
    history = transactions([["append", 1, 1]], [["r", 1, None]], overlapping=False)
    assert complaint(workload("txn-list-append").check(history)) == (
        "T1 read key 1 without T0's 1, and T0 completed before T1 began. "
        "Anomaly G-single-item-realtime: One of these transactions missed a write that had been committed before it began. "
        'Operations: T0@n0 [["append", 1, 1]]; T1@n1 [["r", 1, null]].'
    )
