"""The checkers of sets and counters agree with direct implementations of their definitions."""

import random
from collections import Counter
from itertools import combinations

import pytest

from simulator.engine.clock import MS
from simulator.maelstrom.workloads.set_full import quantiles
from tests.maelstrom.workload_driver import answers, complaint, records, workload

pytestmark = pytest.mark.slow

FINAL = {"final": True}


def random_set_history(rng):
    """Overlapping operations at distinct times. A read returns any elements, even future ones."""
    times = rng.sample(range(400), 24)
    spans = sorted(sorted(times[index : index + 2]) for index in range(0, 24, 2))
    share = rng.choice([0.1, 0.4, 0.4])
    adds = [index for index in range(12) if rng.random() < share]
    likely = rng.choice([0.5, 0.95])
    rows = []
    for index, span in enumerate(spans):
        outcome = {"outcome": rng.choice(["ok"] * 6 + ["fail", "info"])}
        rows.append(
            (index, "add", None, index, None, *span, outcome)
            if index in adds
            else (index, "read", None, None, [add for add in adds if rng.random() < likely], *span, outcome)
        )
    return records(*rows)


def fate(add, history):
    """ "lost", "never_read", or the stable latency."""
    reads = [read for read in history if read.f == "read" and read.outcome == "ok" and read.completed_ns > add.invoked_ns]
    present = [read for read in reads if add.value in read.result]
    known = min([read.completed_ns for read in present] + [add.completed_ns] * (add.outcome == "ok"), default=None)
    last_absent = max((read.invoked_ns for read in reads if read not in present), default=-1)
    if any(read.invoked_ns > last_absent for read in present):
        return max(0, last_absent + 1 - known) // MS
    return "lost" if known is not None and known < last_absent else "never_read"


@pytest.mark.proof
def test_set_full_agrees_with_its_definition():
    seen = Counter()
    for seed in range(1500):
        history = random_set_history(random.Random(seed))
        fates = [fate(add, history) for add in history if add.f == "add"]
        latencies = sorted(value for value in fates if isinstance(value, int))
        checked = workload("g-set").check(history)
        expected = {
            "lost": fates.count("lost"),
            "never_read": fates.count("never_read"),
            "stable": len(latencies),
            "stale": sum(map(bool, latencies)),
            "stable_latency_ms": quantiles(latencies),
        }
        assert {name: checked.figures[name] for name in expected} == expected, seed
        verdict = "no" if "lost" in fates else "yes" if latencies else "unknown"
        assert answers(checked) == {"set_full": verdict}
        seen.update([verdict, *(["stale"] if any(latencies) else [])])
    assert len(seen) == 4 and min(seen.values()) > 30


def test_quantiles_take_the_value_at_the_rounded_down_index():
    assert quantiles(range(200, 0, -1)) == {"0": 1, "0.5": 101, "0.95": 191, "0.99": 199, "1": 200}
    assert quantiles([]) is None


def test_stable_latency_ends_when_the_last_read_that_misses_the_element_begins():
    history = records((0, "broadcast", None, 0, None, 0, 10), (1, "read", None, None, [], 310, 320), (1, "read", None, None, [0], 900, 910))
    assert workload("broadcast").check(history).figures["stable_latency_ms"]["1"] == 300


def test_every_final_read_must_be_complete_whichever_began_last():
    history = records(
        (0, "add", None, 0, None, 0, 1), (1, "read", None, None, [], 50, 55, FINAL), (2, "read", None, None, [0], 51, 55, FINAL)
    )
    checked = workload("g-set").check(history)
    assert checked.figures["lost"] == 0
    assert complaint(checked) == "n0 acknowledged element 0, but the last read on n1 misses it. Missing elements: 1."
    assert checked.verdicts[0].conflict == (0, 1)


@pytest.mark.parametrize(("read", "verdict"), [([1, 1], "yes"), ([1, 2], "no"), ([1.0], "no"), ([True], "no"), ([1, None], "no")])
def test_duplicates_are_tolerated_but_other_elements_are_not(read, verdict):
    checked = workload("g-set").check(records((0, "add", None, 1, None, 0, 1), (1, "read", None, None, read, 2, 3)))
    assert answers(checked) == {"set_full": verdict}
    assert checked.figures["reads_with_duplicates"] == (verdict == "yes")


def test_a_final_counter_value_is_valid_if_some_subset_of_the_indeterminate_adds_explains_it():
    load = workload("pn-counter")
    for seed in range(60):
        rng = random.Random(seed)
        adds = [(rng.randint(-5, 4), rng.choice(["ok", "fail", "info", None])) for _ in range(rng.randrange(9))]
        optional = [delta for delta, outcome in adds if outcome in ("info", None)]
        certain = sum(delta for delta, outcome in adds if outcome == "ok")
        possible = {certain + sum(subset) for size in range(len(optional) + 1) for subset in combinations(optional, size)}
        rows = [(0, "add", None, delta, None, 0, 1, {"outcome": outcome}) for delta, outcome in adds] + [(1, "read", None, None, 99, 2, 3)]
        assert answers(load.check(records(*rows))) == {"counter": "unknown"}
        for value in range(min(possible) - 2, max(possible) + 3):
            checked = load.check(records(*rows, (1, "read", None, None, value, 4, 5, FINAL)))
            assert answers(checked) == {"counter": "yes" if value in possible else "no"}
            assert any(low <= value <= high for low, high in checked.figures["acceptable"]) == (value in possible)


@pytest.mark.parametrize(("name", "lowest", "reads"), [("pn-counter", -5, 1 / 2), ("g-counter", 0, 2 / 3)])
def test_the_mix_of_counter_operations(name, lowest, reads):
    load = workload(name)
    values = Counter(load.call(0).value for _ in range(4000))
    assert values.pop(None) / 4000 == pytest.approx(reads, abs=0.03)
    assert sorted(values) == list(range(lowest, 5))
