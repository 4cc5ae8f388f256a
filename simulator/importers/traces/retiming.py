"""Changes the times of traced requests. What follows a shortened activity starts earlier, and its callers finish earlier."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from heapq import heappop, heappush
from typing import NamedTuple

from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.visits import Activity, Visit, held_key

VisitsByEndpoint = Mapping[EndpointKey, list[Visit]]


class Slot(NamedTuple):
    """A time that can be changed: a piece of a visit's work, or the network time of one of its calls."""

    visit: Visit
    activity: Activity


class Retiming:
    """The changes to make.

    replaced: calls that take no time and go elsewhere instead, or with None are not made.
    held: work that is inserted after a call, and during which its connection stays in use.
    """

    def __init__(self, visits: VisitsByEndpoint):
        self.visits = dict(visits)
        self.cuts: Counter[Slot] = Counter()
        self.replaced: dict[Slot, tuple[EndpointKey, int] | None] = {}
        self.held: dict[Slot, int] = {}
        self._sorted_work: dict[Visit, list[Activity]] = {}

    def callee(self, call: Activity) -> Visit:
        """The visit that a call caused."""
        return self.visits[call.key][call.callee]

    def length(self, slot: Slot) -> int:
        """The time that is left of a slot."""
        start, end, key, network_ns, _callee = slot.activity
        return (max(0, network_ns) if key[0] else end - start) - (self.cuts.get(slot, 0) if self.cuts else 0)

    def cut(self, slots: Iterable[Slot], time_ns: float) -> int:
        """Shorten the slots by up to this time in total, the longest first. Returns by how much."""
        left = round(time_ns)
        for slot in sorted(slots, key=self.length, reverse=True):
            if (taken := min(left, self.length(slot))) > 0:
                self.cuts[slot] += taken
                left -= taken
        return round(time_ns) - left

    def extend(self, visit: Visit, time_ns: float) -> None:
        """Lengthen the longest piece of a visit's work."""
        if visit.work:
            self.cuts[max((Slot(visit, piece) for piece in visit.work), key=self.length)] -= round(time_ns)

    def work_between(self, visit: Visit, start_ns: int, end_ns: int) -> list[Slot]:
        """The pieces of a visit's work that lie within an interval."""
        if visit not in self._sorted_work:
            self._sorted_work[visit] = sorted(visit.work)
        work = self._sorted_work[visit]
        first, last = (bisect_left(work, time_ns, key=lambda piece: piece.start_ns) for time_ns in (start_ns, end_ns))
        return [Slot(visit, piece) for piece in work[first:last] if piece.end_ns <= end_ns]

    def merge(self, calls: Sequence[Slot]) -> Slot:
        """Make one call of consecutive calls to a component without spans. It lasts as long as all of them and the work in between."""
        visit, first, last = calls[0].visit, calls[0].activity, calls[-1].activity
        between = self.work_between(visit, first.end_ns, last.start_ns)
        times = {slot: self.length(Slot(callee := self.callee(slot.activity), callee.work[0])) for slot in calls}
        longest, idle_ns = max(times, key=times.__getitem__), sum(map(self.length, between))
        self.cut(between, idle_ns)
        self.extend(self.callee(longest.activity), idle_ns + sum(times.values()) - times[longest])
        self.replaced |= dict.fromkeys(times.keys() - {longest})
        return longest

    def applied(self) -> VisitsByEndpoint:
        """The visits with these changes. Those that none affects are the same objects."""
        changed = {slot.visit for slot in (*self.cuts, *self.replaced, *self.held)}
        done: dict[Visit, Visit] = {}
        pending = [(visit, False) for visits in self.visits.values() for visit in visits] if changed else []
        while pending:  # callees first, without recursion
            visit, is_ready = pending.pop()
            if is_ready:
                is_changed = visit in changed or any(done[callee] is not callee for callee in map(self.callee, visit.calls))
                done[visit] = self._retimed(visit, done) if is_changed else visit
            elif visit not in done:
                done[visit] = visit
                pending += [(visit, True), *((self.callee(call), False) for call in visit.calls)]
        return {key: [done.get(visit, visit) for visit in visits] for key, visits in self.visits.items()}

    def _retimed(self, visit: Visit, done: Mapping[Visit, Visit]) -> Visit:
        """An activity keeps its distance from the one that ended last before it, or from all of them if nothing else is running."""
        work, calls = list[Activity](), list[Activity]()
        running: list[tuple[int, int]] = []  # a heap of (old end, new end)
        last = latest = visit.start_ns, visit.start_ns
        for activity in sorted([*visit.work, *visit.calls]):
            while running and running[0][0] <= activity.start_ns:
                last = heappop(running)
                latest = last[0], max(latest[1], last[1])
            old, new = last if running else latest
            moved = self._moved(Slot(visit, activity), new + activity.start_ns - old, done)
            if held_ns := self.held.get(Slot(visit, activity), 0):
                work.append(Activity(moved.end_ns, moved.end_ns + held_ns, held_key(activity.key[0])))
            heappush(running, (activity.end_ns, moved.end_ns + held_ns))
            if self.replaced.get(Slot(visit, activity), True):
                (calls if moved.key[0] else work).append(moved)
        old, new = (max(ends) for ends in zip(latest, *running, strict=True))
        sent = [call for call in visit.async_calls if Slot(visit, call) not in self.replaced]
        return replace(visit, end_ns=new + max(0, visit.end_ns - old), work=work, calls=calls, async_calls=sent)

    def _moved(self, slot: Slot, start_ns: int, done: Mapping[Visit, Visit]) -> Activity:
        activity, length = slot.activity, self.length(slot)
        if slot in self.replaced:
            key, callee = self.replaced[slot] or (activity.key, activity.callee)
            return Activity(start_ns, start_ns, key, callee=callee)
        if not activity.key[0]:
            return Activity(start_ns, start_ns + length, activity.key)
        before, after = (visit.end_ns - visit.start_ns for visit in (self.callee(activity), done[self.callee(activity)]))
        awaited = activity.end_ns - activity.start_ns - max(0, activity.network_ns)
        awaited = awaited + after - before if awaited >= before else min(awaited, after)  # the caller may have stopped waiting
        return Activity(start_ns, start_ns + length + awaited, activity.key, length if activity.network_ns >= 0 else -1, activity.callee)
