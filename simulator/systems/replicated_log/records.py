"""Record batches and partition logs. The batch is the unit that is stored, sent and traced; records are derived from it."""

from bisect import bisect_right
from collections.abc import Sequence
from itertools import pairwise
from operator import itemgetter
from typing import NamedTuple, cast

from simulator.engine.log import Log

NO_PRODUCER = -1
"""The producer ID of batches without sequence numbers."""
COMMIT, ABORT, TRANSACTIONAL = "commit", "abort", "transactional"
"""Batch kinds: the two transaction markers, and transactional records, which count only if their transaction commits."""
RETAINED_BATCHES = 5
"""The number of batches per producer that a partition keeps for deduplication, and so the producer's in-flight window."""

_base = itemgetter(0)


class Batch(NamedTuple):
    """A record batch with offsets from `base` on.

    epoch: the leader epoch in which it was appended.
    producer, producer_epoch, sequence: identify duplicates; `sequence` is that of the first record.
    writer, first: the producer's number, and the number of the first record among those it has written to this partition.
    time_ns: when the first record was written.
    kind: see above; "" for plain records.
    value: the payload in an internal topic; for a batch merged from several, the numbers of their first records.
    kept: the offsets that remain after compaction; None if it has removed none.
    """

    base: int
    epoch: int
    records: int
    producer: int
    producer_epoch: int
    sequence: int
    writer: int
    first: int
    time_ns: int
    kind: str = ""
    value: object = None
    kept: tuple[int, ...] | None = None


class CompletedTxn(NamedTuple):
    """A completed transaction: a producer's records from offset `first` up to the marker at `last`."""

    producer: int
    first: int
    last: int
    aborted: bool


def is_aborted(ended: Sequence[CompletedTxn], batch: Batch) -> bool:
    """Whether the batch belongs to an aborted transaction. `ended` is in the order of the markers."""
    for nth in range(bisect_right(ended, batch.base, key=lambda transaction: transaction.last), len(ended)):
        if ended[nth].producer == batch.producer:
            return ended[nth].aborted and ended[nth].first <= batch.base
    return False


def with_offset(batch: Batch, base: int, epoch: int) -> Batch:
    """The batch with the base offset and leader epoch that the leader assigns."""
    return tuple.__new__(Batch, (base, epoch, *batch[2:]))  # half the time of the constructor


def batch_name(batch: Batch) -> str:
    """The batch's name in histories: its producer and its record numbers, such as 0.17-26."""
    return _name(batch.writer, batch.first, batch.records)


def _name(writer: int, first: int, records: int) -> str:
    return f"{writer}.{first}-{first + records - 1}" if records > 1 else f"{writer}.{first}"


def first_numbers(batch: Batch) -> tuple[int, ...]:
    """The number of the first record of each original batch that was merged into this data batch."""
    return cast("tuple[int, ...] | None", batch.value) or (batch.first,)


def original_batches(batch: Batch) -> tuple[tuple[int, str], ...]:
    """(offset, name) of each original batch that was merged into this one."""
    if not batch.value:
        return ((batch.base, batch_name(batch)),)
    spans = pairwise((*first_numbers(batch), batch.first + batch.records))
    return tuple([(batch.base + first - batch.first, _name(batch.writer, first, end - first)) for first, end in spans])


def contains(log: Log, offset: int, name: str) -> bool:
    """Whether the batch with this name is at this offset."""
    nth = index_of(log, offset)
    batch = log[nth] if nth < len(log) else None
    writer, _dot, numbers = name.partition(".")
    return (
        batch is not None
        and batch.base <= offset
        and (batch.writer, batch.first + offset - batch.base) == (int(writer), int(numbers.partition("-")[0]))
    )


def index_of(log: Log, offset: int) -> int:
    """The index of the first batch with a record at or after `offset`; len(log) if there is none."""
    items, start = log.items, log.start
    place = start + log.size - 1
    if place >= start and items[place].base > offset:  # most readers are at the last batch, or at the one before
        place -= 1
        if place >= start and items[place].base > offset:
            place = bisect_right(items, offset, start, place, key=_base) - 1
    if place < start:
        return 0
    return place - start if offset < items[place].base + items[place].records else place - start + 1


def read_range(log: Log, offset: int, until: int, most: int) -> tuple[Batch, ...]:
    """The batches from `offset` that end at or before `until`: up to `most` records, but at least one batch."""
    items, end, records = log.items, log.start + log.size, 0
    place = first = log.start + index_of(log, offset)
    while place < end:
        batch = items[place]
        records += batch.records
        if batch.base + batch.records > until or (records > most and place > first):
            break
        place += 1
    return tuple(items[first:place])


# The leader epoch cache (KIP-101)

Epochs = tuple[tuple[int, int], ...]
"""(epoch, start offset), in order."""


def with_epoch(epochs: Epochs, epoch: int, offset: int) -> Epochs:
    """Continue with `epoch` at the log end `offset`, dropping any epoch in which nothing was appended.

    That may be a later one: a deposed leader that has appended nothing goes on to fetch records of an earlier epoch.
    """
    used = tuple(entry for entry in epochs if entry[1] < offset)
    return used if used and used[-1][0] >= epoch else (*used, (epoch, offset))


def epoch_end(epochs: Epochs, epoch: int, end: int) -> tuple[int, int]:
    """(the largest epoch up to `epoch`, its end offset) in a log that ends at `end`; (-1, 0) if there is none."""
    if epochs and epochs[-1][0] <= epoch:
        return epochs[-1][0], end
    for nth in range(len(epochs) - 2, -1, -1):
        if epochs[nth][0] <= epoch:
            return epochs[nth][0], epochs[nth + 1][1]
    return -1, 0


def diverging_epoch(epochs: Epochs, end: int, last_epoch: int, offset: int) -> tuple[int, int] | None:
    """On the leader: (epoch, end offset) if a follower's log, which ends at `offset` in `last_epoch`, diverges; else None."""
    if offset == 0 or last_epoch < 0:
        return None
    epoch, its_end = epoch_end(epochs, last_epoch, end)
    return None if epoch == last_epoch and its_end >= offset else (epoch, its_end)


def truncation_offset(epochs: Epochs, end: int, diverging: tuple[int, int]) -> int:
    """On the follower: the offset to truncate to, given the leader's diverging epoch and its end offset.

    A follower that lacks this epoch truncates to the end of its next lower one, and its next fetch repeats the check.
    """
    epoch, its_end = diverging
    own, own_end = epoch_end(epochs, epoch, end)
    return min(its_end, own_end) if own == epoch else own_end


def last_epoch(log: Log) -> int:
    """The epoch of the last record; -1 for an empty log."""
    return log.items[log.start + log.size - 1].epoch if log.size else -1
