"""The types of an experiment's plan, stored records and results. All are JSON, and their keys are part of the released formats."""

from typing import Literal, NotRequired, TypedDict

from pydantic import JsonValue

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
    """A validated experiment request, as plan.planned returns it."""

    kind: Literal["grid", "sizing"]
    axes: list[Axis]
    seeds: int
    first_seed: int
    warm_up_s: float | None
    sizing: SizingTarget | None


class OptionChoice(TypedDict):
    """One value of an enumeration, or one alternative of a union."""

    value: JsonValue
    label: str


class AxisOption(TypedDict):
    """An option that can be an axis, as axes.options lists it."""

    path: str
    title: str
    unit: str
    value: JsonValue
    input: Literal["options", "choice", "number", "whole", "switch"]
    choices: list[OptionChoice] | None
    minimum: float | None
    maximum: float | None
    load: bool
    nullable: bool


# Statistics


class Estimate(TypedDict):
    """A mean over `count` seeds. `half` is the half-width of its 95 % interval, None for a single seed."""

    mean: float
    half: float | None
    count: int


class PairedDifference(TypedDict):
    """The mean of b minus a on the same seeds, with the half-width of its 95 % interval.

    significant: at the 5 % level, with Holm correction over the pairs of one line and metric. lower: the significantly lower side.
    """

    difference: float
    half: float
    count: int
    p: float
    significant: bool
    lower: Literal["a", "b"] | None


class WorstSeed(TypedDict):
    """The worst seed of a cell, and the time to open its run at."""

    seed: int
    at_ns: int | None


# Latency experiments: the fields that typed code reads. cell.py and findings.py describe all of them.

LatencyMetric = Literal["p99_ms", "mean_ms"]


class LatencyFacts(TypedDict):
    """The statistics of a cell. Older versions stored none of the optional fields."""

    done: int
    unstable: int
    stable: bool | None
    stability: dict[str, JsonValue] | None
    requests: int
    extras: dict[str, Estimate | None]
    worst: WorstSeed | None
    latency_ms: dict[str, Estimate] | None
    failure_share: Estimate | None
    outcomes: dict[str, float]
    answered: NotRequired[int]
    unanswered: NotRequired[int]
    asked: NotRequired[int]
    within: NotRequired[Estimate | None]
    messages: NotRequired[dict[str, list[int]]]
    users: NotRequired[list[int]]


class LatencyCell(TypedDict):
    """A cell without its records."""

    facts: LatencyFacts


class LatencyPair(TypedDict):
    """The differences between the values with indices `a` and `b` on the compared axis."""

    a: int
    b: int
    p99_ms: PairedDifference | None
    mean_ms: PairedDifference | None


class LatencyPoint(TypedDict):
    """The compared values at one point. served: those that serve the load. bests: the one significantly below all others, if any."""

    at: Position
    cells: list[int]
    served: list[int]
    bests: dict[LatencyMetric, int | None]
    pairs: list[LatencyPair]


class LoadLimit(TypedDict):
    """The highest load that is served, and that meets the SLO if there is one. "open": it is the highest load that was tested."""

    at: Position
    axis: int
    largest_served: float | None
    served_open: bool
    largest_met: NotRequired[float | None]
    met_open: NotRequired[bool]


class LatencyAnswer(TypedDict):
    """The result of a grid. compared: the axis whose values are compared. served: the number of cells that serve their load."""

    compared: int | None
    points: list[LatencyPoint]
    loads: list[LoadLimit]
    served: int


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


class MetricFacts(TypedDict):
    """The statistics of a cell. done: its seeds so far. broken: those with a violation. breaches: their number by invariant."""

    done: int
    metrics: list[MetricEstimate]
    broken: int
    breaches: dict[str, int]
    worst: WorstSeed | None


class MetricCell(TypedDict):
    """A cell with its records."""

    facts: MetricFacts
    records: list[MetricRecord]


class MetricPair(TypedDict):
    """The differences, by metric key, between the values with indices `a` and `b` on the compared axis."""

    a: int
    b: int
    metrics: dict[str, PairedDifference | None]


Rank = dict[Literal["best", "behind", "undecided", "lacking"], list[int]]
"""The indices of the compared values in four groups, best mean first (highest first if neither direction is better).

behind: significantly worse than another value. best: ranked above the first of those. undecided: the other ranked values, whose
variance is too high. lacking: not ranked, because a seed has no value.
"""


class MetricPoint(TypedDict):
    """The compared values at one point of the other axes, with their cell numbers and their ranking by metric key."""

    at: Position
    cells: list[int]
    ranks: dict[str, Rank]
    pairs: list[MetricPair]


class MetricAnswer(TypedDict):
    """The result of a grid. compared: the axis whose values are compared. measures: metric keys. broken: seeds with a violation."""

    compared: int | None
    measures: list[str]
    points: list[MetricPoint]
    broken: int
