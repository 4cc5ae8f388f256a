"""The definition of position-based lag (unprocessed records). It uses only fields that are in the trace, so the browser agrees.

The lag of a group in a partition is the distance from the group's position to the high watermark, without the records that retention
deleted before they were fetched. Records that a consumer has polled count as lag until it has processed them.
The lag that is measured from the committed offset is in committed_lag.py.
"""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState

RUNNING = ("up", "paused")


class Span(NamedTuple):
    """The log start offset and the high watermark of a partition on `broker`. has_leader: whether that broker is its running leader."""

    start: int
    end: int
    broker: BrokerState
    has_leader: bool


class Position(NamedTuple):
    """The next offsets that a group will process and fetch in a partition. reader: the consumer that is up and reads it, if any."""

    offset: int
    fetched: int
    reader: str | None = None


def span(brokers: Sequence[BrokerState], partition: str) -> Span:
    """The partition's span on its newest leader; if that one is down, on the replica with the highest high watermark."""
    source = max(brokers, key=lambda broker: broker.leads.get(partition, -1))
    has_leader = partition in source.leads and source.engine_state in RUNNING
    if not has_leader:
        source = max(brokers, key=lambda broker: broker.high_watermarks.get(partition, 0))
    return Span(source.log_starts.get(partition, 0), source.high_watermarks.get(partition, 0), source, has_leader)


def position(members: Sequence[ConsumerState], coordinators: Sequence[BrokerState] | None, group: str, partition: str) -> Position:
    """The position of the partition's owner; without one the committed offset, else the offset of the last reset, else 0.

    coordinators: all brokers; None if consumers use no group protocol and store their offsets themselves.
    """
    owner, offset = None, -1
    for member in members:
        own = member.positions.get(partition, -1)
        if own > offset and member.engine_state in RUNNING:
            owner, offset = member, own
    if owner is not None:
        reader = owner.id if owner.engine_state == "up" else None
        return tuple.__new__(Position, (offset, owner.fetch_positions.get(partition, offset), reader))
    offset = max([offsets.get(partition, -1) for offsets in stored_offsets(members, coordinators, group)], default=-1)
    if offset < 0:
        offset = max([member.resets.get(partition, 0) for member in members], default=0)
    return Position(offset, offset)


def stored_offsets(members: Sequence[ConsumerState], coordinators: Sequence[BrokerState] | None, group: str) -> list[dict[str, int]]:
    """The copies of a group's committed offsets; the highest offset of a partition counts. The arguments are those of `position`."""
    if coordinators is None:
        return [member.committed for member in members]
    active = [broker for broker in coordinators if broker.engine_state == "up" and group in broker.groups]
    return [broker.offsets.get(group, {}) for broker in active or coordinators]


def lag(log: Span, at: Position) -> int:
    """The lag of one group in one partition."""
    reached = at.fetched if at.fetched > at.offset else at.offset
    behind = log.end - at.offset - (log.start - reached if log.start > reached else 0)
    return behind if behind > 0 else 0
