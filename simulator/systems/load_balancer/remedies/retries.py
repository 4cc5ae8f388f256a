"""Remedies that repeat requests, limit that, or decide when an attempt has failed."""

from collections.abc import Iterator, Sequence
from math import inf

from simulator.engine.remedy import name_time
from simulator.engine.round_numbers import round_up
from simulator.engine.words import N_
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale, hides_retried_errors, sees_requests
from simulator.systems.load_balancer.remedies.routing import has_affinity, rehashes_all

STATUSES = [500, 502, 503, 504]
"""Those that every proxy can retry. A 501 would fail on any server."""
UNSENT = {"refused", "no_server", "overflow", "limited"}
"""The failures after which no server has the request."""
MAX_RETRIES = 3
"""With more, a request that fails everywhere would visit much of the pool once error responses are retried."""
TOKENS, TOKENS_AT_MOST, BUDGET = 0.1, 20, 0.2
MIN_CONNECT_MS, MAX_CONNECT_MS = 100, 1000
SITE_CONNECT_MS = 1200
"""A healthy server whose accept queue is full drops a SYN, which Linux repeats after 1 s. A shorter timeout makes that a failure."""
SLOWER = 1.2
"""A timeout leaves room for service times that are this much longer."""
GENEROUS = 3


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package."""
    if config.fan_out > 1:  # each sub-request is sent once
        return
    yield from _list_counts(config, scale)
    if config.retries.retries:
        yield from _list_conditions(config, scale)
        yield from _list_budgets(config, scale)
    yield from _list_timeouts(config, scale)
    yield from _list_hedging(config, scale) if sees_requests(config) else ()


def repeats_more(before: Config, after: Config) -> bool:
    """Whether `after` may send a non-idempotent request to a second server in cases where `before` did not."""
    old, new = _list_repeated(before), _list_repeated(after)
    is_sooner = "timeout" in new and (after.retries.try_timeout_ms or inf) < (before.retries.try_timeout_ms or inf)
    return bool(new - old) or is_sooner or (bool(new) and after.retries.retries > before.retries.retries)


def moves_clients(before: Config, after: Config) -> bool:
    """Whether `after` may take a client away from its server because of an error response or another server, unlike `before`."""
    is_retried = bool(_list_retried_elsewhere(after) - _list_retried_elsewhere(before))
    is_ejected = bool(_list_ejecting(after) - _list_ejecting(before))  # all errors of one client hit one server
    checks_more = after.health.on and (not before.health.on or after.health.interval_ms < before.health.interval_ms)
    return has_affinity(after) and (is_retried or is_ejected or (checks_more and rehashes_all(after)))


def has_long_connect_timeout(config: Config, scale: Scale) -> bool:
    """Whether a request that tries a dead host waits for longer than it has to."""
    return scale.can_lose_host and (config.retries.connect_timeout_ms or inf) > _choose_connect_timeout(scale)


def _list_repeated(config: Config) -> set[object]:
    retries = config.retries
    if retries.idempotent_only:
        return set()
    failures = [failure for failure in (*retries.retry_on, *retries.statuses) if retries.retries and failure not in UNSENT]
    return {*failures, *(["hedge"] if config.hedging.after_ms is not None else [])}


def _list_retried_elsewhere(config: Config) -> set[int]:
    retries = config.retries
    return set(retries.statuses) if retries.retries and retries.target != "same" else set()


def _list_ejecting(config: Config) -> set[int]:
    return set(config.outliers.statuses) if config.outliers.on else set()


def _list_counts(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    def count(key: str, title: str, retries: int, phrase: str = "", **options: object) -> BalancerRemedy:
        change = {"retries": {"retries": retries, **options}}
        return BalancerRemedy(key, phrase or title, change, kind="retries", setting="retries", title=title, option="retries.retries")

    now = config.retries.retries
    if not now:
        failures = [*config.retries.retry_on] or ["refused", "crashed"]  # `proxy_next_upstream off` leaves none
        once, twice = N_("Retry a failed request once"), N_("Retry a failed request up to twice")
        if scale.product == "traefik":  # it retries only what no server has received
            once, twice = N_("Retry a failed connection once"), N_("Retry a failed connection up to twice")
        yield count("one_retry", once, 1, target="untried", retry_on=failures)
        yield count("two_retries", twice, 2, target="untried", retry_on=failures)
        return
    yield from _list_targets(config)  # where fewer retries would help as much, this keeps them
    if now > 1:
        yield count("fewer_retries", N_("Retry only once"), 1)
    yield count("no_retries", N_("Turn retries off"), 0, N_("Without retries"))


def _list_targets(config: Config) -> Iterator[BalancerRemedy]:
    """A plain `option redispatch` moves only the last retry of a client that has a cookie."""
    retries = config.retries
    if retries.target == "same" or (retries.target == "redispatch" and retries.redispatch_every != 1):
        title, change = N_("Send a retry to another server"), {"retries": {"target": "redispatch", "redispatch_every": 1}}
        yield BalancerRemedy("retry_elsewhere", title, change, kind="retries", companions=("one_retry",), option="retries.target")


def _list_conditions(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    def condition(key: str, title: str, option: str, *companions: str, **options: object) -> BalancerRemedy:
        companions = ("one_retry", "retry_elsewhere", *companions)
        return BalancerRemedy(key, title, {"retries": options}, kind="retries", companions=companions, option=f"retries.{option}")

    retries = config.retries
    stops_ejection = hides_retried_errors(scale) and config.outliers.on and bool(config.outliers.statuses)
    # Most releases of Caddy accept the directive, but ignore it.
    if not set(STATUSES) <= set(retries.statuses) and scale.product != "caddy" and sees_requests(config) and not stops_ejection:
        options: dict[str, object] = {"statuses": sorted({*retries.statuses, *STATUSES}), "retry_on": _add(retries.retry_on, "rejected")}
        has_backup = any(group.backup for group in config.servers)  # NGINX reaches it only after trying all others
        is_capped = retries.retries > MAX_RETRIES and not has_backup
        title = N_("Retry 5xx responses, with at most 2 retries") if is_capped else N_("Retry 5xx responses")
        options |= {"retries": 2} if is_capped else {}
        yield condition("retry_statuses", title, "statuses", "no_passive_checks", **options)
    if "refused" not in retries.retry_on:
        failures = _add(retries.retry_on, "refused")
        yield condition("retry_refusals", N_("Retry when a connection is refused"), "retry_on", retry_on=failures)
    if "crashed" not in retries.retry_on:
        yield condition("retry_resets", N_("Retry when a connection breaks"), "retry_on", retry_on=_add(retries.retry_on, "crashed"))
    if "timeout" not in retries.retry_on and not stops_ejection:
        failures = _add(retries.retry_on, "timeout")
        yield condition("retry_timeouts", N_("Retry after a timeout"), "retry_on", "attempt_timeout", "fewer_retries", retry_on=failures)
    if retries.idempotent_only and config.non_idempotent_share:
        title, change = N_("Retry non-idempotent requests too"), {"retries": {"idempotent_only": False}}
        yield BalancerRemedy("retry_unsafe", title, change, kind="retries", needs="unsafe_retries", option="retries.idempotent_only")


def _list_budgets(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    def budget(key: str, title: str, option: str, values: dict[str, str], **options: object) -> BalancerRemedy:
        return BalancerRemedy(key, title, {"retries": options}, values, kind="retry_budget", option=f"retries.{option}")

    retries = config.retries
    if retries.bucket is None:
        title, values = N_("Allow retries for {share} % of the requests"), {"share": f"{100 * TOKENS:g}"}
        yield budget("retry_bucket", title, "bucket", values, bucket=TOKENS, bucket_rate_per_s=1, bucket_most=TOKENS_AT_MOST)
    if retries.budget is None:
        title, values = N_("Limit retries to {share} % of the open requests"), {"share": f"{100 * BUDGET:g}"}
        yield budget("retry_budget", title, "budget", values, budget=BUDGET)
    if (within_ms := round_up(scale.late_ms)) < (retries.within_ms or inf):
        yield budget("retry_deadline", N_("Do not retry a request after {time}"), "within_ms", name_time(within_ms), within_ms=within_ms)


def _list_timeouts(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    retries, connect_ms = config.retries, _choose_connect_timeout(scale)
    if has_long_connect_timeout(config, scale):
        yield BalancerRemedy(
            "connect_timeout",
            N_("With a connect timeout of {time}"),
            {"retries": {"connect_timeout_ms": connect_ms}},
            name_time(connect_ms),
            kind="timeouts",
            title=N_("Connect timeout of {time}"),
            companions=("one_retry", "retry_elsewhere"),
            option="retries.connect_timeout_ms",
        )
    for key, factor in (("attempt_timeout", SLOWER), ("generous_timeout", GENEROUS * SLOWER)):
        timeout_ms = round_up(factor * scale.slowest_ms)
        is_longer = timeout_ms > (retries.try_timeout_ms or inf)
        if is_longer or (scale.knows_times and timeout_ms != retries.try_timeout_ms):
            yield BalancerRemedy(
                key,
                N_("Per-attempt timeout of {time}"),
                {"retries": {"try_timeout_ms": timeout_ms}},
                name_time(timeout_ms),
                kind="timeouts",
                setting="attempt_timeout",
                companions=("one_retry", "ejection"),
                needs="short_timeouts" if scale.is_site and not is_longer else None,  # a log need not show the rare export
                option="retries.try_timeout_ms",
            )
    total_ms = round_up(SLOWER * scale.slowest_ms)
    if scale.product == "envoy" and total_ms > (config.timeout_ms or inf):  # elsewhere it is the client's
        title, values = N_("Route timeout of {time}"), name_time(total_ms)
        yield BalancerRemedy("total_timeout", title, {"timeout_ms": total_ms}, values, kind="timeouts", option="timeout_ms")
    closing_s = min((group.keep_alive_s for group in config.servers if group.keep_alive_s), default=inf)
    if config.reuses_connections() and (config.keep_alive.idle_timeout_s or inf) >= closing_s:
        idle_s, title = round_up(closing_s / 2), N_("Close idle connections after {time}, before the servers do")
        change = {"keep_alive": {"idle_timeout_s": idle_s}}
        yield BalancerRemedy("idle_timeout", title, change, name_time(1000 * idle_s), kind="timeouts", option="keep_alive.idle_timeout_s")


def _choose_connect_timeout(scale: Scale) -> float:
    """A quarter of the late limit leaves a retry the time to succeed."""
    if scale.is_site:
        return SITE_CONNECT_MS
    return min(max(round_up(scale.late_ms) / 4, MIN_CONNECT_MS), MAX_CONNECT_MS) // 50 * 50


def _list_hedging(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    if config.hedging.after_ms is not None:
        change, title = {"hedging": {"after_ms": None}}, N_("Turn hedged requests off")
        yield BalancerRemedy("no_hedging", N_("Without hedged requests"), change, kind="hedging", title=title, option="hedging.after_ms")
        return
    after_ms, title = round_up(scale.late_ms / 2.5), N_("Hedge a request after {time}")
    yield BalancerRemedy(
        "hedging", title, {"hedging": {"after_ms": after_ms}}, name_time(after_ms), kind="hedging", option="hedging.after_ms"
    )


def _add(failures: Sequence[str], failure: str) -> list[str]:
    return [*dict.fromkeys([*failures, failure])]
