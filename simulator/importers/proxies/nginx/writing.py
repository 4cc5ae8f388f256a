"""Writes load balancer options as NGINX directives."""

import re
from collections.abc import Iterator
from functools import partial
from itertools import count

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import MAX_RETRIES, Json, Server, retried
from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.options import FAIL_TIMEOUT_MS, MAX_FAILS, MEANINGS
from simulator.importers.proxies.plan import Edit, Goal, Plan, Step, addition, line_edits, time_text, with_assignments
from simulator.importers.proxies.redaction import ADDRESS, OMITTED, UNREADABLE, example_address
from simulator.importers.proxies.selection import Original, Words
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Scope

NEW_UPSTREAM, NEW_ZONE = "backend_pool", "backend_rate"
_WITHOUT_GATEWAY_STATUSES = ("fastcgi", "uwsgi", "scgi")
_HEADERS = ("upstream", "location", "server_block", "events", "stream")


def method_of(strategy: Json, is_stream: bool = False) -> Words | None:
    """The balancing method that is closest to `strategy`: no words for round robin, None if NGINX has nothing like it."""
    key = "$remote_addr" if is_stream else "$request_uri"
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
    has_strategy = _strategy(plan, goal)
    _servers(plan, goal)
    _workers(plan, goal)
    _retries(plan, goal)
    _rate_limit(plan, goal)
    return has_strategy


def example(words: Words, index: int) -> Original:
    """A stored directive as a file could have it."""
    if words[0] == "server":
        words = [example_address(index) if word == ADDRESS else word for word in words if word != UNREADABLE and OMITTED not in word]
    if words[0] in _HEADERS:
        return Original(words, " ".join(words).replace("server_block", "server") + " {")
    return Original(words, _text(words))


def edits(plan: Plan) -> list[Edit]:
    """A `*_pass` to an address gets an upstream block as soon as that block has something to say."""

    def header(scope: Scope) -> Step | None:
        return None if scope == "process" else plan.header(scope, "upstream", "location", "server_block")

    pool, passes = [step for step in plan.steps if step.directive.scope == "pool"], plan.find("*_pass")
    if header("pool") or not passes or not any(step.is_changed for step in pool):
        return list(line_edits(plan.steps, _text, header))
    lines = [f"    {_text(words)}" for step in sorted(pool, key=lambda step: not step.is_added) for words in step.result]
    name, scheme = plan.choose_name(NEW_UPSTREAM), "".join(passes[0].directive.words[-1].rpartition("://")[:2])
    target = re.sub(r"^(?:\$?\w+://)?(?:unix:[^:]*:?|[^/]*)", scheme + name, passes[0].original.words[-1].strip("\"'"), count=1)
    plan.is_incomplete |= any(
        "$" in "".join(step.original.words[1:2]) for step in plan.find("server")
    )  # the address is known only at run time
    replaced = Step(passes[0].directive, passes[0].original, lambda words: [[words[0], target]])
    others = [replaced if step is passes[0] else step for step in plan.steps if step.directive.scope != "pool"]
    plan.notes.append(
        Phrase(
            N_(
                "The upstream block belongs next to the server block. Its name becomes the default Host header, so set "
                "that header if the servers need it."
            )
        )
    )
    return [
        addition("\n".join([f"upstream {name} {{", *lines, "}"]), header("inherited"), is_before=True),
        *line_edits(others, _text, header),
    ]


def _text(words: Words) -> str:
    return " ".join(words) + ";"


def _strategy(plan: Plan, goal: Goal) -> bool:
    if goal.wanted.strategy == goal.today.strategy:
        return True
    method = method_of(goal.wanted.strategy.model_dump(), bool(plan.find("stream")))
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
    numbers = count(len(goal.servers))
    has_backups = any(server.backup for fate in goal.fates for server in fate)
    method = next((directive.words[0] for directive in reversed(plan.directives()) if vocabulary.key(directive.words) == "method"), "")
    no_backups = has_backups and method in ("hash", "ip_hash", "random")
    if no_backups and not any(server.backup for server in goal.servers):
        plan.notes.append(Phrase(N_("NGINX does not allow backup servers with hash, ip_hash or random.")))
    for step, today, fate in zip(plan.find("server"), goal.servers, goal.fates, strict=False):
        servers = [server._replace(backup=server.backup and (today.backup or not no_backups)) for server in fate]
        step.change = partial(_server_lines, today, servers, [example_address(next(numbers)) for _ in fate[1:]])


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


def _workers(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.balancers.count, goal.wanted.balancers.count
    if wanted == 1 and today > 1:
        header = plan.header("pool", "upstream")
        name = header.original.words[-1].strip("\"'<>") if header else NEW_UPSTREAM
        plan.set("pool", "zone", plan.choose_name(f"{name}_state"), "256k" if len(goal.servers) < 100 else "4m")
    elif wanted != today:
        plan.remove("zone")
        plan.set("process", "worker_processes", wanted)


def _retries(plan: Plan, goal: Goal) -> None:
    today, wanted, is_stream = goal.today.retries, goal.wanted.retries, bool(plan.find("stream"))
    module = next((step.directive.words[0].removesuffix("_pass") for step in plan.find("*_pass")), "proxy")
    conditions = [name for name, meant in MEANINGS.items() if (name == "on") == is_stream and set(meant) & retried(wanted)]
    if module in _WITHOUT_GATEWAY_STATUSES:
        conditions = [name for name in conditions if name not in ("http_502", "http_504")]
    elif module == "memcached":
        conditions = [name for name in conditions if not name.startswith("http_")]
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
    if today.connect_timeout_ms != wanted.connect_timeout_ms and wanted.connect_timeout_ms:
        plan.set("route", f"{module}_connect_timeout", time_text(wanted.connect_timeout_ms))


def _limits(plan: Plan, goal: Goal) -> Iterator[tuple[Step, Step]]:
    """The `limit_req` directives that are simulated, each with its zone."""
    keys = vocabulary.SHARED_KEYS + vocabulary.CLIENT_KEYS * (goal.wanted.sources.population == 1)
    for limit, zone in zip(plan.steps, plan.steps[1:], strict=False):
        if limit.directive.words[0] == "limit_req" and zone.directive.words[:2] in (["limit_req_zone", key] for key in keys):
            yield limit, zone


def _rate_limit(plan: Plan, goal: Goal) -> None:
    wanted, balancers = goal.wanted.rate_limit, goal.wanted.balancers.count
    if wanted == goal.today.rate_limit or plan.find("stream"):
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
            plan.notes.append(Phrase(N_("A limit_req in the location replaces those of the outer blocks, so repeat them there.")))
