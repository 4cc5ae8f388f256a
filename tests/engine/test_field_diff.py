"""Field diffs are compact and reproduce the new value exactly."""

import json
from random import Random

import pytest

from simulator.engine.log import Log
from simulator.engine.plain import plain
from simulator.engine.tracing.field_diff import edit, edited, to_json

STEPS = 6000


def carried(before, after):
    """`after`, as reconstructed from `before` and the diff in the trace."""
    row = json.loads(json.dumps(to_json(edit(before, after))))
    return row["value"] if "value" in row else edited(plain(before), row["edit"])


def changed_tuple(random: Random, before: tuple) -> tuple:
    place = random.randrange(len(before) + 1)
    return random.choice(
        [
            (*before, random.randrange(9)),
            before[place:],
            before[:place],
            (*before[:place], random.randrange(9), *before[place + 1 :]),
            (*before[1:], random.randrange(9)),
            (),
        ]
    )


def changed_dict(random: Random, before: dict) -> dict:
    key = random.randrange(9)
    return (
        {**before, key: random.randrange(4)}
        if random.random() < 0.6
        else {other_key: value for other_key, value in before.items() if other_key != key}
    )


@pytest.mark.proof
def test_applying_diff_reproduces_new_value():
    random = Random(1)
    values = {changed_tuple: (), changed_dict: {}}
    for _ in range(STEPS):
        for change, before in values.items():
            values[change] = change(random, change(random, before))
            assert carried(before, values[change]) == plain(values[change]), (before, values[change])


@pytest.mark.proof
def test_log_is_immutable_and_diffs_like_a_tuple():
    random = Random(2)
    for _ in range(STEPS // 60):
        known = [(Log(), ())]
        for _ in range(60):
            log, same = random.choice(known[-4:])
            first, more = random.randrange(3), tuple(random.randrange(9) for _ in range(random.randrange(1, 4)))
            made = (log.plus(more), same + more) if random.random() < 0.7 else (log.part(first, len(same)), same[first:])
            before, told_before = random.choice(known)
            assert carried(before, made[0]) == list(made[1]) and made[0].begins_with(before) == (made[1][: len(told_before)] == told_before)
            assert (made[0] == before) == (made[1] == told_before) and list(reversed(made[0])) == [*reversed(made[1])]
            known.append(made)
        assert all(tuple(log) == same and log == same and len(log) == len(same) for log, same in known)


def test_diff_has_only_changed_entries():
    log = tuple(range(1000))
    assert (
        to_json(edit(log, (*log, 7)))
        == to_json(edit(Log(log), Log(log).plus([7]))) | {"edit": [[1000, 0, [7]]]}
        == {"edit": [[1000, 0, [7]]]}
    )
    assert to_json(edit(log, (*log[1:], 7))) == {"edit": [[0, 1, []], [999, 0, [7]]]}
    assert to_json(edit(log, (*log[:5], -1, *log[6:]))) == {"edit": [[5, 1, [-1]]]}
    assert to_json(edit({"x": log, "y": 1}, {"x": log, "z": 2})) == {"edit": {"gone": ["y"], "came": {"z": 2}}}
