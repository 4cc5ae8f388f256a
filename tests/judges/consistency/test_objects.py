"""Locks, sets, counters, texts and queues: the checkers agree with the definitions and detect planted bugs."""

from dataclasses import replace

import pytest

from simulator.judges.consistency.history import History, Operation
from simulator.judges.consistency.judging import judge
from tests.judges.consistency import objects
from tests.judges.consistency.objects import explained, history
from tests.proof import fixed_soak_seeds, seeds

pytestmark = pytest.mark.slow

RIGHT = [objects.Lock, objects.Set, objects.Counter, objects.Text, objects.Queue, objects.SeenEmpty]
BROKEN = [
    objects.LockHeldTwice,
    objects.SetThatLoses,
    objects.CounterThatLoses,
    objects.TextThatForgets,
    objects.QueueThatRepeats,
    objects.OvertakingQueue,
]
YES = {True: "yes", False: "no"}
tried = pytest.mark.parametrize("tried", [*seeds(60, 0, first=0), *fixed_soak_seeds(1500, first=0)])


def verdict(made):
    return judge(made, ["linearizable"])[0]


@tried
@pytest.mark.parametrize("kind", [*RIGHT, *BROKEN, objects.OvertakingSeenEmpty, objects.RepeatingValues, objects.OvertakingValues])
def test_verdict_matches_brute_force_oracle(kind, tried):
    for seed in tried:
        made = history(seed, kind)
        assert verdict(made).verdict == YES[explained(made)], seed


@tried
@pytest.mark.parametrize("kind", [objects.Queue, objects.QueueThatRepeats, objects.OvertakingSeenEmpty, objects.OvertakingValues])
def test_unordered_queue_verdict_matches_oracle(kind, tried):
    for seed in tried:
        made = replace(history(seed, kind), kind="unordered-queue")
        found = verdict(made)
        assert found.verdict == YES[explained(made)] or (found.verdict == "unknown" and "unknown which element" in found.template), seed


@tried
@pytest.mark.parametrize("kind", [*RIGHT, *BROKEN])
def test_conflicts_and_witnesses_are_valid(kind, tried):
    for seed in tried:
        made = history(seed, kind)
        found = verdict(made)
        if found.verdict == "no":
            core = [made.by_id[id_] for id_ in found.conflict if id_ not in found.more["sources"]]
            rest = [operation for operation in made.operations if operation not in core]
            if "while" in found.template:
                continue  # see test_contended_lock_conflict_names_the_two_holders
            assert not explained(made, core, may=rest), seed
            for left_out in core:
                others = [operation for operation in core if operation is not left_out]
                free = [replace(operation, ends=None) for operation in (*rest, left_out)]
                assert not found.smallest or explained(made, others, may=free), (seed, left_out.id)
        else:
            in_order(made, found.witness)


def in_order(made, witness):
    """Assert that the witness is legal and respects real-time order."""
    order = [made.by_id[id_] for id_ in witness]
    assert {operation.id for operation in made.operations if operation.outcome == "ok"} <= set(witness) and len(set(witness)) == len(
        witness
    )
    states = [objects.FIRST[made.kind]]
    for place, operation in enumerate(order):
        assert not any(later.ends is not None and later.ends < operation.begins for later in order[place + 1 :])
        states = [new for state in states for new in objects.after(made.kind, state, operation)]
        assert states, (operation.id, witness)


@pytest.mark.quick_rows("Lock-LockHeldTwice-60 seeds", "Queue-QueueThatRepeats-60 seeds")
@tried
@pytest.mark.parametrize(("right", "broken"), list(zip(RIGHT, BROKEN, strict=True)))
def test_correct_object_passes_and_planted_bug_is_detected(right, broken, tried):
    assert [seed for seed in tried if verdict(history(seed, right, count=60, clients=5, lost=0)).verdict != "yes"] == []
    caught = [seed for seed in tried if verdict(history(seed, broken, count=60, clients=5, lost=0.03)).verdict == "no"]
    assert len(caught) > 0.5 * len(tried)


def test_contended_lock_conflict_names_the_two_holders():
    """Any waiter may have held the lock in between, so no small set of operations conflicts on its own."""
    place = 30
    made = [operation(number, f"c{number}", "acquire", number, None) for number in range(12)]
    for number in range(10):
        made[number] = operation(number, f"c{number}", "acquire", number, place)
        made.append(operation(len(made), f"c{number}", "release", place + 1, place + 2))
        place += 3
    made[10], made[11] = operation(10, "c10", "acquire", 10, place), operation(11, "c11", "acquire", 11, place + 1)
    found = verdict(History(tuple(made)))
    assert (found.verdict, found.conflict, found.template.format(**found.values)) == (
        "no",
        (10, 11),
        "c11 acquired the lock while c10 held it.",
    )


@pytest.mark.parametrize(("added", "read", "expected"), [(1, 1, "yes"), (1, "1", "no"), ({"a": 1, "b": 2}, {"b": 2, "a": 1}, "yes")])
def test_set_elements_are_compared_as_json_values(added, read, expected):
    operations = (
        Operation(0, "c0", "add", None, added, None, 0, 1, "ok", 0, 1),
        Operation(1, "c0", "read", None, None, [read], 2, 3, "ok", 2, 3),
    )
    assert verdict(History(operations, kind="set")).verdict == expected


def operation(number, client, f, begins, ends):
    return Operation(number, client, f, None, None, None, begins, ends, "info" if ends is None else "ok", begins, ends)
