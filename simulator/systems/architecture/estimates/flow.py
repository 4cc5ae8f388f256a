"""Estimates the calls that each endpoint of a diagram gets in a run: the clients' requests, multiplied along the call graph.

An endpoint passes on no more calls than its cores, threads and rate limits allow. Loops through queues are summed as a geometric series.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cached_property
from math import exp, inf, log

from simulator.systems.architecture.estimates.call_graph import DELIVER, HUGE, CallGraph, Profile
from simulator.systems.architecture.options.diagram import CachePart, Clients, Drawn
from simulator.systems.architecture.options.wiring import Key

QUEUE_CORES = 4


class Flow:
    """`requests` are those of each client in `duration_s`; for closed-loop clients, as if no response were delayed by load."""

    def __init__(self, graph: CallGraph, requests: Mapping[str, float], duration_s: float) -> None:
        self._graph, self._duration_s = graph, duration_s
        self._clients = [part for part in graph.parts.values() if part.kind == "clients"]
        self._sources = {(name, ""): count for name, count in requests.items()}
        self._order = _in_call_order(graph.profiles, list(self._sources))
        self._capacity = {key: self._capacity_of(key) for key in self._order}
        self._overload: dict[Key, float] = defaultdict(lambda: 1.0)

    def calls(self) -> float:
        """Requests, calls and deliveries in all."""
        return min(HUGE, sum(self._arrived.values()))

    def overload(self) -> float:
        """The requests that are sent over those that can be answered; 0 without any."""
        sent = {key: self._arrived[key] for key in self._sources}
        closed = {(part.name, "") for part in self._clients if part.arrivals.law == "closed"}
        answered = sum(count if key in closed else count / self._overload[key] for key, count in sent.items())
        return sum(sent.values()) / answered if answered else 0.0

    def offered_work_s(self) -> dict[str, float]:
        """The time on cores that the calls to each component would take."""
        work_s: dict[str, float] = defaultdict(float)
        for key, count in self._arrived.items():
            work_s[key[0]] += count * self._graph.profiles[key].work_s
        return work_s

    def time_slices(self) -> float:
        """The slices into which work is cut, which a component's cores bound."""
        work_s: dict[str, float] = defaultdict(float)
        for key, count in self._arrived.items():
            component, _endpoint = key
            served = min(count, self._capacity[key])
            work_s[component] += served * self._graph.profiles[key].work_s
        return sum(self._count_slices(self._graph.parts[name], seconds) for name, seconds in work_s.items())

    def _count_slices(self, part: Drawn, work_s: float) -> float:
        """0 for a component that runs each call to its end."""
        if (part.kind != "service" and part.kind != "store") or not part.time_slice_ms:
            return 0
        available_s = _instances(part) * part.cores * self._duration_s
        busy_ms = min(work_s, available_s) * 1000
        return busy_ms / part.time_slice_ms

    @cached_property
    def _arrived(self) -> dict[Key, float]:
        """The calls that reach each endpoint. A caller of an overloaded endpoint makes fewer of its later calls."""
        self._note_overload(self._spread(self._sources)[0])
        closed = {part.name for part in self._clients if part.arrivals.law == "closed"}
        sources = {key: count / (self._overload[key] if key[0] in closed else 1) for key, count in self._sources.items()}
        arrived, looped = self._spread(sources)
        if looped:
            again = self._spread(looped)[1]
            laps = _geometric_sum(min(again.get(key, 0.0) / count for key, count in looped.items()), self._duration_s / 2 / self._lap_s())
            arrived = self._spread(sources | {key: min(count * laps, self._capacity[key]) for key, count in looped.items()})[0]
        return arrived

    def _spread(self, sources: Mapping[Key, float]) -> tuple[dict[Key, float], dict[Key, float]]:
        """(calls that reach each endpoint, calls that return through a queue to an endpoint that they have passed)."""
        arrived: dict[Key, float] = {}
        waiting: dict[Key, float] = defaultdict(float, sources)
        for key in self._order:
            arrived[key] = min(HUGE, waiting.pop(key, 0.0))
            served, profile = min(arrived[key], self._capacity[key]), self._graph.profiles[key]
            for callee, count in profile.first.items():
                waiting[callee] += served * count
            for callee, count in profile.later.items():
                waiting[callee] += served * count / self._overload[callee]
        return arrived, {key: count for key, count in waiting.items() if count > 0}

    def _note_overload(self, arrived: Mapping[Key, float]) -> None:
        """Set each endpoint's overload: its offered load over its capacity, times the overload of the worst endpoint that it waits for."""
        for key in reversed(self._order):
            below = max((self._overload[callee] for callee in _callees(self._graph.profiles[key]) if callee[1] != DELIVER), default=1.0)
            answers_the_rest = self._graph.parts[key[0]].kind == "cache" or self._graph.profiles[key].once
            own = 1.0 if answers_the_rest else arrived[key] / self._capacity[key]
            self._overload[key] = min(HUGE, max(1.0, own) * below)

    def _lap_s(self) -> float:
        """An upper bound for the time that a message takes around a loop."""
        profiles = self._graph.profiles
        return sum(profiles[key].latency_s + profiles[key[0], "put"].latency_s for key in self._order if key[1] == DELIVER) or 1e-9

    def _capacity_of(self, key: Key) -> float:
        """The number of calls that can get as far as calling others, if the endpoint has its component to itself."""
        part, profile = self._graph.parts[key[0]], self._graph.profiles[key]
        options, instances = vars(part), _instances(part)
        cores = QUEUE_CORES if part.kind == "queue" else options.get("cores", inf)
        limits = [
            _served(instances * cores, profile.work_s, self._duration_s),
            _served(instances * _concurrency(part, key[1]), profile.latency_s, self._duration_s),
        ]
        limits += [options[name] * self._duration_s + 1 for name in ("rate_per_s", "account_rate_per_s") if options.get(name)]
        if profile.once:
            limits.append(max(1.0, sum(self._sources.values())))
        if part.kind == "cache" and part.hit_share is None and key[1] != "write":
            limits.append(_misses(self._clients, part, self._duration_s))
        return float(min(limits))


def _instances(part: Drawn) -> int:
    """The most that a component can have."""
    instances: int = vars(part).get("instances", 1)
    return max(instances, part.autoscaling.reachable(instances)[1]) if part.kind == "service" and part.autoscaling else instances


def _served(at_once: float, each_s: float, duration_s: float) -> float:
    return at_once * (1 + duration_s / each_s) if each_s else inf


def _concurrency(part: Drawn, endpoint: str) -> float:
    """Calls that one instance takes at once."""
    if part.kind == "service":
        return max(1, min(part.threads or inf, inf if part.calls_in_memory is None else part.calls_in_memory))
    if part.kind == "gateway" or part.kind == "store":
        return part.connections or inf
    if part.kind == "function":
        return min(part.limit, part.reserved or part.limit) * (part.concurrency or 1)
    return part.at_once if part.kind == "queue" and endpoint == DELIVER and not part.events else inf


def _misses(clients: list[Clients], cache: CachePart, duration_s: float) -> float:
    """The misses of a cache that holds every key: one for each key and TTL, and a first one unless it starts warm.

    The refresh of a stale entry takes the place of a miss.
    """
    return max((part.things for part in clients), default=1) * ((not cache.warm_lookups_per_s) + duration_s / (cache.ttl_s or inf))


def _geometric_sum(ratio: float, terms: float) -> float:
    """1 + ratio + ratio^2 + ..., with this many terms."""
    terms = max(1.0, terms)
    if abs(ratio - 1) < 1e-9:
        return terms
    return (exp(min(terms * log(ratio), log(HUGE))) - 1) / (ratio - 1) if ratio > 0 else 1.0


def _callees(profile: Profile) -> Iterator[Key]:
    yield from profile.first
    yield from profile.later


def _in_call_order(profiles: Mapping[Key, Profile], sources: list[Key]) -> list[Key]:
    """The endpoints that can be reached, callers first, except where a queue closes a loop: reverse postorder of a depth-first search."""
    done: list[Key] = []
    seen = set(sources)
    stack = [(key, _callees(profiles[key])) for key in sources]
    while stack:
        callee = next((key for key in stack[-1][1] if key not in seen), None)
        if callee is None:
            done.append(stack.pop()[0])
        else:
            seen.add(callee)
            stack.append((callee, _callees(profiles[callee])))
    return done[::-1]
