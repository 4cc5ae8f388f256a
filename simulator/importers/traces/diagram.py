"""Builds the components and links of a call graph's diagram."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from math import ceil

import numpy as np

from simulator.engine.clock import MS, S
from simulator.importers.diagram.common import Json
from simulator.importers.diagram.steps import parallel, sequential
from simulator.importers.traces.capacity import Capacity, Load, given_capacity, guessed_capacity
from simulator.importers.traces.components import is_external, is_service
from simulator.importers.traces.distributions import NO_TIME, SHORTEST_MS, distribution, option_ms
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.replay import Branches, Planned, Replay, Timed, TooManyValuesError
from simulator.importers.traces.samples import Sample
from simulator.importers.traces.sizing import MAX_CORES
from simulator.importers.traces.targets import Target, Targets
from simulator.importers.traces.traffic import Traffic

SAMPLE_COUNTS = (251, 151, 51, 21, 5, 1)
"""How many requests of each entry endpoint are replayed: the first number with which the diagram is small enough."""

QUEUE_CORES = 4


class Diagram:
    """The diagram of a CallGraph, without its clients.

    queueing: the components whose cores were inferred from queueing in the traces.
    waiting: the services whose given cores cannot account for their self time, so that a part of it is a pause.
    """

    def __init__(self, graph: CallGraph, traffic: Traffic, cores: Mapping[str, int], infer_cores: bool):
        self._graph, self._traffic, self._cores, self._infer_cores = graph, traffic, cores, infer_cores
        self.targets = Targets(graph)
        self.replay = self._replay()
        self.queueing: list[str] = []
        self.waiting: list[str] = []
        services = dict.fromkeys(service for service, _name in self.replay.steps)
        self.components = [
            *map(self._service, services),
            *(self._datastore(name) for name in self.targets.components if not is_service(graph, name)),
            *(self._queue(target, consumer) for (_broker, consumer), target in self.targets.queues.items()),
        ]

    def _replay(self) -> Replay:
        for count in SAMPLE_COUNTS:
            try:
                return Replay(self._graph, self.targets, self._traffic.rates, count)
            except TooManyValuesError:
                continue
        return Replay(self._graph, self.targets, self._traffic.rates, 0)

    def _capacity(self, service: str, work: Iterable[tuple[Sequence[Sample], Sequence[float]]]) -> tuple[Capacity, list[str]]:
        """The capacity for (samples, their times in ns) of each step of work, and the options that are guessed."""
        if is_external(self._graph, service) and service not in self._cores:
            return Capacity(1, work=0.0, pause=1.0), ["cores"]
        pairs = [(sample.per_s, time / S) for samples, times in work for sample, time in zip(samples, times, strict=True) if time]
        per_s, seconds = np.array(pairs).reshape(-1, 2).T
        concurrency = float(per_s @ seconds)
        scv = max(0.0, float(per_s @ seconds**2 * per_s.sum()) / concurrency**2 - 1) if concurrency else 0.0
        pieces = [endpoint.work for key, endpoint in self._graph.endpoints.items() if key[0] == service]
        load, name = Load(concurrency, scv, pieces, self._traffic.is_complete), self.targets.components[service]
        if service in self._cores:
            capacity = given_capacity(load, self._cores[service], is_service(self._graph, service))
            self.waiting += [name] * bool(capacity.pause)
            return capacity, ["endpoints"] * bool(capacity.pause)
        capacity = guessed_capacity(load, self._infer_cores)
        self.queueing += [name] * (capacity.work < 1)
        return capacity, ["cores"]

    def _service(self, service: str) -> Json:
        keys = sorted((key for key in self.replay.steps if key[0] == service), key=lambda key: (-self._graph.endpoints[key].requests, key))
        work = [(self.replay.samples[self.targets.of[key]], step.times_ns) for key in keys for step in _work_in(self.replay.steps[key])]
        capacity, guessed = self._capacity(service, work)
        instances = ceil(capacity.cores / MAX_CORES)
        endpoints = [{"name": self.targets.of[key].endpoint, "steps": sequential(_steps(self.replay.steps[key], capacity))} for key in keys]
        return {
            "kind": "service",
            "name": self.targets.components[service],
            "instances": instances,
            "cores": ceil(capacity.cores / instances),
            "endpoints": endpoints,
            "guessed": guessed,
        }

    def _datastore(self, service: str) -> Json:
        """A database, or a cache that always hits: the traces already contain the callers' own database calls after a miss."""
        name = self.targets.components[service]
        times = {target: self._times(target) for target in dict.fromkeys(self.targets.of.values()) if target.part == name}
        capacity, guessed = self._capacity(service, [(self.replay.samples[target], found) for target, found in times.items()])
        laws = {target.endpoint: distribution(found, capacity.work) or NO_TIME for target, found in times.items()}
        common: Json = {"name": name, "cores": min(capacity.cores, MAX_CORES), "guessed": guessed}
        if self._graph.kinds[service] != "cache":
            return {"kind": "store", **common, **laws}
        origin = self.targets.components.get(self.targets.origins.get(service, ""), "")
        return {"kind": "cache", **common, "target": origin, "hit_share": 1.0, "work": next(iter(laws.values()))}

    def _queue(self, queue: Target, consumer: EndpointKey) -> Json:
        target, sends = self.targets.of[consumer], self._concurrency(queue)
        work = distribution(self._times(queue), min(1.0, QUEUE_CORES / 2 / sends) if sends else 1.0) or NO_TIME
        return {
            "kind": "queue",
            "name": queue.part,
            "target": target.part,
            "endpoint": target.endpoint,
            "work": work,
            "at_once": min(100_000, max(10, ceil(4 * self._concurrency(target)))),
            "guessed": ["at_once"],
        }

    def _times(self, target: Target) -> list[float]:
        return [float(self._graph.endpoints[sample.key].latency_ns[sample.visit]) * sample.scale for sample in self.replay.samples[target]]

    def _concurrency(self, target: Target) -> float:
        return sum(sample.per_s * time / S for sample, time in zip(self.replay.samples[target], self._times(target), strict=True))

    def links(self, entries: Iterable[tuple[str, str]]) -> list[Json]:
        """Links between all communicating components, without timeouts, which traces do not record. `entries` holds (clients, target)."""
        forwarded = [(str(part["name"]), str(part["target"])) for part in self.components if part.get("target")]
        delays = dict.fromkeys([*entries, *forwarded], 0) | self.replay.delays_ns
        return [
            {"source": source, "target": target, "timeout_ms": None} | _delay(round_trip_ns)
            for (source, target), round_trip_ns in delays.items()
        ]


def _steps(planned: Iterable[Planned], capacity: Capacity) -> list[Json]:
    found: list[Json] = []
    for step in planned:
        if isinstance(step, Branches):
            found += parallel([_steps(branch, capacity) for branch in step.branches])
        elif isinstance(step, Timed):
            shares = {"work": capacity.work, "pause": capacity.pause} if step.is_work else {"pause": 1.0}
            found += [{"do": do, "time": time} for do, share in shares.items() if (time := distribution(step.times_ns, share))]
        else:
            found.append(step)
    return found


def _work_in(planned: Iterable[Planned]) -> Iterator[Timed]:
    for step in planned:
        if isinstance(step, Branches):
            yield from _work_in(inner for branch in step.branches for inner in branch)
        elif isinstance(step, Timed) and step.is_work:
            yield step


def _delay(round_trip_ns: int) -> Json:
    one_way_ms = round_trip_ns / 2 / MS
    return {"delay": {"law": "constant", "delay_ms": option_ms(one_way_ms)}} if one_way_ms >= SHORTEST_MS else {}
