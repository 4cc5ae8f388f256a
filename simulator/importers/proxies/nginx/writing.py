"""Writes load balancer options as NGINX directives."""

from collections.abc import Iterator
from functools import partial
from math import inf, isclose

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import MAX_RETRIES, Json, Server, retried
from simulator.importers.proxies.nginx import outline, vocabulary
from simulator.importers.proxies.nginx.moving import NEW_UPSTREAM, list_move_edits, plan_move
from simulator.importers.proxies.nginx.options import FAIL_TIMEOUT_MS, MAX_FAILS, MEANINGS
from simulator.importers.proxies.nginx.placement import list_changed_blocks
from simulator.importers.proxies.nginx.reach import reach_routes
from simulator.importers.proxies.plan import Edit, Goal, Plan, Step, line_edits, time_text, with_assignments
from simulator.importers.proxies.redaction import ADDRESS, OMITTED, UNREADABLE, example_address
from simulator.importers.proxies.selection import Original, Words
from simulator.importers.proxies.withholding import refuse
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Scope

NEW_ZONE = "backend_rate"
_HEADERS = ("upstream", "location", "server_block", "events", "stream")
_NO_UPSTREAM = N_(
    "More servers and changes to the upstream are left out, because the route passes to an address. "
    "Move the address into an upstream block, and set the Host header that the server expects."
)
_OWN_RETRIES = N_("Other retry conditions are left out, because they would override the route's {directive}. Change it to allow them.")
_OUTER_LIMITS = N_("No rate limit is added, because it would replace the limit_req of an outer block. Repeat that in the location first.")


def method_of(strategy: Json, is_stream: bool = False, keeps_clients: bool = False) -> Words | None:
    """The balancing method that is closest to `strategy`: no words for round robin, None if NGINX has nothing like it.

    keeps_clients: a hash has to send each client to one server, as the file's method does.
    """
    key = "$remote_addr" if is_stream or keeps_clients else "$request_uri"
    match strategy:
        case {"name": "round_robin" | "smooth_weighted_round_robin" | "haproxy_round_robin"}:
            return []
        case {"name": "least_connections" | "weighted_least_connections" | "haproxy_leastconn"}:
            return ["least_conn"]
        case {"name": "random"} | {"name": "power_of_two", "choices": 1} | {"name": "haproxy_random", "draws": 1}:
            return ["random"]
        case {"name": "power_of_two" | "haproxy_random" | "least_request"}:
            return ["random", "two", "least_conn"]
        case {"name": "nginx_hash", "method": "ip"} | {"name": "source_hash"}:
            return ["hash", key] if is_stream else ["ip_hash"]
        case {"name": "nginx_hash", "method": "modulo"} | {"name": "haproxy_hash", "consistent": False}:
            return ["hash", key]
        case {"name": "nginx_hash" | "haproxy_hash" | "ring_hash" | "maglev" | "rendezvous"}:
            return ["hash", key, "consistent"]
    return None


def write(plan: Plan, goal: Goal) -> bool:
    """Plan the changes. False if NGINX has nothing like the wanted strategy."""
    if plan.is_patch:
        _share_state(plan, goal)
    has_strategy = _strategy(plan, goal)
    _servers(plan, goal)
    _retries(plan, goal)
    _rate_limit(plan, goal)
    if plan.is_patch:
        reach_routes(plan, goal)
        _keep_own_retries(plan)
    else:
        _workers(plan, goal)
    _require_upstream(plan, goal)
    return has_strategy


def example(words: Words, index: int) -> Original:
    """A stored directive as a file could have it."""
    if words[0] == "server":
        words = [example_address(index) if word == ADDRESS else word for word in words if word != UNREADABLE and OMITTED not in word]
    if words[0] in _HEADERS:
        return Original(words, " ".join(words).replace("server_block", "server") + " {")
    return Original(words, _text(words))


def edits(plan: Plan) -> list[Edit]:
    """The edits of the user's file. If the outline has changes, they include those of the simulated route."""

    def header(scope: Scope) -> Step | None:
        return None if scope == "process" else plan.header(scope, "upstream", "location", "server_block")

    blocks, move = list(list_changed_blocks(plan)), list_move_edits(plan)
    elsewhere = ("outline", "move", "pool") if move else ("outline", "move")
    steps = [step for step in plan.steps if step.directive.scope not in elsewhere]
    found = list(
        line_edits([step for step in steps if not (blocks and vocabulary.key(step.directive.words) in outline.DEFAULTS)], _text, header)
    )
    seen: set[tuple[str, int | None, str]] = set()
    for opening, changed in blocks:
        for edit in line_edits(changed, _text, {"outline": opening}.get):
            place = edit.file, edit.line, edit.remove or edit.after
            if place not in seen or not edit.file:  # several blocks may include the same file
                found.append(edit._replace(block=_name_block(opening)))
            seen.add(place)
    return [*found, *move]


def _name_block(header: Step | None) -> str:
    """Paths and server names are not stored, so the line tells the blocks apart."""
    if header is None:
        return ""
    file, line = header.directive.file, header.directive.line
    return f"{header.original.text}  # {file}:{line}" if file else f"{header.original.text}  # line {line}"


def _require_upstream(plan: Plan, goal: Goal) -> None:
    """An address needs a block for the pool's settings, and also for new servers while those are comments."""
    grows = sum(group.count for group in goal.wanted.servers) > len(goal.servers)
    is_needed = grows or any(step.is_changed for step in plan.steps if step.directive.scope == "pool")
    if is_needed and not plan.header("pool", "upstream") and not plan_move(plan):
        refuse(plan, _NO_UPSTREAM)


def _keep_own_retries(plan: Plan) -> None:
    steps = [
        step for step in plan.steps if step.directive.scope != "outline" and vocabulary.key(step.directive.words) == outline.CONDITIONS
    ]
    if steps and steps[-1].is_changed:
        old = next((step.directive.words[1:] for step in reversed(steps) if not step.is_added), None)
        if not set(old or outline.find_defaults(plan.directives())[outline.CONDITIONS]) <= set(steps[-1].result[0]):
            plan.withheld = Phrase(_OWN_RETRIES, directive=steps[-1].directive.words[0])


def _text(words: Words) -> str:
    return " ".join(words) + ";"


def _strategy(plan: Plan, goal: Goal) -> bool:
    if goal.wanted.strategy == goal.today.strategy:
        return True
    keeps_clients = any(step.directive.words[0] == "ip_hash" for step in plan.find("method"))
    method = method_of(goal.wanted.strategy.model_dump(), bool(plan.find("stream")), keeps_clients)
    if method is None:
        return False
    if method[:1] not in ([], ["least_conn"]) and any(server.backup for fate in goal.fates for server in fate):
        plan.notes.append(Phrase(N_("NGINX does not allow backup servers with hash, ip_hash or random.")))
        return True
    if goal.today.strategy.name == "sticky_cookie":
        plan.remove("sticky")
    hashes = [step for step in plan.find("method") if step.directive.words[0] == "hash"]
    if method[:1] == ["hash"] and hashes:
        hashes[-1].change = lambda words: [[*words[:2], *method[2:]]]  # the user's key stays
    elif method:
        plan.set("pool", *method)
    else:
        plan.remove("method")
    return True


def _servers(plan: Plan, goal: Goal) -> None:
    has_backups = any(server.backup for fate in goal.fates for server in fate)
    method = next((directive.words[0] for directive in reversed(plan.directives()) if vocabulary.key(directive.words) == "method"), "")
    no_backups = has_backups and method in ("hash", "ip_hash", "random")
    if no_backups and not any(server.backup for server in goal.servers):
        plan.notes.append(Phrase(N_("NGINX does not allow backup servers with hash, ip_hash or random.")))
    for step, today, fate, addresses in plan.list_servers("server", goal):
        servers = [server._replace(backup=server.backup and (today.backup or not no_backups)) for server in fate]
        step.change = partial(_server_lines, today, servers, addresses)


def _server_lines(today: Server, fate: list[Server], addresses: list[str], words: Words) -> list[Words]:
    """New servers copy the parameters of the one before them."""
    heads = [
        words,
        *(
            [words[0], address, *(word for word in words[2:] if not word.startswith(("route=", "service=", "resolve")))]
            for address in addresses
        ),
    ]
    before = _parameters(today)
    return [
        with_assignments(head, {name: value for name, value in _parameters(server).items() if value != before[name]})
        for head, server in zip(heads, fate, strict=False)
    ]


def _parameters(server: Server) -> dict[str, object]:
    seconds = round((server.fail_timeout_ms or 0) / 1000)
    return {
        "weight": round(server.weight),
        "max_conns": server.max_connections,
        "max_fails": None if server.max_fails == MAX_FAILS else server.max_fails or 0,
        "fail_timeout": None if server.fail_timeout_ms in (None, FAIL_TIMEOUT_MS) else f"{seconds}s",
        "backup": server.backup,
        "down": server.disabled,
    }


def _share_state(plan: Plan, goal: Goal) -> None:
    """Without a zone, each worker counts connections and failures by itself. The file need not show how many workers there are."""
    is_new = goal.wanted.strategy != goal.today.strategy
    method = method_of(goal.wanted.strategy.model_dump()) if is_new else None
    counts_more = any(
        (old.max_connections, old.max_fails, old.fail_timeout_ms) != (new.max_connections, new.max_fails, new.fail_timeout_ms)
        for old, fate in zip(goal.servers, goal.fates, strict=True)
        for new in fate[:1]
    )
    is_wanted = goal.wanted.balancers.count == 1 < max(goal.today.balancers.count, plan.balancers)
    if (is_wanted or counts_more or "least_conn" in (method or ())) and not plan.find("zone"):
        _add_zone(plan, goal)


def _add_zone(plan: Plan, goal: Goal) -> None:
    header = plan.header("pool", "upstream")
    name = header.original.words[-1].strip("\"'<>") if header else NEW_UPSTREAM
    plan.set("pool", "zone", plan.choose_name(f"{name}_state"), "256k" if len(goal.servers) < 100 else "4m")


def _workers(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.balancers.count, goal.wanted.balancers.count
    if wanted == 1 and today > 1:
        _add_zone(plan, goal)
    elif wanted != today:
        plan.remove("zone")
        plan.set("process", "worker_processes", wanted)


def _retries(plan: Plan, goal: Goal) -> None:
    today, wanted, is_stream = goal.today.retries, goal.wanted.retries, bool(plan.find("stream"))
    module = next((step.directive.words[0].removesuffix("_pass") for step in plan.find("*_pass")), "proxy")
    conditions = [name for name, meant in MEANINGS.items() if (name == "on") == is_stream and set(meant) & retried(wanted)]
    conditions = vocabulary.list_supported(module, conditions)
    if conditions and not is_stream and not wanted.idempotent_only:
        conditions.append("non_idempotent")
    if retried(today) != retried(wanted) or (today.idempotent_only != wanted.idempotent_only and not is_stream):
        kept = [
            word
            for step in plan.find("*_next_upstream")[-1:]
            for word in step.directive.words[1:]
            if word not in (*MEANINGS, "off", "non_idempotent", UNREADABLE)
        ]
        plan.set("route", f"{module}_next_upstream", *([*conditions, *kept] if conditions else ["off"]))
    if today.retries != wanted.retries:
        plan.set("route", f"{module}_next_upstream_tries", 0 if wanted.retries == MAX_RETRIES else wanted.retries + 1)
    if today.within_ms != wanted.within_ms:
        plan.set("route", f"{module}_next_upstream_timeout", time_text(wanted.within_ms or 0))
    if today.try_timeout_ms != wanted.try_timeout_ms and wanted.try_timeout_ms:
        plan.set("route", "proxy_timeout" if is_stream else f"{module}_read_timeout", time_text(wanted.try_timeout_ms))
    is_longer = (wanted.connect_timeout_ms or inf) > (today.connect_timeout_ms or inf)
    if today.connect_timeout_ms != wanted.connect_timeout_ms and wanted.connect_timeout_ms and not (plan.is_patch and is_longer):
        plan.set("route", f"{module}_connect_timeout", time_text(wanted.connect_timeout_ms))


def _limits(plan: Plan, goal: Goal) -> Iterator[tuple[Step, Step]]:
    """The `limit_req` directives that are simulated, each with its zone."""
    keys = vocabulary.SHARED_KEYS + vocabulary.CLIENT_KEYS * (goal.wanted.sources.population == 1)
    for limit, zone in zip(plan.steps, plan.steps[1:], strict=False):
        if limit.directive.words[0] == "limit_req" and zone.directive.words[:2] in (["limit_req_zone", key] for key in keys):
            yield limit, zone


def _is_same_total(goal: Goal) -> bool:
    """Each simulated balancer has a part of the rate limit, so a zone changes the options although the limit stays."""
    today, wanted = goal.today.rate_limit, goal.wanted.rate_limit
    factor = goal.wanted.balancers.count / goal.today.balancers.count
    if today.rate_per_s is None or wanted.rate_per_s is None:
        return False
    return isclose(today.rate_per_s, wanted.rate_per_s * factor) and isclose(today.burst, max(1, wanted.burst * factor))


def _rate_limit(plan: Plan, goal: Goal) -> None:
    wanted, balancers = goal.wanted.rate_limit, goal.wanted.balancers.count
    if wanted == goal.today.rate_limit or _is_same_total(goal) or plan.find("stream"):
        return
    limits = list(_limits(plan, goal))
    if wanted.rate_per_s is None:
        for limit, _ in limits:
            limit.change = lambda _: []
        return
    per_minute, burst = max(1, round(wanted.rate_per_s * balancers * 60)), round(wanted.burst * balancers) - 1
    rate = f"{per_minute // 60}r/s" if per_minute % 60 == 0 else f"{per_minute}r/m"
    parameters: dict[str, object] = {"burst": burst or None, "delay": None, "nodelay": True}
    for limit, zone in limits:
        zone.change = lambda words: [with_assignments(words, {"rate": rate}, 1)]
        limit.change = lambda words: [with_assignments(words, parameters, 1)]
    if not limits:
        name = plan.choose_name(NEW_ZONE)
        plan.add("route", with_assignments(["limit_req", f"zone={name}"], parameters))
        plan.add("inherited", ["limit_req_zone", "$server_port", f"zone={name}:1m", f"rate={rate}"])
        if any(step.directive.scope == "inherited" for step in plan.find("limit_req")):
            refuse(plan, _OUTER_LIMITS)
