"""Consumer group metrics derived from the lag. All are None in a run without a group."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable
from functools import wraps
from operator import itemgetter
from typing import TypeVar

from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.systems.replicated_log.broker.replicas import stable
from simulator.systems.replicated_log.groups.lag import Lag, followed
from simulator.systems.replicated_log.groups.outcomes import DELETED, PASSED_OVER, PROCESSED, SKIPPED, Range
from simulator.systems.replicated_log.groups.pace import Place
from simulator.systems.replicated_log.history import past
from simulator.systems.replicated_log.records import ABORT, COMMIT, Batch, is_aborted

FILTERED, COMPACTED = "filtered", "compacted_unread"
BEHIND_NS = S
"""A consumer keeps up while its oldest unprocessed record is younger than this."""
STALLED_S = 2
"""An idle consumer with lag has stalled if the lag has not fallen for this many seconds."""
_BASE = itemgetter(0)
Value = TypeVar("Value")


def _cached(figure: Callable[[Cluster, Lag], Value]) -> Callable[[Cluster], Value | None]:
    """Compute a metric once per change of the lag and whole second: gauges are read after nearly every event."""

    @wraps(figure)
    def read(world: Cluster) -> Value | None:
        known = followed(world)
        if not known.members:
            return None
        key = known.revision, world.now_ns // S
        cached: tuple[tuple[int, int], Value] | None = world.ghost.get(figure)
        if cached is None or cached[0] != key:
            cached = world.ghost[figure] = key, figure(world, known)
        return cached[1]

    return read


def total(world: Cluster) -> int | None:
    """The lag of all groups in all partitions."""
    known = followed(world)
    return known.total if known.members else None


def largest(world: Cluster) -> int | None:
    """The largest lag of one group in one partition."""
    return max(followed(world).lags.values(), default=None)


@_cached
def unassigned(_world: Cluster, known: Lag) -> int:
    """Partitions that no running consumer reads, counted for each group."""
    return sum([at.reader is None for at in known.positions.values()])


@_cached
def _oldest_ns(world: Cluster, known: Lag) -> dict[Place, int]:
    """The write time of the oldest unprocessed record, for each group and partition with lag."""
    found: dict[Place, int] = {}
    for place, lag in known.lags.items():
        if lag:
            at, batches = known.positions[place], past(world).committed.get(place[1], [])
            offset = at.offset if at.fetched > at.offset else max(at.offset, known.spans[place[1]].start)
            found[place] = batches[_index(batches, offset)].time_ns if batches else 0
    return found


def age_s(world: Cluster) -> float | None:
    """The age of the oldest record in the lag; 0 without lag."""
    oldest = _oldest_ns(world)
    return None if oldest is None else float((world.now_ns - min(oldest.values(), default=world.now_ns)) / S)


@_cached
def gone_in_s(world: Cluster, known: Lag) -> float | None:
    """The time until the slowest consumer catches up at the recent rate. 0 only without lag; None unless the lag is falling."""
    if not known.total:
        return 0.0
    oldest, second_ns = _oldest_ns(world) or {}, world.now_ns // S * S
    if any([known.positions[place].reader is None or _is_blocked(world, known, place) for place in oldest]):
        return None
    behind = dict.fromkeys([known.positions[place].reader for place, at_ns in oldest.items() if second_ns - at_ns >= BEHIND_NS])
    per_s = known.pace.per_s(world.now_ns) if behind else {}
    if sum(per_s.values()) <= 0:
        return None
    longest = 0.0
    for reader in behind:
        own = [place for place, at in known.positions.items() if at.reader == reader]
        falls_per_s = sum([per_s.get(place, 0.0) for place in own])
        if falls_per_s <= 0 or (reader not in known.pace.polls and _has_stalled(world, known, own)):
            return None
        longest = max(longest, sum([known.lags[place] for place in own]) / falls_per_s)
    return max(0.1, round(longest, 1))


def _is_blocked(world: Cluster, known: Lag, place: Place) -> bool:
    """Whether some of the lag cannot be fetched: no leader is running, or the consumer has reached an open transaction."""
    log, at = known.spans[place[1]], known.positions[place]
    replica = log.broker.replicas.get(place[1])
    if replica is None or not log.led or log.broker.state != "up":
        return at.fetched < log.end
    return world.options.consumers.isolation == "read_committed" and stable(replica) <= at.offset


def _has_stalled(world: Cluster, known: Lag, places: list[Place]) -> bool:
    """Whether the lag of these partitions has not fallen in the last STALLED_S seconds."""
    per_s = known.pace.per_s(world.now_ns, STALLED_S)
    return sum([per_s.get(place, 0.0) for place in places]) <= 0


@_cached
def _losses(world: Cluster, known: Lag) -> Counter[str]:
    """Count lost records. Only retention or a later offset reset can lose any, so most partitions are skipped."""
    places = [place for place, outcomes in known.outcomes.items()
              if known.spans[place[1]].start or (outcomes.jumps and (len(outcomes.jumps) > 2 or outcomes.jumps[1].outcome == SKIPPED
                                                                     or outcomes.jumps[0].end))]
    return _count(world, known, places, (DELETED, SKIPPED))


def deleted(world: Cluster) -> int | None:
    """Records that retention deleted before a group fetched them."""
    losses = _losses(world)
    return None if losses is None else losses[DELETED]


def skipped(world: Cluster) -> int | None:
    """Records that were in the log but skipped by an offset reset after the group had started."""
    losses = _losses(world)
    return None if losses is None else losses[SKIPPED]


def outcomes(world: Cluster) -> Counter[str]:
    """The number of offsets with each outcome, summed over groups and partitions."""
    known = followed(world)
    found = _count(world, known, list(known.outcomes), ())
    found[COMPACTED] = sum([place.compacted for place in known.outcomes.values()])
    found[PROCESSED] -= found[COMPACTED]
    for members in known.members.values():  # a consumer that has committed early and lost its partitions still processes what it polled
        for consumer in [member for member in members if member.orphaned and member.state in ("up", "paused")]:
            for task in consumer.tasks:
                place = consumer.group, task.partition
                held = sum([max(0, min(piece.end, task.end) - max(piece.start, task.start)) for piece in known.outcomes[place].ranges(
                    known.spans[task.partition], known.positions[place]) if piece.outcome == PASSED_OVER])
                found[PASSED_OVER] -= held
                found[PROCESSED] += held
    return found


def _count(world: Cluster, known: Lag, places: list[Place], wanted: tuple[str, ...]) -> Counter[str]:
    found: Counter[str] = Counter()
    for place in places:
        for piece in known.outcomes[place].ranges(known.spans[place[1]], known.positions[place]):
            if not wanted or piece.outcome in wanted:
                filtered = _filtered(world, known, place[1], piece)
                found[piece.outcome] += piece.end - piece.start - filtered
                found[FILTERED] += filtered
    return found


def _filtered(world: Cluster, known: Lag, partition: str, piece: Range) -> int:
    """Offsets that hold nothing for a consumer: the markers of transactions and, with read_committed, aborted records."""
    if world.options.producers.transaction_ms is None:
        return 0
    batches, replica = past(world).committed.get(partition, []), known.spans[partition].broker.replicas.get(partition)
    ended = replica.ended if replica is not None and world.options.consumers.isolation == "read_committed" else []
    counted: dict[object, int] = world.ghost.setdefault("filtered", {})
    key = partition, piece, replica and replica.epoch
    if key in counted:
        return counted[key]
    found = sum([max(0, min(piece.end, batch.base + batch.records) - max(piece.start, batch.base))
                 for batch in batches[_index(batches, piece.start):_index(batches, piece.end) + 1]
                 if batch.kind in (COMMIT, ABORT) or is_aborted(ended, batch)])
    if replica is not None and piece.end <= stable(replica):  # its transactions are decided, so the count is final
        counted[key] = found
    return found


def _index(batches: list[Batch], offset: int) -> int:
    """The index of the batch that holds `offset`."""
    return max(0, bisect_right(batches, offset, key=_BASE) - 1)
