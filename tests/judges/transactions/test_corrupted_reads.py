"""Reads with elements dropped, moved, repeated or inserted, as no simulated store returns them: levels agree with their definitions."""

from collections import Counter
from random import Random

import pytest

from simulator.judges.consistency.entries import history as of_entries
from simulator.judges.transactions.judging import judge
from simulator.judges.transactions.transaction import transactions
from tests.judges.transactions import oracle, stores
from tests.judges.transactions.levels import YES, levels
from tests.judges.transactions.stated_facts import check
from tests.proof import seeds


def corrupt(entries, draw, lists):
    """Change the result of one completed read, if there is one."""
    reads = [step for entry in entries if entry["type"] == "ok" for step in entry["value"] if step[0] == "r"]
    if not reads:
        return
    step = max(draw.sample(reads, min(3, len(reads))), key=lambda read: len(read[2] or ()) if lists else 0)
    written = [value for entry in entries if entry["type"] == "invoke" for f, key, value in entry["value"] if f != "r" and key == step[1]]
    if not lists:
        step[2] = draw.choice([None, *written])
        return
    read = list(step[2] or ())
    how = draw.choice(("drop", "drop", "move", "insert")) if read else "insert"
    element = read.pop(draw.randrange(len(read))) if how != "insert" else draw.choice([*written, 99])
    if how != "drop":
        read.insert(draw.randint(0, len(read)), element)
    step[2] = read


@pytest.mark.quick_rows("registers-150 seeds")
@pytest.mark.parametrize("tried", seeds(150, 400, first=0, soak=5000))
@pytest.mark.parametrize("lists", [True, False], ids=["lists", "registers"])
def test_corrupted_read_verdict_matches_oracle_and_explanation_holds(lists, tried):
    answers = Counter()
    for seed in tried:
        entries = stores.entries(seed, stores.Store, lists, 3 + seed % 3, processes=1 + seed % 3, keys=1 + seed % 2)
        corrupt(entries, Random(seed), lists)
        history = of_entries(list(enumerate(entries)))
        found = levels(judge(history))
        for model, holds in oracle.levels(transactions(history)[0]).items():
            assert found[model] in (("no", "unknown") if holds is None else (YES[holds],)), (seed, model)
        answers[found["serializable"]] += 1
        check(entries)
    assert answers["yes"] and answers["no"]


@pytest.mark.parametrize("read", [[2, 3], [1, 3], [3], [3, 4], [3, 2, 1]])
def test_the_appends_of_a_transaction_are_read_whole_and_in_order(read):
    steps = [[["append", "x", value] for value in (1, 2, 3)], [["append", "x", 4]], [["r", "x", read]]]
    entries = [
        {"type": kind, "process": process, "f": "txn", "value": value} for kind in ("invoke", "ok") for process, value in enumerate(steps)
    ]
    assert set(check(entries)) - {"G1b"} == {"incompatible-order"}
