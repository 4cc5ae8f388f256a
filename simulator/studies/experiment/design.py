"""The planning rules of the two kinds of experiment, and the one place that decides which kind a system has.

A latency experiment measures a system under load. A metric experiment estimates the system's `experiment_metrics` over whole runs.
kinds.py adds execution, presentation and export.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.experiment.results import Axis


@dataclass(frozen=True)
class Design:
    """The planning rules of one kind of experiment."""

    of_metrics: bool
    max_pairs: int
    """The most pairs to compare in a whole grid. Their number is quadratic in the length of an axis."""
    qualifies_titles: bool
    """Whether an option's title is prefixed with its group if another option has the same title."""

    def warm_up_s(self, document: ScenarioDocument, sizing: bool, requested_s: float | None) -> float | None:
        """The warm-up to plan with; None if pilot runs are to find it. Raises Mistake if the kind does not support the request."""
        if not self.of_metrics:
            return requested_s
        if sizing:  # metrics define no SLO
            sentence = N_('kind must be "grid": {system} has no request load, so sizing does not apply.')
            raise Mistake("kind", Phrase(sentence, system=document.system))
        if requested_s:
            sentence = N_("warm_up_s must be omitted: the metrics of {system} cover whole runs.")
            raise Mistake("warm_up_s", Phrase(sentence, system=document.system))
        return 0.0

    def load_axis(self, document: ScenarioDocument, axes: Sequence[Axis]) -> int | None:
        """The index of the first axis that has several loads in ascending order, if any."""
        if self.of_metrics:  # there is no verdict on whether a load is served
            return None
        for number, axis in enumerate(axes):
            loads = [value for value in axis["values"] if isinstance(value, int | float)]
            if document.facts.experiments.is_load(axis["path"]) and len(loads) > 1 and sorted(loads) == axis["values"]:
                return number
        return None

    def compared_axis(self, candidates: Sequence[int], is_choice: Callable[[int], bool]) -> int | None:
        """The first candidate. For metrics, an enumeration is preferred: numbers are better left for the x-axis of a chart."""
        first = next(iter(candidates), None)
        return next(filter(is_choice, candidates), first) if self.of_metrics else first


LATENCY = Design(of_metrics=False, max_pairs=10_000, qualifies_titles=False)  # each pair is tested in three metrics
METRICS = Design(of_metrics=True, max_pairs=2_000, qualifies_titles=True)  # each pair is tested in all metrics of the system


def design_of(document: ScenarioDocument) -> Design:
    """The planning rules for experiments on the system of `document`."""
    return METRICS if document.facts.experiments.experiment_metrics else LATENCY
