"""Compares predictions with the real runs, and counts the hits."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations, pairwise
from pathlib import Path

from tests.validation.services import prediction, store
from tests.validation.services.cases import BASELINE, CLIENT_TIMEOUT_S, Case, System
from tests.validation.services.figures import MEETS, POSITIVE, Figures, figures
from tests.validation.services.prediction import FULL, Capacity, Effort, Prediction

TOLERANCE, ERROR_POINTS = 0.15, 0.01
PERCENTILES, OUTCOME = ("p50_ms", "p99_ms"), ("goodput_per_s", "errors", "verdict")


@dataclass(frozen=True)
class Measured:
    case: Case
    pooled: Figures
    runs: Sequence[Figures]


@dataclass(frozen=True)
class Comparison:
    real: Measured
    predicted: Prediction

    def matches(self, figure: str) -> bool:
        """Within the tolerance of all runs together, or within their range."""
        predicted, real = getattr(self.predicted.figures, figure), getattr(self.real.pooled, figure)
        runs = [getattr(run, figure) for run in self.real.runs]
        if figure == "verdict":
            return predicted in (real, *runs)
        if figure == "goodput_per_s" and min(self.predicted.figures.errors, self.real.pooled.errors) >= 1 - ERROR_POINTS:
            return True
        return abs(predicted - real) <= max(TOLERANCE * real, ERROR_POINTS * (figure == "errors")) or min(runs) <= predicted <= max(runs)

    @property
    def hits(self) -> dict[str, bool]:
        """Goodput, errors and verdict count as one prediction, because below capacity they are trivially right."""
        percentiles = {figure: self.matches(figure) for figure in PERCENTILES if self.real.case.is_steady}
        return percentiles | {"outcome": all(map(self.matches, OUTCOME))}

    @property
    def is_too_optimistic(self) -> bool:
        return self.predicted.figures.verdict in POSITIVE and not self.matches("verdict")


@dataclass(frozen=True)
class Score:
    """What the page's summary shows of one system. It is plain JSON, so that a first result can be kept."""

    hits: int
    predictions: int
    real_per_s: float
    predicted_per_s: float
    bottleneck: str
    bottleneck_matches: bool
    verdicts: int
    too_optimistic: int
    confident: int  # too optimistic, and without a note

    @property
    def load_matches(self) -> bool:
        return abs(self.predicted_per_s / self.real_per_s - 1) <= TOLERANCE


@dataclass(frozen=True)
class Result:
    system: System
    comparisons: Sequence[Comparison]
    capacity: Capacity

    @property
    def scored(self) -> list[Comparison]:
        """Reproducing the traced load is not a prediction."""
        return [comparison for comparison in self.comparisons if comparison.real.case.name != BASELINE]

    @property
    def score(self) -> Score:
        hits = [hit for comparison in self.scored for hit in comparison.hits.values()]
        optimistic = [comparison for comparison in self.scored if comparison.is_too_optimistic]
        return Score(
            hits=sum(hits),
            predictions=len(hits),
            real_per_s=round(highest_load_per_s(self.system, [comparison.real for comparison in self.comparisons]), 1),
            predicted_per_s=round(self.capacity.rate_per_s, 1),
            bottleneck=f"{self.capacity.component}, {self.capacity.resource}".replace("_", " "),
            bottleneck_matches=is_the_bottleneck(self.system, self.capacity),
            verdicts=len(self.scored),
            too_optimistic=len(optimistic),
            confident=sum(not comparison.predicted.is_qualified for comparison in optimistic),
        )


def measured(system: System, case: Case, folder: Path = store.FOLDER) -> Measured:
    runs = [run.requests for run in store.runs(system, case, folder)]
    return Measured(case, figures(system, case, runs), [figures(system, case, [run]) for run in runs])


def repeatable_p99s(results: Sequence[Result]) -> list[bool]:
    """For each pair of real runs of a steady case, whether their p99s agree within the tolerance."""
    cases = [comparison.real for result in results for comparison in result.scored if comparison.real.case.is_steady]
    return [abs(second.p99_ms / first.p99_ms - 1) <= TOLERANCE for real in cases for first, second in combinations(real.runs, 2)]


def evaluate(system: System, effort: Effort = FULL) -> Result:
    real, imported = [measured(system, case) for case in system.cases], prediction.import_traces(system)
    comparisons = [Comparison(found, prediction.predict(imported, system, found.case, effort)) for found in real]
    return Result(system, comparisons, prediction.capacity(imported, system, effort))


def highest_load_per_s(system: System, cases: Sequence[Measured]) -> float:
    """Where p99 crosses the SLO, interpolated on a log scale between two loads; halfway if the higher one is an overload."""
    loads = [found for found in cases if not found.case.changes and found.case.client_timeout_s == CLIENT_TIMEOUT_S]
    loads.sort(key=lambda found: found.case.load)
    below, above = next(pair for pair in pairwise(loads) if pair[1].pooled.verdict != MEETS)
    share = 0.5
    if above.case.is_steady and above.pooled.p99_ms > system.slo_ms:
        share = math.log(system.slo_ms / below.pooled.p99_ms) / math.log(above.pooled.p99_ms / below.pooled.p99_ms)
    return system.rate_per_s * (below.case.load + share * (above.case.load - below.case.load))


def is_the_bottleneck(system: System, capacity: Capacity) -> bool:
    """The resource must be right too, because more of another one would not help. A pool may be named by either end."""
    real = system.bottleneck
    if real.caller is None:
        return (capacity.component, capacity.resource) == (real.component, "cores")
    return capacity.component in (real.caller, real.component) and capacity.resource == "connection_pool"
