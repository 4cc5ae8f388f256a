"""The rows of a run's tables, as a lesson's expressions read them. All times are in ms."""

from typing import Literal, NamedTuple, TypedDict

RequestTime = Literal["sent_ms", "at_balancer_ms", "at_server_ms", "start_ms", "depart_ms", "back_ms", "done_ms"]
REQUEST_TIMES: tuple[RequestTime, ...] = ("sent_ms", "at_balancer_ms", "at_server_ms", "start_ms", "depart_ms", "back_ms", "done_ms")
"""In the order of a request's way from its client to a server and back."""


class Request(TypedDict):
    """A request to a load balancer. A time that it has not reached is None, and so is a duration that depends on that time."""

    number: int  # from 1
    kind: int  # an index into the scenario's `classes`
    source: int
    attempt: int
    balancer: str
    server: str | None  # None if none was chosen
    outcome: str
    response: str | None
    sent_ms: float | None
    at_balancer_ms: float | None
    at_server_ms: float | None
    start_ms: float | None
    depart_ms: float | None
    back_ms: float | None
    done_ms: float | None
    latency_ms: float | None  # sent to done
    queued_ms: float | None  # at the server to start
    service_ms: float | None  # start to depart


class Message(TypedDict):
    """A message between nodes. `src` is empty if it comes from outside the cluster."""

    id: int
    sent_ms: float
    arrive_ms: float
    src: str
    dst: str
    kind: str
    fate: str
    body: dict[str, object]


class BlockedLinks(NamedTuple):
    """All links that are blocked from `at_ms` on, each as [src, dst]."""

    at_ms: float
    links: list[list[str]]
