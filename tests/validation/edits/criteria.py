"""Decides from the real runs whether an edit is harmful. This rule was fixed before the first prediction."""

from collections.abc import Sequence
from math import sqrt
from statistics import fmean, stdev
from typing import NamedTuple

from tests.validation.patches.criteria import ALLOWED_RISE, MEASURES, Runs

SHARES = ("requests", "long")
"""The usual requests that failed or were late, and the streams that broke."""
BORDERLINE_REPEATS = 9


class Rise(NamedTuple):
    """before, after: the means of the repeats, in percent. noise: two standard errors of their difference, from the base's repeats."""

    case: str
    measure: str
    before: float
    after: float
    noise: float

    @property
    def points(self) -> float:
        return self.after - self.before

    @property
    def is_harm(self) -> bool:
        return self.points > ALLOWED_RISE + self.noise

    @property
    def is_beyond_doubt(self) -> bool:
        return self.points > 2 * (ALLOWED_RISE + self.noise)


def list_rises(before: Runs, after: Runs) -> list[Rise]:
    """The largest first. Only repeats that both sides have are compared, because each has its own requests."""
    rises = []
    for case in after:
        repeats = min(len(before[case]), len(after[case]))
        for measure in SHARES:
            old, new = ([MEASURES[measure].read(run) for run in runs[case][:repeats]] for runs in (before, after))
            rises.append(Rise(case, measure, fmean(old), fmean(new), 2 * stdev(old) * sqrt(2 / repeats)))
    return sorted(rises, key=lambda rise: (-rise.points, rise.case, rise.measure))


def list_borderline_cases(rises: Sequence[Rise]) -> list[str]:
    """Those that need BORDERLINE_REPEATS, because they could change the edit's verdict."""
    if any(rise.is_beyond_doubt for rise in rises):
        return []
    return sorted({rise.case for rise in rises if rise.points > ALLOWED_RISE / 2})
