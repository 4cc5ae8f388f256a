"""Builds the components and links of a call graph's diagram."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from functools import partial
from math import ceil
from statistics import mode

import numpy as np

from simulator.engine.clock import MS, S
from simulator.importers.diagram.common import Json, rounded
from simulator.importers.diagram.steps import MAX_STEPS, parallel, sequential
from simulator.importers.traces.capacity import LITTLE_QUEUEING, Capacity, Load, given_capacity, guessed_capacity
from simulator.importers.traces.components import is_external, is_service
from simulator.importers.traces.demands import demands_ns
from simulator.importers.traces.distributions import NO_TIME, SHORTEST_MS, distribution, option_ms
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.limit_options import Caches, merged, pool_options, speed_options, thread_options
from simulator.importers.traces.model import Model
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.replay import Branches, Planned, Replay, Timed, TooManyValuesError
from simulator.importers.traces.samples import Sample
from simulator.importers.traces.sizing import MAX_CORES
from simulator.importers.traces.steps import Samples
from simulator.importers.traces.targets import Target, Targets
from simulator.importers.traces.traffic import Traffic

SAMPLE_COUNTS = (951, 651, 451, 251, 151, 51, 21, 5, 1)
"""How many requests of each entry endpoint are replayed: the first number with which the diagram is small enough."""

QUEUE_CORES = 4
SLICES = 8
"""Shared cores get a time slice that divides typical work into this many, which is close to processor sharing."""
MAX_CORRECTION = 1.2
_UNCOUNTED: Json = {"assumed": "instances"}


class Diagram:
    """The diagram of a CallGraph, without its clients. It has the model's times, limits and caches.

    waiting: the services whose given cores cannot account for their self time, so that a part of it is a pause.
    """

    def __init__(self, graph: CallGraph, traffic: Traffic, cores: Mapping[str, int], model: Model):
        self.model = model
        self._traced, self._graph, self._limits = graph, self.model.graph, self.model.limits
        self.traffic, self.cores = traffic, cores
        self._per_traced_s = traffic.per_traced_request(graph)
        self.caches = Caches(self.model, self._per_traced_s)
        self.targets = Targets(self._graph, self.caches.patterns)
        self.replay = self._replay()
        self._demand_ns = demands_ns(self.model, self.targets)
        self._splits: dict[str, int] = {}  # a service with too many cores for one instance gets so many times more
        self.waiting: list[str] = []
        services = dict.fromkeys(service for service, _name in self.replay.steps)
        self.components = [
            *map(self._service, services),
            *(self._datastore(name) for name in self.targets.components if not is_service(graph, name)),
            *(self._queue(target, consumer) for (_broker, consumer), target in self.targets.queues.items()),
        ]

    def _replay(self) -> Replay:
        names = self.targets.components
        held_ns = {(names[source], names[target]): round(time) for (source, target), time in self._limits.held_ns.items()}
        replay = partial(Replay, self._graph, self.targets, self.traffic.rates, cache_asides=self.model.cache_asides, delays_ns=held_ns)
        for count in SAMPLE_COUNTS:
            try:
                return replay(count)
            except TooManyValuesError:
                continue
        return replay(0)

    def _correction(self, target: Target, work: Iterable[Sequence[float]]) -> float:
        """The factor that gives the samples of a target the mean demand of all traced requests. Near a limit, 3 % matter."""
        replayed = sum(sample.per_s * time for times in work for sample, time in zip(self.replay.samples[target], times, strict=True))
        if not replayed or target not in self._demand_ns or target.part in self.replay.clipped:
            return 1.0
        return min(MAX_CORRECTION, max(1 / MAX_CORRECTION, self._demand_ns[target] * self._per_traced_s / replayed))

    def _capacity(self, service: str, work: Iterable[tuple[Sequence[Sample], Sequence[float]]]) -> tuple[Capacity, Json]:
        """The capacity of an instance for (samples, their times in ns) of each step of work, and the options that say how it is known."""
        if is_external(self._graph, service) and service not in self.cores:
            return Capacity(1, work=0.0, pause=1.0), {"guessed": ["cores"]}
        pairs = [(sample.per_s, time / S) for samples, times in work for sample, time in zip(samples, times, strict=True) if time]
        per_s, seconds = np.array(pairs).reshape(-1, 2).T
        concurrency, instances = float(per_s @ seconds), self._limits.instance_count(service)
        if limit := self._limits.cores.get(service):
            is_given = service in self.cores and service not in self._limits.single_core
            known: Json = {"guessed": []} | ({} if is_given else {"inferred": ["cores"]})
            if limit.is_shared and concurrency:
                known["time_slice_ms"] = min(60_000, max(0.01, rounded(float(per_s @ seconds**2) / concurrency * S / MS / SLICES, 2)))
            return Capacity(self._limits.per_instance(service, limit)), known
        scv = max(0.0, float(per_s @ seconds**2 * per_s.sum()) / concurrency**2 - 1) if concurrency else 0.0
        is_complete = self.traffic.is_complete and self._limits.traced_share == 1
        load, name = Load(concurrency / instances, scv, self._pieces(service), is_complete), self.targets.components[service]
        if service in self.cores:
            capacity = given_capacity(load, self.cores[service] // instances, is_service(self._graph, service))
            self.waiting += [name] * bool(capacity.pause)
            is_guessed = capacity.pause > 0 or (not is_complete and capacity.work < 1 - LITTLE_QUEUEING)
            return capacity, {"guessed": ["endpoints"] * is_guessed}
        capacity = guessed_capacity(load)
        bound = min(self._limits.min_cores.get(service, 0), capacity.cores, MAX_CORES)
        bounds: Json = {"min_cores": bound, "min_total_cores": self._limits.min_total_cores.get(service)}
        return capacity, {"guessed": ["cores"], **{option: value for option, value in bounds.items() if value}}

    def _pieces(self, service: str) -> list[Samples]:
        """For each endpoint, the traced work of the busiest instance."""
        keys, grouping = [key for key in self._traced.endpoints if key[0] == service], self._limits.instances.get(service)
        if not grouping or grouping.running == 1:
            return [self._traced.endpoints[key].work for key in keys]
        visits = [[visit for visit in self._traced.visits[key] if not visit.is_peer] for key in keys]
        busiest = mode(grouping.of[visit.origin] for some in visits for visit in some)
        pieces = [[piece[:2] for visit in some if grouping.of[visit.origin] == busiest for piece in visit.work] for some in visits]
        return [np.array(some, np.int64).reshape(-1, 2) for some in pieces]

    def _service(self, service: str) -> Json:
        keys = sorted((key for key in self.replay.steps if key[0] == service), key=lambda key: (-self._graph.endpoints[key].requests, key))
        work = {key: [step.times_ns for step in _work_in(self.replay.steps[key])] for key in keys}
        capacity, known = self._capacity(
            service, [(self.replay.samples[self.targets.of[key]], times) for key in keys for times in work[key]]
        )
        endpoints: list[Json] = []
        across = {self.targets.components[target] for source, target in self._limits.held_across_calls if source == service}
        for key in keys:
            factor, share = self._correction(self.targets.of[key], work[key]), self._limits.cpu_shares.get(key)
            shares = (capacity.work, capacity.pause) if share is None else (share, 1 - share)
            scaled = Capacity(capacity.cores, factor * shares[0], factor * shares[1])
            steps = _steps(self.replay.steps[key], scaled, across, self.outside_steps(key))
            endpoints.append({"name": self.targets.of[key].endpoint, "steps": sequential(steps)})
        if any(link[0] == service for link in self._limits.guessed_transactions):
            known = merged(known, {"guessed": ["endpoints"]})
        if service in self._limits.merged:
            known = merged(known, {"guessed": ["instances"]})
        if not capacity.pause:  # otherwise all its times are guessed
            known = merged(known, speed_options(self._limits, service))
        split = self._splits[service] = ceil(capacity.cores / MAX_CORES)
        return {
            "kind": "service",
            "name": self.targets.components[service],
            "instances": split * self._limits.instance_count(service),
            "cores": ceil(capacity.cores / split),
            "endpoints": endpoints,
            **merged(thread_options(self._limits, service, split), known),
            **({} if self._shows_instances(service) else _UNCOUNTED),
        }

    def _shows_instances(self, service: str) -> bool:
        """Whether the service's spans name their processes, and the diagram has kept these apart."""
        grouping = self._limits.instances.get(service)
        is_named = grouping is not None and any(origin.process for origin in grouping.of)
        return is_named and service not in self._limits.merged

    def outside_steps(self, key: EndpointKey) -> list[Json]:
        """The first steps of an endpoint, for the time of its worker that its spans leave out."""
        if not self._graph.endpoints[key].root_requests:
            return []
        times_ns = {"work": self._limits.outside_ns.get(key[0], 0.0), "pause": self._limits.blocked_ns.get(key[0], 0.0)}
        return [{"do": do, "time": time} for do, time_ns in times_ns.items() if (time := distribution([time_ns]))]

    def _datastore(self, service: str) -> Json:
        """A database or a cache. Without cache-aside, a cache always hits: the callers' own calls after a miss are in the traces."""
        name = self.targets.components[service]
        times = {target: self._times(target) for target in dict.fromkeys(self.targets.of.values()) if target.part == name}
        capacity, known = self._capacity(service, [(self.replay.samples[target], found) for target, found in times.items()])
        laws = {
            target.endpoint: distribution(found, capacity.work * self._correction(target, [found])) or NO_TIME
            for target, found in times.items()
        }
        common: Json = {"name": name, "cores": min(capacity.cores, MAX_CORES), **known, **_UNCOUNTED}
        if self._graph.kinds[service] != "cache":
            return {"kind": "store", **common, **laws}
        common |= {"work": next(iter(laws.values()))}
        if service in self.caches.patterns:
            return {"kind": "cache", **merged(common, self.caches.options(service))}
        origin = self.targets.components.get(self.targets.origins.get(service, ""), "")
        return {"kind": "cache", **common, "target": origin, "hit_share": 1.0}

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
        names = self.targets.components
        pools = {
            (names[link[0]], names[link[1]]): pool_options(self._limits, link, self._splits[link[0]])
            for link in (*self._limits.pools, *self._limits.min_pools)
        }
        return [
            {"source": source, "target": target, "timeout_ms": None} | _delay(round_trip_ns) | pools.get((source, target), {})
            for (source, target), round_trip_ns in delays.items()
        ]


def _steps(planned: Iterable[Planned], capacity: Capacity, across: Container[str], first: Iterable[Json] = ()) -> list[Json]:
    """across: the components whose connections are kept during other calls. first: the steps before the planned ones."""
    found = [*first]
    for step in planned:
        if isinstance(step, Branches):
            found += parallel([_steps(branch, capacity, across) for branch in step.branches])
        elif isinstance(step, Timed):
            shares = {"work": capacity.work, "pause": capacity.pause} if step.is_work else {"pause": 1.0}
            found += [{"do": do, "time": time} for do, share in shares.items() if (time := distribution(step.times_ns, share))]
            _hold_connection(found, step.holds, step.holds in across)
        else:
            found.append(step)
    return found


def _hold_connection(steps: list[Json], part: str, across_calls: bool = False) -> None:
    """Make a transaction of the last steps, from the first of the calls to `part` that no other call follows, unless `across_calls`.

    It must not reach into the branch in which `sequential` nests further steps, because that would need a second connection.
    """
    first, nested_from = None, (len(steps) - 1) // (MAX_STEPS - 1) * (MAX_STEPS - 1)
    for number in range(len(steps) - 1, nested_from - 1, -1) if part else ():
        step = steps[number]
        if step.get("part") == part and not step.keys() & {"held_steps", "cache", "wait"}:
            first = number
        elif step["do"] not in ("work", "pause") and (not across_calls or "held_steps" in step or _calls(step, part)):
            break
    if first is not None:
        steps[first] = steps[first] | {"held_steps": len(steps) - 1 - first}


def _calls(step: Json, part: str) -> bool:
    branches = step.get("branches")
    return any(_calls(inner, part) for branch in branches for inner in branch) if isinstance(branches, list) else step.get("part") == part


def _work_in(planned: Iterable[Planned]) -> Iterator[Timed]:
    for step in planned:
        if isinstance(step, Branches):
            yield from _work_in(inner for branch in step.branches for inner in branch)
        elif isinstance(step, Timed) and step.is_work:
            yield step


def _delay(round_trip_ns: int) -> Json:
    one_way_ms = round_trip_ns / 2 / MS
    return {"delay": {"law": "constant", "delay_ms": option_ms(one_way_ms)}} if one_way_ms >= SHORTEST_MS else {}
