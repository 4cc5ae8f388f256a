"""Former names of runs/experiments: `kinds`, `latency`, `metrics` and `results`."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Protocol

from simulator.answers.experiments import kinds, latency, metrics
from simulator.answers.experiments.data import ExperimentData
from simulator.answers.experiments.results import Json, answer_of, grid_of
from simulator.former import experiments
from simulator.moved import forward
from simulator.rendering.told import said
from simulator.reports.experiment import headlines
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.experiments.design import LATENCY, design_of
from simulator.scenarios.experiments.readings import (
    sizes_in,
)
from simulator.scenarios.experiments.results import ExperimentAnswer
from simulator.scenarios.mistake import Phrase

COLOURS = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#8a6d00", "#56b4e9", "#000000", "#7f7f7f")
"""The palette of the HTML report's plots."""

if TYPE_CHECKING:
    from simulator.runs.experiments.speed import Pace

forward(__name__, kinds.__name__, latency.__name__, metrics.__name__)

Conclusion = tuple[Mapping[str, object], dict[str, Phrase]]


class ExperimentKind(kinds.ExperimentKind, Protocol):
    """With the two methods that it has lost."""

    def pace(self) -> "Pace | None":
        """The expected computing speed, if it is known."""
        return None

    def conclusion(self, row: ExperimentData, document: ScenarioDocument) -> Conclusion:
        """The result of a grid with at least two seeds in every cell, and its headline for each metric."""
        return _concluded(row, document, self.answer(row, document))


class LatencyExperiment(latency.LatencyExperiment, ExperimentKind):
    """The ExperimentKind of systems that serve a load."""

    def pace(self) -> "Pace | None":
        """The speed that the workers have measured."""
        from simulator.runs.experiments import speed  # the rest of this module works without a database

        return speed.expected()


class MetricExperiment(metrics.MetricExperiment, ExperimentKind):
    """The ExperimentKind of systems with metrics of their own."""


def kind_of(document: ScenarioDocument) -> ExperimentKind:
    """The kind of experiment that the system of `document` supports."""
    return LatencyExperiment() if design_of(document) == LATENCY else MetricExperiment()


def grid_conclusion(row: ExperimentData) -> Conclusion | None:
    """The conclusion of a grid; None while a cell has fewer than two seeds."""
    return _concluded(row, parse(row.document), answer) if (answer := answer_of(row)) else None


def grid_answer(conclusion: Conclusion | None) -> Json | None:
    """The translated `answer` of a grid."""
    if conclusion is None:
        return None
    sentences = {metric: said(text) for metric, text in conclusion[1].items()}
    return {**conclusion[0], "sentence": next(iter(sentences.values()), ""), "sentences": sentences}


def sizing_answer(row: ExperimentData, document: ScenarioDocument) -> Json:
    """The translated `answer` of a sizing, so far."""
    sizes = sizes_in(answer_of(row))
    rows = [{**size, "said": said(experiments.said(row.plan, size))} for size in sizes]
    return {"sizes": rows, "sentence": said(experiments.sentence(document, row.plan, sizes))}


def _concluded(row: ExperimentData, document: ScenarioDocument, answer: ExperimentAnswer) -> Conclusion:
    return answer, headlines(grid_of(row, document, answer))
