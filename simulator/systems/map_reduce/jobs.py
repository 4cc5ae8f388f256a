"""The jobs, as pure map, combine and reduce functions over real records, and the partitioning of keys.

Each job is written as a user would write it. MapReduce guarantees that the cluster's output equals that of `run_sequentially`.
"""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

from simulator.parts.hashing import hadoop_partition

Pair = tuple[Any, Any]
"""A key and a value."""
FIRST = itemgetter(0)


class Record(NamedTuple):
    """One input line, numbered from 1."""

    number: int
    text: str


class Job(NamedTuple):
    """A job's functions.

    map(record, tracked key): the record's pairs. combine(values): one value that replaces them. reduce(values): a key's result.
    """

    map: Callable[[Record, str], list[Pair]]
    combine: Callable[[list[Any]], Any]
    reduce: Callable[[list[Any]], Any]


def words(text: str) -> list[str]:
    """The words of a line, in lower case."""
    return re.findall(r"\w+(?:'\w+)*", text.lower())


def numbers(values: Iterable[tuple[int, ...]]) -> tuple[int, ...]:
    """The sorted union of line numbers."""
    return tuple(sorted({number for some in values for number in some}))


def totals(values: list[tuple[float, int]]) -> tuple[float, int]:
    """Add up (sum, count) pairs."""
    return sum(total for total, _count in values), sum(count for _total, count in values)


def mean(values: list[tuple[float, int]]) -> float:
    """The mean of (sum, count) pairs."""
    total, count = totals(values)
    return total / count


def measured(record: Record, _key: str) -> list[Pair]:
    """Emit each number in the line, and the length of each word."""
    return [("mean", (float(word) if word.isdecimal() else float(len(word)), 1)) for word in words(record.text)]


JOBS = {
    "word_count": Job(lambda record, _key: [(word, 1) for word in words(record.text)], sum, sum),
    "inverted_index": Job(lambda record, _key: [(word, (record.number,)) for word in words(record.text)], numbers, numbers),
    "sort": Job(lambda record, _key: [(record.text, (record.number,))], numbers, numbers),
    "grep": Job(lambda record, key: [(record.text, (record.number,))] if key.lower() in record.text.lower() else [], numbers, numbers),
    "mean": Job(measured, totals, mean),
}


def averaged(values: list[tuple[float, int]]) -> tuple[float, int]:
    """The planted bug's combiner for the mean: it discards the count."""
    return mean(values), 1


def by_key(pairs: Iterable[Pair]) -> list[tuple[Any, list[Any]]]:
    """Group values by key. Keys are sorted; values keep their order."""
    return [(key, [value for _key, value in some]) for key, some in groupby(sorted(pairs, key=FIRST), key=FIRST)]


class Partition(NamedTuple):
    """Assigns keys to reducers: by hash or, if the whole output must be sorted, by the split points `cuts`."""

    reducers: int
    cuts: tuple[str, ...] | None = None

    def of(self, key: str) -> int:
        """The number of the key's reducer."""
        return hadoop_partition(key.encode(), self.reducers) if self.cuts is None else bisect_right(self.cuts, key)


def cuts_of(keys: Sequence[str], reducers: int) -> tuple[str, ...]:
    """Split points that balance the keys across reducers (Hadoop's TotalOrderPartitioner, with all keys as its sample)."""
    order = sorted(keys)
    return tuple(order[part * len(order) // reducers] for part in range(1, reducers)) if order else ()


def in_sequence(job: Job, records: Iterable[Record], key: str) -> list[Pair]:
    """Run the job sequentially, without a cluster. The result is sorted by key."""
    pairs = [pair for record in records for pair in job.map(record, key)]
    return [(output_key, job.reduce(values)) for output_key, values in by_key(pairs)]
