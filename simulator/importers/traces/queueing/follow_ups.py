"""Finds the work that a process does between its requests, such as a call after it has sent the response."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.queueing.holds import Axis, Hold
from simulator.importers.traces.queueing.instances import Grouping
from simulator.importers.traces.queueing.overlap import Overlap
from simulator.importers.traces.span import Span

_MIN_EXPECTED, _TOLERATED = 8, 0.1


class FollowUps(NamedTuple):
    """The time for each request. blocking_ns: its worker accepts no other meanwhile. unexplained_ns: it may use a worker or a core."""

    blocking_ns: float = 0.0
    unexplained_ns: float = 0.0


def find_follow_ups(requests: Sequence[Hold], strays: Sequence[Span], processes: Grouping) -> FollowUps:
    """Among `strays` and the asynchronous calls of `requests`. The diagram has the latter anyway, so they are never unexplained."""
    by_name = {origin.process: origin for origin in processes.of}  # only a server span has a port
    visit = requests[0].visit
    lost = [Hold(span.start_ns, span.end_ns, by_name[span.origin.process], 0, visit) for span in strays if span.origin.process in by_name]
    sent = [
        Hold(call.start_ns + hold.visit.offset_ns, call.end_ns + hold.visit.offset_ns, hold.origin, 0, hold.visit)
        for hold in requests
        for call in hold.visit.async_calls
    ]
    if not (lost or sent):
        return FollowUps()
    axis = Axis([*requests, *lost, *sent], processes)
    served = Overlap(axis.times(requests, 0), axis.times(requests, 1))
    starts, ends = axis.times([*lost, *sent], 0), axis.times([*lost, *sent], 1)
    is_between = served.level_at(starts) == 0
    times_ns, arrivals = (ends - starts) * is_between, np.sort(served.starts)
    accepted = (np.searchsorted(arrivals, ends - served.tolerance) - np.searchsorted(arrivals, starts))[is_between].clip(0).sum()
    expected = served.rate * times_ns.sum()
    if expected >= _MIN_EXPECTED and accepted <= _TOLERATED * expected:
        return FollowUps(blocking_ns=float(times_ns.sum()) / len(requests))
    return FollowUps(unexplained_ns=float(times_ns[: len(lost)].sum()) / len(requests))
