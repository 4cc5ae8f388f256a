"""Estimates a component's core count, which traces do not record, and the fraction of its measured time that is service time.

A span's self time includes queueing for a core. The mean number of requests in the component is therefore that of a queueing system, and
the smallest such system with at most 50 % utilisation is chosen.
"""

from bisect import bisect_left
from typing import NamedTuple

CORES_AT_MOST = 1000
_NEVER_WAITS = 500.0
"""At this concurrency, queueing is negligible as long as half of the cores are idle."""


class Size(NamedTuple):
    """A core count, and `work`, the fraction of the measured time that is not queueing."""

    cores: int
    work: float


def size(at_once: float, scv: float) -> Size:
    """Size a component with a mean of `concurrency` requests in it. `scv` is the squared coefficient of variation of its work."""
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
    """Whether utilisation is at most 50 % and requests spend at most half of their time queued."""
    return cores / 2 + _waiting(cores, cores / 2, scv) >= at_once and _waiting(cores, at_once / 2, scv) <= at_once / 2


def _busy(cores: int, at_once: float, scv: float) -> float:
    """The mean number of busy cores at this concurrency."""
    low, high = 0.0, min(at_once, cores * (1 - 1e-9))
    for _halving in range(50):
        middle = (low + high) / 2
        low, high = (middle, high) if middle + _waiting(cores, middle, scv) < at_once else (low, middle)
    return high


def _waiting(cores: int, busy: float, scv: float) -> float:
    """The mean queue length: Erlang C, with the Allen-Cunneen correction for non-exponential service times."""
    blocked = 1.0
    for number in range(1, cores + 1):
        blocked = busy * blocked / (number + busy * blocked)
    load = busy / cores
    waits = blocked / (1 - load * (1 - blocked))
    return waits * load / (1 - load) * (1 + scv) / 2
