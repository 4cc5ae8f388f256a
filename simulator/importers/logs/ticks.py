"""Coarse clocks: many logs write whole seconds, and all requests of one seem to come at once."""

from hashlib import sha256

import numpy as np

from simulator.engine.clock import MS, S
from simulator.engine.draws import bits
from simulator.scenarios.recordings.columns import Column, slices

EQUAL_SHARE = 0.05
"""From this share of requests at the same time as the one before, a clock is too coarse."""

_FEW = 10
"""So many requests at the time of another one say nothing about a clock."""

TICKS_NS = (60 * S, S, 100 * MS, 10 * MS)
"""Ticks that clocks of logs have, the coarsest first. A millisecond is fine enough."""

_YEAR_NS = 365 * 86_400 * S


def tick_of(times_ns: Column) -> int:
    """The coarsest tick on which all times lie; 0 where they are finer."""
    return next((tick for tick in TICKS_NS if not any(np.any(times % tick) for times in slices(times_ns))), 0)


def coarse_tick(times_ns: Column) -> int:
    """The tick over which requests should be spread, of times in order; 0 where each has a time of its own, or nearly.

    Offsets from the start of a file can be meant as they are: bursts far apart are no matter of the clock.
    """
    tick, count = tick_of(times_ns), len(times_ns)
    ticks = 1 + int(np.count_nonzero(times_ns[1:] != times_ns[:-1]))
    if not tick or count - ticks < max(EQUAL_SHARE * count, _FEW):
        return 0
    there = int(times_ns[-1] - times_ns[0]) // tick + 1
    meant = times_ns[0] < _YEAR_NS and ticks < there * -np.expm1(-count / there) / 2  # half of what steady traffic would fill
    return 0 if meant else tick


def spread(times_ns: Column, tick_ns: int) -> None:
    """Move times, which are in order, within their ticks: evenly by chance, but always alike for the same log.

    A log begins and ends within a tick: the first and the last hold as much of theirs as they have of the usual number.
    """
    key = int.from_bytes(sha256(times_ns.data).digest()[:8], "little")
    begin, end = int(times_ns[0]), int(times_ns[-1])
    first, last = int(np.searchsorted(times_ns, begin, "right")), int(np.searchsorted(times_ns, end, "left"))
    usual = (last - first) / max((end - begin) / tick_ns - 1, 1)
    drawn = 0
    for times in slices(times_ns):
        np.add(times, (bits(key, drawn, len(times)) >> np.uint64(11)).astype(np.int64) % tick_ns, out=times)
        drawn += len(times)
    if usual:
        times_ns[:first] = begin + tick_ns - 1 - ((times_ns[:first] - begin) * min(first / usual, 1)).astype(np.int64)
        times_ns[last:] = end + ((times_ns[last:] - end) * min((len(times_ns) - last) / usual, 1)).astype(np.int64)
    times_ns.sort()
