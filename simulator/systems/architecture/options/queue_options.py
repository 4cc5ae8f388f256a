"""The options of a message queue."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.load.options import DeterministicService
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.assumptions import Assumed, assumed_option
from simulator.systems.architecture.options.common_options import guessed_option, name_option, price_option
from simulator.systems.architecture.options.empirical import Time
from simulator.systems.architecture.options.function_options import LAMBDA
from simulator.systems.architecture.options.route_options import Route, routes_option

ASYNCHRONOUS = f"{LAMBDA}, asynchronous invocation"


class QueuePart(Option, title=N_("Queue")):
    __doc__ = N_(
        "A message queue: acknowledges messages immediately and delivers them to a consumer, with retries. It has one endpoint: “put”."
    )

    kind: Literal["queue"] = "queue"
    name: str = name_option("queue")
    target: str = quantity("", N_("Consumer"), max_length=40)
    routes: list[Route] = routes_option()
    endpoint: str = quantity("", N_("Endpoint"), max_length=80, about=N_("Empty: the first endpoint."))
    work: Time = quantity(DeterministicService(mean_ms=0.1), N_("CPU time per message"))
    at_once: int = quantity(10, N_("Concurrent deliveries"), when="!events", ge=1, le=100_000)
    tries: int = quantity(
        5, N_("Max attempts"), ge=1, le=1_000_000, about=N_("After this many attempts, a message is dead-lettered."), when="!events"
    )
    events: bool = quantity(
        False,
        N_("AWS Lambda async invocation"),
        only_set=True,
        source=ASYNCHRONOUS,
        about=N_(
            "Delivers every message immediately. "
            "A failed invocation is retried after one minute and, if it fails again, two minutes later. "
            "A throttled invocation is retried with a backoff that grows from 1 s to 5 minutes. "
            "The max attempts and timeout settings of the queue and its link are ignored."
        ),
    )
    error_tries: int | None = quantity(
        None,
        N_("Max attempts on error"),
        when="events",
        ge=1,
        le=100,
        only_set=True,
        source=ASYNCHRONOUS,
        about=N_("AWS Lambda async invocation only. Empty: 3."),
    )
    error_pause_s: float | None = quantity(
        None,
        N_("Retry delay on error"),
        "s",
        when="events",
        ge=0.001,
        le=86_400,
        only_set=True,
        source=ASYNCHRONOUS,
        about=N_("AWS Lambda async invocation only. The delay doubles after the second error. Empty: 60 s."),
    )
    age_s: float | None = quantity(
        None,
        N_("Maximum event age"),
        "s",
        when="events",
        ge=0.001,
        le=7_776_000,
        only_set=True,
        source=ASYNCHRONOUS,
        about=N_("AWS Lambda async invocation only. Older messages are dead-lettered. Empty: 6 hours."),
    )
    twice_share: float | None = quantity(
        None,
        N_("Duplicate delivery rate"),
        ge=0,
        le=1,
        only_set=True,
        about=N_("Fraction of messages that are delivered again after being processed. Empty: none."),
    )
    zone: int = quantity(1, N_("Zone"), when="/zones.count>1", ge=1, le=16)
    price: float = price_option()
    guessed: list[str] = guessed_option()
    assumed: Assumed = assumed_option()
