"""Builds the steps that replay sampled requests: each time and each call count has one value for each of its endpoint's samples.

A call step appends the visits that it caused to its callee's samples and refers to them, so endpoints are processed callers first.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from math import ceil

from simulator.importers.diagram.bounds import check_calls
from simulator.importers.diagram.common import Json, rounded
from simulator.importers.traces.arrays import GOLDEN_FRACTION
from simulator.importers.traces.cache_aside import CacheAside, CacheAsides
from simulator.importers.traces.components import callers_first, consumers
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.samples import Lane, Sample, count_samples, lanes, represent
from simulator.importers.traces.steps import Call, Parallel, Step, Wait, calls_in
from simulator.importers.traces.targets import Target, Targets
from simulator.importers.traces.timing import covered_ns
from simulator.importers.traces.visits import Activity

MAX_VALUES = 30_000
"""The times and counts in a diagram. They take about half of the size that a scenario document may have."""

UNLINKED_SAMPLES = 11
"""The samples of an endpoint whose callers do not select them."""

_MAX_REPEATS = 1000
_RARE = 0.002
"""The highest probability of a call that no sample makes."""

_NEGLIGIBLE = 0.01
"""A pause is left out if it is at most this fraction of every sample's latency."""


class TooManyValuesError(Exception):
    """The samples do not fit into a diagram."""


@dataclass
class Timed:
    """Work or a pause, with its time in each sample. holds: the component of Work.holds."""

    is_work: bool
    times_ns: list[float]
    holds: str = ""


@dataclass
class Branches:
    """Steps in parallel."""

    branches: list[list["Planned"]]


Sends = list[list[Activity]]
Planned = Timed | Branches | Json
"""A step. Work is converted to JSON only once its component has been sized."""


class Replay:
    """The samples and steps of all endpoints.

    blocks: the first sample of each entry endpoint's requests, and their number.
    delays_ns: the shortest round trip of each link. The rest of a call's network time is a pause of its caller.
    loops: the recursive calls, which are pauses. clipped: the components whose spans were cut to the time that their callers waited.
    """

    def __init__(
        self,
        graph: CallGraph,
        targets: Targets,
        rates: Mapping[EndpointKey, float],
        most: int,
        cache_asides: CacheAsides | None = None,
        delays_ns: Mapping[tuple[str, str], int] | None = None,
    ):
        """Replay up to `most` requests of each entry endpoint in `rates`. With 0, a callee's samples are independent of its caller's.

        delays_ns: the round trips that are not the shortest, because a connection is held for them.
        """
        self._cache_asides = cache_asides or {}
        self._graph, self._targets, self._is_linked = graph, targets, most > 0
        self.samples: defaultdict[Target, list[Sample]] = defaultdict(list)
        self.steps: dict[EndpointKey, list[Planned]] = {}
        self.clipped: set[str] = set()
        self._values = self._calls = 0
        order, self.loops = callers_first(graph)
        self.delays_ns = self._delays() | dict(delays_ns or {})
        most = most or UNLINKED_SAMPLES
        self.blocks = {key: self._add(key, list(graph.endpoints[key].roots), rate, most) for key, rate in rates.items()}
        per_request = sum(rates.values()) / sum(graph.endpoints[key].root_requests for key in rates)
        for broker in sorted(key for key in graph.endpoints if graph.kinds[key[0]] == "queue"):
            for call in graph.endpoints[broker].async_calls:
                if (consumer := (call.service, call.endpoint)) in consumers(graph, broker):
                    self._add(consumer, _callees(call), per_request * len(_callees(call)), min(most, 51))
        for key in order:
            self._endpoint(key)

    def _delays(self) -> dict[tuple[str, str], int]:
        delays: dict[tuple[str, str], int] = {}
        for key, endpoint in self._graph.endpoints.items():
            for call in calls_in(endpoint.steps):
                if target := self._targets.of.get((call.service, call.endpoint)):
                    link, aside = (self._targets.of[key].part, target.part), self._cache_asides.get((key, (call.service, call.endpoint)))
                    least = aside.network_ns if aside else min(max(0, sent.network_ns) for made in call.made.values() for sent in made)
                    delays[link] = min(least, delays.get(link, least))
        return delays

    def _add(self, key: EndpointKey, visits: list[int], per_s: float, most: int, target: Target | None = None) -> tuple[int, int]:
        """Append representatives of `visits`, which together stand for `per_s`. Returns the first position and their number."""
        samples = self.samples[target or self._targets.of[key]]
        chosen = represent(self._graph.endpoints[key], visits, min(most, count_samples(len(visits)))) if visits else []
        self._count(len(chosen))
        samples += [Sample(key, visit, per_s / len(chosen), scale) for visit, scale in chosen]
        return len(samples) - len(chosen), len(chosen)

    def _count(self, values: int) -> None:
        self._values += values
        if self._values > MAX_VALUES and self._is_linked:
            raise TooManyValuesError

    def _endpoint(self, key: EndpointKey) -> None:
        endpoint, samples = self._graph.endpoints[key], self.samples[self._targets.of[key]]
        if not samples:
            self._add(key, list(range(endpoint.requests)), 0.0, 1)
        sent = [step for call in endpoint.async_calls for step in self._call(samples, call, wait=False)]
        self.steps[key] = self._steps(samples, endpoint.steps) + sent

    def _steps(self, samples: list[Sample], steps: Sequence[Step]) -> list[Planned]:
        found: list[Planned] = []
        for step in steps:
            if isinstance(step, Parallel):
                found.append(Branches([self._steps(samples, branch) for branch in step.branches]))
            elif isinstance(step, Call):
                found += self._call(samples, step, wait=True)
            else:
                timed = self._timed(samples, not isinstance(step, Wait), [float(step.samples_ns[sample.visit]) for sample in samples])
                found += [replace(each, holds=self._targets.components.get(step.holds, "")) for each in timed]
        return found

    def _timed(self, samples: list[Sample], is_work: bool, times_ns: Sequence[float]) -> list[Timed]:
        latencies, pairs = self._graph.endpoints[samples[0].key].latency_ns, list(zip(samples, times_ns, strict=True))
        if all(time <= (0 if is_work else _NEGLIGIBLE * latencies[sample.visit]) for sample, time in pairs):
            return []
        self._count(len(samples))
        return [Timed(is_work, [max(0.0, time) * sample.scale for sample, time in pairs])]

    def _call(self, samples: list[Sample], call: Call, wait: bool) -> list[Planned]:
        key, made = (call.service, call.endpoint), [call.made.get(sample.visit, ()) for sample in samples]
        if aside := self._cache_asides.get((samples[0].key, key)):
            return [self._cache_aside(aside, samples, call, [bool(calls) for calls in made])]
        if key in self._targets.of and (samples[0].key, key) not in self.loops:
            return self._calls_to(self._targets.of[key], samples, call, made, wait)
        readers = [consumer for consumer in consumers(self._graph, key) if (samples[0].key, consumer) not in self.loops]
        if not readers:
            return [*self._timed(samples, False, [covered_ns(activity[:2] for activity in calls) for calls in made])] if wait else []
        found: list[Planned] = []
        for consumer, (awaited, others) in zip(readers, self._messages(key, readers, made), strict=True):
            queue = self._targets.queues[key[0], consumer]
            if any(awaited) or not any(others):
                found += self._calls_to(queue, samples, call, awaited, wait)
            if any(others):
                found += self._calls_to(queue, samples, call, others, wait=False)
        return found

    def _cache_aside(self, aside: CacheAside, samples: list[Sample], call: Call, looks_up: list[bool]) -> Json:
        """Each sample that makes the lookup gets one of the traced misses, for the case that it misses."""
        target, cache = self._targets.of[aside.backend], self._targets.of[aside.read]
        self.delays_ns.setdefault((self._targets.of[samples[0].key].part, cache.part), 0)
        per_s, misses = sum(sample.per_s for sample in samples) * call.share, self._graph.endpoints[aside.backend].requests
        self._add(aside.read, aside.reads, per_s, 51 if self._is_linked else UNLINKED_SAMPLES)
        step = self._step(target, True) | {"cache": cache.part}
        if not self._is_linked or not any(looks_up):
            self._add(aside.backend, list(range(misses)), per_s * aside.miss_share, UNLINKED_SAMPLES)
            return step | {"share": rounded(call.share)}
        first, count = len(self.samples[target]), sum(looks_up)
        ordered = represent(self._graph.endpoints[aside.backend], range(misses), count)
        self._count(len(samples) + count)
        ranks = sorted(range(count), key=lambda rank: rank * GOLDEN_FRACTION % 1)  # the caller's samples are in order of latency
        chosen = [ordered[rank] for rank in ranks]
        self.samples[target] += [Sample(aside.backend, visit, per_s * aside.miss_share / count, scale) for visit, scale in chosen]
        return step | {"counts": " ".join(str(int(made)) for made in looks_up)} | ({"first_sample": first} if first else {})

    def _messages(self, key: EndpointKey, readers: list[EndpointKey], made: list[Sequence[Activity]]) -> list[tuple[Sends, Sends]]:
        """For each consumer and sample: the sends that the producer waits for, and the further copies that the broker makes.

        A message whose consumer is missing from its trace goes to the first one.
        """
        sends = self._graph.endpoints[key]
        deliveries = [call.made for call in sends.async_calls if (call.service, call.endpoint) in readers]
        found: list[tuple[Sends, Sends]] = [([[] for _ in made], [[] for _ in made]) for _ in readers]
        for position, calls in enumerate(made):
            for send in calls:
                reached = [number for number, delivered in enumerate(deliveries) for _ in delivered.get(send.callee % sends.requests, ())]
                for copy, number in enumerate(reached or [0]):
                    found[number][copy > 0][position].append(send)
        return found

    def _calls_to(self, target: Target, samples: list[Sample], call: Call, made: Sequence[Sequence[Activity]], wait: bool) -> list[Planned]:
        """One branch for each lane of overlapping calls."""
        self.delays_ns.setdefault((self._targets.of[samples[0].key].part, target.part), 0)
        if not self._is_linked or not any(made):
            return self._unlinked(target, samples, call, wait)
        by_sample = [lanes(calls) for calls in made]
        return [
            Branches(
                [
                    self._lane(target, samples, [found[number] if number < len(found) else Lane([], 0) for found in by_sample], wait)
                    for number in range(max(map(len, by_sample)))
                ]
            )
        ]

    def _lane(self, target: Target, samples: list[Sample], by_sample: list[Lane], wait: bool) -> list[Planned]:
        """The lane's calls, after a pause for its network time and for the time that it waited for other lanes."""
        callee_samples, delay_ns = self.samples[target], self.delays_ns[self._targets.of[samples[0].key].part, target.part]
        first, pauses, counts = len(callee_samples), [], [len(lane.calls) for lane in by_sample]
        self._count(len(samples) + sum(counts))
        for sample, lane in zip(samples, by_sample, strict=True):
            pauses.append(float(lane.end_ns))
            for call in lane.calls:
                latency_ns = int(self._graph.endpoints[call.key].latency_ns[call.callee])
                awaited_ns = min(latency_ns, call.end_ns - call.start_ns - max(0, call.network_ns))
                scale = sample.scale * awaited_ns / latency_ns if wait and latency_ns else 1.0
                if wait and awaited_ns < 0.9 * latency_ns:
                    self.clipped.add(target.part)
                callee_samples.append(Sample(call.key, call.callee % self._graph.endpoints[call.key].requests, sample.per_s, scale))
                pauses[-1] -= awaited_ns + delay_ns
        step = self._step(target, wait) | {"counts": " ".join(map(str, counts))}
        return [*(self._timed(samples, False, pauses) if wait else []), step | ({"first_sample": first} if first else {})]

    def _unlinked(self, target: Target, samples: list[Sample], call: Call, wait: bool) -> list[Planned]:
        """Calls that are made at random, and get a random sample of the callee: all of them, or those too rare to be in the samples."""
        share = min(call.share, _RARE) if self._is_linked else call.share
        per_s = sum(sample.per_s for sample in samples) * share * call.times
        if not self.samples[target]:
            self._add((call.service, call.endpoint), _callees(call), 0.0, UNLINKED_SAMPLES, target)
        for sample in self.samples[target]:
            sample.per_s += per_s / len(self.samples[target])
        width = min(max(1, call.concurrency), 16)
        count = min(_MAX_REPEATS, max(1, ceil(call.times / width - 0.01)))
        repeats = {"share": min(1.0, rounded(share * call.times / width / count)), "times": count}
        return [Branches([[self._step(target, wait) | repeats] for _lane in range(width)])]

    def _step(self, target: Target, wait: bool) -> Json:
        self._calls += 1
        check_calls(self._calls)
        return {"do": "call", "part": target.part, "endpoint": target.endpoint, **({} if wait else {"wait": False})}


def _callees(call: Call) -> list[int]:
    return [activity.callee for calls in call.made.values() for activity in calls]
