"""Remedies that change which server gets a request."""

from collections.abc import Iterator
from math import inf

from simulator.engine.remedy import AFFINITY_FAMILY, Permission, name_time
from simulator.engine.round_numbers import round_up
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import named
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale

MAX_AGE_S, PENALTY_LIMITS = 10, 5
STRATEGIES = {
    "least_connections": N_("Least connections"),
    "power_of_two": N_("Power of two choices"),
    "round_robin": N_("Round robin"),
    "least_response_time": N_("Least response time"),
    "peak_ewma": N_("Peak EWMA"),
}
"""By the name of the general strategy. Those that most proxies offer come first."""
AGAINST_FAST_ERRORS = {
    "nginx": ("retry_statuses", "many_fails", "brief_fail_timeout"),
    "haproxy": ("tolerant_ejection",),
    "caddy": ("tolerant_ejection",),
    "envoy": ("ejection",),
}
"""A server that fails at once looks idle to a load-based strategy. In each proxy, these remedies keep it from attracting the traffic."""


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package."""
    yield from _list_strategies(config, scale)
    yield from _list_affinities(config)
    if scale.product == "nginx" and config.balancers.count > 1:
        title = N_("Share the upstream's state between the workers")
        yield BalancerRemedy("zone", title, {"balancers": {"count": 1}}, kind="strategy", option="balancers.count")
    if config.pins_clients() and config.sources.population and (config.sessions.max_age_s or inf) > MAX_AGE_S:
        yield BalancerRemedy(
            "max_age",
            N_("With a maximum connection or cookie age of {time}"),
            {"sessions": {"max_age_s": MAX_AGE_S}},
            name_time(1000 * MAX_AGE_S),
            kind="affinity",
            title=N_("Balance each client again after {time}"),
            needs=find_permission(config),
            option="sessions.max_age_s",
        )


def has_affinity(config: Config) -> bool:
    """Whether its strategy sends a client or a key to the same server."""
    return bool(named(config.strategy.name).family == AFFINITY_FAMILY)


def hashes_networks(config: Config) -> bool:
    """Whether it has NGINX's ip_hash and a log, whose clients may share a few networks, as behind a CDN or in an office."""
    return getattr(config.strategy, "method", "") == "ip" and config.recorded_sources


def rehashes_all(config: Config) -> bool:
    """Whether most clients change their server when one leaves, as with HAProxy's default `hash-type map-based`."""
    return config.strategy.name == "haproxy_hash" and not getattr(config.strategy, "consistent", True)


def find_permission(config: Config) -> Permission | None:
    """That of a remedy which moves clients to other servers."""
    return "no_affinity" if has_affinity(config) else None


def _list_strategies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    needs = find_permission(config)
    for name, title in STRATEGIES.items():
        if name != config.strategy.name:
            companions = () if name == "round_robin" else AGAINST_FAST_ERRORS.get(scale.product, ())
            change = {"strategy": {"name": name}}
            yield BalancerRemedy(name, title, change, kind="strategy", setting="strategy", companions=companions, needs=needs)
    if getattr(config.strategy, "error_penalty_ms", None) is None:
        penalty_ms = round_up(PENALTY_LIMITS * scale.late_ms)
        yield BalancerRemedy(
            "error_penalty",
            N_("With an error penalty of {time}"),
            {"strategy": {"name": "peak_ewma", "error_penalty_ms": penalty_ms}},
            name_time(penalty_ms),
            kind="strategy",
            setting="strategy",
            title=N_("Peak EWMA that counts an error as a response after {time}"),
            needs=needs,
        )


def _list_affinities(config: Config) -> Iterator[BalancerRemedy]:
    """Those that keep or add affinity."""
    if getattr(config.strategy, "first", "least_connections") != "least_connections":
        title, change = N_("Place new sessions by least connections"), {"strategy": {"first": "least_connections"}}
        yield BalancerRemedy("sticky_least_connections", title, change, kind="strategy", setting="strategy", option="strategy.first")
    if hashes_networks(config):
        title, ring = N_("Hash the whole client address instead of its /24 network"), {"name": "nginx_hash", "method": "consistent"}
        yield BalancerRemedy("address_hash", title, {"strategy": ring}, kind="strategy", setting="strategy", option="strategy.method")
    hashes_for_cache = config.server_cache.on and config.strategy.name != "sticky_cookie"
    if rehashes_all(config) or (hashes_for_cache and config.strategy.name != "ring_hash"):
        change = {"strategy": {"name": "ring_hash"}}
        yield BalancerRemedy("ring_hash", N_("Consistent hash"), change, kind="strategy", setting="strategy")
    if not hashes_for_cache:
        return
    yield BalancerRemedy(
        "bounded_ring_hash",
        N_("Bounded-load ring hash"),
        {"strategy": {"name": "bounded_ring_hash"}},
        kind="strategy",
        setting="strategy",
        needs=find_permission(config),
    )
