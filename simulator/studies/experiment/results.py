"""The types of an experiment's plan, stored records and results. All are JSON, and their keys are part of the released formats."""

from typing import Annotated, Literal, NotRequired, TypedDict, final

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.reports.replayed_log import LogFacts

Position = list[int | None]
"""An index into the values of each axis; None on the axis that varies."""

# Plans


class Axis(TypedDict):
    """A config option, by dotted path, and the values to test."""

    path: str
    values: list[JsonValue]


class SizingTarget(TypedDict):
    """The search range and the SLO of a sizing. Older versions stored no `failure_share`."""

    servers: str
    low: int
    high: int
    percentile: float
    below_ms: float
    failure_share: NotRequired[float | None]
    lost: int
    largest: NotRequired[bool]


class Plan(TypedDict):
    """A validated experiment request, as plan.planned returns it. late_ms, log: see preparation.py. Older versions stored neither."""

    kind: Literal["grid", "sizing"]
    axes: list[Axis]
    seeds: int
    first_seed: int
    warm_up_s: float | None
    sizing: SizingTarget | None
    late_ms: NotRequired[float]
    log: NotRequired[LogFacts]


class AxisValue(TypedDict):
    """A value and its label."""

    value: JsonValue
    label: str
    setting: NotRequired[
        Annotated[
            str, N_("The value's label, with the option's name added where needed. Only for parameter sweeps over a system's own metrics.")
        ]
    ]
    current: NotRequired[Annotated[bool, N_("Marks the strategy of the proxy configuration and the scenario's load.")]]


class AxisOption(TypedDict):
    """A config option that can be used as an axis."""

    path: str
    title: str
    unit: str
    value: Annotated[JsonValue, N_("The value in the scenario.")]
    input: Literal["number", "whole", "choice", "switch", "options"]
    choices: list[AxisValue] | None
    minimum: float | None
    maximum: float | None
    load: Annotated[bool, N_("Whether this option sets the load.")]
    nullable: bool


class LabelledAxis(TypedDict):
    """An axis. `load`: whether it varies the load."""

    path: str
    title: str
    unit: str
    load: bool
    values: list[AxisValue]


# Statistics


class Estimate(TypedDict):
    """A mean over `count` seeds. `half` is the half-width of its 95 % interval, None for a single seed."""

    mean: float
    half: float | None
    count: int


class PairedDifference(TypedDict):
    """The mean of b minus a on the same seeds, with the half-width of its 95 % interval.

    significant: at the 5 % level, with Holm correction over the pairs of one line and metric. lower: the significantly lower side.
    mean_a: the mean of a's values on these seeds. For a percentile it differs from the cell's, which is pooled over all seeds.
    """

    difference: float
    half: float
    count: int
    p: float
    significant: bool
    lower: Literal["a", "b"] | None
    mean_a: float


class WorstSeed(TypedDict):
    """The worst seed of a cell, and the time to open its run at: that of an invariant violation, if there is one."""

    seed: int
    at_ns: int | None


# Latency experiments


class LatencyRecord(TypedDict):
    """The result of one seed, as far as typed code reads it; see replication.py."""

    seed: int
    stable: bool
    failed: int
    within: NotRequired[float]  # the share of requests that succeeded in time; only with an SLO or in a sizing


@final
class LatencyFacts(TypedDict):
    """The statistics of a cell, as far as typed code reads them; see cell.py. The optional fields may be missing in stored ones."""

    done: int
    unstable: int
    stable: bool | None
    stability: dict[str, JsonValue] | None
    requests: int
    extras: dict[str, Estimate | None]
    worst: WorstSeed | None
    latency_ms: dict[str, Estimate] | None
    failure_share: Estimate | None
    throughput_per_s: NotRequired[Estimate | None]
    goodput_per_s: NotRequired[Estimate | None]
    offered_per_s: NotRequired[Estimate | None]
    utilisation: NotRequired[Estimate | None]
    server_hours: NotRequired[Estimate | None]
    outcomes: dict[str, float]
    answered: NotRequired[int]
    unanswered: NotRequired[int]
    asked: NotRequired[int]
    within: NotRequired[Estimate | None]
    failed_or_late: NotRequired[Estimate]
    messages: NotRequired[dict[str, list[int]]]
    users: NotRequired[list[int]]
    broken: NotRequired[int]
    breaches: NotRequired[dict[str, int]]


@final
class LatencyPair(TypedDict):
    """The differences between the values with indices `a` and `b` on the compared axis. stable: which of the two are.

    extras: those in the cells' `extras` that are client measures of the system, such as the cost.
    """

    a: int
    b: int
    mean_ms: PairedDifference | None
    p99_ms: PairedDifference | None
    failure_share: PairedDifference | None
    failed_or_late: NotRequired[PairedDifference | None]
    extras: NotRequired[dict[str, PairedDifference | None]]
    stable: Literal["both", "a", "b", "neither"]


@final
class LatencyPoint(TypedDict):
    """The compared values at one point of the other axes. served: those that are stable and within the error limit.

    bests: by latency metric, the one of them that is significantly below all others, if any. best: that of the mean.
    """

    at: Position
    cells: list[int]
    served: list[int]
    best: int | None
    bests: dict[str, int | None]
    pairs: list[LatencyPair]


class LoadLimit(TypedDict):
    """The highest load that is stable, that is also within the error limit (served), and that meets the SLO if there is one.

    knee: the served load with the highest power, the ratio of throughput to mean latency. open: the limit may be above the tested loads.
    """

    at: Position
    axis: int
    largest_stable: float | None
    open: bool
    largest_served: float | None
    served_open: bool
    largest_met: NotRequired[float | None]
    met_open: NotRequired[bool]
    knee: float | None
    knee_open: bool
    power: list[float | None]


@final
class LatencyAnswer(TypedDict):
    """The result of a grid. compared: the axis whose values are compared. served: the number of cells that serve their load.

    measures: the keys of the differences in each pair. baselines: the indices of the compared values that are ideal baselines.
    """

    compared: int | None
    measures: list[str]
    baselines: NotRequired[list[int]]
    points: list[LatencyPoint]
    loads: list[LoadLimit]
    served: int


# Sizings


class PoolSize(TypedDict):
    """The sized group, counted from 1, and the active servers of all groups: with the tested count, and in the scenario."""

    group: int
    total: int
    today: int


class Probe(TypedDict):
    """A server count or load that was tested. holds: None until it is known. undecided: it does not hold for lack of evidence.

    share: of the requests that succeeded in time. percentile_ms: the latency at the target percentile, with failures as infinitely slow.
    """

    servers: int
    holds: bool | None
    undecided: bool
    cell: int
    share: Estimate | None
    percentile_ms: float | None


class Size(TypedDict):
    """The fewest servers, or the highest load, at one point of the axes. over: whether the search has ended. said: as a sentence.

    baseline: it is that of an ideal baseline, which never is the answer.
    """

    at: list[int]
    servers: int | None
    pool: NotRequired[PoolSize]
    cost_per_h: NotRequired[float]
    baseline: NotRequired[bool]
    over: bool
    said: str
    probes: list[Probe]


@final
class SizingAnswer(TypedDict):
    """The result of a sizing so far: one Size for each combination of the axes' values. Only its JSON for REST has their `said`."""

    sizes: list[Size]


# Metric experiments


class Metric(TypedDict):
    """A metric of a system. better: 1 if higher is better, -1 if lower is, 0 if neither."""

    key: str
    title: str
    unit: str
    better: int


class MetricValue(Metric):
    """A metric with its value in one seed."""

    value: float | None


class MetricEstimate(Metric):
    """A metric with its estimate over the seeds that have a value."""

    estimate: Estimate | None


class MetricRecord(TypedDict):
    """The result of one seed. breaches: the keys of the violated invariants. worst_ns: the time of the first violation."""

    seed: int
    events: int
    metrics: list[MetricValue]
    breaches: list[str]
    worst_ns: int | None


@final
class MetricFacts(TypedDict):
    """The statistics of a cell. done: its seeds so far. broken: those with a violation. breaches: their number by invariant."""

    done: int
    metrics: list[MetricEstimate]
    broken: int
    breaches: dict[str, int]
    worst: WorstSeed | None


@final
class MetricPair(TypedDict):
    """The differences, by metric key, between the values with indices `a` and `b` on the compared axis."""

    a: int
    b: int
    metrics: dict[str, PairedDifference | None]


class Rank(TypedDict):
    """The indices of the compared values in four groups, best mean first (highest first if neither direction is better).

    behind: significantly worse than another value. best: ranked above the first of those. undecided: the other ranked values, whose
    variance is too high. lacking: not ranked, because a seed has no value.
    """

    best: list[int]
    behind: list[int]
    undecided: list[int]
    lacking: list[int]


@final
class MetricPoint(TypedDict):
    """The compared values at one point of the other axes, with their cell numbers and their ranking by metric key."""

    at: Position
    cells: list[int]
    ranks: dict[str, Rank]
    pairs: list[MetricPair]


@final
class MetricAnswer(TypedDict):
    """The result of a grid. compared: the axis whose values are compared. measures: metric keys. broken: seeds with a violation."""

    compared: int | None
    measures: list[str]
    points: list[MetricPoint]
    broken: int


CellFacts = LatencyFacts | MetricFacts
ExperimentAnswer = LatencyAnswer | MetricAnswer | SizingAnswer
"""The members of these unions are final, so that a test for a key tells them apart. See readings.py."""
