"""Estimates a component's core count, which traces do not record, and the fraction of its measured time that is service time.

A span's self time includes queueing for a core. The mean number of requests in the component is therefore that of a queueing system, and
the smallest such system with at most 50 % utilisation is chosen.
"""

from bisect import bisect_left
from typing import NamedTuple

MAX_CORES = 1000
_NO_QUEUEING = 500.0
"""At this concurrency, queueing is negligible as long as half of the cores are idle."""


class Size(NamedTuple):
    """A core count, and `work`, the fraction of the measured time that is not queueing."""

    cores: int
    work: float


def size(concurrency: float, scv: float) -> Size:
    """Size a component with a mean of `concurrency` requests in it. `scv` is the squared coefficient of variation of its work."""
    if concurrency <= 0.0:
        return Size(1, 1.0)
    if concurrency >= _NO_QUEUEING:
        return Size(round(2 * concurrency), 1.0)
    fewest = enough = max(1, int(concurrency))
    while not _sufficient(enough, concurrency, scv):
        enough *= 2
    cores = bisect_left(range(enough), True, lo=fewest, key=lambda cores: _sufficient(cores, concurrency, scv))
    return Size(cores, busy_cores(cores, concurrency, scv) / concurrency)


def _sufficient(cores: int, concurrency: float, scv: float) -> bool:
    """Whether utilisation is at most 50 % and requests spend at most half of their time queued."""
    return cores / 2 + queue_length(cores, cores / 2, scv) >= concurrency and queue_length(cores, concurrency / 2, scv) <= concurrency / 2


def busy_cores(cores: int, concurrency: float, scv: float) -> float:
    """The mean number of busy cores at this concurrency."""
    low, high = 0.0, min(concurrency, cores * (1 - 1e-9))
    for _halving in range(50):
        middle = (low + high) / 2
        low, high = (middle, high) if middle + queue_length(cores, middle, scv) < concurrency else (low, middle)
    return high


def queue_length(cores: int, busy: float, scv: float) -> float:
    """The mean queue length: Erlang C, with the Allen-Cunneen correction for non-exponential service times."""
    blocked = 1.0
    for number in range(1, cores + 1):
        blocked = busy * blocked / (number + busy * blocked)
    load = busy / cores
    waits = blocked / (1 - load * (1 - blocked))
    return waits * load / (1 - load) * (1 + scv) / 2
