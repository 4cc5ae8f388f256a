"""Derives load balancer options from Envoy's fields. Defaults: the v3 API, config.cluster, config.core and config.route."""

from collections.abc import Iterable, Sequence

from simulator.importers.proxies.derivation import (
    MAX_RETRIES,
    Derived,
    Json,
    Range,
    Reader,
    Server,
    assignments,
    counts,
    either,
    first_choice,
)
from simulator.importers.proxies.envoy import vocabulary
from simulator.importers.proxies.envoy.failures import derive_outliers, derive_retries
from simulator.importers.proxies.envoy.values import PERCENT, POSITIVE_TIMES, SWITCH, TIMES, below, milliseconds, present, real
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.scenarios.proxy_origin import Directive
from simulator.systems.load_balancer.config.resilience import HealthChecks

DEFAULT_LIMIT = 1024
IDLE_TIMEOUT_MS = 3_600_000
THRESHOLDS = "circuit_breakers.thresholds"
STREAM = "max_stream_duration"
_PER_HOST = "circuit_breakers.per_host_thresholds.max_connections"
STRATEGIES = {
    "ROUND_ROBIN": "smooth_weighted_round_robin",
    "LEAST_REQUEST": "least_request",
    "RANDOM": "random",
    "RING_HASH": "ring_hash",
    "MAGLEV": "maglev",
    "CLIENT_SIDE_WEIGHTED_ROUND_ROBIN": "client_side_weighted_round_robin",
}
_LEAST_REQUEST_FIELDS = (
    ("choice_count", "choice_count", counts(2, 64)),
    ("active_request_bias", "active_request_bias.default_value", Range(real, 0, 100)),
)
PLAIN_FIELDS: dict[str, tuple[str, Range, float]] = {
    "health.interval_ms": ("health_checks.interval", POSITIVE_TIMES, 1),
    "health.timeout_ms": ("health_checks.timeout", POSITIVE_TIMES, 1),
    "health.rise": ("health_checks.healthy_threshold", counts(1, 1000), 1),
    "health.fall": ("health_checks.unhealthy_threshold", counts(1, 1000), 1),
    "health.down_interval_ms": ("health_checks.unhealthy_interval", POSITIVE_TIMES, 1),
    "health.fast_interval_ms": ("health_checks.unhealthy_edge_interval", POSITIVE_TIMES, 1),
    "health.rise_interval_ms": ("health_checks.healthy_edge_interval", POSITIVE_TIMES, 1),
    "outliers.consecutive": ("outlier_detection.consecutive_5xx", counts(), 1),
    "outliers.interval_ms": ("outlier_detection.interval", POSITIVE_TIMES, 1),
    "outliers.base_ejection_ms": ("outlier_detection.base_ejection_time", POSITIVE_TIMES, 1),
    "outliers.max_ejection_ms": ("outlier_detection.max_ejection_time", POSITIVE_TIMES, 1),
    "outliers.max_ejection_share": ("outlier_detection.max_ejection_percent", PERCENT, 100),
    "outliers.stdev_factor": ("outlier_detection.success_rate_stdev_factor", counts(0, 100_000), 1000),
    "outliers.minimum_hosts": ("outlier_detection.success_rate_minimum_hosts", counts(1, 1000), 1),
    "outliers.request_volume": ("outlier_detection.success_rate_request_volume", counts(1, 10**9), 1),
    "outliers.check_unejects": ("outlier_detection.successful_active_health_check_uneject_host", SWITCH, 1),
    "outliers.always_one": ("outlier_detection.always_eject_one_host", SWITCH, 1),
    "panic_share": ("common_lb_config.healthy_panic_threshold.value", PERCENT, 100),
    "breakers.max_requests": (f"{THRESHOLDS}.max_requests", counts(0, 10**9), 1),
    "breakers.max_retries": (f"{THRESHOLDS}.max_retries", counts(), 1),
    "retries.budget": (f"{THRESHOLDS}.retry_budget.budget_percent.value", PERCENT, 100),
    "retries.concurrent_at_least": (f"{THRESHOLDS}.retry_budget.min_retry_concurrency", counts(), 1),
    "retries.retries": ("retry_policy.num_retries", counts(0, MAX_RETRIES), 1),
    "retries.try_timeout_ms": ("retry_policy.per_try_timeout", TIMES, 1),
    "retries.backoff_ms": ("retry_policy.retry_back_off.base_interval", Range(milliseconds, 1, 360_000), 1),
    "retries.backoff_most_ms": ("retry_policy.retry_back_off.max_interval", Range(milliseconds, 1, 3_600_000), 1),
    "timeout_ms": ("timeout", TIMES, 1),
}
"""The options that correspond to one field each: its path, its range, and the field's value for an option of 1."""


def plain_fields(directives: Iterable[Directive]) -> dict[str, tuple[str, Range, float]]:
    """PLAIN_FIELDS for the route or TCP proxy that has these directives."""
    names = {directive.words[0].partition(".")[0] for directive in directives}
    fields = dict(PLAIN_FIELDS)
    if "tcp_proxy" in names:  # it refuses connections beyond `max_connections` and ignores `max_requests`
        fields["breakers.max_requests"] = (f"{THRESHOLDS}.max_connections", counts(0, 10**9), 1)
    if STREAM in names:  # even an empty one turns `timeout` off: FilterUtility::finalTimeout in source/common/router/router.cc
        fields["timeout_ms"] = (f"{STREAM}.{STREAM}", TIMES, 1)
    return fields


def derive(directives: Sequence[Directive], clients: int) -> Derived:
    """The options, the servers and the report."""
    reader = Reader(directives, vocabulary.key, clients)
    reader.skip(*reader.all("cluster", "virtual_host"))
    for route in reader.all("route", "tcp_proxy"):
        reader.note(route, "selects" if route.words[0] == "route" else "per_connection")
    for entry in reader.all("http_filters"):
        reason = entry.words[-1] if entry.words[-1] in ("rules", "cache", "minor") else "not_modelled"
        reader.note(entry, reason, " ".join(entry.words[:2]))
        reader.skip(entry)
    _defaults(reader)
    for option, (path, bounds, scale) in plain_fields(reader.directives).items():
        if (value := reader.setting(path, bounds, option)) is not None:
            is_off = not value and bounds is TIMES
            reader.set({option: None if is_off else bool(value) if bounds is SWITCH else value / scale if scale > 1 else value})
    _strategy(reader)
    _sessions(reader)
    _servers(reader)
    _health(reader)
    derive_outliers(reader)
    reader.limit_connecting("connect_timeout", POSITIVE_TIMES, "5s")
    derive_retries(reader)
    _connections(reader)
    _rate_limit(reader)
    _keep_alive(reader)
    return reader.finish(vocabulary.ignored)


def _defaults(reader: Reader) -> None:
    is_tcp = bool(reader.all("tcp_proxy"))
    has_timeout = not (is_tcp or present(reader, STREAM, "timeout_ms"))
    reader.set(
        {
            "panic_share": 0.5,
            "breakers.max_requests": DEFAULT_LIMIT,
            "breakers.max_retries": 3,
            "timeout_ms": 15_000 if has_timeout else None,
        }
    )
    if present(reader, f"{THRESHOLDS}.retry_budget", "retries.budget"):
        reader.set({"retries.budget": 0.2})
    if present(reader, "common_lb_config.healthy_panic_threshold", "panic_share"):
        reader.set({"panic_share": 0})
    else:
        reader.assume("healthy_panic_threshold: 50")
    if has_timeout and not reader.all("timeout"):
        reader.assume("timeout: 15s")
    if below(reader, "retry_policy") and not reader.all(f"{THRESHOLDS}.max_retries") and "retries.budget" not in reader.derived.options:
        reader.assume("max_retries: 3")
    limit = "max_connections" if is_tcp else "max_requests"
    if not reader.all(f"{THRESHOLDS}.{limit}"):
        reader.assume(f"{limit}: {DEFAULT_LIMIT}")


def _strategy(reader: Reader) -> None:
    directive = reader.last("lb_policy")
    policy = directive.words[-1] if directive and directive.words[-1] in STRATEGIES else "ROUND_ROBIN"
    reader.derived.strategy = f"lb_policy: {policy}"
    if directive is None:
        reader.assume("lb_policy: ROUND_ROBIN")
    else:
        reader.note(
            directive, "sets" if policy == directive.words[-1] else "nearest_strategy", option="strategy", strategy=STRATEGIES[policy]
        )
    strategy: Json = {"name": STRATEGIES[policy]}
    for option, path, bounds in _LEAST_REQUEST_FIELDS if policy == "LEAST_REQUEST" else ():
        if (value := reader.setting(f"lb.{path}", bounds, f"strategy.{option}")) is not None:
            strategy[option] = value
    reader.set({"strategy": _hashing(reader, strategy) if directive and policy in ("RING_HASH", "MAGLEV") else strategy})
    window = reader.setting("lb.slow_start_config.slow_start_window", TIMES, "slow_start.window_ms")
    if window:
        aggression = reader.setting("lb.slow_start_config.aggression.default_value", Range(real, 0.01, 100), "slow_start.aggression")
        least = reader.setting("lb.slow_start_config.min_weight_percent.value", Range(real, 0.1, 100), "slow_start.least_weight")
        reader.set(
            {
                "slow_start.window_ms": max(window, 1),
                "slow_start.aggression": aggression or 1,
                "slow_start.least_weight": (least or 10) / 100,
            }
        )


def _hashing(reader: Reader, strategy: Json) -> Json:
    """Without a hash policy, Envoy hashes a random number."""
    policy = reader.last("hash_policy")
    if policy is None and (reader.all("route") or reader.all("tcp_proxy")):
        reader.assume("hash_policy", "no_hash_policy")
        return {"name": "random"}
    if policy:
        reader.note(policy, "other_function" if policy.words[-1] == "path" else "hash_of_sources")
        reader.set({"recorded_sources": policy.words[-1] == "path"})
    if strategy["name"] == "ring_hash":
        smallest = reader.setting("lb.minimum_ring_size", counts(1, 1 << 23), "strategy.minimum_ring") or 1024
        largest = reader.setting("lb.maximum_ring_size", counts(smallest, 1 << 23), "strategy.maximum_ring") or 1 << 23
        strategy |= {"points": 1, "minimum_ring": smallest, "maximum_ring": largest}
    elif (size := reader.setting("lb.table_size", counts(2, 5_000_011), "strategy.table_size")) is not None:
        strategy["table_size"] = size
    factors = [
        reader.setting(path, counts(101, 10_000), "strategy.balance_factor", "nearest")
        for path in ("common_lb_config.consistent_hashing_lb_config.hash_balance_factor", "lb.hash_balance_factor")
    ]
    return next(({"name": "bounded_ring_hash", "balance_factor": factor} for factor in factors if factor), strategy)


def _sessions(reader: Reader) -> None:
    """The cookie of the stateful session filter names the server. That of a hash policy is only a key, whose lifetime does not matter."""
    if session := reader.last("stateful_session"):
        reader.persist(session, first_choice(reader.derived.options["strategy"]))
        reader.limit_cookie_age(vocabulary.COOKIE_TTL, milliseconds)


def _servers(reader: Reader) -> None:
    endpoints = [(directive, assignments(directive.words[2:])) for directive in reader.all("endpoint")]
    priorities = [reader.value(directive, parameters.get("priority", "0"), counts()) or 0 for directive, parameters in endpoints]
    highest = min(priorities, default=0)
    for (directive, parameters), priority in zip(endpoints, priorities, strict=True):
        status, weight = parameters.get("health_status"), parameters.get("load_balancing_weight", "1")
        is_backup = priority > highest or status == "DEGRADED"
        reader.note(directive, "priority" if is_backup else "unreadable" if status == UNREADABLE else "server")
        reader.derived.servers.append(
            Server(
                either(reader.value(directive, weight, counts(1), f"load_balancing_weight={weight}"), 1),
                is_backup,
                status in ("UNHEALTHY", "DRAINING", "TIMEOUT"),
            )
        )
    if not endpoints:
        reader.assume("load_assignment", "discovered")


def _health(reader: Reader) -> None:
    if below(reader, "health_checks"):
        tcp = reader.last("health_checks.tcp_health_check")
        connect_only = tcp is not None and tcp.words[-1] == "{}"
        if tcp and connect_only:
            reader.note(tcp, "sets", option="health.connect_only")
        reader.set({"health.on": True, "health.connect_only": connect_only, "health.fail_on_refusal": True, "health.after_result": True})
        _edge_intervals(reader)


def _edge_intervals(reader: Reader) -> None:
    """unhealthy_edge_interval defaults to unhealthy_interval, and healthy_edge_interval to interval (health_checker_base_impl.cc)."""
    options = reader.derived.options
    if fast := options.get("health.fast_interval_ms") or options.get("health.down_interval_ms"):
        rise = options.get("health.rise_interval_ms") or options.get("health.interval_ms", HealthChecks().interval_ms)
        reader.set({"health.fast_interval_ms": fast, "health.rise_interval_ms": rise})


def _keep_alive(reader: Reader) -> None:
    """HTTP/2 announces a close with GOAWAY, so only HTTP/1.1 has the race."""
    is_single_use = any(directive.words[-1] == "1" for directive in reader.all("max_requests_per_connection"))
    if reader.all(vocabulary.IDLE_TIMEOUT) and not (is_single_use or reader.all("http2") or reader.all("tcp_proxy")):
        timeout_ms = reader.setting(vocabulary.IDLE_TIMEOUT, TIMES, "keep_alive.idle_timeout_s")
        reader.reuse_connections(IDLE_TIMEOUT_MS if timeout_ms is None else timeout_ms and max(timeout_ms, 1))


def _connections(reader: Reader) -> None:
    """With HTTP/1.1, a request needs a connection of its own, and waits for one if all are in use."""
    if reader.all("tcp_proxy"):
        reader.note_all("no_effect", f"{THRESHOLDS}.max_requests", f"{THRESHOLDS}.max_pending_requests")
        return
    if reader.all("http2"):
        reader.note_all("reuse", f"{THRESHOLDS}.max_connections", f"{THRESHOLDS}.max_pending_requests", _PER_HOST)
        return
    most = either(reader.setting(f"{THRESHOLDS}.max_connections", counts(1), "queue.max_in_flight", "nearest"), DEFAULT_LIMIT)
    per_host = reader.setting(_PER_HOST, counts(1), "balancers.kind.connections")
    pending = either(reader.setting(f"{THRESHOLDS}.max_pending_requests", counts(0, 10**9), "queue.limit", "nearest"), DEFAULT_LIMIT)
    is_written = any(reader.all(f"{THRESHOLDS}.{name}") for name in ("max_connections", "max_pending_requests", "max_requests"))
    if per_host:
        reader.set({"balancers.kind": {"name": "layer_7", "request_ms": 0, "connections": per_host, "pending": pending}})
    elif is_written and most <= float(str(reader.derived.options["breakers.max_requests"])):  # pending requests do not count there
        reader.set({"queue.on": True, "queue.max_in_flight": most, "queue.limit": pending})


def _rate_limit(reader: Reader) -> None:
    """The local rate limit does nothing unless it is both enabled and enforced."""
    switches = [reader.setting(name, counts(), "rate_limit", "nearest") for name in ("filter_enabled", "filter_enforced")]
    if not all(switches):
        for directive in below(reader, "token_bucket"):
            reader.note(directive, "no_effect")
        return
    burst = reader.setting("token_bucket.max_tokens", counts(1, 10**9), "rate_limit.burst")
    tokens = reader.setting("token_bucket.tokens_per_fill", counts(1, 10**9), "rate_limit.rate_per_s") or 1
    interval = reader.setting("token_bucket.fill_interval", POSITIVE_TIMES, "rate_limit.rate_per_s")
    if burst and interval:
        reader.set({"rate_limit.burst": burst, "rate_limit.rate_per_s": min(max(tokens * 1000 / interval, 0.001), 10**7)})
