"""The JSON shapes of a run's results. The keys are released: REST responses and exports contain them."""

from collections.abc import Mapping
from typing import Literal, NotRequired, TypedDict, cast


class Metric(TypedDict):
    """A number beyond those that every system reports. value: None if it is undefined."""

    key: str
    title: str
    value: float | None
    unit: str


def metric(key: str, title: str, value: float | None, unit: str = "") -> Metric:
    """A Metric from positional arguments."""
    return Metric(key=key, title=title, value=value, unit=unit)


Percentiles = dict[str, float | None]
"""The mean and each of PERCENTILES for successful requests, in ms; None if there was none."""

Latency = Percentiles
"""The same with "max" and "count", the number of requests."""


class RequestSummary(TypedDict):
    """The finished requests of one type."""

    name: str
    ok: int
    failed: int
    latency_ms: Latency


class ComponentSummary(TypedDict):
    """One component. The times are its part of the mean critical path of successful requests; None if there was none."""

    name: str
    kind: str
    instances: int
    utilisation: float
    answered: int
    failed: int
    longest_queue: int
    share: float | None  # of the total critical path
    waited_ms: float | None
    worked_ms: float | None
    travelled_ms: float | None
    in_vain_ms: float | None  # wasted on failed attempts and backoff
    cost: float


class QueueSummary(TypedDict):
    """The messages of one queue."""

    name: str
    accepted: int
    processed: int
    dead_letters: int
    lost: int
    pending: int


class PoolSummary(TypedDict):
    """The connection pools of one link, for all instances of its source together."""

    source: str
    target: str
    size: int  # of each instance's pool
    wanted: int  # the sum for the running instances
    open: int  # at the end; fewer if the pools are lazy, or the database refused some
    utilisation: float
    mean_in_use: float
    mean_queued: float
    mean_wait_ms: float | None  # None without attempts
    acquired: int
    waits: int  # attempts that did not get a connection at once
    timeouts: int  # attempts that got none


class PoolsReport(TypedDict, total=False):
    """Present only if a link has a connection pool."""

    connection_pools: list[PoolSummary]


class BottleneckDetails(TypedDict):
    """A bottleneck.Bottleneck with the names of its components."""

    component: str | None
    resource: str
    utilisation: float
    saturated: bool
    queued_at: str | None
    queued: int
    refused_at: str | None
    refused_share: float
    failing_at: str | None
    failing_share: float
    since_ns: NotRequired[int]  # from when `refused_share` is measured, if not from the start
    target: NotRequired[str | None]  # in a diagram with connection pools: of the link whose pool it is


class BottleneckReport(TypedDict):
    """The bottleneck; None if nothing is in use. Each sentence of a summary comes with its template and values, for translation."""

    bottleneck: str | None
    bottleneck_details: BottleneckDetails | None
    bottleneck_sentence: str | None
    bottleneck_sentence_template: NotRequired[str]
    bottleneck_sentence_values: NotRequired[dict[str, str]]


class FailureOrigin(TypedDict):
    """The failures that arose at one component for one reason."""

    component: str
    reason: str
    count: int


class FailureReport(TypedDict):
    """The origins of failures, largest first, and a sentence about the largest if the bottleneck does not explain it."""

    failure_origins: list[FailureOrigin]
    failures: NotRequired[str]
    failures_template: NotRequired[str]
    failures_values: NotRequired[dict[str, str]]


class UnusedLinkReport(TypedDict, total=False):
    """A sentence about a link that has no effect, if there is one."""

    unused_link: str
    unused_link_template: str
    unused_link_values: dict[str, str]


NotedVerdict = Literal["stability", "service", "objective", "bottleneck_sentence"]
"""The keys of Verdicts whose sentence may end with a note about guesses."""


class Verdicts(BottleneckReport, FailureReport, UnusedLinkReport):
    """Whether the load is stable, is served and meets its SLO, and why not."""

    stable: bool
    stability: str
    stability_template: str
    stability_values: dict[str, str]
    served: bool
    service: str
    service_template: str
    service_values: dict[str, str]
    overdue: int  # open requests that count as unanswered
    objective: dict[str, object] | None  # judges.objective.report
    guess_note: NotRequired[str]  # the guessed values that the verdicts in `guess_note_on` rest on; it ends each of their sentences
    guess_note_template: NotRequired[str]
    guess_note_values: NotRequired[dict[str, object]]
    guess_note_on: NotRequired[list[NotedVerdict]]


class ViolationReport(TypedDict):
    """The first violation of an invariant."""

    at_ns: int
    property: str  # the invariant's key
    template: str
    values: dict[str, int | str]
    node: str
    event: int


class UserRequests(TypedDict):
    """The finished requests of the clients that are not malicious, and their p99 in ms."""

    ok: int
    fail: int
    p99: float | None


class UsersReport(TypedDict, total=False):
    """Present only if there are malicious clients."""

    users: UserRequests


class Summary(UsersReport, PoolsReport, Verdicts):
    """The results of a run. Requests count if they were sent after the warm-up."""

    events: int
    messages: dict[str, int]  # calls and responses, by fate
    operations: dict[str, int]  # requests: ok, fail, info, open
    latency_ms: Latency
    throughput_per_s: float
    requests: list[RequestSummary]
    outcomes: dict[str, int]  # failed requests, by Outcome
    parts: list[ComponentSummary]
    slowest: str | None  # the component with the largest share of the critical path
    busiest: str | None
    queues: list[QueueSummary]
    breaches: list[ViolationReport]
    reached: dict[str, int]  # coverage checks, of which architectures have none
    promises: list[str]  # the keys of the invariants that apply
    metrics: list[Metric]
    span_s: float  # the time after the warm-up
    engine_version: str
    digest: str | None


def read_summary(stored: Mapping[str, object]) -> Summary:
    """The summary of a stored run. That of an earlier release lacks the keys that were added since."""
    return cast(Summary, stored)


class SpanRequests(TypedDict):
    """The requests of one type that finished in a part of a run."""

    name: str
    ok: int
    fail: int
    latency_ms: Percentiles


class SpanSummary(TypedDict):
    """The results of a part of a run, with the keys of Summary."""

    breaches: list[ViolationReport]
    stable: bool
    latency_ms: Percentiles
    messages: dict[str, int]
    operations: dict[str, int]
    metrics: list[Metric]
    requests: list[SpanRequests]
