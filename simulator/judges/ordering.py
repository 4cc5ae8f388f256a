"""Decides which of several setups is better, from their values in a few measures. Comparisons, experiments and causes all use this rule.

A setup is *ahead* in a measure if the difference is large enough to matter, and *clearly* ahead if it also exceeds its noise. Measures come
in tiers, and the first tier in which either setup is clearly ahead decides:

- better: one is clearly ahead in some measure, and the other is ahead in none;
- trade-off: each is clearly ahead in one;
- same: neither is ahead anywhere, and all intervals are narrow;
- noisy: anything else.

The order of the setups depends on their values alone. So noise can take a verdict away, but never gives one to the other side.
"""

from collections.abc import Callable, Sequence
from enum import StrEnum
from itertools import groupby
from math import inf, isinf
from typing import NamedTuple

MARGIN = 0.1
"""A difference matters if it exceeds this fraction of the smaller value."""
MAX_RIVALS = 50
"""An experiment may have a thousand setups. Only this many, those with the best values, are related to each other."""


class Verdict(StrEnum):
    """How one setup relates to another."""

    BETTER = "better"
    WORSE = "worse"
    TRADE_OFF = "trade_off"
    SAME = "same"
    NOISY = "noisy"


class Scores(NamedTuple):
    """The values of all setups in one measure. A value is None if it is unknown, and infinite for something that never happened.

    noise(first, second): the half-width of the 95 % interval of the difference between two setups.
    better: 1 if higher is better, -1 if lower is. smallest: no smaller difference matters. is_share: the values are fractions of 1.
    """

    values: Sequence[float | None]
    noise: Callable[[int, int], float]
    better: int = -1
    tier: int = 0
    smallest: float = 0.0
    is_share: bool = False


class Relation(NamedTuple):
    """The verdict on a first setup against a second. won, lost: the index of the first measure in which it is ahead, and behind."""

    verdict: Verdict
    won: int | None = None
    lost: int | None = None


class Standing(NamedTuple):
    """order: the setups, best first. relations: those of the first of them, the leader, to each of the others."""

    order: list[int]
    relations: dict[int, Relation]

    @property
    def leader(self) -> int:
        """The setup that comes first."""
        return self.order[0]

    def others(self, verdict: Verdict) -> list[int]:
        """The setups to which the leader has this relation, best first."""
        return [setup for setup, relation in self.relations.items() if relation.verdict is verdict]


class _Gap(NamedTuple):
    """lead: by how much the first setup is better; negative if it is worse."""

    measure: int
    tier: int
    lead: float
    margin: float
    noise: float

    @property
    def is_clear(self) -> bool:
        return abs(self.lead) > max(self.margin, self.noise)


def relate(measures: Sequence[Scores], first: int, second: int) -> Relation:
    """How the setup `first` relates to `second`."""
    gaps = [_measure_gap(index, scores, first, second) for index, scores in enumerate(measures)]
    return _decide([gap for gap in gaps if gap])


def rank(measures: Sequence[Scores], setups: Sequence[int]) -> Standing:
    """Order `setups`, and relate the best to the others.

    The next is always one to which the fewest of the remaining setups are superior, and among those the best in the first measure.
    Setups with equal values keep their order.
    """
    exact = [scores._replace(noise=lambda _first, _second: 0.0) for scores in measures]
    by_tier = sorted(measures, key=lambda scores: scores.tier)

    def list_costs(setup: int) -> list[float]:
        return [inf if (value := scores.values[setup]) is None else -scores.better * value for scores in by_tier]

    by_values = sorted(setups, key=list_costs)
    remaining, order = by_values[:MAX_RIVALS], []
    superiors = {setup: {other for other in remaining if relate(exact, other, setup).verdict is Verdict.BETTER} for setup in remaining}
    while remaining:
        order.append(min(remaining, key=lambda setup: len(superiors[setup].intersection(remaining))))
        remaining.remove(order[-1])
    order += by_values[MAX_RIVALS:]
    leader, *others = order
    return Standing(order, {other: relate(measures, leader, other) for other in others})


def is_dominated(measures: Sequence[Scores], setup: int, setups: Sequence[int]) -> bool:
    """Whether another of `setups` has a better value in some measure, however slightly, and a worse one in none."""

    def list_leads(other: int) -> list[float]:
        gaps = [_measure_gap(index, scores, other, setup) for index, scores in enumerate(measures)]
        return [gap.lead for gap in gaps if gap]

    return any(leads and min(leads) >= 0 and max(leads) > 0 for leads in map(list_leads, setups))


def _measure_gap(index: int, scores: Scores, first: int, second: int) -> _Gap | None:
    """None if either value is unknown."""
    own, other = scores.values[first], scores.values[second]
    if own is None or other is None:
        return None
    if isinf(own) or isinf(other):
        return _Gap(index, scores.tier, 0.0 if own == other else scores.better * (own - other), 0.0, 0.0)
    # 99 % against 90 % differs as much as 1 % against 10 %.
    base = min(own, other, 1 - own, 1 - other) if scores.is_share else min(abs(own), abs(other))
    margin = max(scores.smallest, MARGIN * base)
    return _Gap(index, scores.tier, scores.better * (own - other), margin, scores.noise(first, second))


def _decide(gaps: list[_Gap]) -> Relation:
    """A lead that is not clear stays open in later tiers, where it keeps the other side from winning and from a trade-off."""
    ahead: list[_Gap] = []
    behind: list[_Gap] = []
    for _tier, members in groupby(sorted(gaps, key=lambda gap: gap.tier), key=lambda gap: gap.tier):
        is_open = bool(ahead or behind)
        for gap in members:
            if abs(gap.lead) > gap.margin:
                (ahead if gap.lead > 0 else behind).append(gap)
        won, lost = (next((gap.measure for gap in side if gap.is_clear), None) for side in (ahead, behind))
        if won is not None and lost is not None and not is_open:
            return Relation(Verdict.TRADE_OFF, won, lost)
        if won is not None and not behind:
            return Relation(Verdict.BETTER, won)
        if lost is not None and not ahead:
            return Relation(Verdict.WORSE, lost=lost)
        if won is not None or lost is not None:
            break
    won, lost = (next((gap.measure for gap in side), None) for side in (ahead, behind))
    is_narrow = all(gap.noise <= gap.margin for gap in gaps)
    is_same = bool(gaps) and is_narrow and not ahead and not behind
    return Relation(Verdict.SAME if is_same else Verdict.NOISY, won, lost)
