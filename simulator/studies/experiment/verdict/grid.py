"""What the report of an experiment is made from, and the names of its configurations."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from math import prod
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.reports.model import ReportFinding, Severity, Value
from simulator.reports.sentences import capitalised, listed, shortlist
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment.axes import name_of, setting_of
from simulator.studies.experiment.design import design_of
from simulator.studies.experiment.results import (
    CellFacts,
    ExperimentAnswer,
    LatencyFacts,
    MetricFacts,
    Plan,
    Size,
)
from simulator.studies.experiment.verdict import verdicts
from simulator.studies.experiment.verdict.readings import (
    EMPTY_FACTS,
    NO_FACTS,
    compared_in,
    latency_facts_in,
    metric_facts_in,
    sizes_in,
)


class Configuration(NamedTuple):
    """A cell. facts: its statistics, None before its first seed. servers: the value that a sizing tests."""

    number: int
    at: Sequence[int]
    facts: CellFacts | None
    servers: int | None = None

    @property
    def latency(self) -> LatencyFacts:
        """`facts` in a latency experiment. Otherwise, and before the first seed, those of no seed."""
        return latency_facts_in(self.facts) or NO_FACTS

    @property
    def metrics(self) -> MetricFacts:
        """The same in a metric experiment."""
        return metric_facts_in(self.facts) or EMPTY_FACTS

    @property
    def done(self) -> int:
        """The number of seeds so far."""
        return self.facts["done"] if self.facts else 0

    @property
    def broken(self) -> int:
        """The number of seeds with an invariant violation."""
        return self.facts.get("broken", 0) if self.facts else 0

    @property
    def breaches(self) -> Mapping[str, int]:
        """The number of seeds that violated each invariant, by its key."""
        return self.facts.get("breaches", {}) if self.facts else {}


@dataclass(frozen=True)
class Claim:
    """A finding as a clause. The first that `leads` is the headline. shorter: other wordings, in case `text` is too long for that."""

    kind: str
    severity: Severity
    text: str
    leads: bool = False
    shorter: Sequence[str] = ()
    detail: str = ""
    evidence: Mapping[str, Value] = field(default_factory=dict)

    def finding(self) -> ReportFinding:
        """For the report."""
        return ReportFinding(self.kind, self.severity, capitalised(self.text), self.detail, self.evidence)


@dataclass(frozen=True)
class Grid:
    """An experiment with its cells in order. answer: None while there are too few seeds."""

    document: ScenarioDocument
    plan: Plan
    cells: Sequence[Configuration]
    answer: ExperimentAnswer | None
    unfinished: bool = False
    has_guesses: bool = False

    @property
    def of_metrics(self) -> bool:
        """Whether it measures the system's own metrics, rather than latency under load."""
        return design_of(self.document).of_metrics

    @property
    def is_withheld(self) -> bool:
        """Whether it replays a log that its baseline misses, so that it predicts nothing."""
        return "log" in self.plan and bool(self.plan["log"]["withheld"])

    @cached_property
    def slo(self) -> Objective | None:
        """The target of a sizing, or else the scenario's SLO."""
        return verdicts.objective_of(self.document, self.plan)

    @property
    def sizes(self) -> list[Size]:
        """The results of a sizing."""
        return sizes_in(self.answer)

    @property
    def compared_axis(self) -> int:
        """The axis whose values are ranked. Only for a grid whose answer has points."""
        axis = compared_in(self.answer)
        assert axis is not None, "a grid without a compared axis has no points"
        return axis

    def name(self, axis: int, index: int) -> Phrase:
        """A value of an axis, as it can be understood without the axis' title."""
        path, value = self.plan["axes"][axis]["path"], self.plan["axes"][axis]["values"][index]
        return (name_of if type(value) in (int, float) and not self.of_metrics else setting_of)(self.document, path, value)

    def names(self, axis: int, indices: Sequence[int]) -> str:
        """Several values of an axis, with its title only once: "Attackers = 2 and 4"."""

        def short(name: Phrase) -> Phrase:
            return Phrase("{label}{unit}", **name.values) if {"label", "unit"} <= name.values.keys() else name

        return shortlist([short(self.name(axis, index)) if place else self.name(axis, index) for place, index in enumerate(indices)])

    def compared(self, *indices: int) -> str:
        """Some values of the compared axis."""
        return self.names(self.compared_axis, indices)

    def place(self, at: Sequence[int | None]) -> str:
        """A position, without the axes whose index is None or that have only one value."""
        axes = self.plan["axes"]
        return dotted([self.name(axis, index) for axis, index in enumerate(at) if index is not None and axes[axis]["values"][1:]])

    def where(self, cells: Sequence[Configuration], named: bool = True) -> Phrase:
        """Such as "in 2 of 6 configurations (900 requests/s)". Cells that are all combinations of some values are named by those."""
        if len(cells) == len(self.cells):
            return Phrase(N_("in every configuration"))
        values = [sorted({cell.at[axis] for cell in cells}) for axis in range(len(self.plan["axes"]))]
        if prod(map(len, values)) == len({tuple(cell.at) for cell in cells}):
            some = [axis for axis, indices in enumerate(values) if len(indices) < len(self.plan["axes"][axis]["values"])]
            names = dotted([self.names(axis, values[axis]) for axis in some])
        else:
            names = "" if cells[2:] else listed(self.place(cell.at) for cell in cells)
        template = N_("in {count} of {all} configurations ({names})") if names and named else N_("in {count} of {all} configurations")
        return Phrase(template, count=number(len(cells)), all=number(len(self.cells)), names=names)


def dotted(names: Sequence[str]) -> str:
    """The values of several axes."""
    return Phrase("{first} · {second}", first=names[0], second=dotted(names[1:])) if names[1:] else next(iter(names), "")


def at_place(place: str, claim: str) -> str:
    """`claim` for one point of the grid."""
    return Phrase(N_("for {place}, {claim}"), place=place, claim=claim) if place else claim
