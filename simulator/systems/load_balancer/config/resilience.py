"""The options by which balancers and servers protect themselves; the defaults of real products, with version and section."""

from typing import Literal

from pydantic import field_validator, model_validator

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

ENVOY_ROUTER = "Envoy 1.31, HTTP filters, Router"
ENVOY_BREAKERS = "Envoy 1.31, config.cluster.v3.CircuitBreakers.Thresholds"
ENVOY_OUTLIERS = "Envoy 1.31, config.cluster.v3.OutlierDetection"
ENVOY_SLOW_START = "Envoy 1.31, Load balancing, Slow start mode"
ENVOY_PANIC = "Envoy 1.31, Load balancing, Panic threshold"
ENVOY_ZONES = "Envoy 1.31, config.cluster.v3.Cluster.CommonLbConfig.ZoneAwareLbConfig"
ENVOY_LIMIT = "Envoy 1.31, HTTP filters, Local rate limit"
HAPROXY_SERVER = "HAProxy 3.0, Configuration Manual, 5.2 Server and default-server options"
FINAGLE_BUDGET = "Finagle 22.12, com.twitter.finagle.service.RetryBudget"

Status = Literal[500, 501, 502, 503, 504]
STATUSES: tuple[Status, ...] = (500, 501, 502, 503, 504)
"""The statuses with which a server can fail."""


class HealthChecks(Option, title=N_("Health checks")):
    __doc__ = N_("Each balancer probes every server periodically. When health checks are on, the detection time is ignored.")

    on: bool = quantity(False, N_("Health checks"), about=N_("Enables active health checks."))
    interval_ms: float = quantity(2000.0, N_("Interval"), "ms", when="on", ge=1, le=86_400_000, source=f"{HAPROXY_SERVER}, inter",
                                  about=N_("Time between two health checks of the same server."))
    after_result: bool = quantity(
        False, N_("Interval starts after the result"), when="on", omit_default=True, source=f"{HAPROXY_SERVER}, inter",
        about=N_("On: the interval starts when a check has ended, as in HAProxy and Envoy, so the timeout may exceed it. Off: checks start "
                 "at a fixed rate."))
    fast_interval_ms: float | None = quantity(
        None, N_("Interval in transition"), "ms", ge=1, le=86_400_000, omit_default=True, source=f"{HAPROXY_SERVER}, fastinter",
        about=N_("The interval while a server is on its way down or up. Needs “Interval starts after the result”. Empty: the usual interval."),
        when="on & after_result")
    rise_interval_ms: float | None = quantity(
        None, N_("Interval while recovering"), "ms", ge=1, le=86_400_000, omit_default=True,
        source="Envoy 1.31, config.core.v3.HealthCheck, healthy_edge_interval", when="on & after_result",
        about=N_("The interval while a server that is down passes checks. Empty: the interval in transition."))
    down_interval_ms: float | None = quantity(
        None, N_("Interval while down"), "ms", ge=1, le=86_400_000, omit_default=True, source=f"{HAPROXY_SERVER}, downinter",
        about=N_("The interval while a server is down. Needs “Interval starts after the result”. Empty: the usual interval."),
        when="on & after_result")
    connect_only: bool = quantity(False, N_("Connect only"), when="on", omit_default=True, source=f"{HAPROXY_SERVER}, check", about=N_(
        "On: a check only opens a TCP connection, so a server that hangs passes it. Off: the server must respond, as to an HTTP check."))
    fail_on_refusal: bool = quantity(False, N_("Refused checks fail at once"), omit_default=True, source=f"{HAPROXY_SERVER}, check", about=N_(
        "On: a crashed server refuses the check's connection, as when its process has died. Off: the check times out, as when its host is "
        "unreachable."), when="on")
    timeout_ms: float = quantity(2000.0, N_("Health check timeout"), "ms", ge=0.001, le=86_400_000, source=f"{HAPROXY_SERVER}, inter",
                                 about=N_("A health check fails if there is no response within this time. Must not exceed the interval."),
                                 when="on")
    rise: int = quantity(2, N_("Healthy threshold (rise)"), when="on", ge=1, le=1000, source=f"{HAPROXY_SERVER}, rise",
                         about=N_("Consecutive successful health checks needed to put a server back in rotation."))
    fall: int = quantity(3, N_("Unhealthy threshold (fall)"), when="on", ge=1, le=1000, source=f"{HAPROXY_SERVER}, fall",
                         about=N_("Consecutive failed health checks needed to take a server out of rotation."))
    answer_ms: float = quantity(0.0, N_("Health check service time"), "ms", when="on", ge=0, le=3_600_000,
                                about=N_("Time that a server with speed 1 needs to process a health check; slower servers take longer. "
                                         "At 0, a running server always passes, however slow it is, unless checks wait in its queue."))
    queued: bool = quantity(False, N_("Checks wait in the queue"), when="on & !connect_only", omit_default=True, about=N_(
        "On: a check waits behind the server's requests, as when the same workers handle both, so an overloaded server fails it. "
        "Off: it bypasses the queue."))
    sees_errors: bool = quantity(False, N_("Checks see errors"), when="on & !connect_only", omit_default=True, about=N_(
        "On: a check fails as often as the server's requests do, as when it tests the same dependency. Off: a server that returns "
        "errors passes it."))
    path: str = quantity("", N_("Health check path"), pattern=r"^(/[A-Za-z0-9._~/-]*)?$", max_length=100, omit_default=True, about=N_(
        "A path that every healthy server answers with 2xx, such as /healthz. It does not affect a run. Without it, a patch for your "
        "proxy adds no HTTP health check."))

    def intervals_ms(self) -> dict[str, float]:
        """The intervals for servers that are failing, recovering or down, with the values that apply where they are empty."""
        fast = self.fast_interval_ms or self.interval_ms
        return {"fast_interval_ms": fast, "rise_interval_ms": self.rise_interval_ms or fast,
                "down_interval_ms": self.down_interval_ms or self.interval_ms}

    @model_validator(mode="before")
    @classmethod
    def _default_timeout_fits_the_interval(cls, given):
        """Without a timeout of its own, a check gets no more than the interval, as in HAProxy."""
        interval = given.get("interval_ms") if isinstance(given, dict) and "timeout_ms" not in given else None
        shorter = isinstance(interval, (int, float)) and 1 <= interval < cls.model_fields["timeout_ms"].default
        return given | {"timeout_ms": interval} if shorter else given

    @field_validator("timeout_ms")
    @classmethod
    def _one_check_at_a_time(cls, timeout: float, info) -> float:
        if timeout > info.data.get("interval_ms", timeout) and not info.data.get("after_result"):
            raise ValueError(N_("The health check timeout must not exceed the interval."))
        return timeout


class Outliers(Option, title=N_("Outlier ejection")):
    __doc__ = N_("Passive health checking: the balancer monitors responses and temporarily ejects a server that fails more often than "
                 "the others.")

    on: bool = quantity(False, N_("Outlier ejection"), about=N_("Enables outlier ejection."))
    consecutive: int = quantity(5, N_("Consecutive errors"), when="on", ge=1, le=1_000_000, source=f"{ENVOY_OUTLIERS}, consecutive_5xx",
                                about=N_("A server is ejected immediately after this many consecutive errors."))
    window_ms: float | None = quantity(
        None, N_("Error window"), "ms", when="on", ge=1, le=86_400_000, omit_default=True, source="Caddy 2.11, reverse_proxy, fail_duration",
        about=N_("If set, the errors need not be consecutive: each counts for this long, as in Caddy. A server stays ejected while "
                 "enough of them count, and its ejection time starts at the oldest of these. Client timeouts do not count."))
    statuses: list[Status] = quantity(
        [*STATUSES], N_("Statuses that count as errors"), when="on", max_length=len(STATUSES), omit_default=True,
        source=f"{ENVOY_OUTLIERS}, consecutive_5xx", about=N_("A response with any other status counts as a success."))
    interval_ms: float = quantity(10_000.0, N_("Interval"), "ms", when="on", ge=1, le=86_400_000, source=f"{ENVOY_OUTLIERS}, interval",
                                  about=N_("How often the balancer compares the servers' success rates and returns servers to rotation "
                                           "if their ejection time has expired."))
    base_ejection_ms: float = quantity(30_000.0, N_("Base ejection time"), "ms", ge=1, le=86_400_000, source=f"{ENVOY_OUTLIERS}, base_ejection_time",
                                       about=N_("An ejection lasts this long, multiplied by the server's number of recent ejections."),
                                       when="on")
    max_ejection_ms: float = quantity(300_000.0, N_("Maximum ejection time"), "ms", when="on", ge=1, le=86_400_000,
                                      source=f"{ENVOY_OUTLIERS}, max_ejection_time")
    max_ejection_share: float = quantity(0.1, N_("Maximum ejected fraction"), ge=0, le=1, source=f"{ENVOY_OUTLIERS}, max_ejection_percent",
                                         about=N_("The maximum fraction of servers that can be ejected at the same time. For example, a "
                                                  "limit of 10 % allows no ejections in a pool of nine, because one server is already "
                                                  "more than 10 %."), when="on")
    always_one: bool = quantity(False, N_("Always allow one ejection"), source=f"{ENVOY_OUTLIERS}, always_eject_one_host", only_set=True,
                                about=N_("Allows one server to be ejected regardless of the maximum ejected fraction."), when="on")
    success_rate: bool = quantity(True, N_("Success rate"), when="on", source=f"{ENVOY_OUTLIERS}, enforcing_success_rate",
                                  about=N_("Whether to eject a server whose success rate is far below that of the others."))
    stdev_factor: float = quantity(1.9, N_("Standard deviations"), ge=0, le=100, source=f"{ENVOY_OUTLIERS}, success_rate_stdev_factor",
                                   about=N_("A server is an outlier if its success rate is more than this many standard deviations "
                                            "below the mean. Envoy specifies this value in thousandths: 1900 means 1.9."),
        when="on & success_rate")
    minimum_hosts: int = quantity(5, N_("Minimum servers to compare"), ge=1, le=1000, source=f"{ENVOY_OUTLIERS}, success_rate_minimum_hosts",
                                  about=N_("Success rates are compared only if there are at least this many servers to compare."),
                                  when="on & success_rate")
    request_volume: int = quantity(100, N_("Minimum request volume"), ge=1, le=1_000_000_000, source=f"{ENVOY_OUTLIERS}, success_rate_request_volume",
                                   about=N_("A server must return at least this many responses in an interval to be included in the "
                                            "success rate comparison."), when="on & success_rate")
    check_unejects: bool = quantity(True, N_("Health check ends ejection"), source=f"{ENVOY_OUTLIERS}, successful_active_health_check_uneject_host",
                                    about=N_("Whether an ejected server returns to rotation as soon as it passes a health check."),
                                    when="on & /health.on")


class SlowStart(Option, title=N_("Slow start")):
    __doc__ = N_("Ramps up the weight of a new or restarted server gradually. Has no effect on unweighted strategies.")

    window_ms: float | None = quantity(None, N_("Window"), "ms", ge=1, le=86_400_000, source=ENVOY_SLOW_START,
                                       about=N_("Duration of the ramp-up. Empty: full weight immediately."))
    aggression: float = quantity(1.0, N_("Aggression"), when="window_ms", ge=0.01, le=100, source=ENVOY_SLOW_START,
                                 about=N_("Controls the shape of the ramp-up: the server's weight is multiplied by (elapsed time / "
                                          "window)^(1 / aggression). A value of 1 gives a linear ramp-up."))
    least_weight: float = quantity(0.1, N_("Minimum weight"), when="window_ms", ge=0.001, le=1, source=ENVOY_SLOW_START,
                                   about=N_("A server's initial weight, as a fraction of its full weight."))


class Breakers(Option, title=N_("Circuit breakers")):
    __doc__ = N_("Requests beyond these limits fail immediately. The limits apply per balancer.")

    max_requests: int | None = quantity(None, N_("Maximum requests"), ge=0, le=1_000_000_000,
                                        source=f"{ENVOY_BREAKERS}, max_requests",
                                        about=N_("Maximum number of in-flight requests across all servers. Envoy's default is 1,024. "
                                                 "Empty: no limit."))
    max_retries: int | None = quantity(None, N_("Maximum retries"), ge=0, le=1_000_000, source=f"{ENVOY_BREAKERS}, max_retries",
                                       about=N_("Maximum number of concurrent retries. Applies only if no retry budget is set. Envoy's "
                                                "default is 3. Empty: no limit."), when="/retries.retries & /retries.budget=null")


class RateLimit(Option, title=N_("Rate limit")):
    __doc__ = N_("A token bucket at each balancer. Each request takes a token and is rejected if none is left.")

    rate_per_s: float | None = quantity(None, N_("Rate"), "1/s", ge=0.001, le=10_000_000, source=ENVOY_LIMIT,
                                        about=N_("Tokens added per second. Empty: no limit."))
    burst: float = quantity(100.0, N_("Bucket size"), ge=1, le=1_000_000_000, about=N_("Capacity of the token bucket, which starts full."),
                            when="rate_per_s")


class Zones(Option, title=N_("Zones")):
    __doc__ = N_("Availability zones. Balancers are spread across the zones in round-robin order. The zone of a server is set in its "
                 "server group.")

    count: int = quantity(1, N_("Count"), ge=1, le=16)
    cross_ms: float = quantity(0.0, N_("Extra cross-zone delay"), "ms", when="count>1", ge=0, le=3_600_000,
                               about=N_("Extra one-way delay between a balancer and a server in different zones."))
    routing: Literal["any", "local", "aware"] = quantity(
        "any", N_("Zone routing"), when="count>1", source=ENVOY_ZONES,
        labels={"any": N_("Any"), "local": N_("Local zone, if it has available servers"), "aware": N_("Local zone, up to its capacity")},
        about=N_("Which zone a balancer sends requests to. “Local zone, up to its capacity” keeps all zones equally loaded, like "
                 "Envoy's zone-aware routing. Zones are ignored by strategies that use a lookup table and by request classes that have "
                 "their own server group."))
    min_cluster_size: int = quantity(6, N_("Minimum servers"), ge=1, le=1000, source=f"{ENVOY_ZONES}, min_cluster_size",
                                     about=N_("Zone-aware routing applies only if there are at least this many servers."),
                                     when="count>1 & routing=aware")


class Shedding(Option, title=N_("Load shedding")):
    __doc__ = N_("If a request has been queued for too long, the server drops it without processing it, because the client has probably "
                 "timed out already.")

    after_ms: float | None = quantity(None, N_("Shed after"), "ms", ge=0, le=86_400_000,
                                      source="B. Maurer, Fail at scale, ACM Queue 13(8), 2015",
                                      about=N_("A request that has been queued for this long is dropped. Empty: never."))
    interval_ms: float | None = quantity(
        None, N_("Interval"), "ms", when="after_ms!=null", ge=0, le=86_400_000, source="B. Maurer, Fail at scale, ACM Queue 13(8), 2015",
        about=N_("The shedding threshold applies only after the queue has been non-empty for this long. Until then, a request may stay "
                 "queued for up to this interval. CoDel uses a 100 ms interval and a 5 ms threshold. Empty: the threshold always "
                 "applies."))
