"""Writes load balancer options as Envoy fields. edits.py turns them into YAML or JSON."""

from functools import partial, reduce

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import Server, retried
from simulator.importers.proxies.envoy import vocabulary
from simulator.importers.proxies.envoy.failures import CODES, GATEWAY_STATUSES, MEANINGS, METHODS
from simulator.importers.proxies.envoy.options import PLAIN_FIELDS, STREAM, THRESHOLDS, plain_fields
from simulator.importers.proxies.methods import IDEMPOTENT
from simulator.importers.proxies.plan import Goal, Plan, with_assignments
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.withholding import choose_check_path, require_equal_routes, require_listed_servers, withhold
from simulator.scenarios.proxy_origin import Scope
from simulator.systems.load_balancer.config import Config, Retries

_POLICIES = {
    "ROUND_ROBIN": ("round_robin", "smooth_weighted_round_robin", "haproxy_round_robin"),
    "RANDOM": ("random",),
    "MAGLEV": ("maglev",),
    "LEAST_REQUEST": (
        "least_request",
        "power_of_two",
        "haproxy_random",
        "least_connections",
        "weighted_least_connections",
        "haproxy_leastconn",
    ),
    "RING_HASH": ("ring_hash", "bounded_ring_hash", "source_hash", "rendezvous", "nginx_hash", "haproxy_hash"),
}
_POSTS_LOSE = N_(
    "Requests that reached a server get no new retries, because sparing POSTs would also keep Envoy from retrying their failed "
    "connections. If POSTs may be repeated, use --allow unsafe-retries."
)
_GROUPS = {"health": "health_checks", "outliers": "outlier_detection"}
_BALANCE_FACTOR = "common_lb_config.consistent_hashing_lb_config.hash_balance_factor"


def write(plan: Plan, goal: Goal) -> bool:
    """Plan the changes. False if Envoy has nothing like the wanted strategy."""
    has_strategy = _strategy(plan, goal)
    for sibling in plan.siblings.values():
        if sibling.goal:
            _write_route(sibling.plan, sibling.goal)
    for step, today, fate, addresses in plan.list_servers("endpoint", goal):
        step.change = partial(_endpoint_lines, today, fate, addresses)
    _plain_fields(plan, goal)
    _checks(plan, goal)
    _intervals(plan, goal)
    _outliers(plan, goal)
    _retries(plan, goal)
    _timeouts(plan, goal)
    if goal.wanted.queue != goal.today.queue and goal.wanted.queue.max_in_flight and not plan.find("tcp_proxy"):
        plan.set("pool", f"{THRESHOLDS}.max_connections", goal.wanted.queue.max_in_flight)
        plan.set("pool", f"{THRESHOLDS}.max_pending_requests", 10**9 if goal.wanted.queue.limit is None else goal.wanted.queue.limit)
    require_listed_servers(plan, goal)
    if any(step.is_changed and step.directive.scope in ("route", "inherited") for step in plan.steps):
        require_equal_routes(plan)
    return has_strategy


def _write_route(plan: Plan, goal: Goal) -> None:
    """For another route to the cluster. The cluster's own fields are those of the main route's plan."""
    _strategy(plan, goal)
    _plain_fields(plan, goal)
    _retries(plan, goal)
    _timeouts(plan, goal)
    plan.steps = [step for step in plan.steps if step.directive.scope != "pool"]


def _endpoint_lines(today: Server, fate: list[Server], addresses: list[str], words: Words) -> list[Words]:
    lines: list[Words] = []
    for address, server in zip([*words[1:2], *addresses], fate, strict=False):
        changes: dict[str, object] = {"load_balancing_weight": round(server.weight)} if server.weight != today.weight else {}
        if server.disabled != today.disabled:
            changes["health_status"] = "DRAINING" if server.disabled else None
        lines.append(with_assignments([words[0], address, *words[2:]], changes))
    return lines


def _number(value: float) -> str:
    return f"{value:.6f}".rstrip("0").rstrip(".")


def _strategy(plan: Plan, goal: Goal) -> bool:
    """The options of the old policy go, since Envoy rejects those that do not match `lb_policy`."""
    wanted, ramp = goal.wanted.strategy.model_dump(), goal.wanted.slow_start
    if goal.wanted.strategy == goal.today.strategy and ramp == goal.today.slow_start:
        return True
    is_sticky = bool(plan.find("stateful_session")) and wanted["name"] == "sticky_cookie"
    name = wanted["first"] if is_sticky else wanted["name"]
    policy = next((policy for policy, names in _POLICIES.items() if name in names), None)
    if policy is None:
        return False
    if goal.wanted.strategy == goal.today.strategy and policy not in ("ROUND_ROBIN", "LEAST_REQUEST"):  # it has no slow start
        return True
    plan.remove_below(*vocabulary.LB_CONFIGS, _BALANCE_FACTOR)
    if policy != "ROUND_ROBIN" or plan.find("lb_policy"):
        plan.set("pool", "lb_policy", policy)
    if goal.today.strategy.name == "sticky_cookie" and not is_sticky:
        plan.remove("stateful_session")
    fields: dict[str, object] = {}
    if policy == "LEAST_REQUEST":
        fields |= {"choice_count": choices} if (choices := wanted.get("choice_count") or wanted.get("choices", 2)) > 2 else {}
        if wanted.get("active_request_bias", 1) != 1:
            fields |= {
                "active_request_bias.default_value": _number(wanted["active_request_bias"]),
                "active_request_bias.runtime_key": "bias",
            }
    if policy in ("RING_HASH", "MAGLEV"):
        fields |= {
            name: wanted[option]
            for name, option in (("minimum_ring_size", "minimum_ring"), ("table_size", "table_size"))
            if wanted.get(option)
        }
        if not plan.find("hash_policy", "tcp_proxy"):
            plan.add("route", ["hash_policy", "source_ip"])
        if "balance_factor" in wanted:
            plan.add("pool", [_BALANCE_FACTOR, str(round(wanted["balance_factor"]))])
    if ramp.window_ms and policy in ("ROUND_ROBIN", "LEAST_REQUEST"):
        fields |= {
            "slow_start_config.slow_start_window": f"{_number(ramp.window_ms / 1000)}s",
            "slow_start_config.min_weight_percent.value": _number(100 * ramp.least_weight),
        }
        if ramp.aggression != 1:
            fields |= {
                "slow_start_config.aggression.default_value": _number(ramp.aggression),
                "slow_start_config.aggression.runtime_key": "aggression",
            }
    for path, value in fields.items():
        plan.add("pool", [f"{policy.lower()}_lb_config.{path}", str(value)])
    return True


def _option(config: Config, path: str) -> object:
    return reduce(getattr, path.split("."), config)


def _scope(plan: Plan, path: str) -> Scope:
    """A retry policy is changed where it is, since a new one on the route would replace it as a whole."""
    if path.startswith("retry_policy"):
        return next((step.directive.scope for step in plan.steps if step.directive.words[0].startswith("retry_policy")), "route")
    return "route" if path.startswith(("timeout", STREAM)) else "pool"


def _plain_fields(plan: Plan, goal: Goal) -> None:
    for option, (path, _, scale) in plain_fields(step.directive for step in plan.steps).items():
        group, value = option.partition(".")[0], _option(goal.wanted, option)
        is_off = group in _GROUPS and not _option(goal.wanted, f"{group}.on")
        is_required = (group == "health" and not goal.today.health.on and value is not None) or _is_required(goal, option)
        is_http_only = _scope(plan, path) != "pool" and bool(plan.find("tcp_proxy"))
        is_apart = option.removeprefix("health.") in goal.wanted.health.intervals_ms() or option == "outliers.consecutive"
        if is_off or is_apart or is_http_only or (value == _option(goal.today, option) and not is_required):
            continue
        if isinstance(value, bool):
            plan.set("pool", path, str(value).lower())
        elif isinstance(value, int | float):
            plan.set(_scope(plan, path), path, f"{_number(value / 1000)}s" if option.endswith("_ms") else _number(value * scale))
        elif option == "timeout_ms" or group == "breakers":
            plan.set(_scope(plan, path), path, "0s" if option == "timeout_ms" else 10**6)
        else:
            plan.remove_below(path.removesuffix(".budget_percent.value"))


def _is_required(goal: Goal, option: str) -> bool:
    """The maximum backoff defaults to ten times the base, and cannot be set without it."""
    today, wanted = goal.today.retries, goal.wanted.retries
    return option.startswith("retries.backoff") and (today.backoff_ms, today.backoff_most_ms) != (wanted.backoff_ms, wanted.backoff_most_ms)


def _checks(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today, goal.wanted
    for group, path in _GROUPS.items():
        if _option(today, f"{group}.on") and not _option(wanted, f"{group}.on"):
            plan.remove_below(path)
    if wanted.health.on and (not today.health.on or wanted.health.connect_only != today.health.connect_only):
        plan.remove_below(*(f"health_checks.{kind}_health_check" for kind in ("http", "tcp", "grpc", "custom")))
        is_tcp = wanted.health.connect_only or (plan.is_patch and bool(plan.find("tcp_proxy")))  # a database would fail every HTTP check
        if is_tcp:
            plan.add("pool", ["health_checks.tcp_health_check", "{}"])
            return
        plan.add("pool", ["health_checks.http_health_check.path", choose_check_path(plan, goal)])
        if plan.host:  # by default it is the cluster's name
            plan.add("pool", ["health_checks.http_health_check.host", plan.host])


def _outliers(plan: Plan, goal: Goal) -> None:
    """Envoy counts either all 5xx statuses or those of gateway errors. Only that rule stays enforced."""
    today, wanted = goal.today.outliers, goal.wanted.outliers
    if not wanted.on:
        return
    if not today.on or (today.consecutive, set(today.statuses)) != (wanted.consecutive, set(wanted.statuses)):
        is_gateway = set(wanted.statuses) <= set(GATEWAY_STATUSES)
        plan.set("pool", f"outlier_detection.consecutive_{'gateway_failure' if is_gateway else '5xx'}", wanted.consecutive)
        for rule, is_enforced in (("5xx", not is_gateway), ("gateway_failure", is_gateway)):
            path = f"outlier_detection.enforcing_consecutive_{rule}"
            if is_gateway or plan.find(path):
                plan.set("pool", path, 100 * is_enforced)
    if wanted.success_rate != today.success_rate:
        plan.set("pool", "outlier_detection.enforcing_success_rate", 100 * wanted.success_rate)


def _timeouts(plan: Plan, goal: Goal) -> None:
    connect_ms = goal.wanted.retries.connect_timeout_ms
    if connect_ms and connect_ms != goal.today.retries.connect_timeout_ms:
        plan.set("pool", "connect_timeout", f"{_number(connect_ms / 1000)}s")
    if goal.changes_cookie_age and plan.find("stateful_session"):
        plan.set("process", vocabulary.COOKIE_TTL, f"{_number(goal.wanted.sessions.max_age_s or 0)}s")


def _intervals(plan: Plan, goal: Goal) -> None:
    """Envoy's defaults for the other health check intervals differ from the simulator's, so each is written where it departs from them."""
    today, wanted = goal.today.health, goal.wanted.health
    intervals = wanted.intervals_ms()
    if not wanted.on or (today.on and (today.interval_ms, today.intervals_ms()) == (wanted.interval_ms, intervals)):
        return
    for name, value in intervals.items():
        path = PLAIN_FIELDS[f"health.{name}"][0]
        if value == (intervals["down_interval_ms"] if name == "fast_interval_ms" else wanted.interval_ms):
            plan.remove(path)
        else:
            plan.set("pool", path, f"{_number(value / 1000)}s")


def _retries(plan: Plan, goal: Goal) -> None:
    today, wanted, scope = goal.today.retries, goal.wanted.retries, _scope(plan, "retry_policy")
    if plan.find("tcp_proxy"):
        if wanted.retries != today.retries:
            plan.set("route", "max_connect_attempts", wanted.retries + 1)
        return
    if plan.is_patch and wanted.retries and wanted.idempotent_only and not today.idempotent_only:
        wanted = _spare_posts(plan, goal)
    if wanted.retries and (retried(wanted) != retried(today) or not plan.find("retry_policy.retry_on")):
        _conditions(plan, wanted, scope)
    if wanted.retries and wanted.idempotent_only and not today.idempotent_only:
        plan.set(scope, METHODS, ",".join(IDEMPOTENT))
    elif today.idempotent_only and not wanted.idempotent_only:
        plan.remove(METHODS)
    if wanted.target == "untried" != today.target:
        plan.set(scope, "retry_policy.retry_host_predicate", "previous_hosts")
        plan.set(scope, "retry_policy.host_selection_retry_max_attempts", 5)
    elif wanted.target != today.target:
        plan.remove("retry_policy.retry_host_predicate", "retry_policy.host_selection_retry_max_attempts")


def _spare_posts(plan: Plan, goal: Goal) -> Retries:
    """The retries to write. With a list of methods, Envoy does not retry the others even if it could not connect.

    So the list must not restrict existing retries, and is not what was simulated if there are POSTs. Failed connections need none.
    """
    wanted, has_retries = goal.wanted.retries, bool(plan.find("retry_policy.retry_on"))
    unsent = wanted.model_copy(update={"retry_on": ["refused"], "statuses": [], "idempotent_only": False})
    if retried(wanted) <= {"refused"}:
        return unsent
    if not has_retries and not goal.wanted.non_idempotent_share:
        return wanted
    if has_retries or wanted.statuses:
        withhold(plan, _POSTS_LOSE)
    return unsent


def _conditions(plan: Plan, wanted: Retries, scope: Scope) -> None:
    """The broadest condition that retries nothing unwanted, and a list of the remaining statuses. What is not simulated stays."""
    failures = retried(wanted)
    if failures & {"timeout", "crashed"}:
        failures |= set(MEANINGS["reset"])
    if failures & set(MEANINGS["503"]):
        failures |= set(MEANINGS["503"])
    conditions = [name for name in ("5xx", "gateway-error", "reset", "connect-failure") if failures >= set(MEANINGS[name])][:1]
    remaining = failures.difference(*(MEANINGS[name] for name in conditions))
    written = _listed(plan, "retry_policy.retry_on")
    other_codes = [code for code in _listed(plan, CODES) if code not in MEANINGS and "retriable-status-codes" in written]
    if codes := sorted(code for code in (*remaining, *other_codes) if code.isdecimal()):
        plan.set(scope, CODES, ",".join(codes))
        conditions.append("retriable-status-codes")
    conditions += [name for name in written if name not in (*MEANINGS, UNREADABLE)]
    plan.set(scope, *(("retry_policy.retry_on", ",".join(conditions)) if conditions else ("retry_policy.num_retries", 0)))


def _listed(plan: Plan, path: str) -> list[str]:
    return [word for step in plan.find(path)[-1:] for word in step.directive.words[-1].split(",")]
