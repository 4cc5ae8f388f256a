"""What an import knows about the limits of a traced system."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.queueing.holds import Link
from simulator.importers.traces.queueing.instances import Grouping


class Given(NamedTuple):
    """The limits that the user stated. Cores are a service's total; threads and pools are those of an instance."""

    cores: Mapping[str, int]
    threads: Mapping[str, int]
    pools: Mapping[Link, int]


class Limit(NamedTuple):
    """A limit of each instance of `grouping`, or of an uninstrumented component as a whole.

    is_outside: requests wait for it before their traces begin. is_shared: they share cores in time slices.
    is_ambiguous: the limit of a component without spans could also be a pool in its only caller.
    """

    value: int
    grouping: Grouping | None = None
    is_given: bool = False
    is_outside: bool = False
    is_shared: bool = False
    is_ambiguous: bool = False

    @property
    def total(self) -> int:
        """The limit of all instances together."""
        return self.value * (self.grouping.running if self.grouping else 1)


class SpeedRange(NamedTuple):
    """The multiples of its speed between which the real one of a service lies."""

    low: float
    high: float


@dataclass
class Limits:
    """The limits that were given or inferred, and the lower bounds of all, for each of a component's `instances`.

    cpu_shares: for an endpoint of a service with inferred cores, the fraction of its self time that needs one.
    min_total_cores: the lower bound for all instances together, where they may share fewer cores than each has on its own.
    outside_ns: the CPU time of a request that the self time of an entry service leaves out. speeds: how far off the sum may be.
    blocked_ns: the time for which a request keeps its worker after the response.
    single_core: the services that cannot use all of their given cores, because each process computes on one.
    fewer_cores: the services that behave as if they had fewer cores than were given, with that number.
    async_workers: the given threads that are no limit, because they count processes with an event loop.
    held_ns: the time for which a link's connection is held beyond the callee's own.
    guessed_transactions: the links with a given pool whose consecutive queries are taken to keep one connection, without evidence.
    possible_transactions: those with an unknown pool whose queries may.
    held_across_calls: the links whose connections are kept during calls to other components. possibly_across_calls: they may be.
    merged: the services that are one instance because their given cores cannot be divided.
    contradicted: the services and links whose traces show more overlap than their given limit, with that overlap.
    traced_share: below 1 if requests wait for others that are missing from traces which claim to be complete.
    proves_complete: nearly every long wait ends with a traced request, so none are missing.
    has_slowdowns: a limit was inferred from durations alone, and so needs the calibration's confirmation.
    """

    instances: dict[str, Grouping] = field(default_factory=dict)
    threads: dict[str, Limit] = field(default_factory=dict)
    cores: dict[str, Limit] = field(default_factory=dict)
    pools: dict[Link, Limit] = field(default_factory=dict)
    min_threads: dict[str, int] = field(default_factory=dict)
    min_cores: dict[str, int] = field(default_factory=dict)
    min_pools: dict[Link, int] = field(default_factory=dict)
    min_total_cores: dict[str, int] = field(default_factory=dict)
    cpu_shares: dict[EndpointKey, float] = field(default_factory=dict)
    outside_ns: dict[str, float] = field(default_factory=dict)
    blocked_ns: dict[str, float] = field(default_factory=dict)
    speeds: dict[str, SpeedRange] = field(default_factory=dict)
    single_core: list[str] = field(default_factory=list)
    fewer_cores: dict[str, int] = field(default_factory=dict)
    async_workers: dict[str, int] = field(default_factory=dict)
    held_ns: dict[Link, float] = field(default_factory=dict)
    guessed_transactions: list[Link] = field(default_factory=list)
    possible_transactions: list[Link] = field(default_factory=list)
    held_across_calls: list[Link] = field(default_factory=list)
    possibly_across_calls: list[Link] = field(default_factory=list)
    merged: list[str] = field(default_factory=list)
    contradicted: dict[str | Link, int] = field(default_factory=dict)
    traced_share: float = 1.0
    proves_complete: bool = False
    has_slowdowns: bool = False

    def instance_count(self, service: str) -> int:
        """The number of a component's instances."""
        return self.instances[service].running if service in self.instances else 1

    def has_any(self) -> bool:
        """Whether any limit is known."""
        return bool(self.threads or self.cores or self.pools)

    def per_instance(self, service: str, limit: Limit) -> int:
        """A limit of a service, or of one of its links, for each of its instances, which may consist of several processes."""
        return min(100_000, max(1, round(limit.total / self.instance_count(service))))
