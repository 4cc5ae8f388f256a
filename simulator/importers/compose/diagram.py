"""Draws the architecture that a compose file describes: its parts with their size, and calls where the file has links.

A compose file says nothing of what a request does. So each part works for a usual time, and then asks all that it is linked to, one after
another.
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
"""Usual times for one piece of work."""

CORES, CORES_AT_MOST = 2, 1000
"""Of an instance without a limit, and with the largest."""

RATE_PER_S, BUSY = 20.0, 0.5
"""Of all requests, unless a part would be busier than this."""

_SENDS = re.compile(r"load-?_?(?:gen|test)|locust|(?:^|[^a-z])(?:k6|jmeter|gatling|vegeta|wrk)(?:$|[^a-z])", re.I)
_TELLS = re.compile(r"(?:^|[^a-z])(?:consul|eureka|nacos|zookeeper)(?:$|[^a-z])", re.I)
"""Who only knows where others are: that is asked now and then, and not for each request."""

_TAKES = re.compile(r"worker|consumer|processor|subscriber|listener|handler|sidekiq|celery|(?:^|[^a-z])jobs?(?:$|[^a-z])", re.I)


class Drawing:
    """parts: as the Config has them. entries: the names of those that clients ask. left: parts of the file that are not drawn.

    cut: links that would close a circle. alone: what nobody asks. alike: caches that are drawn as stores.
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
        asked = {one for targets in (*self._asks.values(), *self._takers.values(), self._before.values()) for one in targets}
        self.entries = [name for name in mine if name not in asked]
        if not self.entries:
            raise Mistake("file", N_("The file defines no service that can handle requests."))
        self.alone = [self.names[name] for name in self._parts if name not in asked and name not in self.entries]
        self.parts = [drawn for part in self._parts.values() for drawn in self._drawn(part)]

    @property
    def rate_per_s(self) -> float:
        """Of all requests together: the usual one, or a lower one at which the busiest part is half busy."""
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
        """Who takes what is in a queue, and so asks it no longer: those that sound like it, else those whom nobody asks, if others are."""
        callers = self._callers(queue)
        sounding = [name for name in callers if _TAKES.search(name)]
        idle = [name for name in callers if not self._callers(name)]
        readers = sounding or (idle if len(idle) < len(callers) else [])
        for name in readers:
            self._asks[name].remove(queue)
        return readers

    def _behind(self, cache: str) -> str | None:
        """The store that all ask who ask the cache, one that few others ask first. They ask the cache alone, and that asks the store."""
        callers = self._callers(cache)
        stores = [name for name, part in self._parts.items() if part.kind == "store" and all(name in self._asks[one] for one in callers)]
        if not callers or not stores:
            return None
        store = min(stores, key=lambda one: len(self._callers(one)))
        for caller in callers:
            self._asks[caller].remove(store)
        return store

    def _drawn(self, part: Part) -> list[Json]:
        """The part, or several where one alone cannot be drawn."""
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
        calls = [{"do": "call", "part": one} | share for target in targets for one in self._doors.get(target, [self.names[target]])]
        work = {"do": "work", "time": {"law": "exponential", "mean_ms": WORK_MS[part.kind]}}
        speed = {"speed": limit / ceil(limit)} if part.cpus and limit < ceil(limit) else {}
        return [{"kind": "service"} | size | speed | {"endpoints": [{"name": "get", "steps": in_a_row([work, *calls])}]}]

    def _queue(self, part: Part, name: str) -> list[Json]:
        targets = [self.names[one] for one in self._takers[part.name]]
        drawn: list[Json] = []
        if not targets:
            targets = [self._named.part(f"{name} reader")]
            drawn.append({"kind": "service", "name": targets[0], "endpoints": [{"name": "take"}]})
        doors = zip(self._doors[part.name], targets, strict=True)
        return drawn + [{"kind": "queue", "name": door, "target": target} for door, target in doors]


def _left_out(part: Part) -> bool:
    """What has no part in an answer, or does not start by itself."""
    idle = part.watches or bool(part.profiles) or part.instances < 1
    return idle or _SENDS.search(part.name) is not None or _TELLS.search(f"{part.name} {part.image}") is not None


def _without_circles(parts: dict[str, Part], links: Iterable[Link]) -> tuple[dict[str, list[str]], list[tuple[str, str]]]:
    """Whom each part asks, and the links that are left out: parts that wait for each other would wait for ever."""
    asks: dict[str, list[str]] = {name: [] for name in parts}
    reaches = {name: {name} for name in parts}
    cut = []
    for link in sorted(links, key=lambda one: not one.is_call):  # addresses are better evidence than who starts first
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
