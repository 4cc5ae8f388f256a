"""Consumer groups under random faults, and the check that a group has stabilised."""

from tests.systems.replicated_log.groups.running import NEW, config, constant, consumers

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


def is_at_rest(run):
    """Whether exactly one coordinator has the group, in the Stable state, and each partition has one owner."""
    groups = [broker.groups["group-0"] for broker in run.cluster.of("broker") if broker.state == "up" and "group-0" in broker.groups]
    owned = sorted(partition for consumer in consumers(run) for partition in consumer.owned)
    return [group.phase for group in groups] == ["Stable"] and owned == [f"t0-{number}" for number in range(6)]
