"""Seeds with a nemesis: a group of consumers keeps its promises and comes to rest."""

import pytest

from tests.proof import seeds
from tests.systems.replicated_log.groups.running import NEW, PROTOCOLS, built, config, constant, consumers, go, group, measured

BUSY = {"work": constant(15), "records_a_poll": 20, "commit_s": 0.5}
ROUGH = {
    "long faults": {"nemesis": {"rate_per_s": 0.7, "mean_duration_ms": 3000, "until_share": 0.375}},
    "short faults": {"network": {"duplicate": 0.05}, "nemesis": {
        "rate_per_s": 1.5, "mean_duration_ms": 800, "until_share": 0.375, "faults": ["crash", "crash_at", "pause", "isolate"]}},
}
EXPOSING = {
    "commits_before_the_work": config({"protocol": "none", "work": constant(20)}, nemesis={
        "rate_per_s": 3, "faults": ["crash", "crash_at"], "mean_duration_ms": 300}),
    "hands_partitions_over_early": config(NEW | BUSY, nemesis={"rate_per_s": 1, "faults": ["crash"], "mean_duration_ms": 1000}),
}
"""Configs that expose the planted bugs of consumer groups, for tests/systems/planted_bugs.py."""


@pytest.mark.quick_rows("cooperative-short faults-2 seeds")
@pytest.mark.parametrize("tried", seeds(2, 170, pieces=10))
@pytest.mark.parametrize("rough", ROUGH)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_no_partition_has_two_readers_no_record_is_passed_over_and_the_group_comes_to_rest(protocol, rough, tried):
    for seed in tried:
        run = go(built(config(PROTOCOLS[protocol] | BUSY, **ROUGH[rough]), seed, 64), 48)
        if group(run).phase != "Stable":  # a crash at a point that is seldom reached may come late
            go(run, 64)
        assert not run.summary()["breaches"], seed
        assert group(run).phase == "Stable", seed
        assert sorted(partition for one in consumers(run) for partition in one.owned) == [f"t0-{number}" for number in range(6)], seed
        assert measured(run)["passed_over"] == 0, seed
