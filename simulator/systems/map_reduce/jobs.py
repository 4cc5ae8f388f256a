"""The jobs, as pure map, combine and reduce functions over real records, and the partitioning of keys.

Each job is written as a user would write it. MapReduce guarantees that the cluster's output equals that of `run_sequentially`.
"""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain, repeat
from operator import itemgetter
from typing import Any, Generic, NamedTuple, TypeVar

from simulator.parts.hashing import hadoop_partition

Pair = tuple[str, object]
"""A key and a value."""
Value = TypeVar("Value")
"""The type of a job's intermediate values."""
WORD = re.compile(r"\w+(?:'\w+)*")
FIRST = itemgetter(0)


class Record(NamedTuple):
    """One input line, numbered from 1."""

    number: int
    text: str


class Job(NamedTuple, Generic[Value]):
    """A job's functions.

    map(record, tracked key): the record's pairs. combine(values): one value that replaces them. reduce(values): a key's result.
    """

    map: Callable[[Record, str], list[tuple[str, Value]]]
    combine: Callable[[list[Value]], Value]
    reduce: Callable[[list[Value]], object]


def words(text: str) -> list[str]:
    """The words of a line, in lower case."""
    lower = text.lower()
    return [lower] if lower.isalnum() else WORD.findall(lower)


def line_numbers(values: Iterable[tuple[int, ...]]) -> tuple[int, ...]:
    """The sorted union of line numbers."""
    return tuple(sorted({number for group in values for number in group}))


def totals(values: list[tuple[float, int]]) -> tuple[float, int]:
    """Add up (sum, count) pairs."""
    return sum(total for total, _count in values), sum(count for _total, count in values)


def mean(values: list[tuple[float, int]]) -> float:
    """The mean of (sum, count) pairs."""
    total, count = totals(values)
    return total / count


def map_numbers(record: Record, _key: str) -> list[tuple[str, tuple[float, int]]]:
    """Emit each number in the line, and the length of each word."""
    return [("mean", (float(word) if word.isdecimal() else float(len(word)), 1)) for word in words(record.text)]


JOBS: dict[str, Job[Any]] = {  # each job has its own type of value
    "word_count": Job(lambda record, _key: [(word, 1) for word in words(record.text)], sum, sum),
    "inverted_index": Job(lambda record, _key: [(word, (record.number,)) for word in words(record.text)], line_numbers, line_numbers),
    "sort": Job(lambda record, _key: [(record.text, (record.number,))], line_numbers, line_numbers),
    "grep": Job(
        lambda record, key: [(record.text, (record.number,))] if key.lower() in record.text.lower() else [], line_numbers, line_numbers
    ),
    "mean": Job(map_numbers, totals, mean),
}


def combine_without_count(values: list[tuple[float, int]]) -> tuple[float, int]:
    """The planted bug's combiner for the mean: it discards the count."""
    return mean(values), 1


def map_records(job: Job[Value], records: Iterable[Record], key: str) -> Iterator[tuple[str, Value]]:
    """The pairs that the map function emits for these records, in order."""
    return chain.from_iterable(map(job.map, records, repeat(key)))


def by_key(pairs: Iterable[tuple[str, Value]]) -> list[tuple[str, list[Value]]]:
    """Group values by key. Keys are sorted; values keep their order."""
    groups: dict[str, list[Value]] = defaultdict(list)
    for key, value in pairs:
        groups[key].append(value)
    return sorted(groups.items(), key=FIRST)


class Partitioner(NamedTuple):
    """Assigns keys to reducers: by hash or, if the whole output must be sorted, by the split points `cuts`."""

    reducers: int
    cuts: tuple[str, ...] | None = None

    def of(self, key: str) -> int:
        """The number of the key's reducer."""
        return hadoop_partition(key.encode(), self.reducers) if self.cuts is None else bisect_right(self.cuts, key)


def split_points(keys: Sequence[str], reducers: int) -> tuple[str, ...]:
    """Split points that balance the keys across reducers (Hadoop's TotalOrderPartitioner, with all keys as its sample)."""
    order = sorted(keys)
    return tuple(order[part * len(order) // reducers] for part in range(1, reducers)) if order else ()


def run_sequentially(job: Job[Value], records: Iterable[Record], key: str) -> list[Pair]:
    """Run the job sequentially, without a cluster. The result is sorted by key."""
    reduce = job.reduce
    return [(output_key, reduce(values)) for output_key, values in by_key(map_records(job, records, key))]
