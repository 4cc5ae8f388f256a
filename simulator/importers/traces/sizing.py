"""How many cores a part has, which no trace tells, and how much of its measured time was work.

A trace tells how long a service was at it by itself. That includes the time in which a request waited for a core. So the number of requests
at it, on average, is that of a queueing system, and the smallest one that is at most half busy is taken for the part.
"""

from bisect import bisect_left
from typing import NamedTuple

CORES_AT_MOST = 1000
_NEVER_WAITS = 500.0
"""Where so many requests are at it, hardly any waits for a core as long as half of them are idle."""


class Size(NamedTuple):
    """work: the part of the measured time that is no waiting."""

    cores: int
    work: float


def size(at_once: float, scv: float) -> Size:
    """For `at_once` requests in the part on average; scv: variance over mean squared of the pieces of its work."""
    if at_once <= 0.0:
        return Size(1, 1.0)
    if at_once >= _NEVER_WAITS:
        return Size(round(2 * at_once), 1.0)
    fewest = enough = max(1, int(at_once))
    while not _suffice(enough, at_once, scv):
        enough *= 2
    cores = bisect_left(range(enough), True, lo=fewest, key=lambda cores: _suffice(cores, at_once, scv))
    return Size(cores, _busy(cores, at_once, scv) / at_once)


def _suffice(cores: int, at_once: float, scv: float) -> bool:
    """Whether so many cores are at most half busy, and requests spend at most half of their time queued."""
    return cores / 2 + _waiting(cores, cores / 2, scv) >= at_once and _waiting(cores, at_once / 2, scv) <= at_once / 2


def _busy(cores: int, at_once: float, scv: float) -> float:
    """How many cores are busy on average, if so many requests are there."""
    low, high = 0.0, min(at_once, cores * (1 - 1e-9))
    for _halving in range(50):
        middle = (low + high) / 2
        low, high = (middle, high) if middle + _waiting(cores, middle, scv) < at_once else (low, middle)
    return high


def _waiting(cores: int, busy: float, scv: float) -> float:
    """How many requests wait: Erlang's C formula, with Allen's and Cunneen's correction for other laws than the exponential one."""
    blocked = 1.0
    for number in range(1, cores + 1):
        blocked = busy * blocked / (number + busy * blocked)
    load = busy / cores
    waits = blocked / (1 - load * (1 - blocked))
    return waits * load / (1 - load) * (1 + scv) / 2
