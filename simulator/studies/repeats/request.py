"""What is repeated: a copy of each lane with its result, so that the original can be deleted."""

from typing import TypedDict

from pydantic import JsonValue

from simulator.engine.metrics.timeline import Timeline
from simulator.reports.result import Prediction
from simulator.scenarios.summary import RunSummary


class Advice(TypedDict, total=False):
    """The advice on a run in one language, as far as a verdict depends on it."""

    prediction: Prediction


class CopiedSummary(RunSummary, total=False):
    """The parts of a stored summary on which a verdict depends."""

    advice: dict[str, Advice]  # by language; only if the prediction is withheld
    timeline: Timeline  # earlier releases stored none


class Lane(TypedDict):
    """The copy of a run."""

    title: str
    document: dict[str, JsonValue]
    journal: list[dict[str, JsonValue]]
    summary: CopiedSummary


class RepeatsRequest(TypedDict):
    """source, seed: the id and the seed of the original."""

    source: str
    lanes: list[Lane]
    seed: int
