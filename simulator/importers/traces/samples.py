"""Chooses the traced requests that a diagram replays, and splits a request's overlapping calls into sequential lanes."""

from collections.abc import Sequence
from dataclasses import dataclass
from math import ceil

import numpy as np

from simulator.importers.traces.arrays import Times
from simulator.importers.traces.graph import Endpoint
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.visits import Activity

MAX_LANES = 64
_EXACT_QUANTILES = (0.5, 0.99)
"""Results report these, so their samples are the visits at exactly those ranks, even next to an outlier."""

_OVERLAP_DIVISOR = 20
"""A call may start during the last 1/20 of its predecessor, because clocks are coarse."""


@dataclass(slots=True)
class Sample:
    """A traced request to the endpoint `key`, by its position in that endpoint's samples.

    per_s: the request rate that it stands for. scale: the factor of its times, from `represent` or because its caller stopped waiting.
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


def represent(endpoint: Endpoint, visits: Sequence[int], count: int) -> list[tuple[int, float]]:
    """`count` equally likely (visit, scale), fastest first, that together have the latency distribution of `visits`.

    Each stands for an equal share of the visits in order of latency, and is scaled to the mean of that share (stratified sampling).
    The visit in the middle of each share would not do: the slowest share's mean can be many times its median.
    """
    ordered = sorted(visits, key=lambda visit: endpoint.latency_ns[visit])
    latencies_ns = endpoint.latency_ns[ordered].astype(float)
    wanted_ns = _average_shares(latencies_ns, count)
    for quantile in _EXACT_QUANTILES:
        if count * (1 - quantile) > 0.5:  # otherwise that sample stands mostly for faster visits
            wanted_ns[int(quantile * count)] = np.quantile(latencies_ns, quantile, method="inverted_cdf")
    # The next slower visit is shortened, so that no time exceeds a traced one.
    firsts = np.searchsorted(latencies_ns, wanted_ns).clip(max=len(ordered) - 1)
    # Equally slow visits may differ in their steps, so each share takes its own.
    lasts = np.searchsorted(latencies_ns, latencies_ns[firsts], "right") - 1
    middles = (2 * np.arange(count) + 1) * len(ordered) // (2 * count)
    ranks = middles.clip(firsts, lasts)
    scales = np.maximum(wanted_ns, 1) / np.maximum(latencies_ns[ranks], 1)
    return [(ordered[rank], scale) for rank, scale in zip(ranks.tolist(), scales.tolist(), strict=True)]


def _average_shares(ordered_ns: Times, count: int) -> Times:
    """The means of `count` equal shares, in whole ns. A value on the border of two shares counts in part for each."""
    totals_ns = np.concatenate([[0.0], np.cumsum(ordered_ns)])
    borders = np.linspace(0, len(ordered_ns), count + 1)
    shares_ns = np.diff(np.interp(borders, np.arange(len(totals_ns)), totals_ns))
    means_ns: Times = np.round(shares_ns * count / len(ordered_ns))
    return means_ns


def count_samples(visit_count: int) -> int:
    """At least one for each visit. The number is odd, and with 100 visits or more it ends in 51.

    Then p50 and p99 each fall in the middle of one sample's share of the requests, and do not jump between two neighbours from run to run.
    """
    if visit_count >= 100:
        return 100 * ceil((visit_count - 51) / 100) + 51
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
