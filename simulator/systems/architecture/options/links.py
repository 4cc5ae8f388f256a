"""The options of a diagram's links. Field and class names are released: the JSON Schema contains them."""

from simulator.engine.words import N_
from simulator.parts.load.options import Delay, NoDelay
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.policies import CircuitBreaker
from simulator.systems.architecture.options.traced_limits import inferred_option, lower_bound_option, processes_option

GRPC = "gRPC, proposal A6"
RETRIED = "tries>1 | /parts.*.kind=queue"
"""When a link may retry: a queue redelivers with the backoff of its link."""
POOLING_KINDS = ("service", "gateway", "balancer", "cache")
"""The callers that can have a connection pool: their instances are processes that serve many calls."""


class Link(Option, title=N_("Link")):
    __doc__ = N_("Settings for calls from one component to another. Calls without an explicit link use the defaults.")

    source: str = quantity("", N_("From"), max_length=40)
    target: str = quantity("", N_("To"), max_length=40)
    delay: Delay = quantity(NoDelay(), N_("Delay"), about=N_("Applies in each direction."))
    timeout_ms: float | None = quantity(1000.0, N_("Timeout"), "ms", ge=0.001, le=86_400_000, about=N_("Per attempt. Empty: no timeout."))
    tries: int = quantity(1, N_("Max attempts"), ge=1, le=100, about=N_("Includes the first attempt. gRPC allows at most 5."))
    total_timeout_ms: float | None = quantity(
        None,
        N_("Overall timeout"),
        "ms",
        ge=0.001,
        le=86_400_000,
        only_set=True,
        source="Envoy, route timeout",
        about=N_("For all attempts of a call and the backoffs between them, from when the first is sent. Empty: none."),
    )
    backoff_ms: float = quantity(
        100.0,
        N_("Backoff"),
        "ms",
        when=RETRIED,
        ge=0,
        le=3_600_000,
        source=f"{GRPC}, initialBackoff",
        about=N_("The delay before the first retry is uniformly distributed between 0 and this value (full jitter)."),
    )
    grpc_jitter: bool = quantity(
        False,
        N_("gRPC-style jitter"),
        when=RETRIED,
        only_set=True,
        source=GRPC,
        about=N_("Each delay is 0.8 to 1.2 times the backoff. Off: full jitter, between 0 and the backoff."),
    )
    backoff_most_ms: float = quantity(1000.0, N_("Max backoff"), "ms", when=RETRIED, ge=0, le=3_600_000, source=GRPC)
    multiplier: float = quantity(
        2.0, N_("Multiplier"), when=RETRIED, ge=1, le=100, source=GRPC, about=N_("Factor by which the backoff grows with each retry.")
    )
    budget: int = quantity(
        0,
        N_("Retry budget (tokens)"),
        when=RETRIED,
        ge=0,
        le=1000,
        source=f"{GRPC}, maxTokens",
        about=N_("Each failure costs one token. Retries are allowed only while more than half of the tokens remain. 0: no retry budget."),
    )
    ratio: float = quantity(0.1, N_("Tokens per success"), when="budget", ge=0, le=1000, source=f"{GRPC}, tokenRatio")
    circuit_breaker: CircuitBreaker | None = quantity(None, N_("Circuit breaker"), only_set=True, about=N_("Empty: none."))
    slow_start_s: float | None = quantity(
        None,
        N_("Slow start"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        source="Envoy, slow_start_window",
        about=N_("A new or returning instance gets 10 % of its calls at first, rising linearly to all over this time. Empty: off."),
    )
    pool_size: int | None = quantity(
        None,
        N_("Connection pool size"),
        ge=1,
        le=100_000,
        only_set=True,
        about=N_("For each instance of the caller. An attempt holds a connection, and queues while none is idle. Empty: no pool."),
    )
    pool_timeout_ms: float | None = quantity(
        30_000.0,
        N_("Acquisition timeout"),
        "ms",
        when="pool_size",
        ge=0.001,
        le=86_400_000,
        omit_default=True,
        source="HikariCP, connectionTimeout",
        about=N_("An attempt fails if it gets no connection within this time. Its own timeout starts afterwards. Empty: no timeout."),
    )
    pool_lazy: bool = quantity(
        False,
        N_("Open connections on demand"),
        when="pool_size",
        only_set=True,
        about=N_("Off: an instance opens all connections when it starts. Either way, they stay open."),
    )
    min_pool_size: int | None = lower_bound_option(N_("Lower bound of the pool size"), "!pool_size")
    traced_processes: int | None = processes_option("pool_size")
    inferred: list[str] = inferred_option()
