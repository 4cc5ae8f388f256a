"""Writes timeouts, and keeps those that HAProxy would otherwise shorten with them."""

from math import inf

from simulator.engine.words import N_
from simulator.importers.proxies.haproxy.retries import TURN_AROUND_MS
from simulator.importers.proxies.haproxy.server_lines import list_parameters
from simulator.importers.proxies.haproxy.values import milliseconds
from simulator.importers.proxies.plan import Goal, Plan, time_text
from simulator.importers.proxies.withholding import withhold
from simulator.scenarios.mistake import Phrase

_IDLE_CONNECTIONS = N_("timeout server is not shortened, because in mode tcp it closes idle connections. Shorten it by hand if none idles.")
_CHECK_CONNECTS = N_("With timeout check, the shorter timeout connect also limits how long a health check may take to connect.")
_UNLIMITED = "1d"
"""Stands for a timeout that the file does not have, since 0 would fall back to the shortened one."""


def write_timeouts(plan: Plan, goal: Goal, is_http: bool) -> None:
    """Call it once the health checks are planned."""
    _server_timeout(plan, goal, is_http)
    connect_ms = _choose_connect_timeout(goal)
    if connect_ms is not None:
        plan.set("pool", "timeout", "connect", time_text(connect_ms))
    _queue_timeout(plan, goal, changes_default=connect_ms is not None)
    if plan.is_patch and connect_ms and connect_ms < (goal.today.retries.connect_timeout_ms or inf):
        _keep_dependents(plan, goal)


def _server_timeout(plan: Plan, goal: Goal, is_http: bool) -> None:
    today, wanted = goal.today.retries.try_timeout_ms, goal.wanted.retries.try_timeout_ms
    if wanted == today:
        return
    plan.set("pool", "timeout", "server", time_text(wanted or 0))
    if plan.is_patch and (wanted or inf) < (today or inf):
        if is_http:
            _keep(plan, "tunnel", "server")
        else:
            withhold(plan, _IDLE_CONNECTIONS)


def _choose_connect_timeout(goal: Goal) -> float | None:
    """None if it stays. It is also the wait before a retry, up to a second."""
    today, wanted = goal.today.retries, goal.wanted.retries
    if wanted.connect_timeout_ms != today.connect_timeout_ms:
        return wanted.connect_timeout_ms or 0
    if wanted.wait_ms and wanted.wait_ms <= TURN_AROUND_MS and wanted.wait_ms != today.wait_ms:
        return wanted.wait_ms
    return None


def _queue_timeout(plan: Plan, goal: Goal, changes_default: bool) -> None:
    """By default it follows `timeout connect`."""
    today, wanted = goal.today.queue.timeout_ms, goal.wanted.queue.timeout_ms
    has_limits = any(server.max_connections for fate in goal.fates for server in fate)
    if plan.is_patch and plan.find("timeout queue"):
        changes_default = False
    elif plan.is_patch and (not has_limits or wanted == goal.wanted.retries.connect_timeout_ms):
        return  # nothing is queued, or the default is right
    if wanted and (wanted != today or changes_default):
        plan.set("pool", "timeout", "queue", time_text(wanted))


def _keep_dependents(plan: Plan, goal: Goal) -> None:
    """A limit that is a variable is not simulated, but it queues requests too."""
    if any("maxconn" in list_parameters(step.directive.words) for step in plan.find("server", "default-server")):
        _keep(plan, "queue", "connect")
    if any("tarpit" in step.directive.words for step in plan.find("rule")):
        _keep(plan, "tarpit", "connect")
    if goal.wanted.health.on and _has_timeout(plan, "check"):
        plan.notes.append(Phrase(_CHECK_CONNECTS))


def _keep(plan: Plan, name: str, source: str) -> None:
    """Give the timeout `name` the value that it has had from the timeout `source`."""
    if _has_timeout(plan, name):
        return
    old = next((" ".join(step.directive.words[2:]) for step in plan.find(f"timeout {source}")[-1:]), "")
    plan.set("pool", "timeout", name, old if milliseconds(old) else _UNLIMITED)


def _has_timeout(plan: Plan, name: str) -> bool:
    return any(step.directive.words[:2] == ["timeout", name] for step in plan.steps)
