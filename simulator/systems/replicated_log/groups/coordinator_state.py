"""The state of a group coordinator."""

from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.systems.replicated_log.groups.classic_protocol import ClassicGroup
from simulator.systems.replicated_log.groups.consumer_protocol import ConsumerGroup

Group = ClassicGroup | ConsumerGroup


class Committed(NamedTuple):
    """A committed offset. member, number: the member and the request that committed it."""

    offset: int
    member: str
    number: int


class GroupSummary(NamedTuple):
    """The traced summary of a group. generation: the generation or group epoch. members: member -> assigned partitions."""

    phase: str
    generation: int
    members: dict[str, tuple[str, ...]]


@dataclass(slots=True)
class CoordinatorShard:
    """The groups and committed offsets of one partition of the offsets topic. due_ns: when each group's timer is due."""

    partition: str
    groups: dict[str, Group] = field(default_factory=dict)
    offsets: dict[str, dict[str, Committed]] = field(default_factory=dict)
    due_ns: dict[str, int] = field(default_factory=dict)
