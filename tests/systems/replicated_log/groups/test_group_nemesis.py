"""Under a nemesis, a consumer group's invariants hold and the group stabilizes."""

import pytest

from tests.fixed_seeds import fixed_soak_seeds
from tests.proof import proof_seeds
from tests.systems.replicated_log.groups.running import NEW, PROTOCOLS, built, config, constant, consumers, go
from tests.systems.replicated_log.recounting import assert_conserved

BUSY = {"work": constant(15), "records_a_poll": 20, "commit_s": 0.5}
ROUGH = {
    "long faults": {"nemesis": {"rate_per_s": 0.7, "mean_duration_ms": 3000, "until_share": 0.375}},
    "short faults": {
        "network": {"duplicate": 0.05},
        "nemesis": {"rate_per_s": 1.5, "mean_duration_ms": 800, "until_share": 0.375, "faults": ["crash", "crash_at", "pause", "isolate"]},
    },
}
EXPOSING = {
    "commits_before_the_work": config(
        {"protocol": "none", "work": constant(20)}, nemesis={"rate_per_s": 3, "faults": ["crash", "crash_at"], "mean_duration_ms": 300}
    ),
    "hands_partitions_over_early": config(NEW | BUSY, nemesis={"rate_per_s": 1, "faults": ["crash"], "mean_duration_ms": 1000}),
}
"""Configs that expose the planted bugs of consumer groups, for tests/systems/planted_bugs.py."""


@pytest.mark.parametrize("tried", [*proof_seeds(6), *fixed_soak_seeds(170, pieces=10)])
@pytest.mark.parametrize("rough", ROUGH)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_group_invariants_hold_under_faults_and_group_stabilizes(protocol, rough, tried):
    for seed in tried:
        run = go(built(config(PROTOCOLS[protocol] | BUSY, **ROUGH[rough]), seed, 64), 34)  # faults end at 24 s, sessions expire 6 s later
        for until_s in (48, 64):
            if not _at_rest(run):  # a crash at a rarely reached crash point may occur late
                go(run, until_s)
        summary = run.summary()
        figures = {row["key"]: row["value"] for row in summary["metrics"]}
        assert not summary["breaches"], seed
        assert _at_rest(run), seed
        assert figures["passed_over"] == figures["lost"] == figures["stored_twice"] == 0, seed
        assert_conserved(figures)


def _at_rest(run):
    """Whether exactly one coordinator has the group, in the Stable state, and each partition has one owner."""
    groups = [broker.groups["group-0"] for broker in run.cluster.of("broker") if broker.state == "up" and "group-0" in broker.groups]
    owned = sorted(partition for consumer in consumers(run) for partition in consumer.owned)
    return [group.phase for group in groups] == ["Stable"] and owned == [f"t0-{number}" for number in range(6)]
