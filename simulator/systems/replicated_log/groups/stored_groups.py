"""A group's state as a record of the offsets topic. Records are immutable, so dicts are stored as tuples of their items."""

from typing import NamedTuple

from simulator.systems.replicated_log.groups import classic_protocol, consumer_protocol
from simulator.systems.replicated_log.groups.classic_protocol import ClassicGroup
from simulator.systems.replicated_log.groups.consumer_protocol import ConsumerGroup
from simulator.systems.replicated_log.groups.messages import Shares


class StoredClassicGroup(NamedTuple):
    """The fields of a ClassicGroup."""

    phase: str
    generation: int
    leader: str
    members: tuple[tuple[str, classic_protocol.Member], ...]
    until_ns: int
    forming_ns: int | None
    newcomers: bool

    def restore(self) -> ClassicGroup:
        """The group that was stored."""
        return ClassicGroup(self.phase, self.generation, self.leader, dict(self.members), self.until_ns, self.forming_ns, self.newcomers)


class StoredConsumerGroup(NamedTuple):
    """The fields of a ConsumerGroup."""

    epoch: int
    members: tuple[tuple[str, consumer_protocol.Member], ...]
    topics: tuple[tuple[str, int], ...]
    target: Shares

    def restore(self) -> ConsumerGroup:
        """The group that was stored."""
        return ConsumerGroup(self.epoch, dict(self.members), self.topics, dict(self.target))


StoredGroup = StoredClassicGroup | StoredConsumerGroup


def to_stored(group: ClassicGroup | ConsumerGroup) -> StoredGroup:
    """An immutable copy of the group."""
    if isinstance(group, ConsumerGroup):
        return StoredConsumerGroup(group.epoch, tuple(group.members.items()), group.topics, tuple(group.target.items()))
    return StoredClassicGroup(
        group.phase, group.generation, group.leader, tuple(group.members.items()), group.until_ns, group.forming_ns, group.newcomers
    )
