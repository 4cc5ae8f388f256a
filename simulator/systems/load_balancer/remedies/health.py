"""Remedies that check servers actively, or bring one back gently."""

from collections.abc import Iterator, Mapping

from simulator.engine.remedy import name_time
from simulator.engine.round_numbers import round_up
from simulator.engine.words import N_
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale, edit_groups

MORE_OFTEN, MIN_INTERVAL_MS, MAX_INTERVAL_MS = 4, 500, 2000
FALL, PANIC_SHARE = 2, 0.5
SITE_INTERVAL_MS, SITE_TIMEOUT_MS = 1000, 2000
"""The least for a real site. No file shows how long its health endpoint takes, and a check that times out removes a working server."""


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package."""
    yield from _list_new_checks(config, scale)
    if config.health.on:
        yield from _list_frequent_checks(config, scale)
        yield from _list_check_details(config, scale)
    warm_up_s = max((group.warm_up.time_s for group in config.servers if group.warm_up.factor > 1), default=0)
    if warm_up_s and config.slow_start.window_ms is None:
        window_ms, title = round_up(1000 * warm_up_s), N_("Slow start over {time}")
        change = {"slow_start": {"window_ms": window_ms}}
        yield BalancerRemedy("slow_start", title, change, name_time(window_ms), kind="slow_start", option="slow_start.window_ms")


def _list_new_checks(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    health = config.health
    if health.on and not health.connect_only and not any(group.unchecked for group in config.servers):
        return
    interval_ms = min(max(round_up(scale.late_ms), MIN_INTERVAL_MS), MAX_INTERVAL_MS, health.interval_ms)
    if scale.is_site:
        interval_ms = max(interval_ms, SITE_TIMEOUT_MS)
    options = {"on": True, "interval_ms": interval_ms, "timeout_ms": interval_ms, "fall": min(FALL, health.fall)}
    is_upgrade = health.on and health.connect_only
    yield BalancerRemedy(
        "health_checks",
        N_("With health checks"),
        {"health": options | {"connect_only": False, "path": scale.health_path or health.path}, **edit_groups(config, unchecked=False)},
        name_time(interval_ms),
        kind="health_checks",
        setting="health_checks",
        title=N_("HTTP instead of TCP health checks, every {time}") if is_upgrade else N_("Health checks every {time}"),
        option="health.connect_only" if is_upgrade else "health.on",
    )
    if scale.product and not health.on:  # they need no path
        change = {"health": options | {"connect_only": True}, **edit_groups(config, unchecked=False)}
        title, values = N_("TCP health checks every {time}"), name_time(interval_ms)
        yield BalancerRemedy(
            "tcp_checks", title, change, values, kind="health_checks", setting="health_checks", option="health.connect_only"
        )


def _list_frequent_checks(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    health = config.health
    intervals_ms = {"health_interval": round_up(max(health.interval_ms / MORE_OFTEN, 1))}
    if scale.is_site:
        # Unless a check waits for the result of the last, its timeout cannot exceed the interval.
        least_ms = SITE_INTERVAL_MS if health.after_result else max(SITE_TIMEOUT_MS, health.timeout_ms)
        shortest = {"shortest_health_interval": least_ms} if scale.knows_times else {}  # checks may cost more than the traffic itself
        intervals_ms = shortest | {key: ms for key, ms in intervals_ms.items() if ms > least_ms}
    for key, interval_ms in reversed(intervals_ms.items()):
        if interval_ms > health.interval_ms:
            continue
        timeout_ms = health.timeout_ms if scale.is_site else min(health.timeout_ms, interval_ms)
        yield BalancerRemedy(
            key,
            N_("With a health check every {time}"),
            {"health": {"interval_ms": interval_ms, "timeout_ms": timeout_ms}},
            name_time(interval_ms),
            kind="health_checks",
            setting="health_checks",
            title=N_("A health check every {time}"),
            option="health.interval_ms",
        )


def _list_check_details(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    def check(key: str, title: str, phrase: str, option: str, change: Mapping[str, object]) -> BalancerRemedy:
        return BalancerRemedy(key, phrase, change, kind="health_checks", title=title, companions=("health_checks",), option=option)

    health = config.health
    if (health.queued or health.sees_errors) and config.panic_share < PANIC_SHARE:
        title, phrase = N_("Ignore the checks if half of the servers fail them"), N_("With a panic threshold of half of the servers")
        yield check("panic", title, phrase, "panic_share", {"panic_share": PANIC_SHARE})
    if scale.product:  # what a check does is up to the application
        return
    if health.queued:
        title, phrase = N_("Let health checks bypass the queue"), N_("With health checks that bypass the queue")
        yield check("unqueued_checks", title, phrase, "health.queued", {"health": {"queued": False}})
    if not health.answer_ms:
        title, change = N_("Let a health check do the work of a request"), {"health": {"answer_ms": round_up(scale.service_ms)}}
        yield check("deep_checks", title, title, "health.answer_ms", change)
