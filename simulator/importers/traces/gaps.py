"""Finds the gaps between traced requests that are not part of the traffic: the time between two exports, or before a stray trace.

A gap is unusual if Poisson arrivals at the rate of the shorter gaps would almost never produce it. Unusual gaps that recur are the pauses
between bursts. They belong to the traffic, and only a gap that is unusual even among them is left out.
"""

from math import log
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import S
from simulator.importers.traces.arrays import Times
from simulator.importers.traces.steps import Samples

_FALSE_ALARM = 1e-6
_MIN_OTHER_GAPS, _FEW_GAPS, _MAX_STRAY_SHARE = 3, 3, 0.05
_MIN_RATIO = 10
"""The longest gap that is left out exceeds all remaining ones by this factor. A heavy tail rarely has such a jump."""

_MIN_GAP_NS, _LONG_GAP_NS = 30 * S, 600 * S
_MIN_BURSTS, _MAX_EXPORTS, _MIN_EXPORT_NS = 2.5, 10, S


class Gaps(NamedTuple):
    """The gaps between requests.

    excluded, excluded_ns: the number and total length of those that are left out of the request rate.
    mean_ns: the mean of the others.
    pause_share: the fraction of the remaining time that is spent in pauses between bursts.
    burst_factor: the rate within bursts, relative to the mean rate; 1 if it cannot be measured.
    """

    excluded: int = 0
    excluded_ns: float = 0.0
    mean_ns: float = 0.0
    pause_share: float = 0.0
    burst_factor: float = 1.0


def gaps_between(starts_ns: Samples) -> Gaps:
    """Classify the gaps between requests that start at these ascending times."""
    gaps = np.diff(starts_ns).astype(float)
    if not gaps.any():
        return Gaps()
    ascending = np.sort(gaps)
    usual = kept = _usual_count(ascending)
    if _is_traffic(gaps, ascending, kept):
        kept += _usual_count(ascending[usual:])
        if _is_traffic(gaps, ascending, kept):
            kept = len(gaps)
    kept_ns, usual_ns = float(ascending[:kept].sum()), float(ascending[:usual].sum())
    return Gaps(
        len(gaps) - kept,
        float(ascending[kept:].sum()),
        kept_ns / kept,
        1 - usual_ns / kept_ns,
        kept_ns / kept * usual / usual_ns if usual_ns else 1.0,
    )


def _usual_count(ascending: Times) -> int:
    """The number of gaps that remain when the longest is removed for as long as it is unusual among the rest."""
    count, totals = len(ascending), np.cumsum(ascending)
    while count > _MIN_OTHER_GAPS and ascending[count - 1] > log(count / _FALSE_ALARM) * totals[count - 2] / (count - 1):
        count -= 1
    return count


def _is_traffic(gaps: Times, ascending: Times, kept: int) -> bool:
    """Whether the gaps after the `kept` shortest may be part of the traffic."""
    if kept == len(gaps) or not ascending[kept - 1]:
        return True
    longest, is_frequent = ascending[-1], len(gaps) - kept > max(_FEW_GAPS, _MAX_STRAY_SHARE * len(gaps))
    if is_frequent or longest < max(_MIN_GAP_NS, _MIN_RATIO * ascending[kept - 1]):
        return True
    sizes = np.diff(np.flatnonzero(gaps >= ascending[kept]), prepend=-1, append=len(gaps))
    groups = sizes.sum() ** 2 / (sizes**2).sum()  # the effective number of groups of requests, to which stray traces add little
    are_exports = longest >= _LONG_GAP_NS and groups < _MAX_EXPORTS and ascending[:kept].sum() >= groups * _MIN_EXPORT_NS
    return bool(groups >= _MIN_BURSTS and not are_exports)
