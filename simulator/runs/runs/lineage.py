"""Pure functions on lineages, which map segment numbers to the run that stores them.

A lineage is an ascending list of [first number, run id]. Each entry applies until the next.
"""

from collections.abc import Iterator
from math import inf
from typing import Any

Lineage = list[list[Any]]


def spans(lineage: Lineage) -> Iterator[tuple[int, float, str]]:
    """(first number, the number after the last, run id) of every entry."""
    ends = [first for first, _holder in lineage[1:]] + [inf]
    for (first, holder), end in zip(lineage, ends, strict=True):
        yield first, end, holder


def part(lineage: Lineage, since: float, until: float = inf) -> Lineage:
    """The part of `lineage` for the numbers in [since, until)."""
    if since >= until:
        return []
    overlapping = [(first, holder) for first, end, holder in spans(lineage) if first < until and end > since]
    return [[max(first, since), holder] for first, holder in overlapping]


def joined(*parts: Lineage) -> Lineage:
    """Concatenate lineages, merging adjacent entries for the same run."""
    whole: Lineage = []
    for entry in (entry for part in parts for entry in part):
        if not whole or whole[-1][1] != entry[1]:
            whole.append(entry)
    return whole


def replaced(lineage: Lineage, holder: str, other: Lineage) -> Lineage:
    """`lineage` with the ranges stored by `holder` replaced by the same ranges of `other`."""
    parts = []
    for first, end, name in spans(lineage):
        parts.append(part(other, first, end) if name == holder else [[first, name]])
    return joined(*parts)
