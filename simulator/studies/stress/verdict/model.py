"""The result of a stress test as every interface renders it, also while it is incomplete. All texts may be Phrases."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Literal, cast

from pydantic import JsonValue

from simulator.reports.language import gettext
from simulator.reports.model import Report, as_json
from simulator.studies.stress.suite import Parameter

FORMAT = "distviz-stress/1"

State = Literal["pass", "near", "fail", "undecided", "pending", "none"]
"""near: misses the SLO, but few requests suffer. pending: not computed yet. none: the test does not apply to the row.

undecided: the user's setup passes or fails this test depending on a guess, so it counts for no row.
"""
RouteState = Literal["pass", "unclear", "fail"]
"""fail: clearly misses the SLO, and so fails its cell. unclear: no requests, or a share above the SLO that may be random."""


@dataclass(frozen=True, slots=True)
class Value:
    """A number in one measure. It is None if unknown, and the text says why. half: the half-width of its 95 % interval."""

    value: float | None
    text: str
    half: float | None = None


@dataclass(frozen=True, slots=True)
class Line:
    """values[i] belongs to the time (i + 1) × step_s. row: the key of the row whose colour it has, if any."""

    title: str
    values: tuple[float | None, ...]
    row: str = ""


@dataclass(frozen=True, slots=True)
class CellChart:
    """Lines over the time of the run. unit: "share", "1/s" or "". The band from_s to until_s is the fault; it is empty without one."""

    title: str
    unit: str
    step_s: float
    lines: tuple[Line, ...]
    from_s: float = 0.0
    until_s: float = 0.0
    band_title: str = ""


@dataclass(frozen=True, slots=True)
class RouteResult:
    """The requests of one route and method in a cell. route: 0 for the main route. method: empty if unknown or mixed.

    title: such as "POST /api/". late_ms: its own late limit. requests: over all seeds. values: by the key of a measure.
    """

    route: int
    method: str
    title: str
    late_ms: float
    requests: int = 0
    state: RouteState = "unclear"
    values: Mapping[str, Value] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class StressCell:
    """values: by the key of a measure. mark: a word below the value, such as "worse". is_worse: clearly, than the user's setup.

    cause, detail: a title and a few sentences. comparison: the value with its interval, against the user's setup or the healthy system.
    watch: the label of the button that opens one of its runs. routes: the busiest first; empty if all requests have one route and method.
    dropped: only in a Deployment's deploy and scale-in: the failed requests of one such event. Its text replaces that of the share.
    """

    state: State
    values: Mapping[str, Value] = field(default_factory=dict)
    mark: str = ""
    is_worse: bool = False
    cause: str = ""
    detail: str = ""
    comparison: str = ""
    chart: CellChart | None = None
    watch: str = ""
    routes: tuple[RouteResult, ...] = ()
    dropped: float | None = None


@dataclass(frozen=True, slots=True)
class StressRow:
    """key: names it in links and requests. strategy: gives it its colour; empty for a component. note: such as "your setup".

    cells: one for each test. passes: such as "6 of 8"; empty while a cell is pending. is_folded: shown only on request.
    is_offered: False for a strategy that the user's proxy lacks, unless it was asked for.
    """

    key: str
    title: str
    cells: tuple[StressCell, ...]
    note: str = ""
    strategy: str = ""
    is_own: bool = False
    is_recommended: bool = False
    is_folded: bool = False
    passed: int = 0
    passes: str = ""
    is_offered: bool = True


@dataclass(frozen=True, slots=True)
class StressTest:
    """A column. detail: below its title, such as "1 server, 5×". reason: why the suite has it. is_custom: it has the request's actions."""

    key: str
    title: str
    detail: str = ""
    reason: str = ""
    params: tuple[Parameter, ...] = ()
    is_custom: bool = False


@dataclass(frozen=True, slots=True)
class Measure:
    """title: on its switch. heading: above the table. unit: of its values, as in `Column`."""

    key: str
    title: str
    heading: str
    unit: str


@dataclass(frozen=True, slots=True)
class Offer:
    """A button that starts the stress test again. change: replaces these fields of the request."""

    label: str
    change: Mapping[str, JsonValue]


@dataclass(frozen=True, slots=True)
class Slo:
    """text: such as "SLO: 99 % succeed within 400 ms". objective: as in a scenario."""

    text: str
    objective: Mapping[str, JsonValue]
    is_default: bool


@dataclass(frozen=True, slots=True)
class Input:
    """A number that no log shows. key: its field in a request's `traffic`. low, high: the range in which a guess was tested."""

    key: str
    flag: str
    value: float
    low: float
    high: float
    is_guessed: bool
    text: str


@dataclass(frozen=True, slots=True)
class MissingFact:
    """The input on which most of the undecided tests depend. tests: the keys of all undecided ones. text: two sentences."""

    key: str
    flag: str
    tests: tuple[str, ...]
    text: str


@dataclass(frozen=True, slots=True)
class ApplicationInput:
    """A fact of a Deployment that no manifest has. key: its field in a request's `traffic`."""

    key: str
    flag: str
    value: float | str
    is_assumed: bool
    text: str


@dataclass(frozen=True, slots=True)
class Application:
    """text: the sentences on all three facts, with which the caveat ends."""

    inputs: tuple[ApplicationInput, ...]
    text: str


@dataclass(frozen=True, slots=True)
class RolloutVerdict:
    """is_safe: it finishes, and no attempt fails; None if that depends on a guess. dropped: as in its cell. text: the verdict in sentences.

    The other fields are the bounds of a safe rollout. They are empty where a fact was stated or nothing limits it.
    A rollout that only the assumed propagation fails has `propagation_s` too.
    unsafe_sigterm: the other values of `on_sigterm` that drop requests.
    """

    is_safe: bool | None
    dropped: float
    stalls: bool
    text: str
    propagation_s: float | None = None
    startup_s: float | None = None
    unsafe_sigterm: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class StressResult:
    """report: the headline, its assumptions, findings and a table for each measure; None until all tasks are done.

    passed: whether the user's setup passes every test; None without a verdict. caveat: the line below the headline.
    names: for the key of a row, its name as the headline spells it. offer: a better load. more: computes the folded rows.
    rows: in the order in which they are shown. unused_tests: those of the suite that are not selected. basis: below the table.
    legend: the meaning of each state. focus: the keys of the row and test to select first. slo: None until it is known.
    log_lines: what to add to the proxy's configuration if its log lacks durations. Such a result has no tests and no rows.
    inputs: of the busiest pool. missing_fact: None unless a test is undecided. `passed` is then None too, unless another test fails.
    untested: with several pools, sentences on those that have no row. The report has them among its warnings.
    application: None without a Deployment. rollouts: the verdict on each Deployment's, by the key of its row.
    pool: its name, if there is only one and the viewer may see it.
    """

    subject: Literal["strategies", "components", "pools"]
    title: str
    request: Mapping[str, JsonValue]
    measures: tuple[Measure, ...]
    tests: tuple[StressTest, ...]
    rows: tuple[StressRow, ...]
    slo: Slo | None = None
    unused_tests: tuple[StressTest, ...] = ()
    basis: str = ""
    legend: Mapping[str, str] = field(default_factory=dict)
    report: Report | None = None
    passed: bool | None = None
    caveat: str = ""
    names: Mapping[str, str] = field(default_factory=dict)
    offer: Offer | None = None
    more: Offer | None = None
    focus: tuple[str, str] | None = None
    seeds: int = 0
    fault_s: float = 0.0
    log_lines: tuple[str, ...] = ()
    inputs: tuple[Input, ...] = ()
    missing_fact: MissingFact | None = None
    untested: tuple[str, ...] = ()
    application: Application | None = None
    rollouts: Mapping[str, RolloutVerdict] = field(default_factory=dict)
    pool: str = ""

    def document(self, translate: Callable[[str], str] = gettext) -> dict[str, JsonValue]:
        """The result as JSON, by default in the active language."""
        remembering = cache(translate)  # the cells have the same few templates
        return {"format": FORMAT, **cast(dict[str, JsonValue], as_json(self, remembering))}
