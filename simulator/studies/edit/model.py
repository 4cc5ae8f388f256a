"""The result of an edit's stress test as every interface renders it, also while it is incomplete. All texts may be Phrases."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Literal, cast

from pydantic import JsonValue

from simulator.reports.language import gettext
from simulator.reports.model import Severity, as_json
from simulator.studies.stress.verdict.model import Application, Input, Slo, State, StressTest, Value

FORMAT = "distviz-edit/1"


@dataclass(frozen=True, slots=True)
class Place:
    """A changed line. file: its path among the edited files. text: without its indentation and comment. It is the user's, never store it.

    is_removed: only the base has it, and `line` is the edited one before it.
    """

    file: str
    line: int
    text: str
    is_removed: bool = False


@dataclass(frozen=True, slots=True)
class EditCell:
    """share, before: of the requests that failed or were late, with the edit and in the base. `before` is None if it is not known yet.

    change: empty unless it is clear. is_provisional: it rests on one seed, and has no `change` yet. cause, detail: as in a StressCell.
    mark: what changed, if the two shares do not show it, such as "more errors". It stands in place of `before`.
    dropped, dropped_before: only in a Deployment's deploy and scale-in, as in a StressCell. The texts of the shares then show them.
    size: that of the test in this pool, such as "2×, 15 s". Its column has that only if all pools agree.
    """

    state: State
    share: Value | None = None
    before: Value | None = None
    change: Literal["better", "worse", ""] = ""
    is_provisional: bool = False
    cause: str = ""
    detail: str = ""
    mark: str = ""
    dropped: float | None = None
    dropped_before: float | None = None
    size: str = ""


@dataclass(frozen=True, slots=True)
class EditRow:
    """A pool. note: such as "4 servers · 140/s". cells: one for each of the result's tests. traffic: where its requests come from."""

    key: str
    title: str
    note: str
    slo: Slo
    traffic: str
    cells: tuple[EditCell, ...]


@dataclass(frozen=True, slots=True)
class EditFinding:
    """A test or a check that got better or worse in one pool. pool, test: their keys. title: such as "Errors in shop".

    text: a sentence with both numbers. cause: a sentence, which may be empty. before, after: the shares in `text`,
    or with `counts_drops` the numbers of dropped requests.
    lines: those that are responsible; empty until the result is complete. evidence: a sentence on what reverting them gives.
    """

    pool: str
    test: str
    is_check: bool
    change: Literal["better", "worse"]
    title: str
    text: str
    cause: str
    before: Value
    after: Value
    lines: tuple[Place, ...] = ()
    evidence: str = ""
    counts_drops: bool = False


@dataclass(frozen=True, slots=True)
class Unsimulated:
    """A part of the edit whose effect is not known. lines: empty if it is about a pool or a route.

    risk: requests no longer reach their pool, or the proxy may refuse a directive or its value.
    """

    text: str
    lines: tuple[Place, ...] = ()
    risk: Literal["unrouted", "invalid", ""] = ""


@dataclass(frozen=True, slots=True)
class EditResult:
    """stage: see comparison.py. The table is final from "checks" on, the verdict from "lines" on, and everything when it is "done".

    headline, detail: empty before "checks". is_regression: something got worse; None until that is known.
    findings: the worse ones first. changed: all lines that differ in more than comments and formatting.
    focus: the keys of the row and the test to select first. inputs: the numbers that no log shows, of the busiest pool.
    application: the facts that no manifest has. deployments: sentences on a new front end, and on the edited rollouts.
    """

    stage: str
    tests: tuple[StressTest, ...]
    rows: tuple[EditRow, ...]
    changed: tuple[Place, ...]
    basis: str
    legend: Mapping[str, str] = field(default_factory=dict)
    inputs: tuple[Input, ...] = ()
    headline: str = ""
    detail: str = ""
    severity: Severity = Severity.UNDECIDED
    is_regression: bool | None = None
    findings: tuple[EditFinding, ...] = ()
    unsimulated: tuple[Unsimulated, ...] = ()
    assumptions: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    focus: tuple[str, str] | None = None
    application: Application | None = None
    deployments: tuple[str, ...] = ()

    def document(self, translate: Callable[[str], str] = gettext) -> dict[str, JsonValue]:
        """The result as JSON, by default in the active language."""
        return {"format": FORMAT, **cast(dict[str, JsonValue], as_json(self, cache(translate)))}
