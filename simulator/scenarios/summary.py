"""The types of a run's summary, as `play.finish` returns it. It is stored as JSON, and its keys are part of the released formats."""

from collections.abc import Mapping
from typing import NotRequired, TypedDict

Values = dict[str, object]
"""The values of a sentence's placeholders."""
Latencies = Mapping[str, float | None]
"""In ms, by a name such as "mean" or "p99". None if no request succeeded, or if the run is unstable."""


class Step(TypedDict):
    """An action of a fault schedule."""

    at_ns: int
    kind: str
    target: str
    params: dict[str, float | str]


class Violation(TypedDict):
    """A row of `breaches`."""

    property: str
    at_ns: int
    template: str
    values: Values
    event: NotRequired[int]  # the number of the event at which it was detected


class Metric(TypedDict):
    """A figure that a system declares."""

    key: str
    title: str
    value: float | str | None
    unit: str


class Slo(TypedDict):
    """The SLO with its outcome. spent: the error budgets over time."""

    met: bool
    template: str
    values: Values
    late_budget: float | None
    failure_budget: float | None
    spent: dict[str, list[float]]


class Bottleneck(TypedDict):
    """The component that limits an architecture, and the one at which requests queue for it."""

    component: str
    resource: str
    saturated: bool
    utilisation: float
    queued_at: str | None
    since_ns: NotRequired[int]  # from when the share of refused calls is measured
    target: NotRequired[str | None]  # of the link, if it is a connection pool of `component`


class FailureOrigin(TypedDict):
    """A component of an architecture at which requests failed, and why."""

    component: str
    reason: str


class Messages(TypedDict):
    """The messages of an architecture's queue."""

    name: str
    accepted: int
    dead_letters: int
    lost: int
    pending: int


class Server(TypedDict):
    """A server behind a load balancer. sent: every attempt."""

    sent: int


class RequestClass(TypedDict):
    """The requests of one class of a load balancer's traffic."""

    name: str
    sent: int
    failed: int
    latency_ms: Latencies


class Component(TypedDict):
    """A component of an architecture."""

    name: str
    kind: str
    cost: float  # for the measured part of the run, not per hour


class ConnectionPool(TypedDict):
    """The connection pools of one link of an architecture, for all instances of its source together."""

    source: str
    target: str
    size: int  # of each instance's pool
    open: int  # at the end of the run
    utilisation: float
    mean_queued: float
    waits: int  # attempts that did not get a connection at once
    timeouts: int  # attempts that got none


class GuessValues(TypedDict, total=False):
    """What a verdict rests on: `guesses`, an unknown `limit` with its lower `bound`, or both. Each is a text or a stored sentence."""

    guesses: Values | str
    limit: Values | str
    bound: Values | str


class RunSummary(TypedDict, total=False):
    """The fields that typed code reads. Each kernel has only some of them, and earlier releases stored fewer."""

    # Every run
    events: int
    digest: str
    engine_version: str
    metrics: list[Metric]

    # A protocol or an architecture
    breaches: list[Violation]  # the first violation of each invariant, earliest first
    promises: list[str]  # the keys of the invariants that applied
    reached: dict[str, int | None]  # by coverage check: the time in ns, or None if it was not reached
    operations: dict[str, int]  # by outcome: "ok", "fail", "info" or "open"
    users: dict[str, int]  # the operations without attack traffic

    # A system under load, after its warm-up
    span_s: float
    sent: int
    ok: int
    failed: int
    in_system: int
    outcomes: dict[str, int]
    overdue: int
    latency_ms: dict[str, float | None]
    stable: bool
    stability_template: str
    stability_values: dict[str, str]
    served: bool  # stable, and within the error limit
    service_template: str
    service_values: dict[str, str]
    objective: Slo | None

    # A load balancer
    servers: list[Server]
    classes: list[RequestClass]

    # An architecture
    parts: list[Component]
    connection_pools: list[ConnectionPool]
    queues: list[Messages]
    bottleneck_details: Bottleneck | None
    failure_origins: list[FailureOrigin]
    guess_note: str  # only if a verdict rests on guessed values or unknown limits
    guess_note_values: GuessValues
