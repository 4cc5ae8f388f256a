"""Arithmetic on the time intervals of spans."""

from collections.abc import Iterable, Iterator

Interval = tuple[int, int]


def free(start_ns: int, end_ns: int, taken: Iterable[Interval]) -> Iterator[Interval]:
    """The parts of an interval that `taken`, sorted by start time, does not cover."""
    at = start_ns
    for start, end in taken:
        if start > at:
            yield at, min(start, end_ns)
        at = max(at, end)
        if at >= end_ns:
            return
    if at < end_ns:
        yield at, end_ns


def covered_ns(intervals: Iterable[Interval]) -> int:
    """The length of the union of intervals that are sorted by start time."""
    total = at = 0
    for start, end in intervals:
        total += max(0, end - max(start, at))
        at = max(at, end)
    return total
