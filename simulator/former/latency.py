"""Former names of scenarios/experiments: `headlines`, `findings` and `results`."""

from collections.abc import Sequence
from functools import reduce
from typing import Literal, TypedDict

from simulator.former.experiments import grid_headlines
from simulator.moved import forward
from simulator.reports.experiment_grid import MAX_NAMED as MAX_NAMED
from simulator.reports.experiment_grid import shortlist
from simulator.reports.experiment_standings import PAIRED
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.results import LatencyAnswer, LatencyFacts, Plan
from simulator.scenarios.mistake import Phrase

forward(__name__, "simulator.reports.experiment_latency")

THEN, AND = "{this} {that}", "{this}, {that}"
LatencyMetric = Literal["p99_ms", "mean_ms"]
MEASURES = {name: PAIRED[name].title for name in ("p99_ms", "mean_ms")}


class LatencyCell(TypedDict):
    """A cell without its records."""

    facts: LatencyFacts


def headline(document: ScenarioDocument, plan: Plan, answer: LatencyAnswer, cells: Sequence[LatencyCell], measure: LatencyMetric) -> Phrase:
    """The headline of a grid about `measure`."""
    return grid_headlines(document, plan, answer, [cell["facts"] for cell in cells])[measure]


def sentence(
    document: ScenarioDocument, plan: Plan, found: LatencyAnswer, cells: Sequence[LatencyCell], by: LatencyMetric = "p99_ms"
) -> Phrase:
    """`headline`, with the arguments that it had in `findings`."""
    return headline(document, plan, found, cells, by)


def joined(phrases: Sequence[Phrase], between: str = THEN) -> Phrase:
    """The phrases as one, with the template `between`."""
    return reduce(lambda this, that: Phrase(between, this=this, that=that), phrases)


listed = shortlist
