"""Remedies that take a bad server out of rotation, keep a good one in, or bring one back gently."""

from collections.abc import Iterator, Mapping

from simulator.engine.remedy import name_time
from simulator.engine.round_numbers import round_count, round_up
from simulator.engine.words import N_
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale, edit_groups, hides_retried_errors
from simulator.systems.load_balancer.remedies.retries import STATUSES

MORE_OFTEN, MIN_INTERVAL_MS, MAX_INTERVAL_MS = 4, 500, 2000
FALL, ERRORS, MAX_FAILS, FAIL_TIMEOUT_MS = 2, 3, 5, 30_000
PANIC_SHARE = 0.5
BRIEF_LIMITS = 3
"""A brief ejection lasts this many late limits, so that a rolling deploy does not eject every server."""
EJECTION_SHARE = 0.5
"""The default of 10 % lets a small cluster eject nothing."""


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package."""
    yield from _list_checks(config, scale)
    if config.health.on:
        yield from _list_check_details(config, scale)
    yield from _list_passive_checks(config, scale) if config.passive.on else ()
    yield from _list_ejection(config, scale)
    warm_up_s = max((group.warm_up.time_s for group in config.servers if group.warm_up.factor > 1), default=0)
    if warm_up_s and config.slow_start.window_ms is None:
        window_ms, title = round_up(1000 * warm_up_s), N_("Slow start over {time}")
        change = {"slow_start": {"window_ms": window_ms}}
        yield BalancerRemedy("slow_start", title, change, name_time(window_ms), kind="slow_start", option="slow_start.window_ms")


def _list_checks(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    health = config.health
    interval_ms = min(max(round_up(scale.late_ms), MIN_INTERVAL_MS), MAX_INTERVAL_MS)
    if not health.on or health.connect_only or any(group.unchecked for group in config.servers):
        interval_ms, is_upgrade = min(interval_ms, health.interval_ms), health.on and health.connect_only
        options = {"on": True, "connect_only": False, "interval_ms": interval_ms, "timeout_ms": interval_ms, "fall": min(FALL, health.fall)}
        yield BalancerRemedy(
            "health_checks",
            N_("With health checks"),
            {"health": options, **edit_groups(config, unchecked=False)},
            name_time(interval_ms),
            kind="health_checks",
            setting="health_checks",
            title=N_("HTTP instead of TCP health checks, every {time}") if is_upgrade else N_("Health checks every {time}"),
            option="health.connect_only" if is_upgrade else "health.on",
        )
    if health.on:
        interval_ms = round_up(max(health.interval_ms / MORE_OFTEN, 1))
        yield BalancerRemedy(
            "health_interval",
            N_("With a health check every {time}"),
            {"health": {"interval_ms": interval_ms, "timeout_ms": min(health.timeout_ms, interval_ms)}},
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


def _list_passive_checks(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """A server's own values would override those of all servers."""

    def passive(key: str, title: str, option: str, value: float, values: dict[str, str]) -> BalancerRemedy:
        change = {"passive": {option: value}, **edit_groups(config, **{option: None})}
        return BalancerRemedy(key, title, change, values, kind="ejection", setting=option, option=f"passive.{option}")

    yield passive("max_fails", N_("Skip a server only after {count} failures"), "max_fails", MAX_FAILS, {"count": str(MAX_FAILS)})
    yield passive("no_passive_checks", N_("Never skip a server because requests failed"), "max_fails", 0, {})
    yield passive("first_failure", N_("Skip a server after its first failure"), "max_fails", 1, {})
    brief_ms = 1000 * round_count(scale.late_ms / 1000)  # NGINX counts whole seconds
    for key, time_ms in (("fail_timeout", FAIL_TIMEOUT_MS), ("brief_fail_timeout", brief_ms)):
        yield passive(key, N_("Skip a failed server for {time}"), "fail_timeout_ms", time_ms, name_time(time_ms))


def _list_ejection(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    outliers = config.outliers
    if outliers.on:
        change, title = {"outliers": {"on": False}}, N_("Turn outlier ejection off")
        phrase = N_("Without outlier ejection")
        yield BalancerRemedy("no_ejection", phrase, change, kind="ejection", setting="ejection", title=title, option="outliers.on")
    retries = config.retries
    if hides_retried_errors(scale) and retries.retries and (retries.statuses or "timeout" in retries.retry_on):
        return
    errors = min(ERRORS, outliers.consecutive)
    options = {
        "on": True,
        "consecutive": errors,
        "statuses": sorted({*outliers.statuses, *STATUSES}),
        "max_ejection_share": max(EJECTION_SHARE, outliers.max_ejection_share),
        "check_unejects": False,
    }
    yield BalancerRemedy(
        "ejection",
        N_("With outlier ejection of up to half of the servers"),
        {"outliers": options},
        {"count": str(errors)},
        kind="ejection",
        setting="ejection",
        title=N_("Eject a server after {count} errors") if errors > 1 else N_("Eject a server after its first error"),
        companions=("health_checks",),
        option="outliers.on",
    )
    if (brief_ms := round_up(BRIEF_LIMITS * scale.late_ms)) < outliers.base_ejection_ms:
        yield BalancerRemedy(
            "brief_ejection",
            N_("Eject a server for {time} after {count} errors") if errors > 1 else N_("Eject a server for {time} after its first error"),
            {"outliers": options | {"base_ejection_ms": brief_ms}},
            {"count": str(errors), **name_time(brief_ms)},
            kind="ejection",
            setting="ejection",
            option="outliers.base_ejection_ms",
        )
