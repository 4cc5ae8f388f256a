"""Writes health checks that reach the servers as requests do."""

import re
from functools import partial

from simulator.engine.words import N_
from simulator.importers.proxies.haproxy.routes import find_server_name
from simulator.importers.proxies.haproxy.server_lines import Parameters, adjust, list_parameters
from simulator.importers.proxies.haproxy.vocabulary import head_length
from simulator.importers.proxies.plan import Goal, Plan, Step, time_text
from simulator.importers.proxies.withholding import choose_check_path, require_reachable_check, withhold

_OTHER_PORT = N_("No HTTP health check is added, because the checks go to another port or address. Add option httpchk by hand.")


def write_checks(plan: Plan, goal: Goal, is_http: bool) -> None:
    """Call it once the server lines are planned."""
    today, wanted = goal.today.health, goal.wanted.health
    if not wanted.on:
        return
    is_new = not today.on or wanted.connect_only != today.connect_only
    if is_new:
        _choose_kind(plan, goal, is_http)
    if is_new or any(server.unchecked for server in goal.servers):
        _follow_requests(plan)
    timeout_ms, follows_interval = wanted.timeout_ms, not plan.find("timeout check")
    if plan.is_patch and follows_interval and not is_new and not wanted.connect_only and timeout_ms == wanted.interval_ms:
        timeout_ms = max(timeout_ms, today.timeout_ms)  # the endpoint may need the time that the old interval gave it
    if timeout_ms != (wanted.interval_ms if follows_interval else today.timeout_ms if today.on else None):
        plan.set("pool", "timeout", "check", time_text(timeout_ms))


def _choose_kind(plan: Plan, goal: Goal, is_http: bool) -> None:
    """An `option httpchk` that no server has used may have any path, so it is replaced."""
    kind = next((step.directive.words for step in plan.find("option check")[-1:]), [])
    is_unused = bool(kind) and not goal.today.health.on
    if goal.wanted.health.connect_only:
        if kind:
            _remove_rules(plan)
            plan.set("pool", "option", "tcp-check")
    elif kind == ["option", "httpchk"] or ((is_http or not plan.is_patch) and not is_unused):  # a database fails every HTTP check
        _request_path(plan, goal)


def _request_path(plan: Plan, goal: Goal) -> None:
    path = choose_check_path(plan, goal)
    if any({"port", "addr"} & list_parameters(step.directive.words).keys() for step in plan.find("server", "default-server")):
        withhold(plan, _OTHER_PORT)
    _remove_rules(plan)
    if plan.host:
        plan.set("pool", "option", "httpchk")
        plan.add("pool", ["http-check", "send", "meth", "GET", "uri", path, "ver", "HTTP/1.1", "hdr", "Host", plan.host])
    else:
        plan.set("pool", "option", "httpchk", "GET", path)


def _remove_rules(plan: Plan) -> None:
    """Those of the defaults section stay for other backends. A backend with its own kind of check does not inherit them."""
    for step in plan.find("http-check", "tcp-check"):
        if step.directive.scope == "pool":
            step.change = lambda _: []


def _follow_requests(plan: Plan) -> None:
    """Before HAProxy 3.3, a check does not use the server's `sni`."""
    inherited: Parameters = {}
    port = _find_bound_port(plan)
    for step in plan.find("default-server", "server"):
        parameters = inherited | list_parameters(step.original.words)
        if step.directive.words[0] == "default-server":
            inherited = parameters
            continue
        added = _name_port(step, parameters, port)
        if "ssl" in parameters:
            require_reachable_check(plan)
        if "sni" in parameters and "check-sni" not in parameters:
            name = find_server_name(parameters["sni"].partition(" ")[2], plan.host)
            added["check-sni"] = name and f"check-sni {name}"
        if added and step.change:
            step.change = partial(adjust, added, step.change)


def _find_bound_port(plan: Plan) -> str:
    frontend = plan.header("route", "frontend", "listen")
    below = plan.file_text.split("\n", frontend.directive.line)[-1] if frontend else ""
    bound = re.search(r"^[ \t]*bind[ \t]+\S*:([0-9]+)", below, re.M)
    return bound[1] if bound else ""


def _name_port(server: Step, parameters: Parameters, port: str) -> Parameters:
    """A server without a port is reached at the one that the client connected to, but its check needs its own.

    A check with its own port inherits neither TLS nor the PROXY protocol.
    """
    address = server.original.words[head_length(server.original.words) - 1]
    if not port or "port" in parameters or not re.fullmatch(r"[\w.-]+", address):
        return {}
    added = {"port": f"port {port}"}
    if "ssl" in parameters:
        added["check-ssl"] = "check-ssl"
    if any(name.startswith("send-proxy") for name in parameters):
        added["check-send-proxy"] = "check-send-proxy"
    return added
