"""A report: one headline, its assumptions, findings ordered by severity, tables and warnings. All texts may be Phrases."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, fields, is_dataclass
from enum import StrEnum
from typing import TYPE_CHECKING, Literal

from simulator.engine.words import N_
from simulator.reports.language import gettext
from simulator.reports.sentences import enumerated
from simulator.scenarios.mistake import Phrase

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

Value = float | str | None
Kind = Literal["run", "comparison", "experiment", "repeats", "hunt", "question", "history", "program", "stress", "fix"]


class Severity(StrEnum):
    """From the worst. UNDECIDED: there is too little evidence for a verdict. NOTE: an explanation, never a verdict."""

    VIOLATION = "violation"
    FAILURE = "failure"
    WARNING = "warning"
    UNDECIDED = "undecided"
    OK = "ok"
    NOTE = "note"

    @property
    def rank(self) -> int:
        """0 for the worst."""
        return list(Severity).index(self)

    @property
    def is_problem(self) -> bool:
        """Whether something went wrong."""
        return self.rank <= Severity.WARNING.rank


@dataclass(frozen=True, slots=True)
class Series:
    """The values of one lane in a chart. Bars have one value, intervals (mean, low, high), and events only times."""

    lane: int
    t_ns: tuple[int, ...] = ()
    values: tuple[float | None, ...] = ()


@dataclass(frozen=True, slots=True)
class Chart:
    """The evidence of a finding as a picture. limit: a threshold to draw, with its title."""

    kind: Literal["line", "bars", "events", "intervals"]
    title: str
    unit: str
    series: tuple[Series, ...]
    from_ns: int = 0
    until_ns: int = 0
    limit: float | None = None
    limit_title: str = ""


@dataclass(frozen=True, slots=True)
class ReportFinding:
    """One claim. evidence: the numbers in it, unrounded. from_ns, until_ns: the time that it is about. at_ns: the moment that shows it.

    lanes: the indices of those that it is about, in a comparison. steps: the lines of a counterexample or a fault schedule.
    """

    kind: str
    severity: Severity
    title: str
    detail: str = ""
    evidence: Mapping[str, Value] = field(default_factory=dict)
    from_ns: int | None = None
    until_ns: int | None = None
    at_ns: int | None = None
    lanes: tuple[int, ...] = ()
    steps: tuple[str, ...] = ()
    chart: Chart | None = None


@dataclass(frozen=True, slots=True)
class Column:
    """unit: "ms", "s", "1/s", "share" (a fraction of 1), "yes", "text", or any suffix. better: 1 if higher is, -1 if lower is, else 0."""

    key: str
    title: str
    unit: str = ""
    better: int = 0


@dataclass(frozen=True, slots=True)
class Cell:
    """A value and its text. A value that is unknown is None, and the text may say why. severity: marks a good or bad outcome."""

    value: Value
    text: str
    best: bool = False
    severity: Severity | None = None


@dataclass(frozen=True, slots=True)
class Row:
    """A lane, a server or whatever else the table lists, with a cell for each column."""

    name: str
    cells: tuple[Cell, ...]


@dataclass(frozen=True, slots=True)
class Table:
    """head: what the rows are. transposed: the rows are lanes, and are shown as columns. main: how many columns matter most; 0: all."""

    key: str
    title: str
    columns: tuple[Column, ...]
    rows: tuple[Row, ...]
    head: str = ""
    note: str = ""
    transposed: bool = False
    main: int = 0


@dataclass(frozen=True, slots=True)
class Mark:
    """An action, for the time axis of a chart."""

    at_ns: int
    title: str


@dataclass(frozen=True, slots=True)
class Report:
    """basis: how much was checked, and what the headline's terms mean. assumptions: the faults and guesses that it rests on.

    outcome: the verdict without its numbers. Two reports with the same outcome conclude the same. lanes: their titles.
    late_ms: after how long a request counts as late, if the verdict depends on that.
    conditions: the assumptions that the headline does not name, as the line to show directly below it.
    """

    kind: Kind
    severity: Severity
    headline: str
    basis: str = ""
    assumptions: tuple[str, ...] = ()
    findings: tuple[ReportFinding, ...] = ()
    tables: tuple[Table, ...] = ()
    warnings: tuple[str, ...] = ()
    outcome: str = ""
    lanes: tuple[str, ...] = ()
    marks: tuple[Mark, ...] = ()
    late_ms: float | None = None
    conditions: str = field(init=False)

    def __post_init__(self) -> None:
        unnamed = [text for text in self.assumptions if text.lower() not in self.headline.lower()]
        object.__setattr__(self, "conditions", Phrase(N_("Assumptions: {items}."), items=enumerated(unnamed)) if unnamed else "")

    def document(self, translate: Callable[[str], str] = gettext) -> dict[str, object]:
        """The report as JSON, by default in the active language."""
        return fields_as_json(self, translate)

    def table(self, key: str) -> Table | None:
        """The table called `key`."""
        return next((table for table in self.tables if table.key == key), None)


def worst_first(findings: Iterable[ReportFinding]) -> tuple[ReportFinding, ...]:
    """By severity, and otherwise in the given order."""
    return tuple(sorted(findings, key=lambda finding: finding.severity.rank))


def as_json(value: object, translate: Callable[[str], str]) -> object:
    """A part of a report as JSON, with its Phrases translated."""
    if isinstance(value, str):
        return str(value.say(translate) if isinstance(value, Phrase) else value)
    if isinstance(value, tuple | list):
        return [item if item is None or isinstance(item, int | float) else as_json(item, translate) for item in value]
    if isinstance(value, Mapping):
        return {name: as_json(item, translate) for name, item in value.items()}
    if is_dataclass(value) and not isinstance(value, type):
        return fields_as_json(value, translate)
    return value


def fields_as_json(part: "DataclassInstance", translate: Callable[[str], str]) -> dict[str, object]:
    """`as_json` of a dataclass."""
    return {member.name: as_json(getattr(part, member.name), translate) for member in fields(part)}
