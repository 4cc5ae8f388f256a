"""Lines of Cells through a grid, and by how much the Cells of one line differ on the same seeds, whatever was measured.

DIFF: {"difference" (b minus a), "half" (95 %), "count", "p", "significant" (Holm over the pairs of this line and measure, 5 %),
"lower": "a" | "b" | None}
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import Any

from simulator.judges.paired import Difference, differences, holm

Column = Mapping[int, float]
"""The numbers of one Cell in one measure, by seed."""

Pair = tuple[int, int]


def lines(plan: Mapping[str, Any], along: int) -> Iterator[tuple[list[int | None], list[int]]]:
    """(indices with None at axis `along`, the numbers of the Cells along it) of every line of Cells."""
    sizes = [len(axis["values"]) for axis in plan["axes"]]
    for at in product(*(range(size) if number != along else (None,) for number, size in enumerate(sizes))):
        numbers = []
        for index in range(sizes[along]):
            number = 0
            for size, place in zip(sizes, at, strict=True):
                number = number * size + (index if place is None else place)
            numbers.append(number)
        yield list(at), numbers


def diffs(columns: Sequence[Column], pairs: Sequence[Pair], widening: float = 1.0) -> list[dict[str, Any] | None]:
    """The DIFF of every pair of columns, None where the two have fewer than two seeds in common."""
    known = [pair for pair in pairs if len(_common(columns, pair)) >= 2]
    found = dict(zip(known, _paired(columns, known, widening), strict=True))
    meant = dict(zip(known, holm([found[pair].p for pair in known]), strict=True))
    return [_diff(found[pair], meant[pair]) if pair in found else None for pair in pairs]


def _common(columns: Sequence[Column], pair: Pair) -> list[int]:
    """The seeds that both have."""
    other = columns[pair[1]]
    return [seed for seed in columns[pair[0]] if seed in other]


def _paired(columns: Sequence[Column], pairs: Sequence[Pair], wide: float) -> list[Difference]:
    """The Difference of every pair; at once where all have the same seeds, as is usual."""
    seeds = [_common(columns, pair) for pair in pairs]
    if pairs and all(one == seeds[0] for one in seeds):
        table = [[column.get(seed, 0.0) for seed in seeds[0]] for column in columns]
        return differences([table[a] for a, _b in pairs], [table[b] for _a, b in pairs], widening=wide)
    return [differences([[columns[a][seed] for seed in common]], [[columns[b][seed] for seed in common]], widening=wide)[0]
            for (a, b), common in zip(pairs, seeds, strict=True)]


def _diff(found: Difference, significant: bool) -> dict[str, Any]:
    lower = None if not significant else "b" if found.mean < 0 else "a"
    return {"difference": found.mean, "half": found.half, "count": found.count, "p": found.p, "significant": significant, "lower": lower}
