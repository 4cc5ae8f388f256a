"""The options of a diagram's components and links. Field and class names are released: the JSON Schema contains them."""

from typing import Annotated, Literal

from pydantic import Field, ValidationInfo, field_validator

from simulator.engine.words import N_
from simulator.parts.balancing.choice import Balancing
from simulator.parts.balancing.strategies import strategies
from simulator.parts.load.options import Arrivals, Delay, DeterministicService, Exponential, NoDelay, Poisson, Service
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.empirical import MAX_REQUEST_SAMPLES, Time, first_sample
from simulator.systems.architecture.names import MAX_NAME_LENGTH
from simulator.systems.architecture.policies import Autoscaling, CircuitBreaker, Rollout
from simulator.systems.architecture.route_options import Route, routes_option
from simulator.systems.architecture.steps import MAX_STEPS, Steps

GRPC, LAMBDA = "gRPC, proposal A6", "AWS Lambda Developer Guide"
ASYNCHRONOUS = f"{LAMBDA}, asynchronous invocation"
NAME = "^[a-z][a-z0-9_]{0,30}$"  # released; names.py has today's rule
MAX_COMPONENTS, MAX_INSTANCES, MAX_USERS = 100, 1000, 2_000_000


def _name(default: str) -> str:
    return quantity(
        default,
        N_("Name"),
        min_length=1,
        max_length=MAX_NAME_LENGTH,
        about=N_("Any text without a comma, a vertical bar or “->”. The first instance is named <name>-0."),
    )


def _instances(default: int = 1) -> int:
    return quantity(default, N_("Instances"), ge=1, le=MAX_INSTANCES)


def _cores(default: int = 1) -> int:
    return quantity(default, N_("Cores"), ge=1, le=1000, about=N_("CPU cores per instance. Each core processes one call at a time."))


def _price() -> float:
    return quantity(0.0, N_("Price"), "1/h", ge=0, le=1_000_000, about=N_("Per instance, in any currency."))


def _guessed() -> list[str]:
    return quantity(
        [],
        N_("Guessed values"),
        max_length=20,
        only_set=True,
        about=N_("Names of the options whose values an import had to guess, such as “cores”. Results that depend on them say so."),
    )


class Ask(Option, title=N_("Request")):
    __doc__ = N_("A type of request that the clients send.")

    part: str = quantity("", N_("Component"), max_length=40)
    endpoint: str = quantity("", N_("Endpoint"), max_length=80, about=N_("Empty: the first endpoint."))
    share: float = quantity(1.0, N_("Weight"), ge=0, le=1_000_000, about=N_("Weight of this request type relative to the others."))
    samples: int = quantity(
        0,
        N_("Samples"),
        ge=0,
        le=MAX_REQUEST_SAMPLES,
        only_set=True,
        about=N_("How many of the endpoint's empirical samples these requests use, each equally often. 0: a random one of all."),
    )
    first_sample: int = first_sample()


class Clients(Option, title=N_("Clients")):
    __doc__ = N_("Users or programs that send requests.")

    kind: Literal["clients"] = "clients"
    name: str = _name("clients")
    arrivals: Arrivals = quantity(Poisson(rate_per_s=100.0), N_("Arrivals"))
    asks: list[Ask] = quantity(
        [], N_("Requests"), max_length=20, about=N_("If empty, clients call the first endpoint of the first non-client component.")
    )
    patience_ms: float | None = quantity(
        None,
        N_("Client timeout"),
        "ms",
        ge=0.001,
        le=86_400_000,
        about=N_("A request fails if it takes longer than this. The deadline is propagated to all downstream calls. Empty: no timeout."),
    )
    stalls: bool = quantity(
        False, N_("Stall connections"), about=N_("The clients open connections but never complete a request, as in a Slowloris attack.")
    )
    resets: bool = quantity(
        False,
        N_("Cancel immediately"),
        only_set=True,
        source="CVE-2023-44487",
        about=N_(
            "The clients cancel each request right after sending it, but the server keeps processing it, as in an HTTP/2 Rapid Reset "
            "attack."
        ),
    )
    anonymous: bool = quantity(
        False,
        N_("Unauthenticated"),
        only_set=True,
        about=N_("The clients send no credentials, so a gateway with authentication rejects them."),
    )
    hostile: bool = quantity(
        False,
        N_("Malicious"),
        about=N_("Requests from these clients are not counted when checking whether the system can sustain the load."),
    )
    people: int = quantity(0, N_("Users"), ge=0, le=1_000_000, about=N_("0: every request comes from a different user."))
    things: int = quantity(1000, N_("Distinct keys"), ge=1, le=100_000, about=N_("Each request accesses one key, such as a product ID."))
    skew: float = quantity(
        0.8,
        N_("Skew"),
        ge=0,
        le=5,
        about=N_(
            "Zipf exponent of key popularity. 0: uniform; 1: the second most popular key is requested half as "
            "often as the most popular, and so on."
        ),
    )
    guessed: list[str] = _guessed()


class Endpoint(Option, title=N_("Endpoint")):
    __doc__ = N_("An operation that a service exposes.")

    name: str = quantity("get", N_("Name"), min_length=1, max_length=80)
    steps: Steps = quantity([], N_("Steps"), max_length=MAX_STEPS, about=N_("An endpoint with no steps responds immediately."))
    errors: float = quantity(0.0, N_("Error rate"), ge=0, le=1, about=N_("Fraction of calls that fail after running their steps."))
    deed: str = quantity(
        "",
        N_("Side effect"),
        max_length=40,
        about=N_("An external effect, such as a payment, that must not happen more than once per request. Empty: none."),
    )
    undoes: str = quantity("", N_("Compensates"), max_length=40, about=N_("The side effect that this endpoint reverses."))


class ServicePart(Option, title=N_("Service")):
    __doc__ = N_("Handles requests and may call other components.")

    kind: Literal["service"] = "service"
    name: str = _name("service")
    instances: int = _instances()
    cores: int = _cores()
    threads: int | None = quantity(
        None,
        N_("Threads"),
        ge=1,
        le=100_000,
        about=N_("Thread pool size per instance. Each call holds a thread until it completes. Empty: unlimited."),
    )
    backlog: int | None = quantity(
        None,
        N_("Backlog"),
        ge=0,
        le=1_000_000,
        about=N_("Maximum number of calls that can wait for a free thread; further calls are rejected. Empty: unlimited."),
    )
    memory_mb: float | None = quantity(
        None,
        N_("Memory"),
        "MB",
        ge=1,
        le=10_000_000,
        only_set=True,
        about=N_(
            "Memory per instance, shared by running and queued calls. A call is rejected if there is not enough free memory for it. Empty: "
            "unlimited."
        ),
    )
    call_mb: float | None = quantity(None, N_("Memory per call"), "MB", ge=0.001, le=1_000_000, only_set=True, about=N_("Empty: 1 MB."))
    speed: float = quantity(1.0, N_("Speed"), ge=0.001, le=1000)
    zone: int = quantity(0, N_("Zone"), ge=0, le=16, about=N_("0: instances are spread across all zones."))
    remembers: bool = quantity(
        True, N_("Idempotency keys"), about=N_("Deduplicates requests, so a retried request applies its side effect only once.")
    )
    memory_s: float | None = quantity(
        None,
        N_("Idempotency key TTL"),
        "s",
        ge=0.001,
        le=86_400 * 90,
        only_set=True,
        about=N_("A duplicate that arrives after the key expires is executed again. Empty: keys never expire."),
    )
    endpoints: list[Endpoint] = quantity([Endpoint()], N_("Endpoints"), min_length=1, max_length=120)
    autoscaling: Autoscaling | None = quantity(None, N_("Autoscaling"), only_set=True, about=N_("Empty: a fixed number of instances."))
    rollout: Rollout | None = quantity(None, N_("Rolling deploys"), only_set=True, about=N_("Empty: the service cannot be deployed."))
    price: float = _price()
    guessed: list[str] = _guessed()

    @property
    def calls_in_memory(self) -> int | None:
        """The number of calls that fit into an instance's memory; None if there is no limit."""
        return None if self.memory_mb is None else round(self.memory_mb * 1000) // round((self.call_mb or 1.0) * 1000)


class BalancerPart(Option, title=N_("Load balancer")):
    __doc__ = N_("Distributes calls across the instances of another component.")

    kind: Literal["balancer"] = "balancer"
    name: str = _name("balancer")
    target: str = quantity("", N_("Backend"), max_length=40)
    routes: list[Route] = routes_option()
    strategy: Balancing = quantity(strategies()["round_robin"].config(), N_("Strategy"))
    connection_s: float | None = quantity(
        None,
        N_("Layer 4 connection lifetime"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_("How long a user's calls stay pinned to one instance. Empty: layer 7 load balancing, which routes each call separately."),
    )
    instances: int = _instances()
    cores: int = _cores(4)
    work: Service = quantity(DeterministicService(mean_ms=0.05), N_("CPU time per call"))
    zone: int = quantity(0, N_("Zone"), ge=0, le=16, about=N_("0: instances are spread across all zones."))
    price: float = _price()
    guessed: list[str] = _guessed()


class CachePart(Option, title=N_("Cache")):
    __doc__ = N_(
        "Returns cached values. With a backend it is read-through and fetches missing values itself; without one, its callers "
        "fill it (cache-aside)."
    )

    kind: Literal["cache"] = "cache"
    name: str = _name("cache")
    target: str = quantity("", N_("Backend"), max_length=40)
    instances: int = _instances()
    cores: int = _cores(4)
    work: Time = quantity(DeterministicService(mean_ms=0.1), N_("CPU time per lookup"))
    hit_share: float | None = quantity(
        None,
        N_("Hit rate"),
        ge=0,
        le=1,
        about=N_("A fixed fraction of lookups are cache hits. Empty: a lookup is a hit only if its key is in the cache."),
    )
    capacity: int | None = quantity(
        None,
        N_("Capacity"),
        ge=1,
        le=100_000,
        about=N_("Maximum number of entries, with least recently used (LRU) eviction. Empty: unlimited."),
    )
    ttl_s: float | None = quantity(60.0, N_("Time to live"), "s", ge=0.001, le=86_400, about=N_("Empty: entries never expire."))
    shared: bool = quantity(
        False,
        N_("Request coalescing (single-flight)"),
        about=N_("Concurrent cache misses for the same key share a single fetch from the backend."),
    )
    forgets: bool = quantity(True, N_("Invalidate on write"), about=N_("A write that passes through the cache removes the cached entry."))
    passed_over: bool = quantity(
        True, N_("Bypass on failure"), about=N_("While the cache is down, services and functions call its backend directly.")
    )
    zone: int = quantity(0, N_("Zone"), ge=0, le=16, about=N_("0: instances are spread across all zones."))
    price: float = _price()
    guessed: list[str] = _guessed()


class StorePart(Option, title=N_("Database")):
    __doc__ = N_(
        "A database whose primary accepts all writes and replicates them asynchronously. It has two endpoints: “read” and “write”."
    )

    kind: Literal["store"] = "store"
    name: str = _name("store")
    instances: int = _instances()
    cores: int = _cores(4)
    read: Time = quantity(Exponential(mean_ms=1.0), N_("CPU time per read"))
    write: Time = quantity(Exponential(mean_ms=2.0), N_("CPU time per write"))
    flush_ms: float | None = quantity(
        None,
        N_("Disk flush time"),
        "ms",
        ge=0.001,
        le=60_000,
        only_set=True,
        about=N_(
            "Every write waits for a flush. Writes that arrive during a flush share the next one (group commit). Empty: no disk latency."
        ),
    )
    lag: Service = quantity(Exponential(mean_ms=20.0), N_("Replication lag"))
    reads: Literal["leader", "any"] = quantity("leader", N_("Read from"), labels={"leader": N_("Primary only"), "any": N_("Any instance")})
    connections: int | None = quantity(
        None, N_("Connections"), ge=1, le=100_000, about=N_("Connection limit per instance; further calls are rejected. Empty: unlimited.")
    )
    failover_s: float = quantity(10.0, N_("Failover time"), "s", ge=0, le=86_400)
    zone: int = quantity(0, N_("Zone"), ge=0, le=16, about=N_("0: instances are spread across all zones."))
    price: float = _price()
    guessed: list[str] = _guessed()


class QueuePart(Option, title=N_("Queue")):
    __doc__ = N_(
        "A message queue: acknowledges messages immediately and delivers them to a consumer, with retries. It has one endpoint: “put”."
    )

    kind: Literal["queue"] = "queue"
    name: str = _name("queue")
    target: str = quantity("", N_("Consumer"), max_length=40)
    routes: list[Route] = routes_option()
    endpoint: str = quantity("", N_("Endpoint"), max_length=80, about=N_("Empty: the first endpoint."))
    work: Time = quantity(DeterministicService(mean_ms=0.1), N_("CPU time per message"))
    at_once: int = quantity(10, N_("Concurrent deliveries"), ge=1, le=100_000)
    tries: int = quantity(5, N_("Max attempts"), ge=1, le=1_000_000, about=N_("After this many attempts, a message is dead-lettered."))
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
    zone: int = quantity(1, N_("Zone"), ge=1, le=16)
    price: float = _price()
    guessed: list[str] = _guessed()


class FunctionPart(Option, title=N_("Function")):
    __doc__ = N_(
        "A serverless function: each invocation reuses an idle execution environment or waits for a new one to start (a cold start)."
    )

    kind: Literal["function"] = "function"
    name: str = _name("function")
    steps: Steps = quantity([], N_("Steps"), max_length=MAX_STEPS, about=N_("An endpoint with no steps responds immediately."))
    start: Service = quantity(DeterministicService(mean_ms=250.0), N_("Cold start time"))
    keep_alive_s: float = quantity(
        600.0,
        N_("Keep-alive time"),
        "s",
        ge=0,
        le=86_400,
        about=N_("Idle timeout: an execution environment is shut down after being idle for this long."),
    )
    each_thing: bool = quantity(
        False,
        N_("One function per key"),
        only_set=True,
        about=N_(
            "Models a separate function for each key. Each function has its own execution environments, but all of them share the same "
            "limits."
        ),
    )
    learns: bool = quantity(
        False,
        N_("Adaptive keep-alive"),
        only_set=True,
        source="M. Shahrad et al., USENIX ATC 2020",
        about=N_(
            "Uses a histogram of the function's idle times, instead of a fixed keep-alive time, to decide when to shut down and pre-warm "
            "execution environments."
        ),
    )
    concurrency: int | None = quantity(
        None,
        N_("Concurrency per environment"),
        ge=1,
        le=1000,
        only_set=True,
        about=N_(
            "Number of invocations that one execution environment handles concurrently. Invocations that arrive during its cold start wait "
            "until it is ready. Empty: 1."
        ),
    )
    first: Literal["latest", "youngest"] = quantity(
        "latest", N_("Environment reuse order"), labels={"latest": N_("Most recently used"), "youngest": N_("Most recently started")}
    )
    limit: int = quantity(
        1000,
        N_("Concurrency limit"),
        ge=1,
        le=100_000,
        source=f"{LAMBDA}, scaling behavior",
        about=N_(
            "Maximum number of busy execution environments. If each handles one invocation at a time, this is also the limit on concurrent "
            "invocations."
        ),
    )
    reserved: int | None = quantity(
        None,
        N_("Reserved concurrency"),
        ge=1,
        le=100_000,
        only_set=True,
        source=f"{LAMBDA}, concurrency",
        about=N_(
            "The part of the account concurrency limit that is reserved for this function. It also caps the function's concurrency. Empty: "
            "the function uses the shared, unreserved pool."
        ),
    )
    wait_s: float | None = quantity(
        None,
        N_("Queue timeout"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_(
            "How long an invocation may wait for an execution environment before being throttled. Empty: invocations are throttled instead "
            "of waiting."
        ),
    )
    rate_per_s: float | None = quantity(
        None,
        N_("Rate limit"),
        "1/s",
        ge=0.001,
        le=10_000_000,
        only_set=True,
        about=N_("Calls over the limit are rejected. Empty: unlimited."),
    )
    timeout_s: float | None = quantity(
        None,
        N_("Timeout"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_(
            "An invocation that runs longer than this is aborted. "
            "Its execution environment is shut down unless other invocations are using it. Empty: no timeout."
        ),
    )
    start_timeout_s: float | None = quantity(
        None,
        N_("Init timeout"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_(
            "A cold start that takes longer than this is retried, and the retry counts towards the invocation's duration. "
            "Empty: no timeout."
        ),
    )
    burst: int = quantity(1000, N_("Scaling burst"), ge=1, le=100_000, source=f"{LAMBDA}, scaling behavior")
    growth_per_s: float = quantity(
        100.0,
        N_("Scaling rate"),
        "1/s",
        ge=0,
        le=100_000,
        source=f"{LAMBDA}, scaling behavior",
        about=N_("Number of new execution environments that may start per second once the scaling burst is used up."),
    )
    provisioned: int = quantity(
        0,
        N_("Provisioned concurrency"),
        ge=0,
        le=100_000,
        about=N_("Number of execution environments that are initialised in advance and never shut down."),
    )
    aim_share: float | None = quantity(
        None,
        N_("Target utilisation"),
        ge=0.01,
        le=1,
        only_set=True,
        about=N_(
            "Pre-warms enough execution environments to keep utilisation at this level, based on the load in the last minute. Empty: "
            "environments start only on demand."
        ),
    )
    memory_gb: float = quantity(0.5, N_("Memory"), "GB", ge=0.001, le=1000)
    price_per_million: float = quantity(0.2, N_("Price per million invocations"), ge=0, le=1_000_000, source=f"{LAMBDA}, pricing, US East")
    price_gb_s: float = quantity(0.0000166667, N_("Price per GB-second"), ge=0, le=1000, source=f"{LAMBDA}, pricing, US East")
    price_ready_gb_s: float = quantity(
        0.0000041667,
        N_("Provisioned concurrency price per GB-second"),
        ge=0,
        le=1000,
        source=f"{LAMBDA}, pricing, US East",
        about=N_("Charged whether the environment is busy or idle."),
    )
    price_ready_busy_gb_s: float = quantity(
        0.0000097222,
        N_("Duration price per GB-second (provisioned)"),
        ge=0,
        le=1000,
        source=f"{LAMBDA}, pricing, US East",
        about=N_("An additional charge while a provisioned environment is busy."),
    )
    guessed: list[str] = _guessed()

    @field_validator("aim_share")
    @classmethod
    def _check_no_other_scaling_policy(cls, share: float | None, info: ValidationInfo) -> float | None:
        if share and (info.data.get("each_thing") or info.data.get("learns")):
            raise ValueError(N_("Target utilisation cannot be combined with “One function per key” or “Adaptive keep-alive”."))
        return share


class GatewayPart(Option, title=N_("Gateway")):
    __doc__ = N_("A reverse proxy that protects a component with a connection limit, a header timeout and per-IP rate limits.")

    kind: Literal["gateway"] = "gateway"
    name: str = _name("gateway")
    target: str = quantity("", N_("Backend"), max_length=40)
    routes: list[Route] = routes_option()
    instances: int = _instances()
    cores: int = _cores(4)
    work: Service = quantity(DeterministicService(mean_ms=0.05), N_("CPU time per call"))
    connections: int | None = quantity(
        512, N_("Connections"), ge=1, le=100_000, about=N_("Calls over the limit are rejected. Empty: unlimited.")
    )
    header_s: float = quantity(
        60.0,
        N_("Header timeout"),
        "s",
        ge=0.001,
        le=86_400,
        source="NGINX, client_header_timeout",
        about=N_("How long a client can hold a connection without completing its request."),
    )
    cookies: bool = quantity(
        False,
        N_("SYN cookies"),
        source="Linux, tcp_syncookies",
        about=N_(
            "The gateway keeps no state for half-open connections, so clients that complete the handshake can connect even when the SYN "
            "backlog is full."
        ),
    )
    rate_per_s: float | None = quantity(
        None, N_("Rate limit per IP address"), "1/s", ge=0.001, le=1_000_000, source="NGINX, limit_req", about=N_("Empty: no limit.")
    )
    burst: int = quantity(
        0,
        N_("Burst"),
        ge=0,
        le=1_000_000,
        source="NGINX, limit_req",
        about=N_("Number of requests above the rate limit that may be queued."),
    )
    delay: int | None = quantity(
        0,
        N_("Burst without delay"),
        ge=0,
        le=1_000_000,
        source="NGINX, limit_req",
        about=N_(
            "Number of requests in a burst that are forwarded immediately instead of being delayed. "
            "Empty: all of them, as with NGINX's nodelay."
        ),
    )
    by_address: bool = quantity(
        True,
        N_("Limit each IP address separately"),
        about=N_("Off: all clients share one limit, as if they were behind a proxy that hides their IP addresses."),
    )
    account_rate_per_s: float | None = quantity(
        None,
        N_("Rate limit per account"),
        "1/s",
        ge=0.001,
        le=1_000_000,
        only_set=True,
        about=N_("Each request key is treated as one account. The burst size is the same as for the per-IP limit. Empty: no limit."),
    )
    streams: int | None = quantity(
        None,
        N_("Streams per connection"),
        ge=1,
        le=100_000,
        only_set=True,
        source="NGINX, http2_max_concurrent_streams: 128",
        about=N_("Maximum concurrent requests per user; further requests are rejected. Empty: unlimited."),
    )
    counts_cancelled: bool = quantity(
        False,
        N_("Count cancelled streams"),
        only_set=True,
        about=N_(
            "A cancelled stream counts towards the per-connection stream limit until the server finishes processing it. This mitigates "
            "HTTP/2 Rapid Reset attacks."
        ),
    )
    sheds_from: float | None = quantity(
        None,
        N_("Load shedding threshold"),
        ge=0.01,
        le=1,
        only_set=True,
        source="Envoy, overload manager",
        about=N_(
            "Once this fraction of connections is in use, the gateway rejects an increasing share of requests. Empty: no load shedding."
        ),
    )
    handshake_ms: float | None = quantity(
        None,
        N_("CPU time per TLS handshake"),
        "ms",
        ge=0.001,
        le=60_000,
        only_set=True,
        about=N_(
            "CPU time spent on each new connection. The handshake also adds one round trip. Connections close after an idle timeout of 75 "
            "s. Empty: no TLS."
        ),
    )
    authentication_ms: float | None = quantity(
        None,
        N_("CPU time for authentication"),
        "ms",
        ge=0.001,
        le=60_000,
        only_set=True,
        about=N_("CPU time spent authenticating each request. Requests without credentials are rejected. Empty: no authentication."),
    )
    zone: int = quantity(0, N_("Zone"), ge=0, le=16, about=N_("0: instances are spread across all zones."))
    price: float = _price()
    guessed: list[str] = _guessed()

    @field_validator("sheds_from")
    @classmethod
    def _check_has_connection_limit(cls, share: float | None, info: ValidationInfo) -> float | None:
        if share and not info.data.get("connections"):
            raise ValueError(N_("Load shedding requires a connection limit on the gateway."))
        return share


Drawn = Annotated[
    Clients | ServicePart | BalancerPart | GatewayPart | CachePart | StorePart | QueuePart | FunctionPart, Field(discriminator="kind")
]
"""A component of a diagram."""


def instance_count(component: Drawn) -> int:
    """The number of a component's instances. Clients, queues and functions have one. A service has room for all that can exist at once."""
    if component.kind == "service":  # in a deploy, every old instance may still be draining when the last new one starts
        return max(component.instances, component.autoscaling.max_instances if component.autoscaling else 0) * (1 + bool(component.rollout))
    return 1 if component.kind == "clients" or component.kind == "queue" or component.kind == "function" else component.instances


class Link(Option, title=N_("Link")):
    __doc__ = N_("Settings for calls from one component to another. Calls without an explicit link use the defaults.")

    source: str = quantity("", N_("From"), max_length=40)
    target: str = quantity("", N_("To"), max_length=40)
    delay: Delay = quantity(NoDelay(), N_("Delay"), about=N_("Applies in each direction."))
    timeout_ms: float | None = quantity(1000.0, N_("Timeout"), "ms", ge=0.001, le=86_400_000, about=N_("Per attempt. Empty: no timeout."))
    tries: int = quantity(1, N_("Max attempts"), ge=1, le=100, about=N_("Includes the first attempt. gRPC allows at most 5."))
    backoff_ms: float = quantity(
        100.0,
        N_("Backoff"),
        "ms",
        ge=0,
        le=3_600_000,
        source=f"{GRPC}, initialBackoff",
        about=N_("The delay before the first retry is uniformly distributed between 0 and this value (full jitter)."),
    )
    grpc_jitter: bool = quantity(
        False,
        N_("gRPC-style jitter"),
        only_set=True,
        source=GRPC,
        about=N_("Each delay is 0.8 to 1.2 times the backoff. Off: full jitter, between 0 and the backoff."),
    )
    backoff_most_ms: float = quantity(1000.0, N_("Max backoff"), "ms", ge=0, le=3_600_000, source=GRPC)
    multiplier: float = quantity(
        2.0, N_("Multiplier"), ge=1, le=100, source=GRPC, about=N_("Factor by which the backoff grows with each retry.")
    )
    budget: int = quantity(
        0,
        N_("Retry budget (tokens)"),
        ge=0,
        le=1000,
        source=f"{GRPC}, maxTokens",
        about=N_("Each failure costs one token. Retries are allowed only while more than half of the tokens remain. 0: no retry budget."),
    )
    ratio: float = quantity(0.1, N_("Tokens per success"), ge=0, le=1000, source=f"{GRPC}, tokenRatio")
    circuit_breaker: CircuitBreaker | None = quantity(None, N_("Circuit breaker"), only_set=True, about=N_("Empty: none."))
