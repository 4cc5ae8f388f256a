"""Builds the architecture diagram of a call graph: components, endpoint steps and service times."""

import re
from collections.abc import Iterable, Sequence
from math import ceil
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import MS, S
from simulator.importers.diagram.bounds import check_calls, check_components
from simulator.importers.diagram.common import Json, Names, rounded
from simulator.importers.diagram.steps import in_a_row, side_by_side
from simulator.importers.traces.components import cast
from simulator.importers.traces.distributions import SHORTEST_MS, law, option_ms
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import Place
from simulator.importers.traces.sizing import CORES_AT_MOST, size
from simulator.importers.traces.steps import Call, Samples, Step, Together, Wait, Work

SIDE_BY_SIDE_AT_MOST = 64
QUEUE_CORES = 4
_WRITES = re.compile(
    r"(?:^|[^a-z])(?:insert|update|upsert|delete|remove|replace|merge|create|drop|alter|put|set|hset|save|store|write|add|push)", re.I)
"""Operation names that indicate a database write: "INSERT orders", "PutObject"."""


class Queued(NamedTuple):
    """A queue ("" if unnamed) and the endpoint that consumes its messages."""

    queue: str
    reader: Place | None


class Drawing:
    """The diagram of a CallGraph.

    targets: the component and endpoint that represent each endpoint of the graph.
    loops: recursive calls, modelled as pauses.
    standalone_caches: caches that are modelled as databases.
    added_consumers: placeholder consumers for queues that have none in the traces.
    split: the additional components of services that were split.
    """

    def __init__(self, graph: CallGraph, per_s: float):
        """`per_s` is the number of requests per second that each traced request represents."""
        self.graph, self.per_s = graph, per_s
        self.parts: list[Json] = []
        self.at: dict[Place, tuple[str, str]] = {}
        self.again: list[str] = []
        self.alone: list[str] = []
        self.unread: list[str] = []
        self._names = Names("clients", *[f"clients_{number}" for number in range(2, 100)])
        self._network: dict[tuple[str, str], list[Samples]] = {}
        self._cache_links: list[tuple[str, str]] = []
        self._queues: dict[Queued, str] = {}
        self._calls = 0
        services, self.loops = cast(graph)
        named = [(self._name(places), places) for places in services]
        self._keepers()
        for name, places in named:
            self._service(name, places)

    def _name(self, places: list[Place]) -> str:
        """Name a component and its endpoints."""
        service = places[0][0]
        name, endpoints = self._names.part(service), Names(at_most=80)
        if any(known == service for known, _endpoint in self.at):
            self.again.append(name)
        self.at |= {place: (name, endpoints.new(place[1])) for place in places}
        return name

    # Components known only from their callers' spans

    def _keepers(self) -> None:
        """Add databases, and caches in front of a database that all their callers use. Any other cache becomes a database."""
        kinds = self.graph.kinds
        for service in sorted(kinds, key=lambda name: (kinds[name] != "store", name)):
            if kinds[service] not in ("store", "cache"):
                continue
            name, behind = self._names.part(service), self._behind(service)
            places = [place for place in self.graph.endpoints if place[0] == service]
            writes = {place for place in places if behind is None and _WRITES.search(place[1])}
            self.at |= {place: (name, "write" if place in writes else "read") for place in places}
            samples = {kind: [self.graph.endpoints[place].latency_ns for place in places if (place in writes) == (kind == "write")]
                       for kind in ("read", "write")}
            cores, work = self._size([(latency, len(latency)) for latencies in samples.values() for latency in latencies])
            if behind:
                self._cache(name, behind, law(np.concatenate(samples["read"]), work), cores)
                continue
            self.alone += [name] * (kinds[service] == "cache")
            laws = {kind: law(np.concatenate(latencies), work) for kind, latencies in samples.items() if latencies}
            self.parts.append({"kind": "store", "name": name, **cores} | {kind: found for kind, found in laws.items() if found})

    def _behind(self, service: str) -> str | None:
        """The database that all callers of this cache use."""
        if self.graph.kinds[service] != "cache":
            return None
        links, kinds = self.graph.links(), self.graph.kinds
        callers = {source for source, target in links if target == service}
        asked = [{target for source, target in links if source == caller and kinds[target] == "store"} for caller in callers]
        both = sorted(set.intersection(*asked)) if asked else []
        return next((self.at[place][0] for store in both for place in self.at if place[0] == store), None)

    def _cache(self, name: str, behind: str, work: Json | None, cores: Json) -> None:
        """Add a cache that always hits: the traces already contain the callers' own database calls after a miss."""
        self._cache_links.append((name, behind))
        self.parts.append({"kind": "cache", "name": name, "target": behind, "hit_share": 1.0, **cores} | ({"work": work} if work else {}))

    # Services

    def _service(self, name: str, places: list[Place]) -> None:
        pieces = [(step.samples_ns, self.graph.endpoints[place].requests) for place in places
                  for step in _work_in(self.graph.endpoints[place].steps)]
        cores, work = self._size(pieces)
        endpoints = []
        for place in places:
            endpoint = self.graph.endpoints[place]
            steps = self._steps(place, endpoint.steps, work) + [step for call in endpoint.later for step in self._send(name, call)]
            endpoints.append({"name": self.at[place][1], "steps": in_a_row(steps)})
        self.parts.append({"kind": "service", "name": name, **cores, "endpoints": endpoints})

    def _size(self, pieces: Iterable[tuple[Samples, int]]) -> tuple[Json, float]:
        """Instances and cores for (work samples, request count) pairs, and the fraction of the measured time that is service time."""
        times = [(samples.astype(float) / S, requests * self.per_s) for samples, requests in pieces if len(samples)]
        at_once = sum(float(seconds.mean()) * rate for seconds, rate in times)
        squares = sum(float((seconds ** 2).mean()) * rate for seconds, rate in times)
        pieces_per_s = sum(float((seconds > 0).mean()) * rate for seconds, rate in times)
        found = size(at_once, max(0.0, squares * pieces_per_s / at_once ** 2 - 1) if at_once else 0.0)
        instances = ceil(found.cores / CORES_AT_MOST)
        return {"instances": instances, "cores": ceil(found.cores / instances)}, found.work

    def _steps(self, place: Place, steps: Sequence[Step], work: float) -> list[Json]:
        found: list[Json] = []
        for step in steps:
            if isinstance(step, Together):
                found += side_by_side([self._steps(place, branch, work) for branch in step.branches])
            elif isinstance(step, Call):
                found += self._call(place, step)
            else:
                waits = isinstance(step, Wait)
                time = law(step.samples_ns, 1.0 if waits else work)
                found += [{"do": "pause" if waits else "work", "time": time}] if time else []
        return found

    def _call(self, source: Place, call: Call) -> list[Json]:
        """The steps for a synchronous call."""
        target, name = (call.service, call.endpoint), self.at[source][0]
        if (source, target) in self.loops:
            waited = law(self.graph.endpoints[target].latency_ns, call.share * call.times / max(1, call.at_once))
            return [{"do": "pause", "time": waited}] if waited else []
        if self.graph.kinds[target[0]] == "queue":
            return self._send(name, call)
        self._network.setdefault((name, self.at[target][0]), []).append(call.network_ns)
        at_once = min(max(1, call.at_once), SIDE_BY_SIDE_AT_MOST)
        self._count_calls(at_once)
        return side_by_side([[_asked(*self.at[target], call.share, call.times / at_once)]] * at_once)

    def _count_calls(self, count: int) -> None:
        self._calls += count
        check_calls(self._calls)

    # Messages

    def _send(self, source: str, call: Call) -> list[Json]:
        """The steps that enqueue a message for each consumer. Every asynchronous call goes through a queue, named or not."""
        if self.graph.kinds[call.service] != "queue":
            return [self._put(source, Queued("", (call.service, call.endpoint)), call.share, call.times)]
        later = self.graph.endpoints[call.service, call.endpoint].later
        taken = [consumer for consumer in later if (consumer.service, consumer.endpoint) in self.at]
        if not taken:
            return [self._put(source, Queued(call.service, None), call.share, call.times)]
        return side_by_side([[self._put(source, Queued(call.service, (consumer.service, consumer.endpoint)), call.share * consumer.share,
                                        call.times * consumer.times)] for consumer in taken])

    def _put(self, source: str, queued: Queued, share: float, times: float) -> Json:
        self._count_calls(1)
        name = self._queue(queued)
        self._network.setdefault((source, name), [])
        return _asked(name, "put", share, times)

    def _queue(self, queued: Queued) -> str:
        """The name of the queue's component, which is created on first use."""
        if queued in self._queues:
            return self._queues[queued]
        check_components(len(self.parts) + 1)
        queue, reader = queued
        part, endpoint = self.at[reader] if reader else (self._reader(queue), "")
        name = self._queues[queued] = self._names.part(queue or f"to {part}")
        consumer = self.graph.endpoints[reader] if reader else None
        at_once = consumer.requests * self.per_s * float(consumer.latency_ns.mean()) / S if consumer else 0.0
        times = [place for place in self.graph.endpoints if place[0] == queue]
        put = np.concatenate([self.graph.endpoints[place].latency_ns for place in times]) if times else np.zeros(0, np.int64)
        busy = float(put.sum(dtype=float)) / S * self.per_s
        time = law(put, min(1.0, QUEUE_CORES / 2 / busy) if busy else 1.0) or {"law": "deterministic", "mean_ms": SHORTEST_MS}
        self.parts.append({"kind": "queue", "name": name, "target": part, "endpoint": endpoint, "work": time,
                           "at_once": min(100_000, max(10, ceil(4 * at_once)))})
        self._network.setdefault((name, part), [])
        return name

    def _reader(self, queue: str) -> str:
        """Add a placeholder consumer, because every queue needs a target."""
        name = self._names.part(f"{queue} reader")
        self.unread.append(name)
        self.parts.append({"kind": "service", "name": name, "endpoints": [{"name": "take"}]})
        return name

    def links(self, entries: Iterable[tuple[str, str]]) -> list[Json]:
        """Links between all communicating components, without timeouts, which traces do not record. `entries` holds (clients, target)."""
        between: dict[tuple[str, str], list[Samples]] = {entry: [] for entry in entries} | self._network
        between |= {link: [] for link in self._cache_links}
        return [{"source": source, "target": target, "timeout_ms": None} | _delay(samples) for (source, target), samples in between.items()]


def _asked(part: str, endpoint: str, share: float, times: float) -> Json:
    """A call step that runs `share * times` times per request on average."""
    made = max(1, ceil(times - 0.01))
    step: Json = {"do": "call", "part": part, "endpoint": endpoint}
    chance = min(1.0, rounded(share * times / made))
    return step | ({"share": chance} if chance < 1 else {}) | ({"times": min(made, 1000)} if made > 1 else {})


def _delay(samples: list[Samples]) -> Json:
    """The one-way delay of a link: half of the call time that was not spent at the server."""
    both_ms = np.concatenate(samples) / MS if samples else np.zeros(0)
    if not len(both_ms) or both_ms.mean() < 2 * SHORTEST_MS:
        return {}
    least = float(both_ms.min()) / 2
    beyond = max(0.0, float(both_ms.mean()) / 2 - least)  # the mean of equal numbers can round to just below them
    return {"delay": {"law": "exponential", "minimum_ms": option_ms(least), "mean_ms": option_ms(beyond)}}


def _work_in(steps: Iterable[Step]) -> Iterable[Work]:
    for step in steps:
        if isinstance(step, Together):
            yield from _work_in(inner for branch in step.branches for inner in branch)
        elif isinstance(step, Work) and not isinstance(step, Wait):
            yield step
