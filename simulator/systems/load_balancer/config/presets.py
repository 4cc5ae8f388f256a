"""Real products, as presets: strategy and resilience at each product's defaults, every one with its version and section."""

from simulator.engine.preset import Preset, nested
from simulator.engine.words import N_
from simulator.parts.options import Option
from simulator.systems.load_balancer.config import Config

COVERED = ("strategy", "retries", "hedging", "health", "outliers", "panic_share", "slow_start", "breakers", "rate_limit", "shedding",
           "timeout_ms", "drain_limit_ms", "detection_ms", "equal_weights", "first_backup_only", "queue", "passive")
"""What a preset says something about: what it does not name is off, as it is by default. Of the zones it sets only the routing."""

CLUSTER = "Envoy 1.31, config.cluster.v3.Cluster"
HAPROXY = "HAProxy 3.3, Configuration Manual"
NGINX = "NGINX 1.27, ngx_http_upstream_module"
PROXY = "NGINX 1.27, ngx_http_proxy_module"
ALB = "AWS Elastic Load Balancing, Application Load Balancers, User Guide 2024"
NLB = "AWS Elastic Load Balancing, Network Load Balancers, User Guide 2024"

ENVOY_VALUES = (
    ("strategy.name", "smooth_weighted_round_robin", f"{CLUSTER}, lb_policy: ROUND_ROBIN, which is weighted"),
    ("equal_weights", True, "Envoy 1.31, config.endpoint.v3.LbEndpoint, load_balancing_weight: 1"),
    ("panic_share", 0.5, f"{CLUSTER}.CommonLbConfig, healthy_panic_threshold: 50 %"),
    ("breakers.max_requests", 1024, "Envoy 1.31, config.cluster.v3.CircuitBreakers.Thresholds, max_requests"),
    ("breakers.max_retries", 3, "Envoy 1.31, config.cluster.v3.CircuitBreakers.Thresholds, max_retries"),
    ("retries.retries", 0, "Envoy 1.31, config.route.v3.RouteAction, retry_policy: disabled unless configured"),
    ("retries.connect_timeout_ms", 5000.0, f"{CLUSTER}, connect_timeout: 5 s"),
    ("timeout_ms", 15_000.0, "Envoy 1.31, config.route.v3.RouteAction, timeout: 15 s"),
    ("health.on", False, f"{CLUSTER}, health_checks: disabled unless configured"),
    ("detection_ms", None, f"{CLUSTER}, health_checks: disabled unless configured"),
    ("outliers.on", False, f"{CLUSTER}, outlier_detection: disabled unless configured"),
)
HAPROXY_VALUES = (
    ("strategy.name", "power_of_two", f"{HAPROXY}, 4.2, balance: random, the default since 3.3"),
    ("strategy.choices", 2, f"{HAPROXY}, 4.2, balance random: two draws"),
    ("strategy.replacement", True, f"{HAPROXY}, 4.2, balance random(<draws>): each draw hashes a new random number over all servers"),
    ("health.on", True, f"{HAPROXY}, 5.2, check: enabled per server by this keyword"),
    ("health.interval_ms", 2000.0, f"{HAPROXY}, 5.2, inter: 2 s"),
    ("health.timeout_ms", 2000.0, f"{HAPROXY}, 4.2, timeout check: inter, unless set"),
    ("health.after_result", True, f"{HAPROXY}, 5.2, inter: the time between two consecutive checks"),
    ("health.connect_only", True, f"{HAPROXY}, 5.2, check: a TCP connection, unless an application-level check is configured"),
    ("health.fail_on_refusal", True, f"{HAPROXY}, 5.2, check: a refused connection is a failed check (L4CON)"),
    ("health.rise", 2, f"{HAPROXY}, 5.2, rise: 2"),
    ("health.fall", 3, f"{HAPROXY}, 5.2, fall: 3"),
    ("retries.retries", 3, f"{HAPROXY}, 4.2, retries: 3"),
    ("retries.retry_on", ["refused"], f"{HAPROXY}, 4.2, retry-on: conn-failure"),
    ("retries.target", "same", f"{HAPROXY}, 4.2, option redispatch: off"),
    ("retries.wait_ms", 1000.0, f"{HAPROXY}, 4.2, retries: a turn-around timer of min(timeout connect, one second)"),
    ("retries.backoff_ms", 0.0, f"{HAPROXY}, 4.2, retries: no wait besides the turn-around timer"),
    ("equal_weights", True, f"{HAPROXY}, 5.2, weight: 1"),
    ("first_backup_only", True, f"{HAPROXY}, 4.2, option allbackups: off"),
    ("queue.on", True, f"{HAPROXY}, 5.2, maxconn: requests above a server's limit are queued"),
)
NGINX_VALUES = (
    ("strategy.name", "smooth_weighted_round_robin", f"{NGINX}, upstream: weighted round-robin"),
    ("equal_weights", True, f"{NGINX}, server, weight: 1"),
    ("passive.on", True, f"{NGINX}, server, max_fails"),
    ("passive.max_fails", 1, f"{NGINX}, server, max_fails: 1"),
    ("passive.fail_timeout_ms", 10_000.0, f"{NGINX}, server, fail_timeout: 10 s"),
    ("retries.target", "untried", f"{PROXY}, proxy_next_upstream: passes the request to the next server"),
    ("retries.retries", 10, f"{PROXY}, proxy_next_upstream_tries: 0, no limit"),
    ("retries.retry_on", ["timeout", "crashed", "refused"], f"{PROXY}, proxy_next_upstream: error timeout"),
    ("retries.backoff_ms", 0.0, f"{PROXY}, proxy_next_upstream: retries immediately"),
    ("retries.idempotent_only", True, f"{PROXY}, proxy_next_upstream: non_idempotent is off"),
    ("retries.connect_timeout_ms", 60_000.0, f"{PROXY}, proxy_connect_timeout: 60 s"),
    ("retries.try_timeout_ms", 60_000.0, f"{PROXY}, proxy_read_timeout: 60 s"),
    ("detection_ms", None, "NGINX 1.27, ngx_http_upstream_hc_module: active checks are part of the commercial subscription"),
)
ALB_VALUES = (
    ("strategy.name", "smooth_weighted_round_robin", f"{ALB}, Target group attributes, load_balancing.algorithm.type: round_robin"),
    ("equal_weights", True, f"{ALB}, Target groups: targets have no weights, except during slow start"),
    ("health.on", True, f"{ALB}, Health checks: always enabled"),
    ("health.interval_ms", 30_000.0, f"{ALB}, Health checks, HealthCheckIntervalSeconds: 30"),
    ("health.timeout_ms", 5000.0, f"{ALB}, Health checks, HealthCheckTimeoutSeconds: 5"),
    ("health.rise", 5, f"{ALB}, Health checks, HealthyThresholdCount: 5"),
    ("health.fall", 2, f"{ALB}, Health checks, UnhealthyThresholdCount: 2"),
    ("panic_share", 0.001, f"{ALB}, Target group health, target_group_health.unhealthy_state_routing.minimum_healthy_targets.count: 1; below that, routes to all targets"),
    ("slow_start.window_ms", None, f"{ALB}, Target group attributes, slow_start.duration_seconds: 0"),
    ("slow_start.least_weight", 0.001, f"{ALB}, Target group attributes, Slow start mode: a target's share of requests rises linearly"),
    ("retries.connect_timeout_ms", 10_000.0, f"{ALB}, Troubleshooting, HTTP 504: the connection timeout is 10 s"),
    ("drain_limit_ms", 300_000.0, f"{ALB}, Target group attributes, deregistration_delay.timeout_seconds: 300"),
    ("zones.routing", "any", f"{ALB}, Load balancer attributes, load_balancing.cross_zone.enabled: true"),
    ("timeout_ms", 60_000.0, f"{ALB}, Load balancer attributes, idle_timeout.timeout_seconds: 60"),
)
NLB_VALUES = (
    ("strategy.name", "random", f"{NLB}, Routing: flow hash; each connection has its own source port"),
    ("health.on", True, f"{NLB}, Health checks: always enabled"),
    ("health.interval_ms", 30_000.0, f"{NLB}, Health checks, HealthCheckIntervalSeconds: 30"),
    ("health.timeout_ms", 10_000.0, f"{NLB}, Health checks, HealthCheckTimeoutSeconds: 10 with TCP"),
    ("health.rise", 5, f"{NLB}, Health checks, HealthyThresholdCount: 5"),
    ("health.fall", 2, f"{NLB}, Health checks, UnhealthyThresholdCount: 2"),
    ("panic_share", 0.001, f"{NLB}, Target group health, target_group_health.unhealthy_state_routing.minimum_healthy_targets.count: 1; below that, routes to all targets"),
    ("drain_limit_ms", None, f"{NLB}, Target group attributes, deregistration_delay.connection_termination.enabled: false with TCP"),
    ("zones.routing", "local", f"{NLB}, Load balancer attributes, load_balancing.cross_zone.enabled: false"),
    ("timeout_ms", 350_000.0, f"{NLB}, Listener attributes, tcp.idle_timeout.seconds: 350"),
)


def _preset(key: str, title: str, about: str, values: tuple) -> Preset:
    """A preset with the whole Config of what it covers."""
    defaults = Config().model_dump(mode="json", include=set(COVERED))
    wanted = nested(values)
    if defaults["strategy"]["name"] != wanted["strategy"]["name"]:
        defaults["strategy"] = {}
    for name, value in wanted.items():
        defaults[name] = defaults.get(name, {}) | value if isinstance(value, dict) else value
    config = Config.model_validate(defaults)
    zones = {"zones": {"routing": config.zones.routing}}
    return Preset(key, title, about, values, {name: _spelled_out(getattr(config, name)) for name in COVERED} | zones)


def _spelled_out(value):
    """An option as JSON, including the fields that documents omit at their defaults: a preset must reset those too."""
    return {name: _spelled_out(inner) for name, inner in value} if isinstance(value, Option) else value


PRESETS = (
    _preset("envoy", N_("Like Envoy"),
            N_("Round robin, a 50 % panic threshold and circuit breakers. Health checks and outlier ejection are preset to Envoy's "
               "values but stay off until you enable them."), ENVOY_VALUES),
    _preset("haproxy", N_("Like HAProxy 3.x"),
            N_("Power of two choices (the default since 3.3) with TCP health checks. A refused connection is retried three times on the "
               "same server, 1 s apart."),
            HAPROXY_VALUES),
    _preset("nginx", N_("Like NGINX"),
            N_("Weighted round robin. After one failure, a server gets only one probe request every 10 s until it responds. A failed "
               "request is retried on the next server."), NGINX_VALUES),
    _preset("alb", N_("Like AWS Application Load Balancer"),
            N_("Round robin with a health check every 30 s. Fails open: if no server is healthy, all are used."), ALB_VALUES),
    _preset("nlb", N_("Like AWS Network Load Balancer"),
            N_("Chooses a server in its own zone for each connection by flow hash (effectively at random) and runs health checks. Fails "
               "open: if no server is healthy, all are used."), NLB_VALUES),
)
