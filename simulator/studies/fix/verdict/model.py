"""The result of the search for a fix as every interface renders it, also while it is incomplete. All texts may be Phrases."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Literal, cast

from pydantic import JsonValue

from simulator.reports.language import gettext
from simulator.reports.model import Report, as_json
from simulator.studies.stress.verdict.model import Application, Input, Measure, MissingFact, Slo, StressRow, StressTest

FORMAT = "distviz-fix/1"
OWN, SETTINGS, SERVERS, ALTERNATIVE = "own", "settings", "servers", "alternative"
"""The keys of the rows: the user's setup, the fix with settings only, the one with more servers, and the one that does harm."""


@dataclass(frozen=True, slots=True)
class DiffLine:
    """A line of a change as it is shown. place: says where the following lines belong. gap: stands for lines that are left out."""

    kind: Literal["context", "add", "remove", "place", "gap"]
    text: str = ""


@dataclass(frozen=True, slots=True)
class Change:
    """A remedy of a fix. kind: the lock that rules it out. reason: what happens without it; empty until that has been measured."""

    key: str
    kind: str
    title: str
    reason: str = ""


@dataclass(frozen=True, slots=True)
class Fix:
    """key: that of its row. title: such as "Fix A". config: all options of the fixed scenario, as they were simulated.

    lines: the proxy's directives as far as a scenario stores them, or else the options that change. warnings: to show beside them.
    costs, assumptions: sentences. remaining: the tests that it still fails, as a sentence. focus: the test in which it helps most.
    safety: a sentence on the bounds within which a Deployment's rollout drops no request with it; empty if it does drop some.
    """

    key: str
    title: str
    changes: tuple[Change, ...]
    config: Mapping[str, JsonValue]
    lines: tuple[DiffLine, ...]
    warnings: tuple[str, ...] = ()
    costs: tuple[str, ...] = ()
    assumptions: tuple[str, ...] = ()
    remaining: str = ""
    focus: str = ""
    safety: str = ""


@dataclass(frozen=True, slots=True)
class Rejected:
    """Only in a search of release 0.5.0: a candidate that does harm. key, test: open the run that shows it, like those of a cell."""

    key: str
    test: str
    text: str


@dataclass(frozen=True, slots=True)
class Choice:
    """A lock or a permission that a request can have."""

    key: str
    title: str
    is_chosen: bool


@dataclass(frozen=True, slots=True)
class FixResult:
    """headline, caveat: the verdict and the line below it, or what has been found so far. report: None until all tasks are done.

    tests, rows: the table; without tests until the setup is done. checks, check_rows: the same rows in what the search did not optimise.
    fixes: at most two, which make nothing worse; until `report` is there, they are not confirmed. best: the key of the one to show first.
    alternative: it helps more, but its warnings say what it makes worse. withheld: a sentence on each kind of change that was not tried.
    passed: whether the user's setup passes every test. is_solved: whether it or a fix does. Both are None without a verdict.
    product: the name of the proxy whose file can be patched, if any. progress: from 0 to 1; it never falls.
    log_lines: what to add to the proxy's configuration if its log lacks durations. Such a result has no tests and no rows.
    inputs, missing_fact, untested, application, pool: as in a stress test.
    unsafety: sentences on why a Deployment's rollout fails, also with the best fix; empty if it does not.
    """

    subject: Literal["balancer", "diagram", "pools"]
    title: str
    request: Mapping[str, JsonValue]
    headline: str
    measure: Measure
    caveat: str = ""
    tests: tuple[StressTest, ...] = ()
    rows: tuple[StressRow, ...] = ()
    checks: tuple[StressTest, ...] = ()
    check_rows: tuple[StressRow, ...] = ()
    fixes: tuple[Fix, ...] = ()
    best: str = ""
    alternative: Fix | None = None
    withheld: tuple[str, ...] = ()
    rejected: tuple[Rejected, ...] = ()
    slo: Slo | None = None
    legend: Mapping[str, str] = field(default_factory=dict)
    basis: str = ""
    locks: tuple[Choice, ...] = ()
    permissions: tuple[Choice, ...] = ()
    report: Report | None = None
    passed: bool | None = None
    is_solved: bool | None = None
    product: str = ""
    candidates: int = 0
    seeds: int = 0
    progress: float = 0.0
    log_lines: tuple[str, ...] = ()
    inputs: tuple[Input, ...] = ()
    missing_fact: MissingFact | None = None
    untested: tuple[str, ...] = ()
    application: Application | None = None
    unsafety: str = ""
    pool: str = ""

    def list_choices(self) -> tuple[Fix, ...]:
        """The fixes, and then the alternative."""
        return (*self.fixes, self.alternative) if self.alternative else self.fixes

    def document(self, translate: Callable[[str], str] = gettext) -> dict[str, JsonValue]:
        """The result as JSON, by default in the active language."""
        return {"format": FORMAT, **cast(dict[str, JsonValue], as_json(self, translate))}
