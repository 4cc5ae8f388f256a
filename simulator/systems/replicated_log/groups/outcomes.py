"""The outcomes of one partition's records for one group: every offset below the high watermark is lag or has one outcome."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.systems.replicated_log.groups.consumer.state import Reset, Task
from simulator.systems.replicated_log.groups.positions import Position, Span

PROCESSED = "processed"
DELETED = "deleted_unread"
SKIPPED = "skipped"
SKIPPED_AT_START = "skipped_at_start"
PASSED_OVER = "passed_over"


class Range(NamedTuple):
    """The offsets from `start` up to `end`, all with one outcome."""

    start: int
    end: int
    outcome: str = PROCESSED


@dataclass(slots=True)
class Outcomes:
    """The outcomes of one group in one partition.

    processed: disjoint ranges, in order. jumps: ranges skipped by offset resets, oldest first.
    compacted: offsets in `processed` whose records compaction had removed. repeated: records that were processed again.
    leader: the newest leader epoch and its start offset; records of older epochs above that offset are gone.
    """

    processed: list[Range] = field(default_factory=list)
    jumps: list[Range] = field(default_factory=list)
    compacted: int = 0
    repeated: int = 0
    leader: tuple[int, int] = (0, 0)

    def process(self, task: Task, first: int) -> None:
        """Record a finished task, together with the preceding offsets from `first` on that hold nothing for the consumer."""
        if task.batch.epoch < self.leader[0] and task.batch.base >= self.leader[1]:
            return
        kept = task.batch.kept
        if kept is None and self.processed and self.processed[-1].end == first == task.start < task.end:  # the usual case: in order
            self.processed = [*self.processed[:-1], tuple.__new__(Range, (self.processed[-1].start, task.end, PROCESSED))]
            return
        offsets = range(task.start, task.end) if kept is None else [offset for offset in kept if task.start <= offset < task.end]
        touched = [other for other in self.processed if other.end >= first and other.start <= task.end]
        seen = [other for other in touched if other.end > first]
        repeated = sum([other.start <= offset < other.end for other in seen for offset in offsets])
        self.repeated += repeated
        if task.start < task.end:
            new = task.end - first - sum([min(other.end, task.end) - max(other.start, first) for other in seen])
            self.compacted += new - (len(offsets) - repeated)
        merged = Range(min(first, touched[0].start), max(task.end, touched[-1].end)) if touched else Range(first, task.end)
        self.processed = sorted([*[other for other in self.processed if other not in touched], merged])

    def reset(self, reset: Reset) -> None:
        """Record an offset reset. The first reset of a group without a position is its starting point."""
        outcome = SKIPPED if self.jumps or self.processed or reset.before >= 0 else SKIPPED_AT_START
        first = reset.before if 0 <= reset.before <= reset.after else 0
        self.jumps += [Range(first, reset.log_start, DELETED), Range(max(first, reset.log_start), reset.after, outcome)]

    def truncate(self, epoch: int, end: int) -> None:
        """Record a new leader whose log ends at `end`: higher offsets will be reused for other records."""
        self.leader = epoch, end
        self.processed = [Range(other.start, min(other.end, end)) for other in self.processed if other.start < end]

    def ranges(self, log: Span, at: Position) -> Iterator[Range]:
        """The outcomes of all offsets below the high watermark that are not lag."""
        yield from _split(Range(0, min(at.offset, log.end), PASSED_OVER), [*self.processed, *self.jumps])
        yield from _split(Range(max(at.offset, at.fetched), log.start, DELETED), self.processed)


def _split(whole: Range, known: list[Range]) -> Iterator[Range]:
    """The pieces of `whole`: each has the outcome of the first range of `known` that covers it, or else its own."""
    left = [whole] if whole.start < whole.end else []
    for cover in known:
        pieces, left = left, []
        for piece in pieces:
            start, end = max(piece.start, cover.start), min(piece.end, cover.end)
            if start >= end:
                left.append(piece)
                continue
            yield Range(start, end, cover.outcome)
            left += [rest for rest in (piece._replace(end=start), piece._replace(start=end)) if rest.start < rest.end]
    yield from left
