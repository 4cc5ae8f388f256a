"""Checks every fact in an anomaly's explanation against the raw history: real-time order, reads and writes."""

from collections import Counter

import pytest

from simulator.judges.consistency.entries import history as of_entries
from simulator.judges.transactions.judging import judge
from tests.judges.transactions import stores
from tests.judges.transactions.levels import STORES
from tests.judges.transactions.stated_facts import check
from tests.proof import seeds


@pytest.mark.quick_rows("registers-25 seeds")
@pytest.mark.parametrize("tried", seeds(25, 0, first=0, soak=600))
@pytest.mark.parametrize("lists", [True, False], ids=["lists", "registers"])
def test_explanation_facts_match_raw_history(lists, tried):
    found = Counter()
    for seed in tried:
        for store in STORES:
            found.update(check(stores.entries(seed, store, lists, 6 + seed % 4, processes=2 + seed % 4, keys=2 + seed % 2, longest=4)))
    assert {"G1a", "G1b", "G-single-item", "G2-item", "lost-update", "G-single-item-realtime"} <= set(found)


@pytest.mark.parametrize(("place", "name"), [(0, "Real-time read skew"), (2, "G-single-item-realtime")])
def test_read_is_stale_only_if_invoked_after_missed_write(place, name):
    entries = [
        {"type": kind, "process": process, "f": "txn", "value": [step]}
        for process, step in ((1, ["w", "a", 7]), (2, ["w", "b", 8]))
        for kind in ("invoke", "ok")
    ]
    entries.insert(place, {"type": "invoke", "process": 0, "f": "txn", "value": [["r", "a", None], ["r", "b", None]]})
    entries.append({"type": "ok", "process": 0, "f": "txn", "value": [["r", "a", None], ["r", "b", 8]]})
    assert check(entries) == [name]


def test_read_uncommitted_claims_nothing_about_intermediate_writes():
    steps = {0: [["w", "k", 1], ["r", "k", 5], ["w", "k", 2]], 1: [["r", "k", 1], ["w", "k", 5], ["r", "k", 2]]}
    entries = [{"type": kind, "process": process, "f": "txn", "value": steps[process]} for kind in ("invoke", "ok") for process in steps]
    (verdict,) = judge(of_entries(list(enumerate(entries))), ["read-uncommitted"]).verdicts
    assert verdict.verdict == "yes" and verdict.template.startswith("The final writes")
