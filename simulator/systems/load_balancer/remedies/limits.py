"""Remedies that bound the work in the system, so that what is admitted is still answered in time."""

from collections.abc import Iterator
from math import ceil, inf

from simulator.engine.remedy import name_time
from simulator.engine.round_numbers import round_count, round_up
from simulator.engine.words import N_
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale, edit_groups, sees_requests
from simulator.systems.load_balancer.remedies.routing import find_permission

WAIT_SHARE = 0.4
"""A request may be queued for this share of the time after which it is late or given up."""
HEADROOM = 1.2
WITHOUT_QUEUE = ("nginx", "caddy")
"""Caddy can wait for a connection, but only to the server that it has already chosen."""


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package."""
    wait_ms = WAIT_SHARE * min(scale.late_ms, config.timeout_ms or inf, config.retries.try_timeout_ms or inf)
    queued = wait_ms / scale.service_ms  # for each slot
    if scale.knows_workers:
        yield from _list_connection_limits(config, scale, queued) if sees_requests(config) else ()
        yield from _list_other_limits(config, scale, queued)
    after_ms = round_up(wait_ms)
    if config.queue.on and (config.queue.timeout_ms or inf) > after_ms:
        yield BalancerRemedy(
            "queue_timeout",
            N_("Reject a request that has waited in the proxy for {time}"),
            {"queue": {"timeout_ms": after_ms}},
            name_time(after_ms),
            kind="shedding",
            companions=("slot_connections",),
            option="queue.timeout_ms",
        )
    if config.shedding.after_ms != after_ms:
        title, change = N_("Shed a request that a server has queued for {time}"), {"shedding": {"after_ms": after_ms}}
        yield BalancerRemedy("shedding", title, change, name_time(after_ms), kind="shedding", option="shedding.after_ms")


def _list_connection_limits(config: Config, scale: Scale, queued: float) -> Iterator[BalancerRemedy]:
    """With as many connections as slots, requests wait in the proxy for the next free server. Each balancer counts its own."""
    slots = max(group.slots for group in config.servers) / config.balancers.count
    counts = {
        "slot_connections": ceil(slots),
        "double_connections": ceil(2 * slots),
        "queue_connections": round_count(slots * (1 + queued)),
    }
    is_shared = config.balancers.count == 1
    title = (
        N_("Connection limit of {count} for each server")
        if is_shared
        else N_("Connection limit of {count} for each server, per proxy worker")
    )
    for count, key in {count: key for key, count in reversed(counts.items())}.items():
        is_queued = key != "queue_connections" and scale.product not in WITHOUT_QUEUE
        yield BalancerRemedy(
            key,
            title,
            edit_groups(config, max_connections=count) | {"queue": {"on": is_queued}},
            {"count": str(count)},
            kind="limits",
            setting="max_connections",
            needs=None if is_queued else find_permission(config),  # without a queue, a full server's clients go elsewhere
            option="servers.max_connections",
        )
    if any(group.max_connections is not None for group in config.servers):
        yield BalancerRemedy(
            "no_max_connections",
            N_("Without connection limits"),
            edit_groups(config, max_connections=None),
            kind="limits",
            setting="max_connections",
            title=N_("Remove the servers' connection limits"),
            option="servers.max_connections",
        )


def _list_other_limits(config: Config, scale: Scale, queued: float) -> Iterator[BalancerRemedy]:
    def limit(key: str, title: str, option: str, count: int, change: dict[str, object]) -> BalancerRemedy:
        return BalancerRemedy(key, title, change, {"count": f"{count:,}"}, kind="limits", option=option)

    slots = sum(config.servers[index].slots * count for index, count in config.active_counts().items())
    count = round_count(slots * (1 + queued) / config.balancers.count)
    yield limit(
        "breaker", N_("Circuit breaker at {count} open requests"), "breakers.max_requests", count, {"breakers": {"max_requests": count}}
    )
    count = round_count(max(group.slots for group in config.servers) * queued)
    yield limit(
        "queue_limit", N_("Queue limit of {count} at each server"), "servers.queue_limit", count, edit_groups(config, queue_limit=count)
    )
    count = round_count(HEADROOM * scale.rate_per_s / config.balancers.count)
    if (config.rate_limit.rate_per_s or inf) < count:
        change: dict[str, object] = {"rate_limit": {"rate_per_s": count}}
        yield limit("rate_limit", N_("Raise the rate limit to {count} requests/s"), "rate_limit.rate_per_s", count, change)
