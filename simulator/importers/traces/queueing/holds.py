"""The intervals for which traced requests hold a thread, a connection or a core, and the gaps in which they may have waited for it."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from itertools import count, repeat
from operator import attrgetter, sub
from typing import NamedTuple, TypeVar, cast

import numpy as np

from simulator.importers.traces.arrays import Times
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.queueing.ceilings import Gaps
from simulator.importers.traces.queueing.instances import Grouping
from simulator.importers.traces.queueing.overlap import Counts, Overlap
from simulator.importers.traces.retiming import Retiming, Slot
from simulator.importers.traces.span import Origin, Span
from simulator.importers.traces.visits import Activity, Visit

Link = tuple[str, str]
"""(calling service, called service)."""
Subject = TypeVar("Subject", str, Link)

MIN_HOLDS = 100
"""Fewer show no limit."""
_MAX_PIECES = 8
_SIDES = attrgetter("start_ns"), attrgetter("end_ns")


class Hold(NamedTuple):
    """An interval on the clock of its process.

    origin: the process whose resource it uses. kind: holds of one kind are comparable. visit: the request whose time it is.
    gap: the times right before it; None if they were not traced. inside: the times at its own start.
    """

    start_ns: int
    end_ns: int
    origin: Origin
    kind: Hashable
    visit: Visit
    gap: tuple[Slot, ...] | None = None
    inside: tuple[Slot, ...] = ()


class Holds:
    """The holds of a call graph, with the changes that `retiming` has so far."""

    def __init__(self, graph: CallGraph, retiming: Retiming):
        self._graph, self._retiming = graph, retiming
        self.visits: defaultdict[str, list[tuple[EndpointKey, Visit]]] = defaultdict(list)
        self.calls: defaultdict[Link, list[tuple[EndpointKey, Slot]]] = defaultdict(list)
        self._caller: dict[Visit, tuple[EndpointKey, Slot]] = {}
        self._work_by_end: dict[Visit, dict[int, Activity]] = {}
        self._call_starts: dict[Visit, list[int]] = {}
        self._repeated: set[Slot] = set()  # calls in a loop, whose gaps are unlike that before the first
        self._traced: dict[tuple[str, Hashable], list[Hold]] = {}
        for key, visits in graph.visits.items():
            for visit in visits:
                if not visit.is_peer or key[0] in graph.uninstrumented:  # otherwise its server span is missing
                    self.visits[key[0]].append((key, visit))
                if visit.calls:
                    self._add_calls(key, visit)

    def _add_calls(self, key: EndpointKey, visit: Visit) -> None:
        called: set[EndpointKey] = set()
        for call in sorted(visit.calls):
            slot = Slot(visit, call)
            if call.key in called:
                self._repeated.add(slot)
            called.add(call.key)
            self._caller[self._retiming.callee(call)] = made = key, slot
            if call.key[0] != key[0] and self._graph.kinds[call.key[0]] != "queue":
                self.calls[key[0], call.key[0]].append(made)

    def _once(self, find: Callable[[Subject], list[Hold]], subject: Subject) -> list[Hold]:
        """Holds as they were traced. Many tests read the same ones, and none changes them."""
        key = find.__name__, subject
        if key not in self._traced:
            self._traced[key] = find(subject)
        return self._traced[key]

    def _shorten(self, holds: list[Hold]) -> list[Hold]:
        """The holds without what has been cut from the times inside them, if anything is left."""
        cuts = self._retiming.cuts
        if changed := {slot.visit for slot in cuts}:
            holds = [
                hold._replace(end_ns=hold.end_ns - sum(cuts.get(slot, 0) for slot in hold.inside)) if hold.visit in changed else hold
                for hold in holds
            ]
        return [hold for hold in holds if hold.end_ns > hold.start_ns]

    def work_before(self, visit: Visit, at_ns: int) -> tuple[Slot, ...]:
        """The uninterrupted work that ends at this time."""
        if visit not in self._work_by_end:
            self._work_by_end[visit] = {piece.end_ns: piece for piece in visit.work if piece.end_ns > piece.start_ns}
        found: list[Slot] = []
        while len(found) < _MAX_PIECES and (piece := self._work_by_end[visit].get(at_ns)):
            found.append(Slot(visit, piece))
            at_ns = piece.start_ns
        return tuple(found)

    def _arrival(self, visit: Visit) -> tuple[Hashable, tuple[Slot, ...] | None]:
        """The caller of a visit, and its time between the call and the visit's start."""
        if visit not in self._caller:
            return None, None
        key, slot = self._caller[visit]
        return key, (slot,) if slot.activity.network_ns >= 0 else self.work_before(slot.visit, slot.activity.start_ns)

    def threads(self, service: str) -> list[Hold]:
        """The visits to a component."""
        return self._once(self._find_threads, service)

    def _find_threads(self, service: str) -> list[Hold]:
        found = []
        for key, visit in self.visits[service]:
            caller, gap = self._arrival(visit)
            first_call = min(visit.calls).start_ns if visit.calls else visit.end_ns
            inside = tuple([Slot(visit, piece) for piece in visit.work if piece.start_ns < first_call])
            end_ns = visit.end_ns + visit.offset_ns
            found.append(Hold(visit.start_ns + visit.offset_ns, end_ns, visit.origin, (caller, key), visit, gap, inside))
        return found

    def connections(self, link: Link) -> list[Hold]:
        """The client spans of a link."""
        return self._once(self._find_connections, link)

    def _find_connections(self, link: Link) -> list[Hold]:
        return [self._connection(key, [slot]) for key, slot in self.calls[link]]

    def transactions(self, link: Link, across_calls: bool = False) -> list[list[Slot]]:
        """The calls of a link, in runs that do not overlap. Other calls of their request end a run, unless it goes `across_calls`."""
        found: list[list[Slot]] = []
        for visit in dict.fromkeys(slot.visit for _key, slot in self.calls[link]):
            previous = None
            for call in sorted(visit.calls):
                if call.key[0] == link[1] and previous and previous.key[0] == link[1] and previous.end_ns <= call.start_ns:
                    found[-1].append(Slot(visit, call))
                elif call.key[0] == link[1]:
                    found.append([Slot(visit, call)])
                if call.key[0] == link[1] or not across_calls:
                    previous = call
        return found

    def held_connections(self, link: Link, across_calls: bool = False) -> list[Hold]:
        """The same as holds."""
        keys = {slot.visit: key for key, slot in self.calls[link]}
        return [self._connection(keys[calls[0].visit], calls) for calls in self.transactions(link, across_calls)]

    def work_after(self, call: Slot) -> list[Slot]:
        """The work from the end of a call to the next call, or to the end of the request."""
        visit, end_ns = call.visit, call.activity.end_ns
        if visit not in self._call_starts:
            self._call_starts[visit] = [*sorted(other.start_ns for other in visit.calls), max(visit.end_ns, end_ns)]
        starts = self._call_starts[visit]
        return self._retiming.work_between(visit, end_ns, starts[bisect_left(starts, end_ns, hi=len(starts) - 1)])

    def _connection(self, key: EndpointKey, calls: Sequence[Slot]) -> Hold:
        (visit, first), last = calls[0], calls[-1].activity
        callee = self._retiming.callee(first)
        inside = tuple(Slot(callee, piece) for piece in callee.work) if first.key[0] in self._graph.uninstrumented else ()
        start_ns, end_ns = first.start_ns + visit.offset_ns, last.end_ns + visit.offset_ns
        kind = key, first.key, calls[0] in self._repeated
        return Hold(start_ns, end_ns, visit.origin, kind, callee, self.work_before(visit, first.start_ns), inside)

    def served_connections(self, link: Link) -> list[Hold]:
        """The server spans of a link, by calling process. Many HTTP clients wait for a connection within their own span."""
        return self._once(self._find_served_connections, link)

    def _find_served_connections(self, link: Link) -> list[Hold]:
        calls = [(key, slot, self._retiming.callee(slot.activity)) for key, slot in self.calls[link] if slot.activity.network_ns >= 0]
        is_skewed = 20 * sum(callee.offset_ns != slot.visit.offset_ns for _key, slot, callee in calls) > len(calls)
        found = []
        for key, slot, callee in calls:
            end_ns = (slot.activity.end_ns if is_skewed else callee.end_ns) + slot.visit.offset_ns
            found.append(
                Hold(end_ns - callee.end_ns + callee.start_ns, end_ns, slot.visit.origin, (key, slot.activity.key), callee, (slot,))
            )
        return found

    def work(self, service: str) -> list[Hold]:
        """The pieces of a component's work. One kind is one place in an endpoint's code."""
        return self._shorten(self._once(self._find_work, service))

    def _find_work(self, service: str) -> list[Hold]:
        found = []
        for key, visit in self.visits[service]:
            after = {call.end_ns: call.key for call in visit.calls}
            for number, piece in enumerate(sorted(visit.work)):
                start_ns, end_ns = piece.start_ns + visit.offset_ns, piece.end_ns + visit.offset_ns
                kind = key, piece.key, after.get(piece.start_ns, number > 0)
                found.append(Hold(start_ns, end_ns, visit.origin, kind, visit, None, (Slot(visit, piece),)))
        return found

    def bursts(self, service: str) -> list[Hold]:
        """The stretches for which a request works without a break, however many spans divide them."""
        return self._shorten(self._once(self._find_bursts, service))

    def _find_bursts(self, service: str) -> list[Hold]:
        stretches: list[list[Hold]] = []
        ends: list[int] = []
        for piece in self._once(self._find_work, service):
            if stretches and piece.visit is stretches[-1][0].visit and piece.start_ns <= ends[-1]:
                stretches[-1].append(piece)
                ends[-1] = max(ends[-1], piece.end_ns)
            else:
                stretches.append([piece])
                ends.append(piece.end_ns)
        return list(map(_join, stretches, ends))

    def keys(self, service: str) -> list[EndpointKey]:
        """The endpoints of a component."""
        return list(dict.fromkeys(key for key, _visit in self.visits[service]))

    def strays(self, service: str) -> list[Span]:
        """Its root spans that are not requests."""
        return [span for span in self._graph.strays if span.service == service]

    def is_entry(self, service: str) -> bool:
        """Whether more of its requests begin a trace than have a caller that waits for them."""
        visits = [visit for _key, visit in self.visits[service]]
        return sum(visit.is_root for visit in visits) > sum(visit in self._caller for visit in visits)

    def untraced_calls(self, service: str) -> list[Hold]:
        """Its client spans for components that have no spans of their own."""
        links = [link for link in self.calls if link[0] == service and link[1] in self._graph.uninstrumented]
        return [hold for link in links for hold in self.connections(link)]

    def time_in_datastores_ns(self, service: str) -> int:
        """The total time of its calls to databases and caches."""
        links = [link for link in self.calls if link[0] == service and self._graph.kinds[link[1]] in ("store", "cache")]
        return sum(slot.activity.end_ns - slot.activity.start_ns for link in links for _key, slot in self.calls[link])

    def resumptions(self, service: str) -> list[Hold]:
        """The moments at which an event loop turns to a request, with the gap before: when it arrives, and when a call returns."""
        found = [hold for hold in self.threads(service) if hold.gap is not None]
        for key, visit in self.visits[service]:
            for call in visit.calls:
                callee, at_ns = self._retiming.callee(call), call.end_ns + visit.offset_ns
                if call.network_ns >= 0:
                    found.append(Hold(at_ns, at_ns, visit.origin, (key, call.key), visit, (Slot(visit, call),)))
                elif call.key[0] in self._graph.uninstrumented:
                    found.append(Hold(at_ns, at_ns, visit.origin, (key, call.key), visit, (Slot(callee, callee.work[0]),)))
        return found

    def gaps(self, holds: Sequence[Hold], axis: "Axis") -> Gaps:
        """The gaps before `holds`."""
        length = self._retiming.length
        lengths = [np.nan if hold.gap is None else sum(map(length, hold.gap)) for hold in holds]
        return Gaps(axis.times(holds, 0), np.array(lengths, float), kinds(holds))


def _join(pieces: list[Hold], end_ns: int) -> Hold:
    """Pieces of work as one, whose kind is its place among the calls."""
    first = pieces[0]
    key, _name, after = cast("tuple[Hashable, ...]", first.kind)
    slots = tuple([piece.inside[0] for piece in pieces]) if len(pieces) > 1 else first.inside
    return Hold(first.start_ns, end_ns, first.origin, (key, after), first.visit, None, slots)


class Axis:
    """A time axis on which the instances of a grouping follow each other, so that only the holds of one can overlap."""

    def __init__(self, holds: Sequence[Hold], grouping: Grouping | None):
        self._of = grouping.of if grouping else {}
        starts, ends = (list(map(side, holds)) for side in _SIDES)
        self._zero = min(starts)
        self._length = 3.0 * (max(ends) - self._zero + 1)
        shifts = self._shifts(holds)
        self._holds, self._times = holds, (self._since_zero(starts) + shifts, self._since_zero(ends) + shifts)
        self.overlap = Overlap(*self._times)

    def times(self, holds: Sequence[Hold], side: int) -> Times:
        """The starts (0) or ends (1) of holds."""
        if holds is self._holds:
            return self._times[side]
        return self._since_zero(list(map(_SIDES[side], holds))) + self._shifts(holds)

    def _since_zero(self, times_ns: list[int]) -> Times:
        return np.fromiter(map(sub, times_ns, repeat(self._zero)), float, len(times_ns))

    def _shifts(self, holds: Sequence[Hold]) -> Times:
        if not any(self._of.values()):
            return np.zeros(len(holds))
        instance_of = self._of.get
        return self._length * np.array([instance_of(hold.origin, 0) for hold in holds], float)


def kinds(holds: Iterable[Hold]) -> Counts:
    """The kinds as numbers."""
    numbers: defaultdict[Hashable, int] = defaultdict(count().__next__)
    return np.fromiter(map(numbers.__getitem__, map(attrgetter("kind"), holds)), np.int64)
