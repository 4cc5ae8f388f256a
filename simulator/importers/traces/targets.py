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
        names = Names("clients", *[f"clients_{number}" for number in range(2, 100)])
        readers = {
            broker: sorted({consumer for key in graph.endpoints if key[0] == broker for consumer in consumers(graph, key)})
            for broker, kind in graph.kinds.items()
            if kind == "queue"
        }
        self.components = {service: names.component(service) for service in graph.kinds if not readers.get(service)}
        check_components(len(self.components) + sum(map(len, readers.values())))
        self.queues = {
            (broker, consumer): Target(names.component(broker if len(keys) == 1 else f"{broker} ({consumer[0]})"), "put")
            for broker, keys in readers.items()
            for consumer in keys
        }
        links = graph.links()
        caches = [cache for cache, kind in graph.kinds.items() if kind == "cache" and cache not in look_aside]
        self.origins = {cache: origin for cache in caches if (origin := self._origin(cache, links))}
        endpoints = {service: Names(limit=80) for service in self.components}
        self.of = {
            key: Target(self.components[key[0]], self._endpoint(key, endpoints[key[0]]))
            for key in graph.endpoints
            if key[0] in self.components
        }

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
