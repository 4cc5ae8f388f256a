"""What a system declares so that reports can describe its runs. The reports package formats, orders and charts it, and names no system."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import TYPE_CHECKING, Generic, Literal, NamedTuple, Protocol, TypeVar

from simulator.engine.action import Action
from simulator.engine.metrics.timeline import Timeline
from simulator.engine.words import N_

if TYPE_CHECKING:
    from simulator.engine.world import World

Config = TypeVar("Config")
Config_co = TypeVar("Config_co", covariant=True)
Level = Literal["failure", "warning", "undecided", "ok", "note"]
"""The severity of a finding. "ok": what the system achieved. "note": an explanation, which is never the verdict."""
Forms = tuple[str, str]
"""Templates for a count of one and for any other, with the placeholder {count}."""
LOAD_PROBLEMS = ("outage", "failures", "growing", "queue", "overdue")
WHILE_SERVING = ("failures", "growing", "queue", "keeps_up")
"""Values of `Observation.extends_headline` for a system under load. "queue" stands for an overload or a backlog."""
LEADERS = "elected leaders"
"""The key of `Timeline.leaders` in `world.ghost`."""


class Duration(NamedTuple):
    """A value of a Text: a point or a span of simulated time."""

    ns: float


class Share(NamedTuple):
    """A value of a Text: a fraction of 1, shown as a percentage."""

    value: float
    decimals: int = 1


class Text:
    """A template, marked with N_, and the values of its placeholders. A report translates it and formats the numbers."""

    def __init__(self, template: str, **values: float | str | Duration | Share | Text) -> None:
        self.template, self.values = template, values


def plural(count: float, forms: Forms, **values: float | str | Duration | Share | Text) -> Text:
    """The form for `count`."""
    return Text(forms[count != 1], count=count, **values)


class Count(NamedTuple):
    """A metric that should stay at 0. forms: noun phrases, such as "{count} lost writes". gauge: its course over time."""

    metric: str
    severity: Level
    forms: Forms
    gauge: str = ""


class State(NamedTuple):
    """A gauge that should be 0. severity: if it is not at the end. Otherwise it has the severity `passed`.

    only_at_end: it is then not reported at all. detail: a sentence that explains the count.
    """

    gauge: str
    severity: Level
    forms: Forms
    only_at_end: bool = False
    detail: str = ""
    passed: Level = "warning"


@dataclass(frozen=True, slots=True)
class Observation:
    """A finding that a system derives itself.

    claim: a clause of at most 16 words, without a capital or a full stop. details: sentences.
    label: a noun phrase that completes "The lane has …". amount: how bad it is, against the same kind in another lane.
    metric, gauge: what to chart; by default the successful operations. lasts: it had not ended when the run did.
    window: (from_ns, until_ns) that it is about. at_ns: the moment that shows it.
    extends_headline: if another finding leads, the first such claim follows it in the headline, where both fit into 20 words.
        A tuple limits that to findings of these kinds, or counts of these metrics, whose window overlaps this one's.
    """

    kind: str
    severity: Level
    claim: Text
    details: Sequence[Text] = ()
    label: Text | None = None
    amount: float = 1
    lasts: bool = False
    metric: str = ""
    gauge: str = ""
    evidence: Mapping[str, float | str | None] = field(default_factory=dict)
    window: tuple[int, int] | None = None
    at_ns: int | None = None
    extends_headline: bool | tuple[str, ...] = False


class Totals(NamedTuple):
    """The outcomes of the clients' requests or operations; attacks and consumers' polls do not count. rejected: see Timeline."""

    ok: int
    failed: int
    pending: int
    unknown: int = 0
    rejected: int = 0

    @property
    def sent(self) -> int:
        """All of them."""
        return sum(self)


class FinishedRun(Protocol[Config_co]):
    """What is stored of a run. An earlier version of the system may have computed it, so any metric or gauge may be missing."""

    @property
    def options(self) -> Config_co:
        """The system's config."""

    @property
    def end_ns(self) -> int:
        """The end of what was simulated."""

    @property
    def window_ns(self) -> int:
        """The time between two readings of a gauge."""

    @property
    def totals(self) -> Totals:
        """The outcomes of the clients' operations."""

    @property
    def actions(self) -> Sequence[Action]:
        """The actions that were performed, in order of time."""

    @property
    def raw(self) -> Mapping[str, object]:
        """The summary."""

    @property
    def timeline(self) -> Timeline | None:
        """None if an earlier release stored the run."""

    @property
    def stopped_nodes(self) -> Mapping[str, int]:
        """The nodes that are down or paused at the end, and since when."""

    @property
    def origin(self) -> Origin:
        """Where the scenario came from."""

    def metric(self, key: str) -> float | None:
        """A numeric metric; None if it is unknown."""

    def gauge(self, name: str) -> Sequence[tuple[int, float]]:
        """(time, value) of each known reading. Empty if the gauge was never above 0."""


class Origin(NamedTuple):
    """has_example_traffic: the importer invented the load. is_calibrated: against traces. has_examined_limits: their import did."""

    has_example_traffic: bool = False
    is_calibrated: bool = False
    has_examined_limits: bool = False


class Noun(NamedTuple):
    """What clients send: alone, and with a count."""

    singular: str
    forms: Forms


class Episode(NamedTuple):
    """Consecutive readings of a gauge around its highest one."""

    first_ns: int
    last_ns: int
    peak_ns: int
    peak: float


OPERATION = Noun(N_("operation"), (N_("{count} operation"), N_("{count} operations")))


@dataclass(frozen=True, slots=True)
class Findings(Generic[Config]):
    """The value of `System.findings`. Within a severity, a report lists the counts, then the observations, then the states.

    observe:    the run's own findings, most telling first. The first that is "ok" says what the system achieved.
    gauges:     name -> function of the world: read like `System.gauges`, but only for `observe`.
    noun:       what the clients of a protocol send.
    operations: "long": one may take far longer than the others, so waiting is no sign of trouble.
                "incidental": `observe` decides whether the system did its job, and failed operations are only a note.
    has_clients: False if the system starts its operations itself.
    conditions: noun phrases for what the options expose the whole run to, such as "a slow server".
    warnings:   sentences that give a reason to distrust the result.
    unchecked:  unchecked(config, metrics by key) -> the keys of the invariants that this config does not guarantee.
    has_unknown_limits: whether an imported config lacks limits that the real system has. An experiment's headline is then marked.
    """

    counts: tuple[Count, ...] = ()
    states: tuple[State, ...] = ()
    observe: Callable[[FinishedRun[Config]], Iterable[Observation]] | None = None
    gauges: Mapping[str, Callable[[World[Config]], float | None]] = field(default_factory=dict)
    noun: Noun = OPERATION
    operations: Literal["short", "long", "incidental"] = "short"
    has_clients: bool = True
    conditions: Callable[[FinishedRun[Config]], Iterable[Text]] | None = None
    warnings: Callable[[FinishedRun[Config]], Iterable[Text]] | None = None
    unchecked: Callable[[Config, Mapping[str, object]], set[str]] | None = None
    has_unknown_limits: Callable[[Config, Origin], bool] = lambda _config, _origin: False


def record_leader(world: World[object], node: str) -> None:
    """Add to `Timeline.leaders` that `node` has just become the leader."""
    world.ghost.setdefault(LEADERS, []).append((world.now_ns, node))


def list_rises(readings: Sequence[tuple[int, float]]) -> list[int]:
    """The times of the readings that are higher than the one before; the first is compared with 0."""
    return [at_ns for (_before_ns, before), (at_ns, value) in pairwise([(0, 0.0), *readings]) if value > before]


def find_episode(readings: Sequence[tuple[int, float]], least: float) -> Episode | None:
    """The consecutive readings of at least `least` around the highest one; None if no reading is that high."""
    peak = max(range(len(readings)), key=lambda index: readings[index][1], default=None)
    if peak is None or readings[peak][1] < least:
        return None
    first = last = peak
    while first and readings[first - 1][1] >= least:
        first -= 1
    while last + 1 < len(readings) and readings[last + 1][1] >= least:
        last += 1
    return Episode(readings[first][0], readings[last][0], *readings[peak])
