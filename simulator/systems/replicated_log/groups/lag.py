"""Tracks the lag of all groups event by event: its peak, the time to clear it, and the outcome of every record."""

from dataclasses import dataclass

from simulator.engine.clock import S
from simulator.engine.world import World, once_per_run
from simulator.systems.replicated_log.bootstrap import group_id, partition_names
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState
from simulator.systems.replicated_log.groups.drain_rate import DrainRate, GroupPartition, Poll
from simulator.systems.replicated_log.groups.outcomes import Outcomes
from simulator.systems.replicated_log.groups.positions import Position, Span, lag, position, span

WATCHED = (
    "high_watermarks",
    "log_starts",
    "leads",
    "offsets",
    "groups",
    "positions",
    "fetch_positions",
    "committed",
    "resets",
    "read",
    "standing",
    "health",
)
"""The fields after whose change `LagTracker.follow` must be called."""
CLEARED = 0.02
"""The lag counts as cleared at this fraction of its peak, because some records are always in flight."""


@dataclass(slots=True)
class Seen:
    """The last observed state of a node: its offsets by partition, and the other fields that the lag depends on."""

    offsets: dict[str, int]
    fetched: dict[str, int]
    stored: object
    role: tuple[object, ...]


UNSEEN = Seen({}, {}, None, ())


class LagTracker:
    """The position-based lag of all groups.

    coordinators, spans, positions, lags: see positions.py. total: the sum of the lags.
    highest: the highest high watermark that any leader of each partition has had. A deposed leader's can be ahead of its successor's.
    worked_off_s: the time from the peak until processing had reduced it to the fraction CLEARED; None until then.
    read: records processed, repeats included.
    revision: increases with every change.
    """

    def __init__(self, world: World[Config]) -> None:
        self._world, self._brokers = world, world.of(BrokerState)
        self.coordinators = None if world.options.consumers.protocol == "none" else self._brokers
        self._seen: dict[str, Seen] = {}
        self._events: dict[str, tuple[object, object]] = {}
        self.spans = {partition: span(self._brokers, partition) for partition in partition_names(world.options)}
        self.highest = dict.fromkeys(self.spans, 0)
        self.members: dict[str, list[ConsumerState]] = {}
        self.positions: dict[GroupPartition, Position] = {}
        self.lags: dict[GroupPartition, int] = {}
        self.outcomes: dict[GroupPartition, Outcomes] = {}
        self.drain_rate = DrainRate()
        self.total = 0
        self.peak = 0
        self.read = 0
        self.revision = 0
        self._peak_ns = 0
        self._removed = 0
        self.worked_off_s: float | None = None
        for number in range(world.options.consumers.groups if self.coordinators else 0):
            self._add_group(group_id(number))
        for consumer in world.of(ConsumerState):
            self._add_member(consumer)

    def follow(self, node: BrokerState | ConsumerState) -> None:
        """Update the lag after a WATCHED field of the node has changed."""
        self.drain_rate.advance(self._world.now_ns)
        if isinstance(node, BrokerState):
            self._follow_broker(node)
        else:
            self._follow_consumer(node)
        if self.total > self.peak:
            self.peak = self.total
            self._peak_ns = self._world.now_ns
            self._removed = 0
            self.worked_off_s = None
        elif self.worked_off_s is None and self.peak and self.total + self._removed <= CLEARED * self.peak:
            self.worked_off_s = (self._world.now_ns - self._peak_ns) / S

    def _add_group(self, group: str) -> None:
        self.members[group] = []
        for partition in self.spans:
            key = group, partition
            self.positions[key] = Position(0, 0)
            self.lags[key] = 0
            self.outcomes[key] = Outcomes()
            self.drain_rate.balance[key] = 0
            self._update(key)

    def _add_member(self, consumer: ConsumerState) -> None:
        if consumer.group not in self.members:
            self._add_group(consumer.group)
        if consumer not in self.members[consumer.group]:
            self.members[consumer.group].append(consumer)

    def _update(self, key: GroupPartition, worked: bool = False) -> None:
        """Recompute one lag. `_removed` counts the lag that has gone since the peak by other means than processing."""
        change = lag(self.spans[key[1]], self.positions[key]) - self.lags[key]
        self.revision += 1
        if not change:
            return
        self.lags[key] += change
        self.total += change
        if change > 0 or worked:
            self.drain_rate.balance[key] -= change
        else:
            self._removed -= change

    def _locate(self, key: GroupPartition, worked: bool = False) -> None:
        self.positions[key] = position(self.members[key[0]], self.coordinators, key[0], key[1])
        self._update(key, worked)

    def _locate_unread(self) -> None:
        for key in [key for key, at in self.positions.items() if at.reader is None]:
            self._locate(key)

    def _follow_broker(self, broker: BrokerState) -> None:
        before = self._seen.get(broker.id, UNSEEN)
        marks, starts, marks_before = broker.high_watermarks, broker.log_starts, before.offsets
        stored, role = (broker.offsets, broker.groups), (broker.engine_state, broker.leads)
        if role != before.role or starts != before.fetched or len(marks) != len(marks_before):
            self._seen[broker.id] = Seen(marks, starts, stored, role)
            for partition in self.spans:
                self._raise_highest(broker, partition)
                self._set_span(partition, span(self._brokers, partition))
            self._locate_unread()
            return
        before.offsets = marks
        for partition in _moved(marks_before, marks) if marks is not marks_before else ():
            known = self.spans.get(partition)
            if known is None:
                continue
            self._raise_highest(broker, partition)
            if not known.has_leader:
                self._set_span(partition, span(self._brokers, partition))
            elif known.broker is broker:
                self._set_span(partition, tuple.__new__(Span, (known.start, marks[partition], broker, True)))
        if stored != before.stored:
            before.stored = stored
            self._locate_unread()

    def _raise_highest(self, broker: BrokerState, partition: str) -> None:
        if partition in broker.leads and broker.high_watermarks.get(partition, 0) > self.highest[partition]:
            self.highest[partition] = broker.high_watermarks[partition]

    def _set_span(self, partition: str, log: Span) -> None:
        self.spans[partition] = log
        replica = log.broker.replicas.get(partition) if log.has_leader else None
        for group in self.members:
            outcomes = self.outcomes[group, partition]
            if replica is not None and replica.leadership is not None and replica.leadership.epoch > outcomes.leader[0]:
                outcomes.truncate(replica.leadership.epoch, replica.leadership.epoch_start)
            self._update((group, partition))

    def _follow_consumer(self, consumer: ConsumerState) -> None:
        before = self._seen.get(consumer.id, UNSEEN)
        if before is UNSEEN:
            self._add_member(consumer)
        offsets, fetched, role = consumer.positions, consumer.fetch_positions, (consumer.engine_state,)
        self._seen[consumer.id] = Seen(offsets, fetched, consumer.committed, role)
        worked = self._record(consumer, before.offsets)
        changed: list[str] = []
        if role != before.role or (offsets is not before.offsets and offsets.keys() != before.offsets.keys()):
            changed += self.spans
        elif offsets is not before.offsets or fetched is not before.fetched:
            for partition, offset in offsets.items():
                if offset != before.offsets[partition] or fetched.get(partition) != before.fetched.get(partition):
                    changed.append(partition)
        for partition in changed:
            self._locate((consumer.group, partition), partition in worked)
        self.drain_rate.polls.pop(consumer.id, None)
        self.revision += 1
        if consumer.tasks and consumer.engine_state == "up" and not consumer.orphaned and ("poll_limit", None) not in consumer.timers:
            polled: dict[GroupPartition, int] = {}
            for task in consumer.tasks:
                key = consumer.group, task.partition
                polled[key] = polled.get(key, 0) + task.end - task.start
            began_ns, due_ns = consumer.work_ns
            self.drain_rate.polls[consumer.id] = tuple.__new__(Poll, (began_ns, due_ns, polled))

    def _record(self, consumer: ConsumerState, positions: dict[str, int]) -> dict[str, int]:
        """Add this event's resets and finished tasks to the outcomes; return the offset reached in each processed partition."""
        done, jumped = self._events.get(consumer.id, (None, None))
        self._events[consumer.id] = consumer.done, consumer.last_resets
        for reset in consumer.last_resets if consumer.last_resets is not jumped else ():
            self.outcomes[consumer.group, reset.partition].reset(reset)
        reached: dict[str, int] = {}
        if consumer.done is done:
            return reached
        compacted = self._world.options.topics.cleanup == "compact"
        for task in consumer.done[1]:
            first = task.start if task.start < task.end else task.batch.base
            previous = reached.get(task.partition, positions.get(task.partition, -1))
            self.outcomes[consumer.group, task.partition].process(task, previous if compacted and 0 <= previous < first else first)
            reached[task.partition] = task.end
            self.read += task.records
        return reached


def _moved(before: dict[str, int], after: dict[str, int]) -> list[str]:
    """The partitions whose offset is new or different, sorted."""
    return sorted([partition for partition, offset in after.items() if offset != before.get(partition)])


@once_per_run
def lag_tracker(world: World[Config]) -> LagTracker:
    """The lag tracker of this run."""
    return LagTracker(world)
