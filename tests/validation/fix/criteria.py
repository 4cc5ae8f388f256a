"""When a fix improves as predicted, and what a regression is. These definitions were fixed before the search ran on any setup.

A share is that of the requests which failed or were late. Nothing here uses the simulator, so its changes cannot move a result.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from math import sqrt
from statistics import fmean, stdev
from typing import NamedTuple

WANTED_IMPROVED = 11
KEPT_FALL = 0.5
"""Of the predicted fall of the shares, summed over the tests, reality has to show this much."""
CURED_FACTOR = 0.5
"""A test is really better if its share falls to this multiple, or ends within the SLO."""
LEAST_RISE, LEAST_RELATIVE_RISE = 0.001, 0.1
"""Smaller rises do not count, as in the comparison of the stress test's tables."""
PAIRS, STUDENT_T = 5, 2.776
"""The runs before and after that decide on a regression, and the 97.5 % quantile for their mean difference."""


class Side(NamedTuple):
    """A test or check before or after the fix. predicted, passes: as the product shows it. real: the share in each run."""

    predicted: float
    passes: bool
    real: tuple[float, ...] = ()


@dataclass(frozen=True)
class Cell:
    """A test or check. Its runs before and after have the same requests, pair by pair. is_named: the result marks it as worse."""

    key: str
    before: Side
    after: Side
    is_check: bool = False
    is_named: bool = False

    @property
    def rises(self) -> list[float]:
        return [after - before for before, after in zip(self.before.real, self.after.real, strict=True)]

    @property
    def looks_worse(self) -> bool:
        """Over all its runs so far, whatever the noise."""
        return fmean(self.rises) > max(LEAST_RISE, LEAST_RELATIVE_RISE * fmean(self.before.real))

    @property
    def needs_run(self) -> bool:
        """One pair cannot tell a regression from noise, so an unnamed cell gets further pairs for as long as it looks worse."""
        return not self.rises or (self.looks_worse and not self.is_named and len(self.rises) < PAIRS)

    @property
    def is_unnamed_regression(self) -> bool:
        if self.is_named or len(self.rises) < PAIRS:
            return False
        return self.looks_worse and fmean(self.rises) > STUDENT_T * stdev(self.rises) / sqrt(PAIRS)


@dataclass(frozen=True)
class Score:
    """A setup with the fix that the product shows first. It has no cells if there is none, or if the patch cannot be used.

    allowed_share: the stricter limit of the SLO. Improvement is decided on the first pair of runs, the only one that all cells have.
    """

    cells: Sequence[Cell]
    allowed_share: float = 0.0

    @property
    def tests(self) -> list[Cell]:
        return [cell for cell in self.cells if not cell.is_check]

    @property
    def predicted_fall(self) -> float:
        return sum(cell.before.predicted - cell.after.predicted for cell in self.tests)

    @property
    def real_fall(self) -> float:
        return sum(cell.before.real[0] - cell.after.real[0] for cell in self.tests)

    @property
    def predicted_cures(self) -> list[Cell]:
        """The tests that the product expects to turn from fail to pass."""
        return [cell for cell in self.tests if cell.after.passes and not cell.before.passes]

    @property
    def real_cures(self) -> list[Cell]:
        """Those of them that are really better."""
        return [cell for cell in self.predicted_cures if cell.after.real[0] <= max(self.allowed_share, CURED_FACTOR * cell.before.real[0])]

    @property
    def improves_as_predicted(self) -> bool:
        has_most_cures = not self.predicted_cures or 2 * len(self.real_cures) > len(self.predicted_cures)
        return self.predicted_fall > 0 and self.real_fall >= KEPT_FALL * self.predicted_fall and has_most_cures

    @property
    def unnamed_regressions(self) -> list[Cell]:
        return [cell for cell in self.cells if cell.is_unnamed_regression]
