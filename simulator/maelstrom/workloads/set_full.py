"""The timeline of each element of an eventually consistent set, as Jepsen's `set-full` checker defines it.

An element is known once its add is acknowledged or a read returns it. It is stable if the read that was invoked last contains it, and lost
if that read misses it although it began after the element was known. A read counts for an element if it completed after the add began.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import NamedTuple

from simulator.engine.clock import MS
from simulator.judges.consistency.history import Operation, completion
from simulator.maelstrom.values import Json, are_integers

QUANTILES = {"0": 0.0, "0.5": 0.5, "0.95": 0.95, "0.99": 0.99, "1": 1.0}


@dataclass(slots=True)
class Timeline:
    """known: the add or read that first completed with the element. last_present, last_absent: reads, the last by invocation."""

    add: Operation
    known: Operation | None = None
    last_present: Operation | None = None
    last_absent: Operation | None = None

    @property
    def stable(self) -> bool:
        """Whether all reads from some point on contain the element."""
        return self.last_present is not None and (self.last_absent is None or self.last_absent.begins < self.last_present.begins)

    @property
    def lost(self) -> bool:
        """Whether the last read misses the element, although it was known by then."""
        return self.lost_in is not None

    @property
    def lost_in(self) -> Operation | None:
        """That read, if the element is lost."""
        read = self.last_absent
        return read if read is not None and not self.stable and self.known_before(read) else None

    @property
    def stable_latency_ms(self) -> int:
        """The time from being known to the start of the last read that missed the element, rounded down."""
        if self.last_absent is None or self.known is None or self.known.completed_ns is None:
            return 0
        return max(0, self.last_absent.invoked_ns + 1 - self.known.completed_ns) // MS

    def known_before(self, read: Operation) -> bool:
        """Whether the element was known when `read` began."""
        return self.known is not None and completion(self.known) < read.begins


class Read(NamedTuple):
    """A successful read, and the integers among its elements."""

    operation: Operation
    integers: list[int]


class Analysis(NamedTuple):
    """timelines: by element, in the order of the adds. unexpected: the first read of an element that no client added, with the element.

    reads_with_duplicates: the number of reads that list an element more than once.
    """

    timelines: dict[int, Timeline]
    reads: list[Read]
    unexpected: tuple[Operation, Json] | None
    reads_with_duplicates: int


def analyse(operations: Sequence[Operation]) -> Analysis:
    """Analyse operations in invocation order, of which all but the reads add distinct integers. Takes time linear in the reads' size."""
    timelines = {
        operation.value: Timeline(operation, operation if operation.outcome == "ok" else None)
        for operation in operations
        if operation.f != "read"
    }
    reads = [
        Read(operation, integers_in(operation.result)) for operation in operations if operation.f == "read" and operation.outcome == "ok"
    ]
    unexpected, reads_with_duplicates = _follow_completions(timelines, reads)
    _follow_invocations_backwards(timelines, reads)
    return Analysis(timelines, reads, unexpected, reads_with_duplicates)


def integers_in(elements: list[Json]) -> list[int]:
    """The list itself if it holds only integers, otherwise a copy without the rest. Python would take 1.0 and true for 1."""
    if are_integers(elements):
        return elements
    return [element for element in elements if type(element) is int]


def quantiles(values: Sequence[int]) -> dict[str, int] | None:
    """Jepsen's quantiles: of n sorted values, the one at index floor(n * q). None without values."""
    ordered = sorted(values)
    return {name: ordered[min(len(ordered) - 1, int(len(ordered) * point))] for name, point in QUANTILES.items()} if ordered else None


def _follow_completions(timelines: dict[int, Timeline], reads: Sequence[Read]) -> tuple[tuple[Operation, Json] | None, int]:
    """Set `known`. Returns the first unexpected element, and the number of reads with duplicates."""
    waiting = list(reversed(timelines))
    added = frozenset(timelines)
    unread: set[int] = set()
    unexpected, reads_with_duplicates = None, 0
    for read, integers in sorted(reads, key=lambda candidate: completion(candidate.operation)):
        while waiting and timelines[waiting[-1]].add.begins < completion(read):
            unread.add(waiting.pop())
        present = frozenset(integers)
        reads_with_duplicates += len(present) < len(integers)
        if unexpected is None and (len(integers) < len(read.result) or not present <= added):
            unexpected = read, next(element for element in read.result if type(element) is not int or element not in added)
        for element in sorted(unread & present):
            unread.remove(element)
            timeline = timelines[element]
            if timeline.known is None or completion(read) < completion(timeline.known):
                timeline.known = read
    return unexpected, reads_with_duplicates


def _follow_invocations_backwards(timelines: dict[int, Timeline], reads: Sequence[Read]) -> None:
    """Set `last_present` and `last_absent`. An element is dropped once no remaining read counts for it."""
    relevant = list(timelines)
    never_present, never_absent = set(timelines), set(timelines)
    horizons = list(accumulate((completion(read.operation) for read in reads), max))
    for (read, integers), horizon in zip(reversed(reads), reversed(horizons), strict=True):
        while relevant and timelines[relevant[-1]].add.begins > horizon:
            never_present.discard(relevant[-1])
            never_absent.discard(relevant.pop())
        for element in sorted(never_present.intersection(integers)) if never_present else ():
            if timelines[element].add.begins < completion(read):
                timelines[element].last_present = read
                never_present.remove(element)
        for element in sorted(never_absent.difference(integers)):
            if timelines[element].add.begins < completion(read):
                timelines[element].last_absent = read
                never_absent.remove(element)
