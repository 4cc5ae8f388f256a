"""Maps the endpoints of a call graph to the components and endpoints of its diagram."""

import re
from collections.abc import Collection
from typing import NamedTuple

from simulator.importers.diagram.bounds import check_components
from simulator.importers.diagram.common import Names
from simulator.importers.traces.cache_aside import MISS
from simulator.importers.traces.components import consumers, is_service
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey

_WRITES = re.compile(
    r"(?:^|[^a-z])(?:insert|update|upsert|delete|remove|replace|merge|create|drop|alter|put|set|hset|save|store|write|add|push)", re.I
)
"""Operation names that indicate a database write: "INSERT orders", "PutObject"."""


class Target(NamedTuple):
    """An endpoint of a component of the diagram."""

    part: str
    endpoint: str


class Targets:
    """The names in a diagram.

    components: the name of each service, database and cache, and of each broker whose messages have no consumer in the traces.
    of: the target of each of their endpoints.
    queues: the target of each (broker, consumer). A diagram's queue has one consumer, like a subscription or a consumer group.
    origins: for a cache, the database that all its callers use. Those in `look_aside` have none.
    """

    def __init__(self, graph: CallGraph, look_aside: Collection[str] = ()):
        self._graph = graph
        reserved = ["clients", *(f"clients_{number}" for number in range(2, 100))]
        names = Names(*reserved)
        # A queue of a diagram has one consumer, so a broker becomes one queue for each of its consumers.
        readers = {broker: self._list_readers(broker) for broker, kind in graph.kinds.items() if kind == "queue"}
        self.components = {service: names.component(service) for service in graph.kinds if not readers.get(service)}
        queue_count = sum(map(len, readers.values()))
        check_components(len(self.components) + queue_count)
        self.queues = _name_queues(readers, names)
        self.origins = self._find_origins(look_aside)
        self.of = self._name_endpoints()

    def _list_readers(self, broker: str) -> list[EndpointKey]:
        topics = [key for key in self._graph.endpoints if key[0] == broker]
        return sorted({consumer for topic in topics for consumer in consumers(self._graph, topic)})

    def _find_origins(self, look_aside: Collection[str]) -> dict[str, str]:
        """The component behind each read-through cache."""
        links = self._graph.links()
        caches = [name for name, kind in self._graph.kinds.items() if kind == "cache" and name not in look_aside]
        origins = {cache: self._origin(cache, links) for cache in caches}
        return {cache: origin for cache, origin in origins.items() if origin}

    def _name_endpoints(self) -> dict[EndpointKey, Target]:
        taken_names = {service: Names(limit=80) for service in self.components}
        targets = {}
        for key in self._graph.endpoints:
            service = key[0]
            if service in self.components:
                targets[key] = Target(self.components[service], self._endpoint(key, taken_names[service]))
        return targets

    def _endpoint(self, key: EndpointKey, names: Names) -> str:
        kind = self._graph.kinds[key[0]]
        if is_service(self._graph, key[0]):
            return names.new(key[1])
        if kind == "cache":
            return "read" if key[0] in self.origins else ""
        return "write" if kind == "queue" or (_WRITES.search(key[1]) and MISS not in key[1]) else "read"

    def _origin(self, cache: str, links: dict[tuple[str, str], int]) -> str | None:
        callers = {source for source, target in links if target == cache}
        called = [{target for source, target in links if source == caller and self._graph.kinds[target] == "store"} for caller in callers]
        return min(set.intersection(*called), default=None) if called else None


def _name_queues(readers: dict[str, list[EndpointKey]], names: Names) -> dict[tuple[str, EndpointKey], Target]:
    """The queue between each broker and each of its consumers."""
    queues = {}
    for broker, keys in readers.items():
        for consumer in keys:
            name = broker if len(keys) == 1 else f"{broker} ({consumer[0]})"
            queues[broker, consumer] = Target(names.component(name), "put")
    return queues
