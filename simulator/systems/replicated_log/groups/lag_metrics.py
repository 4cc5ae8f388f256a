"""Consumer group metrics derived from the lag. All are None in a run without a group."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable
from functools import wraps
from operator import itemgetter
from typing import TypeVar

from simulator.engine.clock import S
from simulator.engine.world import World
from simulator.parts.sums import plain_sum
from simulator.systems.replicated_log.broker.local_log import last_stable_offset
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups.drain_rate import GroupPartition
from simulator.systems.replicated_log.groups.lag import LagTracker, lag_tracker
from simulator.systems.replicated_log.groups.outcomes import DELETED, PASSED_OVER, PROCESSED, SKIPPED, Range
from simulator.systems.replicated_log.history import history_of
from simulator.systems.replicated_log.records import ABORT, COMMIT, Batch, is_aborted

FILTERED, COMPACTED = "filtered", "compacted_unread"
BEHIND_NS = S
"""A consumer keeps up while its oldest unprocessed record is younger than this."""
STALLED_S = 2
"""An idle consumer with lag has stalled if the lag has not fallen for this many seconds."""
_BASE = itemgetter(0)
Value = TypeVar("Value")


def _cached(compute: Callable[[World[Config], LagTracker], Value]) -> Callable[[World[Config]], Value | None]:
    """Compute a metric once per change of the lag and whole second: gauges are read after nearly every event."""

    @wraps(compute)
    def read(world: World[Config]) -> Value | None:
        tracker = lag_tracker(world)
        if not tracker.members:
            return None
        key = tracker.revision, world.now_ns // S
        cached: tuple[tuple[int, int], Value] | None = world.ghost.get(compute)
        if cached is None or cached[0] != key:
            cached = world.ghost[compute] = key, compute(world, tracker)
        return cached[1]

    return read


def total(world: World[Config]) -> int | None:
    """The lag of all groups in all partitions."""
    tracker = lag_tracker(world)
    return tracker.total if tracker.members else None


def largest(world: World[Config]) -> int | None:
    """The largest lag of one group in one partition."""
    return max(lag_tracker(world).lags.values(), default=None)


@_cached
def unassigned(_world: World[Config], tracker: LagTracker) -> int:
    """Partitions that no running consumer reads, counted for each group."""
    return sum([at.reader is None for at in tracker.positions.values()])


@_cached
def _oldest_ns(world: World[Config], tracker: LagTracker) -> dict[GroupPartition, int]:
    """The write time of the oldest unprocessed record, for each group and partition with lag."""
    found: dict[GroupPartition, int] = {}
    for key, lag in tracker.lags.items():
        if lag:
            at, batches = tracker.positions[key], history_of(world).committed.get(key[1], [])
            offset = at.offset if at.fetched > at.offset else max(at.offset, tracker.spans[key[1]].start)
            found[key] = batches[_index(batches, offset)].time_ns if batches else 0
    return found


def age_s(world: World[Config]) -> float | None:
    """The age of the oldest record in the lag; 0 without lag."""
    oldest = _oldest_ns(world)
    return None if oldest is None else float((world.now_ns - min(oldest.values(), default=world.now_ns)) / S)


@_cached
def catch_up_s(world: World[Config], tracker: LagTracker) -> float | None:
    """The time until the slowest consumer catches up at the recent rate. 0 only without lag; None unless the lag is falling."""
    if not tracker.total:
        return 0.0
    oldest, second_ns = _oldest_ns(world) or {}, world.now_ns // S * S
    if any([tracker.positions[key].reader is None or _is_blocked(world, tracker, key) for key in oldest]):
        return None
    behind = dict.fromkeys([tracker.positions[key].reader for key, at_ns in oldest.items() if second_ns - at_ns >= BEHIND_NS])
    per_s = tracker.drain_rate.per_s(world.now_ns) if behind else {}
    if plain_sum(per_s.values()) <= 0:
        return None
    longest = 0.0
    for reader in behind:
        own = [key for key, at in tracker.positions.items() if at.reader == reader]
        falls_per_s = plain_sum([per_s.get(key, 0.0) for key in own])
        if falls_per_s <= 0 or (reader not in tracker.drain_rate.polls and _has_stalled(world, tracker, own)):
            return None
        longest = max(longest, sum([tracker.lags[key] for key in own]) / falls_per_s)
    return max(0.1, round(longest, 1))


def _is_blocked(world: World[Config], tracker: LagTracker, key: GroupPartition) -> bool:
    """Whether some of the lag cannot be fetched: no leader is running, or the consumer has reached an open transaction."""
    log, at = tracker.spans[key[1]], tracker.positions[key]
    replica = log.broker.replicas.get(key[1])
    if replica is None or not log.has_leader or log.broker.engine_state != "up":
        return at.fetched < log.end
    return world.options.consumers.isolation == "read_committed" and last_stable_offset(replica) <= at.offset


def _has_stalled(world: World[Config], tracker: LagTracker, keys: list[GroupPartition]) -> bool:
    """Whether the lag of these partitions has not fallen in the last STALLED_S seconds."""
    per_s = tracker.drain_rate.per_s(world.now_ns, STALLED_S)
    return sum([per_s.get(key, 0.0) for key in keys]) <= 0


@_cached
def _losses(world: World[Config], tracker: LagTracker) -> Counter[str]:
    """Count lost records. Only retention or a later offset reset can lose any, so most partitions are skipped."""
    keys = [
        key
        for key, group in tracker.outcomes.items()
        if tracker.spans[key[1]].start
        or (group.jumps and (len(group.jumps) > 2 or group.jumps[1].outcome == SKIPPED or group.jumps[0].end))
    ]
    return _count(world, tracker, keys, (DELETED, SKIPPED))


def lost(world: World[Config], outcome: str) -> int | None:
    """Records that retention deleted before a group fetched them (DELETED), or that an offset reset skipped after its start (SKIPPED)."""
    losses = _losses(world)
    return None if losses is None else losses[outcome]


def outcomes(world: World[Config]) -> Counter[str]:
    """The number of offsets with each outcome, summed over groups and partitions."""
    tracker = lag_tracker(world)
    found = _count(world, tracker, list(tracker.outcomes), ())
    found[COMPACTED] = sum([key.compacted for key in tracker.outcomes.values()])
    found[PROCESSED] -= found[COMPACTED]
    for members in tracker.members.values():  # a consumer that has committed early and lost its partitions still processes what it polled
        for consumer in [member for member in members if member.orphaned and member.engine_state in ("up", "paused")]:
            for task in consumer.tasks:
                key = consumer.group, task.partition
                held = sum(
                    [
                        max(0, min(piece.end, task.end) - max(piece.start, task.start))
                        for piece in tracker.outcomes[key].ranges(tracker.spans[task.partition], tracker.positions[key])
                        if piece.outcome == PASSED_OVER
                    ]
                )
                found[PASSED_OVER] -= held
                found[PROCESSED] += held
    return found


def _count(world: World[Config], tracker: LagTracker, keys: list[GroupPartition], wanted: tuple[str, ...]) -> Counter[str]:
    found: Counter[str] = Counter()
    for key in keys:
        for piece in tracker.outcomes[key].ranges(tracker.spans[key[1]], tracker.positions[key]):
            if not wanted or piece.outcome in wanted:
                filtered = _filtered(world, tracker, key[1], piece)
                found[piece.outcome] += piece.end - piece.start - filtered
                found[FILTERED] += filtered
    return found


def _filtered(world: World[Config], tracker: LagTracker, partition: str, piece: Range) -> int:
    """Offsets that hold nothing for a consumer: the markers of transactions and, with read_committed, aborted records."""
    if world.options.producers.transaction_ms is None:
        return 0
    batches, replica = history_of(world).committed.get(partition, []), tracker.spans[partition].broker.replicas.get(partition)
    ended = replica.ended if replica is not None and world.options.consumers.isolation == "read_committed" else []
    counted: dict[object, int] = world.ghost.setdefault("filtered", {})
    key = partition, piece, replica and replica.epoch
    if key in counted:
        return counted[key]
    found = sum(
        [
            max(0, min(piece.end, batch.base + batch.records) - max(piece.start, batch.base))
            for batch in batches[_index(batches, piece.start) : _index(batches, piece.end) + 1]
            if batch.kind in (COMMIT, ABORT) or is_aborted(ended, batch)
        ]
    )
    if replica is not None and piece.end <= last_stable_offset(replica):  # its transactions are decided, so the count is final
        counted[key] = found
    return found


def _index(batches: list[Batch], offset: int) -> int:
    """The index of the batch that holds `offset`."""
    return max(0, bisect_right(batches, offset, key=_BASE) - 1)
