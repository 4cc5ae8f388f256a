"""The input of a job: the records of each split, the workers that store it, and the work of each task.

It depends only on the config and the seed, so all lanes of a comparison run the same job.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property, lru_cache
from itertools import accumulate, chain
from typing import NamedTuple

from simulator.engine.chance import Stream, dice, exp, key, log, uniform
from simulator.engine.world import World, once_per_run
from simulator.parts.options import drawn
from simulator.parts.replicas import Topology, choose
from simulator.parts.sums import plain_sum
from simulator.systems.map_reduce.config import Config, Drawn, DrawnKeys, OwnText
from simulator.systems.map_reduce.jobs import (
    FIRST,
    JOBS,
    Pair,
    Partitioner,
    Record,
    by_key,
    combine_without_count,
    map_records,
    run_sequentially,
    split_points,
)
from simulator.systems.map_reduce.texts import COMMON_WORDS, GETTYSBURG

CACHED_RECORDS = 50_000

Partition = tuple[Pair, ...]
"""A map task's output for one reducer, sorted by key."""


class MapResult(NamedTuple):
    """The result of a map task: one partition per reducer (None without records), its size, and pairs before and after the combiner."""

    partitions: tuple[Partition, ...] | None
    mb: float
    pairs: int
    records: int


class Plan:
    """A job's input and expected output. holders: split -> the numbers of the workers with a replica, in write order."""

    def __init__(self, config: Config, seed: int):
        self.config, self.seed = config, seed
        job = JOBS[config.job]
        # The tasks, the expected result and the key frequencies all need the same records and pairs.
        self.job = job._replace(map=lru_cache(CACHED_RECORDS)(job.map))
        self._drawn: dict[int, list[Record]] = {}
        self.has_records = config.input.name != "sizes"
        self.holders = self._place_splits()
        self._map_work, self._reduce_work = drawn(config.map_work), drawn(config.reduce_work)

    def _place_splits(self) -> list[tuple[int, ...]]:
        """Place the splits as the file system places blocks that are written from all over the cluster."""
        topology = Topology()
        for worker in range(self.config.workers):
            topology.add(worker, worker % self.config.racks)
        random = dice(self.seed, "input/placement").random

        def draw(n: int) -> int:
            return int(random() * n)

        return [
            tuple(choose(topology, draw, lambda _worker: True, draw(self.config.workers), (), self.config.replication))
            for _split in range(self.config.splits)
        ]

    # Records

    @cached_property
    def lines(self) -> list[Record]:
        """All records of a text input."""
        text = self.config.input.text if isinstance(self.config.input, OwnText) else GETTYSBURG
        return [Record(number, line) for number, line in enumerate(text.splitlines(), 1)]

    @cached_property
    def _keys(self) -> Sequence[str]:
        """The random keys, the most frequent first."""
        source = self.config.input
        return [str(number) for number in range(1, source.keys + 1)] if isinstance(source, DrawnKeys) else COMMON_WORDS

    @cached_property
    def _cdf(self) -> list[float]:
        """The cumulative distribution of the random keys."""
        assert isinstance(self.config.input, Drawn)
        exponent = self.config.input.exponent
        weights = [exp(-exponent * log(rank)) for rank in range(1, len(self._keys) + 1)]
        total = plain_sum(weights)
        return [so_far / total for so_far in accumulate(weights)]

    def records(self, split: int) -> list[Record]:
        """The records of a split."""
        if not isinstance(self.config.input, Drawn):
            count, splits = len(self.lines), self.config.splits
            return self.lines[split * count // splits : (split + 1) * count // splits]
        if split in self._drawn:
            return self._drawn[split]
        stream, count, keys, cdf = key(self.seed, f"input/{split}"), self.config.input.records, self._keys, self._cdf
        first, last, new = split * count + 1, len(keys) - 1, tuple.__new__
        records = [new(Record, (first + nth, keys[bisect_left(cdf, uniform(stream, nth), 0, last)])) for nth in range(count)]
        if count * self.config.splits <= CACHED_RECORDS:
            self._drawn[split] = records
        return records

    def all_records(self) -> Iterable[Record]:
        """The records of all splits, except the bad record on which the map function always crashes."""
        every, bad = chain.from_iterable(map(self.records, range(self.config.splits))), self.config.crashing_record
        return (record for record in every if record.number != bad) if bad else every

    # Keys

    @cached_property
    def partitioner(self) -> Partitioner:
        """The assignment of keys to reducers."""
        if self.config.job != "sort" or not self.has_records:
            return Partitioner(self.config.reducers)
        return Partitioner(self.config.reducers, split_points([record.text for record in self.all_records()], self.config.reducers))

    @cached_property
    def _reducer_of(self) -> Callable[[str], int]:
        return lru_cache(CACHED_RECORDS)(self.partitioner.of)

    @cached_property
    def weights(self) -> Mapping[str, float]:
        """The number of pairs per key or, for random keys, the expected fraction."""
        if not self.has_records:
            return {}
        if self._known_distribution:
            shares = [upto - before for upto, before in zip(self._cdf, (0.0, *self._cdf), strict=False)]
            return dict(zip(self._keys, shares, strict=True))
        return Counter(map(FIRST, map_records(self.job, self.all_records(), self.config.key)))

    @cached_property
    def pairs(self) -> float:
        """The number of pairs that all map tasks emit, before the combiner."""
        drawn_keys = self._known_distribution
        return self.config.splits * drawn_keys.records if drawn_keys else sum(self.weights.values())

    @property
    def _known_distribution(self) -> Drawn | None:
        """The random input, if key frequencies follow from its distribution without reading the records."""
        source = self.config.input
        return source if isinstance(source, Drawn) and self.config.job in ("word_count", "inverted_index") else None

    @cached_property
    def shares(self) -> list[float]:
        """Each reducer's fraction of all pairs."""
        loads, total = [0.0] * self.config.reducers, plain_sum(self.weights.values())
        if not total:
            return [1 / self.config.reducers] * self.config.reducers
        reducer_of = self._reducer_of
        for word, weight in self.weights.items():
            loads[reducer_of(word)] += weight / total
        return loads

    @cached_property
    def result(self) -> list[tuple[Pair, ...]]:
        """The expected content of each output file: the sequential result, by reducer."""
        parts: list[list[Pair]] = [[] for _part in range(self.config.reducers)]
        reducer_of = self._reducer_of
        for pair in run_sequentially(self.job, self.all_records(), self.config.key) if self.has_records else ():
            parts[reducer_of(pair[0])].append(pair)
        return [tuple(pairs) for pairs in parts]

    # Tasks

    def map_ns(self, split: int) -> int:
        """The compute time of a map task at normal speed."""
        return self._map_work(Stream(self.seed, f"work/m{split}").uniform)

    def reduce_ns(self, part: int) -> int:
        """The compute time of a reducer at normal speed, for as many records as an average map task emits."""
        return self._reduce_work(Stream(self.seed, f"work/r{part}").uniform)

    def run_map(self, split: int, skipped: tuple[int, ...], salt: str, averages: bool) -> MapResult:
        """Run the map function and the combiner over a split.

        The last two arguments are for planted bugs. salt: hashed with each key. averages: use the faulty combiner.
        """
        config, mb = self.config, self.config.split_mb * self.config.output_share
        if not self.has_records:
            return MapResult(None, mb, 0, 0)
        read = [record for record in self.records(split) if record.number not in skipped] if skipped else self.records(split)
        pairs = list(map_records(self.job, read, config.key))
        found: list[list[Pair]] = [[] for _part in range(config.reducers)]
        reducer_of, salt = self._reducer_of, "" if self.partitioner.cuts else salt
        if config.combiner:
            combine = combine_without_count if averages else self.job.combine
            for word, values in by_key(pairs):
                found[reducer_of(salt + word)].append((word, combine(values)))
        else:
            for pair in sorted(pairs, key=FIRST):
                found[reducer_of(salt + pair[0])].append(pair)
        records = sum(map(len, found))
        return MapResult(tuple(map(tuple, found)), mb * records / len(pairs) if pairs else 0.0, len(pairs), records)

    def run_reduce(self, partitions: Iterable[Partition]) -> tuple[Pair, ...]:
        """Merge partitions and run the reduce function on each key in order."""
        reduce = self.job.reduce
        return tuple([(word, reduce(values)) for word, values in by_key(chain.from_iterable(partitions))])


@once_per_run
def plan(world: World[Config]) -> Plan:
    """The run's plan, computed once."""
    return Plan(world.options, world.seed)
