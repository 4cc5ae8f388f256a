"""Builds the architecture diagram of a call graph: components, endpoint steps and service times."""

import re
from collections.abc import Iterable, Sequence
from math import ceil
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import MS, S
from simulator.importers.diagram.bounds import check_calls, check_components
from simulator.importers.diagram.common import Json, Names, rounded
from simulator.importers.diagram.steps import parallel, sequential
from simulator.importers.traces.components import assign_components
from simulator.importers.traces.distributions import SHORTEST_MS, distribution, option_ms
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.sizing import MAX_CORES, size
from simulator.importers.traces.steps import Call, Parallel, Samples, Step, Wait, Work

MAX_PARALLEL_CALLS = 64
QUEUE_CORES = 4
_WRITES = re.compile(
    r"(?:^|[^a-z])(?:insert|update|upsert|delete|remove|replace|merge|create|drop|alter|put|set|hset|save|store|write|add|push)", re.I)
"""Operation names that indicate a database write: "INSERT orders", "PutObject"."""


class QueueTarget(NamedTuple):
    """A queue ("" if unnamed) and the endpoint that consumes its messages."""

    queue: str
    consumer_key: EndpointKey | None


class Diagram:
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
        self.components: list[Json] = []
        self.targets: dict[EndpointKey, tuple[str, str]] = {}
        self.split: list[str] = []
        self.standalone_caches: list[str] = []
        self.added_consumers: list[str] = []
        self._names = Names("clients", *[f"clients_{number}" for number in range(2, 100)])
        self._network: dict[tuple[str, str], list[Samples]] = {}
        self._cache_links: list[tuple[str, str]] = []
        self._queues: dict[QueueTarget, str] = {}
        self._calls = 0
        services, self.loops = assign_components(graph)
        named = [(self._name(keys), keys) for keys in services]
        self._add_datastores()
        for name, keys in named:
            self._service(name, keys)

    def _name(self, keys: list[EndpointKey]) -> str:
        """Name a component and its endpoints."""
        service = keys[0][0]
        name, endpoints = self._names.component(service), Names(limit=80)
        if any(known == service for known, _endpoint in self.targets):
            self.split.append(name)
        self.targets |= {key: (name, endpoints.new(key[1])) for key in keys}
        return name

    # Components known only from their callers' spans

    def _add_datastores(self) -> None:
        """Add databases, and caches in front of a database that all their callers use. Every other cache becomes a database."""
        kinds = self.graph.kinds
        for service in sorted(kinds, key=lambda name: (kinds[name] != "store", name)):
            if kinds[service] not in ("store", "cache"):
                continue
            name, origin = self._names.component(service), self._origin(service)
            keys = [key for key in self.graph.endpoints if key[0] == service]
            writes = {key for key in keys if origin is None and _WRITES.search(key[1])}
            self.targets |= {key: (name, "write" if key in writes else "read") for key in keys}
            samples = {kind: [self.graph.endpoints[key].latency_ns for key in keys if (key in writes) == (kind == "write")]
                       for kind in ("read", "write")}
            cores, work = self._size([(latency, len(latency)) for latencies in samples.values() for latency in latencies])
            if origin:
                self._cache(name, origin, distribution(np.concatenate(samples["read"]), work), cores)
                continue
            self.standalone_caches += [name] * (kinds[service] == "cache")
            distributions = {kind: distribution(np.concatenate(latencies), work) for kind, latencies in samples.items() if latencies}
            self.components.append({"kind": "store", "name": name, **cores} | {kind: found
                                                                               for kind, found in distributions.items() if found})

    def _origin(self, service: str) -> str | None:
        """The database that all callers of this cache use."""
        if self.graph.kinds[service] != "cache":
            return None
        links, kinds = self.graph.links(), self.graph.kinds
        callers = {source for source, target in links if target == service}
        called = [{target for source, target in links if source == caller and kinds[target] == "store"} for caller in callers]
        both = sorted(set.intersection(*called)) if called else []
        return next((self.targets[key][0] for store in both for key in self.targets if key[0] == store), None)

    def _cache(self, name: str, origin: str, work: Json | None, cores: Json) -> None:
        """Add a cache that always hits: the traces already contain the callers' own database calls after a miss."""
        self._cache_links.append((name, origin))
        cache: Json = {"kind": "cache", "name": name, "target": origin, "hit_share": 1.0, **cores}
        self.components.append(cache | ({"work": work} if work else {}))

    # Services

    def _service(self, name: str, keys: list[EndpointKey]) -> None:
        pieces = [(step.samples_ns, self.graph.endpoints[key].requests) for key in keys
                  for step in _work_in(self.graph.endpoints[key].steps)]
        cores, work = self._size(pieces)
        endpoints = []
        for key in keys:
            endpoint = self.graph.endpoints[key]
            steps = self._steps(key, endpoint.steps, work) + [step for call in endpoint.async_calls for step in self._send(name, call)]
            endpoints.append({"name": self.targets[key][1], "steps": sequential(steps)})
        self.components.append({"kind": "service", "name": name, **cores, "endpoints": endpoints})

    def _size(self, pieces: Iterable[tuple[Samples, int]]) -> tuple[Json, float]:
        """Instances and cores for (work samples, request count) pairs, and the fraction of the measured time that is service time."""
        times = [(samples.astype(float) / S, requests * self.per_s) for samples, requests in pieces if len(samples)]
        concurrency = sum(float(seconds.mean()) * rate for seconds, rate in times)
        squares = sum(float((seconds ** 2).mean()) * rate for seconds, rate in times)
        pieces_per_s = sum(float((seconds > 0).mean()) * rate for seconds, rate in times)
        found = size(concurrency, max(0.0, squares * pieces_per_s / concurrency ** 2 - 1) if concurrency else 0.0)
        instances = ceil(found.cores / MAX_CORES)
        return {"instances": instances, "cores": ceil(found.cores / instances)}, found.work

    def _steps(self, key: EndpointKey, steps: Sequence[Step], work: float) -> list[Json]:
        found: list[Json] = []
        for step in steps:
            if isinstance(step, Parallel):
                found += parallel([self._steps(key, branch, work) for branch in step.branches])
            elif isinstance(step, Call):
                found += self._call(key, step)
            else:
                waits = isinstance(step, Wait)
                time = distribution(step.samples_ns, 1.0 if waits else work)
                found += [{"do": "pause" if waits else "work", "time": time}] if time else []
        return found

    def _call(self, source: EndpointKey, call: Call) -> list[Json]:
        """The steps for a synchronous call."""
        target, name = (call.service, call.endpoint), self.targets[source][0]
        if (source, target) in self.loops:
            waited = distribution(self.graph.endpoints[target].latency_ns, call.share * call.times / max(1, call.concurrency))
            return [{"do": "pause", "time": waited}] if waited else []
        if self.graph.kinds[target[0]] == "queue":
            return self._send(name, call)
        self._network.setdefault((name, self.targets[target][0]), []).append(call.network_ns)
        concurrency = min(max(1, call.concurrency), MAX_PARALLEL_CALLS)
        self._count_calls(concurrency)
        return parallel([[_call_step(*self.targets[target], call.share, call.times / concurrency)]] * concurrency)

    def _count_calls(self, count: int) -> None:
        self._calls += count
        check_calls(self._calls)

    # Messages

    def _send(self, source: str, call: Call) -> list[Json]:
        """The steps that enqueue a message for each consumer. Every asynchronous call goes through a queue, named or not."""
        if self.graph.kinds[call.service] != "queue":
            return [self._put(source, QueueTarget("", (call.service, call.endpoint)), call.share, call.times)]
        async_calls = self.graph.endpoints[call.service, call.endpoint].async_calls
        consumers = [consumer for consumer in async_calls if (consumer.service, consumer.endpoint) in self.targets]
        if not consumers:
            return [self._put(source, QueueTarget(call.service, None), call.share, call.times)]
        return parallel([[self._put(source, QueueTarget(call.service, (consumer.service, consumer.endpoint)), call.share * consumer.share,
                                    call.times * consumer.times)] for consumer in consumers])

    def _put(self, source: str, queue_target: QueueTarget, share: float, times: float) -> Json:
        self._count_calls(1)
        name = self._queue(queue_target)
        self._network.setdefault((source, name), [])
        return _call_step(name, "put", share, times)

    def _queue(self, queue_target: QueueTarget) -> str:
        """The name of the queue's component, which is created on first use."""
        if queue_target in self._queues:
            return self._queues[queue_target]
        check_components(len(self.components) + 1)
        queue, consumer_key = queue_target
        part, endpoint = self.targets[consumer_key] if consumer_key else (self._add_consumer(queue), "")
        name = self._queues[queue_target] = self._names.component(queue or f"to {part}")
        consumer = self.graph.endpoints[consumer_key] if consumer_key else None
        concurrency = consumer.requests * self.per_s * float(consumer.latency_ns.mean()) / S if consumer else 0.0
        times = [key for key in self.graph.endpoints if key[0] == queue]
        put = np.concatenate([self.graph.endpoints[key].latency_ns for key in times]) if times else np.zeros(0, np.int64)
        busy = float(put.sum(dtype=float)) / S * self.per_s
        time = distribution(put, min(1.0, QUEUE_CORES / 2 / busy) if busy else 1.0) or {"law": "deterministic", "mean_ms": SHORTEST_MS}
        self.components.append({"kind": "queue", "name": name, "target": part, "endpoint": endpoint, "work": time,
                                "at_once": min(100_000, max(10, ceil(4 * concurrency)))})
        self._network.setdefault((name, part), [])
        return name

    def _add_consumer(self, queue: str) -> str:
        """Add a placeholder consumer, because every queue needs a target."""
        name = self._names.component(f"{queue} reader")
        self.added_consumers.append(name)
        self.components.append({"kind": "service", "name": name, "endpoints": [{"name": "take"}]})
        return name

    def links(self, entries: Iterable[tuple[str, str]]) -> list[Json]:
        """Links between all communicating components, without timeouts, which traces do not record. `entries` holds (clients, target)."""
        between: dict[tuple[str, str], list[Samples]] = {entry: [] for entry in entries} | self._network
        between |= {link: [] for link in self._cache_links}
        return [{"source": source, "target": target, "timeout_ms": None} | _delay(samples) for (source, target), samples in between.items()]


def _call_step(part: str, endpoint: str, share: float, times: float) -> Json:
    """A call step that runs `share * times` times per request on average."""
    count = max(1, ceil(times - 0.01))
    step: Json = {"do": "call", "part": part, "endpoint": endpoint}
    probability = min(1.0, rounded(share * times / count))
    return step | ({"share": probability} if probability < 1 else {}) | ({"times": min(count, 1000)} if count > 1 else {})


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
        if isinstance(step, Parallel):
            yield from _work_in(inner for branch in step.branches for inner in branch)
        elif isinstance(step, Work) and not isinstance(step, Wait):
            yield step
