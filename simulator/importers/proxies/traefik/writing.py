"""Plans the keys that give load balancer options in Traefik. edits.py turns the plan into YAML or TOML."""

from fractions import Fraction
from functools import partial
from math import ceil

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import Json, Server, retried
from simulator.importers.proxies.go_proxies import ejection_ms, find_scheme
from simulator.importers.proxies.plan import Goal, Plan, time_text, with_assignments
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.traefik import vocabulary
from simulator.importers.proxies.traefik.edits import owner_of
from simulator.importers.proxies.traefik.options import STATUSES
from simulator.importers.proxies.withholding import choose_check_path, refuse, require_definitions, withhold_if_reported
from simulator.scenarios.proxy_origin import Scope
from simulator.systems.load_balancer.config import Retries

_STATIC_TRANSPORT = N_(
    "No timeout is set, because a new serversTransport would lose the static one's settings, such as forwardingTimeouts and rootCAs. "
    "Give the service its own first."
)
_OTHER_MIDDLEWARE = N_("No middleware is changed, because another router to this service has different ones ({place}). Give both the same.")


def strategy_name(strategy: Json) -> str | None:
    """The value of `strategy` that is closest; None if Traefik has nothing like it."""
    match strategy:
        case {"name": "round_robin" | "smooth_weighted_round_robin" | "haproxy_round_robin" | "traefik_round_robin"}:
            return "wrr"
        case {"name": "sticky_cookie"}:
            return "p2c" if strategy["first"] != "round_robin" else "wrr"
        case {"name": "random"} | {"name": "power_of_two", "choices": 1} | {"name": "haproxy_random", "draws": 1}:
            return None
        case {"name": "power_of_two" | "haproxy_random" | "least_request" | "least_connections" | "weighted_least_connections"}:
            return "p2c"
        case {"name": "least_response_time" | "peak_ewma"}:
            return "leasttime"
        case {"name": "rendezvous" | "source_hash" | "nginx_hash" | "haproxy_hash" | "ring_hash" | "maglev"}:
            return "hrw"
    return None


def write(plan: Plan, goal: Goal) -> bool:
    """Plan the changes. False if Traefik has nothing like the wanted strategy.

    A TCP service has only servers and health checks. Of a service that consists of others, only the servers and middlewares change.
    """
    if not plan.find("loadBalancer"):
        return goal.wanted.strategy == goal.today.strategy
    is_http, is_single = not plan.find("tcp"), not plan.find("service")
    has_strategy = goal.wanted.strategy == goal.today.strategy or (is_http and is_single and _strategy(plan, goal))
    _servers(plan, goal, has_weights=is_http and is_single)
    if is_single:
        _active_checks(plan, goal, is_http)
    if is_single and is_http:
        _passive_checks(plan, goal)
        _duration(plan, "forwardingTimeouts.responseHeaderTimeout", goal.today.retries.try_timeout_ms, goal.wanted.retries.try_timeout_ms)
        _duration(plan, "forwardingTimeouts.dialTimeout", goal.today.retries.connect_timeout_ms, goal.wanted.retries.connect_timeout_ms)
        _keep_alive(plan, goal)
        if goal.changes_cookie_age:
            _set(plan, "sticky.cookie.maxAge", ceil(goal.wanted.sessions.max_age_s or 0))
    if is_http:
        _retries(plan, goal)
        _limits(plan, goal)
        for sibling in plan.siblings.values():
            if not sibling.is_fixed:  # it has the same retry middleware, or gets the new one too
                _retries(sibling.plan, goal)
    require_definitions(plan, "defined_elsewhere")
    _check_reach(plan)
    return has_strategy


def _check_reach(plan: Plan) -> None:
    """A middleware must mean the same for every router, and a new transport must not lose what the service relies on."""
    uses_static = any(found.reason == "static_transport" for found in plan.findings)
    for owner in dict.fromkeys(owner_of(step) for step in plan.steps if step.is_changed):
        if owner == "transport" and uses_static:
            refuse(plan, _STATIC_TRANSPORT)
        elif owner in vocabulary.SIMULATED_MIDDLEWARES:
            withhold_if_reported(plan, "other_middleware", _OTHER_MIDDLEWARE, owner)


def _set(plan: Plan, path: str, *values: object) -> None:
    """Set a key, and add the mappings around it that are missing."""
    parts = path.split(".")
    scope: Scope = "inherited" if parts[0] in (*vocabulary.SIMULATED_MIDDLEWARES, "forwardingTimeouts", "maxIdleConnsPerHost") else "pool"
    for parent in (".".join(parts[:length]) for length in range(1, len(parts) + (not values))):
        if not any(step.directive.words[0] == parent for step in plan.steps):
            plan.add(scope, [parent])
    if values:
        plan.set(scope, path, *values)


def _duration(plan: Plan, path: str, today: float | None, wanted: float | None) -> None:
    if wanted != today:
        _set(plan, path, time_text(wanted or 0))


def _strategy(plan: Plan, goal: Goal) -> bool:
    name = strategy_name(goal.wanted.strategy.model_dump())
    if name is None:
        return False
    if name != "wrr" or plan.find("strategy"):
        _set(plan, "strategy", name)
    if goal.today.strategy.name == "sticky_cookie" != goal.wanted.strategy.name:
        plan.remove_below("sticky")
    elif goal.wanted.strategy.name == "sticky_cookie" and not plan.find("sticky.cookie"):
        _set(plan, "sticky.cookie.httpOnly", "true")
    return True


def _servers(plan: Plan, goal: Goal, has_weights: bool) -> None:
    has_weights &= not any(directive.words == ["strategy", "p2c"] for directive in plan.directives())
    for step, today, fate, addresses in plan.list_servers("server", goal):
        scheme = "" if plan.find("tcp") else find_scheme(step.original.words[1]) or "http://"
        step.change = partial(_server_entries, today, fate, [f'"{scheme}{address}"' for address in addresses], has_weights)


def _server_entries(today: Server, fate: list[Server], addresses: list[str], has_weights: bool, words: Words) -> list[Words]:
    """A weight of 0 disables a server. Where weights do not count, it is removed instead."""
    entries: list[Words] = []
    for head, server in zip([words, *(["server", address, *words[2:]] for address in addresses)], fate, strict=False):
        if has_weights and (server.weight, server.disabled) != (today.weight, today.disabled):
            entries.append(with_assignments(head, {"weight": 0 if server.disabled else round(server.weight)}))
        elif has_weights or not server.disabled or today.disabled:
            entries.append(head)
    return entries


def _active_checks(plan: Plan, goal: Goal, is_http: bool) -> None:
    today, wanted = goal.today.health, goal.wanted.health
    if today.on and not wanted.on:
        plan.remove_below("healthCheck")
    elif wanted.on:
        if not today.on and is_http:
            _set(plan, "healthCheck.path", choose_check_path(plan, goal))
        if not today.on and is_http and plan.host:
            _set(plan, "healthCheck.hostname", plan.host)
            _set(plan, "healthCheck.followRedirects", "false")  # one to HTTPS would lead back to Traefik
        _duration(plan, "healthCheck.interval", today.interval_ms if today.on else None, wanted.interval_ms)
        _duration(plan, "healthCheck.timeout", today.timeout_ms if today.on else None, wanted.timeout_ms)
        if wanted.down_interval_ms:
            _duration(plan, "healthCheck.unhealthyInterval", today.down_interval_ms, wanted.down_interval_ms)
        elif today.down_interval_ms:
            plan.remove_below("healthCheck.unhealthyInterval")


def _passive_checks(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.outliers, goal.wanted.outliers
    if today.on and not wanted.on:
        plan.remove_below("passiveHealthCheck")
    elif wanted.on:
        if not (plan.is_patch and goal.wanted.health.on):  # then a successful check ends the ejection
            _duration(plan, "passiveHealthCheck.failureWindow", ejection_ms(goal.today) if today.on else None, ejection_ms(goal.wanted))
        if not today.on or today.consecutive != wanted.consecutive:
            _set(plan, "passiveHealthCheck.maxFailedAttempts", wanted.consecutive)


def _keep_alive(plan: Plan, goal: Goal) -> None:
    """A new transport has a smaller pool than the default one, so it gets the pool's size too."""
    today, wanted = goal.today.keep_alive, goal.wanted.keep_alive
    if wanted.on and (not today.on or today.idle_timeout_s != wanted.idle_timeout_s):
        _set(plan, "forwardingTimeouts.idleConnTimeout", time_text(1000 * (wanted.idle_timeout_s or 0)))
    is_new = not plan.find("transport") and any(step.directive.words[0] == "forwardingTimeouts" for step in plan.steps)
    if today.on != wanted.on or (wanted.on and (is_new or today.pool_size != wanted.pool_size)):
        _set(plan, "maxIdleConnsPerHost", wanted.pool_size if wanted.on else -1)


def _retries(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.retries, goal.wanted.retries
    if today.retries != wanted.retries:
        _set(plan, "retry.attempts", wanted.retries + 1)
    if not wanted.retries:
        return
    before, after = ((each.wait_ms or 0) + min(each.backoff_ms, each.backoff_most_ms) / 2 for each in (today, wanted))  # mean first waits
    if not plan.is_patch or after != before:  # the simulator's default backoff is not a wish
        _duration(plan, "retry.initialInterval", before if today.retries else 0, after)
    _duration(plan, "retry.timeout", today.within_ms, wanted.within_ms)
    if today.idempotent_only != wanted.idempotent_only:
        _set(plan, "retry.retryNonIdempotentMethod", str(not wanted.idempotent_only).lower())
    if retried(today) != retried(wanted) or not plan.find("retry"):
        _retry_statuses(plan, wanted)


def _retry_statuses(plan: Plan, wanted: Retries) -> None:
    """A broken connection or a timeout is a status too, but not worth one: before 3.7, Traefik rejects a file with statuses."""
    needs_list = bool(wanted.statuses or plan.find("retry.status"))
    codes = [code for code, meant in STATUSES.items() if (set(meant) - {"refused"}) & retried(wanted)]
    if codes and needs_list:
        _set(plan, "retry.status", *codes)
    else:
        plan.remove_below("retry.status", "retry.disableRetryOnNetworkError")


def _limits(plan: Plan, goal: Goal) -> None:
    most, limit = goal.wanted.breakers.max_requests, goal.wanted.rate_limit
    if most != goal.today.breakers.max_requests:
        if most is None:
            plan.remove_below("inFlightReq")
        elif goal.today.breakers.max_requests is not None or not plan.find("inFlightReq"):  # a limit for each client stays
            _set(plan, "inFlightReq.amount", most)
    today = goal.today.rate_limit
    if limit.rate_per_s is None and today.rate_per_s is not None:
        _set(plan, "rateLimit.average", 0)
    elif limit.rate_per_s is not None and limit != today and (today.rate_per_s is not None or not plan.find("rateLimit")):
        rate = Fraction(limit.rate_per_s).limit_denominator(3600)
        if today.rate_per_s is None:
            _set(plan, "rateLimit.sourceCriterion.requestHost", "true")
        if limit.rate_per_s != today.rate_per_s:
            _set(plan, "rateLimit.average", rate.numerator)
            _set(plan, "rateLimit.period", f"{rate.denominator}s")
        _set(plan, "rateLimit.burst", round(limit.burst))
