"""Chooses the traced requests that a diagram replays, and splits a request's overlapping calls into sequential lanes."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from math import ceil

from simulator.importers.traces.graph import Endpoint
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.visits import Activity

MAX_LANES = 64
_MIDDLE = 0.489
"""Just below 1/2, so that the samples which stand for p50 and p99 are the visits at exactly those ranks."""

_OVERLAP_DIVISOR = 20
"""A call may start during the last 1/20 of its predecessor, because clocks are coarse."""


@dataclass(slots=True)
class Sample:
    """A traced request to the endpoint `key`, by its position in that endpoint's samples.

    per_s: the request rate that it stands for. scale: below 1 if it was cut to the time for which its caller waited.
    """

    key: EndpointKey
    visit: int
    per_s: float
    scale: float = 1.0


@dataclass(slots=True)
class Lane:
    """Calls that follow each other. `end_ns` counts only the time during which some lane of the request had a call."""

    calls: list[Activity]
    end_ns: int


def representatives(endpoint: Endpoint, visits: Iterable[int], most: int) -> list[int]:
    """Up to `most` of the visits, at evenly spaced quantiles of their latency (stratified sampling)."""
    ordered = sorted(visits, key=lambda visit: endpoint.latency_ns[visit])
    if not ordered:
        return []
    taken = min(most, _count_samples(len(ordered)))
    quantiles = [(rank + _MIDDLE) / taken for rank in range(taken)]
    return [ordered[ceil(quantile * len(ordered)) - 1] for quantile in quantiles]


def _count_samples(visit_count: int) -> int:
    """The number is odd, and with 100 visits or more it is 151 or 251. For this, a visit may be used twice.

    Then p50 and p99 each fall in the middle of one sample's share of the requests, and do not jump between two neighbours from run to run.
    """
    if visit_count > 151:
        return 251
    if visit_count >= 100:
        return 151
    if visit_count % 2:
        return visit_count
    if visit_count >= 20:
        return visit_count + 1
    return 4 * visit_count + 1  # among so few, a visit that counted twice would shift the mean


def lanes(calls: Sequence[Activity]) -> list[Lane]:
    """Distribute calls, sorted by start time, as a worker pool does: each follows the call that ended last before it."""
    found: list[Lane] = []
    idle_ns, covered_until = 0, 0
    for call in calls:
        idle_ns += max(0, call.start_ns - covered_until)
        covered_until = max(covered_until, call.end_ns)
        free = [lane for lane in found if _ends_before(lane.calls[-1], call)]
        if free or len(found) == MAX_LANES:
            lane = max(free, key=lambda lane: lane.end_ns) if free else min(found, key=lambda lane: lane.end_ns)
            lane.calls.append(call)
            lane.end_ns = max(lane.end_ns, call.end_ns - idle_ns)
        else:
            found.append(Lane([call], call.end_ns - idle_ns))
    return found


def _ends_before(first: Activity, second: Activity) -> bool:
    shorter = min(first.end_ns - first.start_ns, second.end_ns - second.start_ns)
    return first.end_ns - shorter // _OVERLAP_DIVISOR <= second.start_ns
