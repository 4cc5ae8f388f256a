"""Consumer lag as kafka-consumer-groups and monitoring report it: the high watermark minus the committed offset.

It includes records that were processed after the last commit, and deleted records above the committed offset. Where a group has no
committed offset, its unprocessed records count instead (positions.py).
"""

from simulator.engine.world import World
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups.lag import lag_tracker
from simulator.systems.replicated_log.groups.positions import stored_offsets


def committed_lag(world: World[Config]) -> int | None:
    """The sum over all groups and partitions; None in a run without a group."""
    tracker = lag_tracker(world)
    total = 0
    for group, members in tracker.members.items():
        committed: dict[str, int] = {}
        for offsets in stored_offsets(members, tracker.coordinators, group):
            committed |= {partition: offset for partition, offset in offsets.items() if offset > committed.get(partition, -1)}
        total += sum(
            [
                max(0, log.end - committed[partition]) if partition in committed else tracker.lags[group, partition]
                for partition, log in tracker.spans.items()
            ]
        )
    return total if tracker.members else None
