"""Remedies that take a server out of rotation because its requests fail, or keep a good one in.

NGINX, HAProxy and Caddy can eject every server at once, and a broken URL fails on all of them. So their threshold has to be high enough
to tell that from a server that fails everything.
"""

from collections.abc import Iterator
from math import ceil

from simulator.engine.remedy import name_time
from simulator.engine.round_numbers import round_count, round_up
from simulator.engine.words import N_
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale, edit_groups, hides_retried_errors
from simulator.systems.load_balancer.remedies.retries import STATUSES, has_long_connect_timeout

ERRORS, MAX_FAILS, FAIL_TIMEOUT_MS = 3, 5, 30_000
BRIEF_LIMITS = 3
"""A brief ejection lasts this many late limits, so that a rolling deploy does not eject every server."""
EJECTION_SHARE = 0.5
"""The default of 10 % lets a small cluster eject nothing."""
MIN_BROKEN_BURST, BURST_MARGIN, RETRIED_BURST_MARGIN = 30, 2, 3
"""A threshold is this multiple of a server's part of a burst. NGINX needs more, because it also counts the failure of a retry."""
FAILING_SHARE = 0.4
"""With an error window, a server is ejected once it fails about this share of its usual requests."""


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package."""
    if config.passive.on:
        yield from _list_passive_checks(config, scale)
    if config.outliers.on:
        change, title = {"outliers": {"on": False}}, N_("Turn outlier ejection off")
        phrase = N_("Without outlier ejection")
        yield BalancerRemedy("no_ejection", phrase, change, kind="ejection", setting="ejection", title=title, option="outliers.on")
    if scale.product == "caddy" and (not config.outliers.on or config.outliers.base_ejection_ms < scale.late_ms):
        yield _eject_unreachable(scale)
    retries = config.retries
    if not (hides_retried_errors(scale) and retries.retries and (retries.statuses or "timeout" in retries.retry_on)):
        yield from _list_quick_ejection(config, scale)
        yield from _list_tolerant_ejection(config, scale)


def count_broken_burst(scale: Scale) -> int:
    """The requests to a broken URL that a pool has to survive at once: a second's worth of its traffic."""
    return _round(max(MIN_BROKEN_BURST, scale.usual_rate_per_s))


def _choose_threshold(config: Config, scale: Scale, margin: float) -> int:
    """A number of errors that one server does not get from such a burst."""
    servers = max(1, sum(config.active_counts().values()))
    return _round(max(MAX_FAILS, margin * count_broken_burst(scale) / servers))


def _round(count: float) -> int:
    """In finer steps than `round_count`, because each error that a threshold lets pass is a failed request."""
    return ceil(round_up(count, (1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10)))


def _list_passive_checks(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """A server's own values would override those of all servers."""
    # A pool that tries a dead host more often must give up on it quickly.
    requires = "connect_timeout" if scale.is_site and has_long_connect_timeout(config, scale) else ""

    def set_failures(key: str, title: str, count: int, *companions: str) -> BalancerRemedy:
        change = {"passive": {"max_fails": count}, **edit_groups(config, max_fails=None)}
        is_laxer = not 0 < count <= config.passive.max_fails
        return BalancerRemedy(
            key,
            title,
            change,
            {"count": str(count)},
            kind="ejection",
            setting="max_fails",
            companions=companions,
            option="passive.max_fails",
            requires=requires if is_laxer else "",
        )

    def set_time(key: str, time_ms: float) -> BalancerRemedy:
        return BalancerRemedy(
            key,
            N_("Skip a failed server for {time}"),
            {"passive": {"fail_timeout_ms": time_ms}, **edit_groups(config, fail_timeout_ms=None)},
            name_time(time_ms),
            kind="ejection",
            setting="fail_timeout_ms",
            option="passive.fail_timeout_ms",
            requires=requires if time_ms < config.passive.fail_timeout_ms else "",
        )

    after = N_("Skip a server only after {count} failures")
    yield set_failures("max_fails", after, MAX_FAILS)
    for key, margin in (("many_fails", RETRIED_BURST_MARGIN), ("very_many_fails", 2 * RETRIED_BURST_MARGIN)):
        yield set_failures(key, after, _choose_threshold(config, scale, margin), "retry_statuses", "brief_fail_timeout")
    yield set_failures("no_passive_checks", N_("Never skip a server because requests failed"), 0)
    yield set_failures("first_failure", N_("Skip a server after its first failure"), 1)
    yield set_time("fail_timeout", FAIL_TIMEOUT_MS)
    # NGINX counts whole seconds. It forgets failures only after so long without one, so on a real site they must not add up.
    yield set_time("brief_fail_timeout", 1000 * (1 if scale.is_site else round_count(scale.late_ms / 1000)))


def _eject_unreachable(scale: Scale) -> BalancerRemedy:
    time_ms = round_up(BRIEF_LIMITS * scale.late_ms)
    return BalancerRemedy(
        "connection_ejection",
        N_("Eject a server for {time} after {count} failed connections"),
        {"outliers": _describe_ejection(ERRORS) | {"statuses": [], "base_ejection_ms": time_ms, "max_ejection_ms": time_ms}},
        {"count": str(ERRORS), **name_time(time_ms)},
        kind="ejection",
        setting="ejection",
        option="outliers.base_ejection_ms",
    )


def _list_quick_ejection(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    errors = min(ERRORS, config.outliers.consecutive)
    options = _describe_error_ejection(config, errors)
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
    if (brief_ms := round_up(BRIEF_LIMITS * scale.late_ms)) < config.outliers.base_ejection_ms:
        yield BalancerRemedy(
            "brief_ejection",
            N_("Eject a server for {time} after {count} errors") if errors > 1 else N_("Eject a server for {time} after its first error"),
            {"outliers": options | {"base_ejection_ms": brief_ms}},
            {"count": str(errors), **name_time(brief_ms)},
            kind="ejection",
            setting="ejection",
            option="outliers.base_ejection_ms",
        )


def _list_tolerant_ejection(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """HAProxy counts consecutive errors, and Caddy those within a window."""
    if scale.product not in ("haproxy", "caddy") or not scale.usual_rate_per_s:
        return
    errors = _choose_threshold(config, scale, BURST_MARGIN)
    options, values = _describe_error_ejection(config, errors), {"count": str(errors)}
    title = N_("Eject a server after {count} consecutive errors")
    if scale.product == "caddy":
        rate_per_s = scale.usual_rate_per_s / max(1, sum(config.active_counts().values()))
        window_ms = 1000 * max(1, round(errors / (FAILING_SHARE * rate_per_s)))
        options |= {"base_ejection_ms": window_ms, "max_ejection_ms": window_ms}
        title, values = N_("Eject a server while it has {count} errors within {time}"), values | name_time(window_ms)
    yield BalancerRemedy(
        "tolerant_ejection",
        title,
        {"outliers": options},
        values,
        kind="ejection",
        setting="ejection",
        companions=("health_checks", "tcp_checks"),
        option="outliers.consecutive",
    )


def _describe_error_ejection(config: Config, errors: int) -> dict[str, object]:
    outliers = config.outliers
    share = max(EJECTION_SHARE, outliers.max_ejection_share)
    return _describe_ejection(errors) | {"statuses": sorted({*outliers.statuses, *STATUSES}), "max_ejection_share": share}


def _describe_ejection(errors: int) -> dict[str, object]:
    return {"on": True, "consecutive": errors, "check_unejects": False}
