"""Paired differences between the cells along one axis of a grid, for any metric."""

from array import array
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations, product
from math import comb, prod
from statistics import fmean
from typing import Literal

from simulator.judges.paired import Difference, differences, holm
from simulator.studies.experiment.results import PairedDifference, Plan, Position

Column = Mapping[int, float]
"""The values of one metric in one cell, by seed."""

Pair = tuple[int, int]


class PackedColumn:
    """A Column stored in 16 bytes per seed, because a grid may have a million replications."""

    def __init__(self, column: Column) -> None:
        self._seeds, self._values = tuple(column), array("d", column.values())

    def unpacked(self) -> Column:
        """The original Column."""
        return dict(zip(self._seeds, self._values, strict=True))


def compares_all(sizes: Sequence[int], along: int, max_pairs: int) -> bool:
    """Whether comparing all pairs along axis `along` of a grid with these axis sizes gives at most `max_pairs` pairs."""
    return prod(sizes) // sizes[along] * comb(sizes[along], 2) <= max_pairs


def pairs_of(count: int, leaders: Iterable[int] | None = None) -> list[Pair]:
    """All pairs of `count` values, or only the pairs that include one of the `leaders`."""
    if leaders is None:
        return list(combinations(range(count), 2))
    return sorted({(min(leader, other), max(leader, other)) for leader in leaders for other in range(count) if other != leader})


def lines(plan: Plan, along: int) -> Iterator[tuple[Position, list[int]]]:
    """Yield each line of cells along an axis: (its indices, with None for that axis; its cell numbers)."""
    sizes = [len(axis["values"]) for axis in plan["axes"]]
    for at in product(*(range(size) if number != along else (None,) for number, size in enumerate(sizes))):
        numbers = []
        for index in range(sizes[along]):
            number = 0
            for size, fixed in zip(sizes, at, strict=True):
                number = number * size + (index if fixed is None else fixed)
            numbers.append(number)
        yield list(at), numbers


def diffs(columns: Sequence[Column], pairs: Sequence[Pair], widening: float = 1.0) -> list[PairedDifference | None]:
    """The difference of each pair, or None if it has fewer than two seeds in common. Holm correction also counts the untested pairs."""
    common = {pair: seeds for pair in pairs if len(seeds := _common(columns, pair)) >= 2}
    by_pair = dict(zip(common, _paired(columns, common, widening), strict=True))
    untested = comb(len(columns), 2) - len(pairs)
    significant = dict(zip(common, holm([found.p for found in by_pair.values()], untested=untested), strict=True))
    means = {pair: fmean(map(columns[pair[0]].__getitem__, seeds)) for pair, seeds in common.items()}
    return [_diff(by_pair[pair], significant[pair], means[pair]) if pair in by_pair else None for pair in pairs]


def _common(columns: Sequence[Column], pair: Pair) -> list[int]:
    """The seeds for which both cells have a value."""
    other = columns[pair[1]]
    return [seed for seed in columns[pair[0]] if seed in other]


def _paired(columns: Sequence[Column], pairs: Mapping[Pair, list[int]], widening: float) -> list[Difference]:
    """The paired difference of each pair on its seeds. Vectorised in the usual case that all pairs have the same seeds."""
    seeds = list(pairs.values())
    if pairs and all(shared == seeds[0] for shared in seeds):
        table = [[column.get(seed, 0.0) for seed in seeds[0]] for column in columns]
        return differences([table[a] for a, _b in pairs], [table[b] for _a, b in pairs], widening=widening)
    return [
        differences([[columns[a][seed] for seed in common]], [[columns[b][seed] for seed in common]], widening=widening)[0]
        for (a, b), common in pairs.items()
    ]


def _diff(difference: Difference, significant: bool, mean_a: float) -> PairedDifference:
    lower: Literal["a", "b"] | None = None if not significant else "b" if difference.mean < 0 else "a"
    return {
        "difference": difference.mean,
        "half": difference.half,
        "count": difference.count,
        "p": difference.p,
        "significant": significant,
        "lower": lower,
        "mean_a": mean_a,
    }
