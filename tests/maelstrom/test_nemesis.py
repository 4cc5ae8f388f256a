"""The schedule of faults has Jepsen's shapes and rhythm."""

from collections import Counter

import pytest

from simulator.engine.clock import S
from simulator.maelstrom.config import FAULTS, Config
from simulator.maelstrom.nemesis import schedule


def config(count, *faults, time_limit_s=3600):
    return Config.model_validate(
        {"nodes": tuple(f"n{number}" for number in range(count)), "time_limit_s": time_limit_s, "nemesis": {"faults": faults}}
    )


def test_no_faults_by_default():
    assert schedule(Config(), 1, 0) == []


def test_partitions_alternate_with_heals_every_ten_seconds_on_average():
    actions = schedule(config(5, "partition"), 1, S)
    assert actions[0].at_ns == S + 1 and 330 < len(actions) < 390
    assert [action.kind for action in actions] == (["partition", "heal"] * 200)[: len(actions)]


@pytest.mark.parametrize("count", [2, 3, 4, 5, 7, 25])
def test_partition_separates_somebody_and_a_ring_gives_everyone_a_majority(count):
    rings = Counter()
    for action in schedule(config(count, "partition"), 2, 0)[::2]:
        groups = [set(group.split(",")) for group in action.params["groups"].split("|")]
        seen = [len(set().union(*(group for group in groups if node in group))) for node in config(count).nodes]
        assert min(seen) < count and (len(groups) == 2 or min(seen) > count / 2)
        rings[len(groups) > 2] += 1
    assert rings[False] and bool(rings[True]) == (count > 3)


def test_each_fault_occurs_in_a_short_test_and_does_not_depend_on_the_others():
    together = schedule(config(5, *FAULTS, time_limit_s=5), 3, 0)
    for fault in FAULTS:
        alone = schedule(config(5, fault, time_limit_s=5), 3, 0)
        assert alone and all(action in together for action in alone)
