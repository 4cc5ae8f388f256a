"""Recognises cache-aside: a lookup, and after a miss one call to a backend and a write to the cache.

Replaying those calls as they were traced would fix the hit rate. Instead they become one step, whose misses the simulated cache decides.
"""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import count, pairwise, zip_longest
from statistics import fmean, median
from typing import NamedTuple

from simulator.importers.traces.components import callers_first, is_service
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.retiming import Retiming, Slot
from simulator.importers.traces.visits import Visit

_READS = re.compile(r"(?:^|[^a-z])(?:[hm]?get(?:all|ex|s)?|json\.get)(?:$|[^a-z])", re.I)
_FILLS = re.compile(r"(?:^|[^a-z])(?:p?setex|(?:h|hm|m)?set(?:nx)?|add|put)(?:$|[^a-z])", re.I)
_MIN_EACH, _MIN_REGULAR, _MAX_OWN_WORK = 5, 0.9, 0.25
_MIN_SAVED_CALLS = 0.75
"""A hit has to save about one call. Otherwise the request calls the backend in any case."""
_CLOCK_NS = 1_500_000
_MAX_ENDPOINTS = 120
MISS = "(cache miss)"


class Lookup(NamedTuple):
    """A lookup with the checksums that may identify its key: of its statement, and of its request's URL."""

    at_ns: int
    is_miss: bool
    statement: int
    url: int


class CacheAside(NamedTuple):
    """The pattern in one endpoint. backend: has one visit for each miss. reads: the visits of `read` that its lookups caused."""

    read: EndpointKey
    backend: EndpointKey
    reads: list[int]
    lookups: list[Lookup]
    network_ns: int

    @property
    def miss_share(self) -> float:
        """The share of lookups that missed."""
        return fmean(lookup.is_miss for lookup in self.lookups)


CacheAsides = dict[tuple[EndpointKey, EndpointKey], CacheAside]
"""By (calling endpoint, endpoint of the backend)."""


class _Access(NamedTuple):
    """A lookup, and if it is a miss the calls of the backend and the write."""

    lookup: Slot
    fetches: tuple[Slot, ...] = ()
    fill: Slot | None = None


def cache_asides(graph: CallGraph, retiming: Retiming) -> CacheAsides:
    """Find the pattern in all endpoints. In `retiming`, each lookup is replaced by a call of the backend that takes no time."""
    found: CacheAsides = {}
    originals: dict[EndpointKey, EndpointKey] = {}  # of the endpoints for misses, which may use cache-aside themselves
    caches = {name for name, kind in graph.kinds.items() if kind == "cache"}
    loops = callers_first(graph)[1] if caches else set()
    for key, visits in graph.visits.items() if caches else ():
        accesses = [access for visit in visits for access in _accesses(graph, visit, caches, retiming)]
        for read in dict.fromkeys(access.lookup.activity.key for access in accesses):
            own = [access for access in accesses if access.lookup.activity.key == read]
            backend = _backend(graph, own, retiming)
            if not backend or any((key, slot.activity.key) in loops for access in own for slot in access.fetches):
                continue
            if not is_service(graph, backend[0]) or sum(name == backend[0] for name, _endpoint in retiming.visits) < _MAX_ENDPOINTS:
                aside = _replace(own, backend, retiming)
                found[key, aside.backend], originals[aside.backend] = aside, backend
    copies = [(copy, aside) for copy, original in originals.items() for (key, _backend), aside in found.items() if key == original]
    return found | {(copy, aside.backend): aside for copy, aside in copies}


def _accesses(graph: CallGraph, visit: Visit, caches: set[str], retiming: Retiming) -> Iterator[_Access]:
    """A miss may make several queries of one database, and need not wait for its write."""
    awaited = set(visit.calls)
    calls = sorted(call for call in (*awaited, *visit.async_calls) if Slot(visit, call) not in retiming.replaced)
    at_caches = [number for number, call in enumerate(calls) if call.key[0] in caches]
    for first, last in zip_longest(at_caches, at_caches[1:]):
        if (lookup := calls[first]) not in awaited or not _READS.search(lookup.key[1]):
            continue
        between = calls[first + 1 : last] if last and calls[last].key[0] == lookup.key[0] and _FILLS.search(calls[last].key[1]) else []
        is_one_fetch = len(between) == 1 or all(call.key[0] == between[0].key[0] in graph.uninstrumented for call in between)
        is_in_order = all(call.end_ns - _CLOCK_NS <= following.start_ns for call, following in pairwise([lookup, *between]))
        if between and is_one_fetch and is_in_order and awaited.issuperset(between):
            yield _Access(Slot(visit, lookup), tuple(Slot(visit, call) for call in between), Slot(visit, calls[last]))
        else:
            yield _Access(Slot(visit, lookup))


def _backend(graph: CallGraph, accesses: list[_Access], retiming: Retiming) -> EndpointKey | None:
    """The endpoint that is called after a miss, and not after a hit. None also if a miss mostly costs the caller's own work."""
    misses = [access for access in accesses if access.fetches]
    hits = [access for access in accesses if not access.fetches]
    if min(len(misses), len(hits)) < _MIN_EACH:
        return None
    visits = {access.lookup.visit for access in accesses}
    if len(visits) < _MIN_REGULAR * len(accesses):  # several lookups in a request: no fetch can be assigned to one of them
        return None

    first_fetches = [access.fetches[0].activity.key for access in misses]
    [(backend, regular_misses)] = Counter(first_fetches).most_common(1)
    service = backend[0]
    if service in graph.uninstrumented:  # its endpoints are only the names of the caller's spans
        regular_misses = sum(key[0] == service for key in first_fetches)
    if graph.kinds[service] == "queue" or regular_misses < _MIN_REGULAR * len(misses):
        return None
    if _mean_calls(misses, service) - _mean_calls(hits, service) < _MIN_SAVED_CALLS:
        return None

    own_ns = sum(retiming.length(slot) for access in misses for slot in _own_work(access, retiming))
    fetches = [slot.activity for access in misses for slot in access.fetches]
    fetch_ns = sum(fetch.end_ns - fetch.start_ns for fetch in fetches)
    allowed_ns = _MAX_OWN_WORK * fetch_ns + regular_misses * _CLOCK_NS
    return backend if own_ns <= allowed_ns else None


def _mean_calls(accesses: list[_Access], service: str) -> float:
    """How often the request of such an access calls the service."""
    visits = [access.lookup.visit for access in accesses]
    return fmean(sum(call.key[0] == service for call in visit.calls) for visit in visits)


def _own_work(miss: _Access, retiming: Retiming) -> list[Slot]:
    """The caller's work between the backend's response and the write, which only a miss has."""
    assert miss.fill
    return retiming.work_between(miss.lookup.visit, miss.fetches[-1].activity.end_ns, miss.fill.activity.start_ns)


def _replace(accesses: list[_Access], backend: EndpointKey, retiming: Retiming) -> CacheAside:
    """The fetches become an endpoint of their own, because other queries often have the same name."""
    fetches: list[Slot] = []
    for access in accesses:
        if access.fill and access.fetches[0].activity.key[0] == backend[0]:
            fetches.append(retiming.merge(access.fetches) if access.fetches[1:] else access.fetches[0])
            own_ns = sum(map(retiming.length, _own_work(access, retiming)))
            retiming.cut(_own_work(access, retiming), own_ns)
            own_ns += sum(retiming.held.pop(fetch, 0) for fetch in access.fetches)
            retiming.extend(retiming.callee(fetches[-1].activity), own_ns)
            retiming.replaced |= dict.fromkeys((fetches[-1], access.fill))
    key = next(
        key for number in count(1) if (key := (backend[0], f"{backend[1]} {MISS}{f' {number}' * (number > 1)}")) not in retiming.visits
    )
    retiming.visits[key] = [retiming.callee(slot.activity) for slot in fetches]
    retiming.replaced |= dict.fromkeys((access.lookup for access in accesses), (key, 0))
    reads = [access.lookup.activity for access in accesses]
    lookups = [
        Lookup(read.start_ns, bool(access.fetches), retiming.callee(read).subject, access.lookup.visit.subject)
        for read, access in zip(reads, accesses, strict=True)
    ]
    return CacheAside(reads[0].key, key, [read.callee for read in reads], lookups, int(median(map(retiming.length, fetches))))
