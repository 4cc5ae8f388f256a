"""Whether a part of the traffic, such as one route, clearly misses an error budget or clearly gets worse.

A part can have a handful of requests, and a test has many parts. So both rules ask for a result that sampling gives once in a thousand.
"""

from collections.abc import Sequence
from math import exp, lgamma, log, sqrt

from simulator.judges.ordering import Verdict
from simulator.judges.shares import relate_shares

SIGNIFICANCE, STANDARD_ERRORS = 0.001, 3


def clearly_exceeds(harmed: Sequence[int], counted: Sequence[int], budget: float) -> bool:
    """harmed, counted: requests, for each seed. Failures come in bursts, so the seeds must agree as well."""
    if _bound_binomial_tail(sum(harmed), sum(counted), budget) >= SIGNIFICANCE:
        return False
    shares = [part / count for part, count in zip(harmed, counted, strict=True) if count]
    return len(shares) == 1 or relate_shares(shares, [budget] * len(shares)) is Verdict.WORSE


def clearly_rises(before: float, after: float, count: int) -> bool:
    """The two-proportion z-test, for shares of `count` requests each."""
    pooled = (before + after) / 2
    return count > 0 and after - before > STANDARD_ERRORS * sqrt(2 * pooled * (1 - pooled) / count)


def _bound_binomial_tail(harmed: int, count: int, share: float) -> float:
    """A tight upper bound of P(X ≥ harmed): the terms fall at least as fast as a geometric series."""
    if harmed <= share * count:
        return 1.0
    if not share:
        return 0.0
    ways = lgamma(count + 1) - lgamma(harmed + 1) - lgamma(count - harmed + 1)
    first = exp(ways + harmed * log(share) + (count - harmed) * log(1 - share))
    ratio = (count - harmed) / (harmed + 1) * share / (1 - share)
    return first / (1 - ratio)
