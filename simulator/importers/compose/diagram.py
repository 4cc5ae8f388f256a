"""Builds the architecture diagram of a Compose file: sized components, and a call for each link.

A Compose file does not describe request handling. Each component therefore gets a default service time and then calls its dependencies
sequentially.
"""

import re
from collections.abc import Iterable
from graphlib import TopologicalSorter
from math import ceil

from simulator.engine.words import N_
from simulator.importers.compose.composition import Composition, Link, Part
from simulator.importers.diagram.bounds import check_components
from simulator.importers.diagram.common import Json, Names, rounded
from simulator.importers.diagram.steps import in_a_row
from simulator.scenarios.mistake import Mistake

WORK_MS = {"service": 5.0, "proxy": 0.1, "cache": 0.1, "store": 1.0, "queue": 0.1}
"""Default service times."""

CORES, CORES_AT_MOST = 2, 1000
"""Cores of an instance without a CPU limit, and the maximum."""

RATE_PER_S, BUSY = 20.0, 0.5
"""The default total request rate. It is lowered if a component would exceed this utilisation."""

_SENDS = re.compile(r"load-?_?(?:gen|test)|locust|(?:^|[^a-z])(?:k6|jmeter|gatling|vegeta|wrk)(?:$|[^a-z])", re.I)
_TELLS = re.compile(r"(?:^|[^a-z])(?:consul|eureka|nacos|zookeeper)(?:$|[^a-z])", re.I)
"""Service discovery is queried occasionally, not once per request."""

_TAKES = re.compile(r"worker|consumer|processor|subscriber|listener|handler|sidekiq|celery|(?:^|[^a-z])jobs?(?:$|[^a-z])", re.I)


class Drawing:
    """The diagram of a Composition.

    components: in the format of the architecture's Config.
    entries: the names of the components that clients call.
    omitted: services that are not in the diagram.
    cyclic_links: links that were dropped because they would close a cycle.
    unreachable: components without callers.
    standalone_caches: caches that are modelled as databases.
    """

    def __init__(self, composition: Composition):
        self._parts = {part.name: part for part in composition.parts if not _left_out(part)}
        self.left = [part.name for part in composition.parts if part.name not in self._parts]
        mine = [name for name, part in self._parts.items() if part.kind in ("service", "proxy")]
        self._asks, self.cut = _without_circles(self._parts, composition.links)
        self._named = Names("clients", *[f"clients_{number}" for number in range(2, 10)])
        self.names = {name: self._named.part(name) for name in self._parts}
        self._takers = {name: self._readers(name) for name, part in self._parts.items() if part.kind == "queue"}
        self._doors = {name: [self.names[name], *[self._named.part(name) for _further in takers[1:]]]
                       for name, takers in self._takers.items()}
        check_components(sum(map(len, self._doors.values())))
        caches = [name for name, part in self._parts.items() if part.kind == "cache"]
        self._before = {name: store for name in caches if (store := self._behind(name))}
        self.alike = [self.names[name] for name in caches if name not in self._before]
        asked = {target for targets in (*self._asks.values(), *self._takers.values(), self._before.values()) for target in targets}
        self.entries = [name for name in mine if name not in asked]
        if not self.entries:
            raise Mistake("file", N_("The file defines no service that can handle requests."))
        self.alone = [self.names[name] for name in self._parts if name not in asked and name not in self.entries]
        self.parts = [drawn for part in self._parts.values() for drawn in self._drawn(part)]

    @property
    def rate_per_s(self) -> float:
        """The total request rate: the default, or a lower rate at which the bottleneck is 50 % utilised."""
        visits = dict.fromkeys(self._parts, 0.0) | dict.fromkeys(self.entries, 1 / len(self.entries))
        busiest = 0.0
        for name in reversed(list(TopologicalSorter(self._asks).static_order())):
            part = self._parts[name]
            busiest = max(busiest, visits[name] * WORK_MS[part.kind] / 1000 / part.instances / (part.cpus or CORES))
            for target in self._asks[name]:
                visits[target] += visits[name] / (len(self._asks[name]) if part.kind == "proxy" else 1)
        return rounded(min(RATE_PER_S, BUSY / busiest), 2)

    def _callers(self, name: str) -> list[str]:
        return [caller for caller, targets in self._asks.items() if name in targets]

    def _readers(self, queue: str) -> list[str]:
        """Identify the consumers of a queue and remove their calls to it.

        Consumers are the callers with a worker-like name. Failing that, they are the callers that have no callers themselves, provided
        that some producer remains.
        """
        callers = self._callers(queue)
        sounding = [name for name in callers if _TAKES.search(name)]
        idle = [name for name in callers if not self._callers(name)]
        readers = sounding or (idle if len(idle) < len(callers) else [])
        for name in readers:
            self._asks[name].remove(queue)
        return readers

    def _behind(self, cache: str) -> str | None:
        """Put a cache in front of the database that all of its callers use, preferring the database with the fewest callers.

        The callers then call only the cache. Returns the database, or None if there is none.
        """
        callers = self._callers(cache)
        stores = [name for name, part in self._parts.items() if part.kind == "store" and all(name in self._asks[caller] for caller in callers)]
        if not callers or not stores:
            return None
        store = min(stores, key=lambda name: len(self._callers(name)))
        for caller in callers:
            self._asks[caller].remove(store)
        return store

    def _drawn(self, part: Part) -> list[Json]:
        """The diagram components for a service. A queue may need several."""
        name = self.names[part.name]
        if part.kind == "queue":
            return self._queue(part, name)
        limit = min(part.cpus or CORES, CORES_AT_MOST)
        size: Json = {"name": name, "instances": part.instances, "cores": ceil(limit)}
        if part.name in self._before:
            return [{"kind": "cache", "target": self.names[self._before[part.name]]} | size]
        if part.kind in ("store", "cache"):
            return [{"kind": "store"} | size]
        targets = self._asks[part.name]
        if part.kind == "proxy" and len(targets) == 1 and self._parts[targets[0]].kind != "queue":
            return [{"kind": "balancer", "target": self.names[targets[0]]} | size]
        share = {"share": 1 / len(targets)} if part.kind == "proxy" and len(targets) > 1 else {}
        calls = [{"do": "call", "part": callee} | share for target in targets for callee in self._doors.get(target, [self.names[target]])]
        work = {"do": "work", "time": {"law": "exponential", "mean_ms": WORK_MS[part.kind]}}
        speed = {"speed": limit / ceil(limit)} if part.cpus and limit < ceil(limit) else {}
        return [{"kind": "service"} | size | speed | {"endpoints": [{"name": "get", "steps": in_a_row([work, *calls])}]}]

    def _queue(self, part: Part, name: str) -> list[Json]:
        targets = [self.names[consumer] for consumer in self._takers[part.name]]
        drawn: list[Json] = []
        if not targets:
            targets = [self._named.part(f"{name} reader")]
            drawn.append({"kind": "service", "name": targets[0], "endpoints": [{"name": "take"}]})
        doors = zip(self._doors[part.name], targets, strict=True)
        return drawn + [{"kind": "queue", "name": door, "target": target} for door, target in doors]


def _left_out(part: Part) -> bool:
    """Whether the service is off the request path or does not start by default."""
    idle = part.watches or bool(part.profiles) or part.instances < 1
    return idle or _SENDS.search(part.name) is not None or _TELLS.search(f"{part.name} {part.image}") is not None


def _without_circles(parts: dict[str, Part], links: Iterable[Link]) -> tuple[dict[str, list[str]], list[tuple[str, str]]]:
    """The callees of each component, and the links that were dropped because a call cycle would deadlock."""
    asks: dict[str, list[str]] = {name: [] for name in parts}
    reaches = {name: {name} for name in parts}
    cut = []
    for link in sorted(links, key=lambda link: not link.is_call):  # an address is better evidence than start order
        if link.source not in parts or link.target not in parts or parts[link.source].kind not in ("service", "proxy"):
            continue
        if link.source in reaches[link.target]:
            cut.append((link.source, link.target))
            continue
        asks[link.source].append(link.target)
        for reached in reaches.values():
            if link.source in reached and link.target not in reached:
                reached.update(reaches[link.target])
    places = {name: place for place, name in enumerate(parts)}
    return {name: sorted(targets, key=places.__getitem__) for name, targets in asks.items()}, cut
