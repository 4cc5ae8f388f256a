"""The data of a finished run that a challenge's goals and rules are checked against."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from simulator.engine.action import Action
from simulator.judges.consistency.history import History, of_rows
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import prepare
from simulator.scenarios.summary import RunSummary

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray

Sample = tuple[int, float]
"""A time in ns and the value of a gauge at that time."""


@dataclass(frozen=True, slots=True)
class Evidence:
    """A finished run. `history` and `samples` (by gauge name) are evaluated only if a goal needs them.

    document: the scenario as it was run. journal: the manual actions. answer: the planted bug that the player identified, or "".
    """

    document: ScenarioDocument
    journal: tuple[Action, ...]
    summary: Mapping[str, object]
    samples: Callable[[str], Sequence[Sample]]
    history: Callable[[], History]
    answer: str = ""

    @property
    def results(self) -> RunSummary:
        """The summary with the types of its fields."""
        return cast(RunSummary, self.summary)


def run_locally(document: ScenarioDocument, journal: Iterable[Action] = (), answer: str = "") -> Evidence:
    """Run the scenario to its end in this process. Needs no database or worker."""
    journal = tuple(journal)
    run = prepare(document, journal=journal)
    has_history = document.facts.kernel == "actors"
    tables = [segment.tables["samples"] for segment in run.segments()]

    def samples(gauge: str) -> list[Sample]:
        return [sample for table in tables for sample in sampled(table, gauge)]

    return Evidence(document, journal, run.summary(), samples, lambda: of_rows(run.told if has_history else ()), answer)


def sampled(table: Mapping[str, "NDArray[np.int64] | NDArray[np.float64]"], gauge: str) -> list[Sample]:
    """The samples of one gauge in a segment's sample table."""
    return [(int(at_ns), float(value)) for at_ns, value in zip(table["t_ns"], table[gauge], strict=True)]
