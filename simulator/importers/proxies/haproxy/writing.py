"""Writes load balancer options as HAProxy directives."""

from collections.abc import Iterator
from functools import partial
from itertools import count, groupby
from math import inf

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import MAX_COUNT, Json, Server, retried
from simulator.importers.proxies.haproxy import vocabulary
from simulator.importers.proxies.haproxy.checks import write_checks
from simulator.importers.proxies.haproxy.options import server_count
from simulator.importers.proxies.haproxy.retries import ALL_ERRORS, MEANINGS
from simulator.importers.proxies.haproxy.server_lines import Parameters, shorten_servers, with_parameters
from simulator.importers.proxies.haproxy.timeouts import write_timeouts
from simulator.importers.proxies.methods import IDEMPOTENT
from simulator.importers.proxies.plan import Edit, Goal, Plan, line_edits, time_text
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED, UNREADABLE, example_address
from simulator.importers.proxies.selection import Original, Words
from simulator.scenarios.mistake import Phrase
from simulator.systems.load_balancer.config import Config

_INCOMPLETE = {OMITTED, UNREADABLE, "ssl", "check-ssl", "agent-check"}
"""These mark the parameters that are not valid without something that is not stored."""

_FIRST_CHOICES = {"round_robin": "roundrobin", "least_connections": "leastconn", "random": "random(1)"}


def algorithm_of(strategy: Json) -> str | None:
    """The argument of `balance` that is closest to `strategy`; None if HAProxy has nothing like it."""
    match strategy:
        case {"name": "haproxy_round_robin", "static": True}:
            return "static-rr"
        case {"name": "round_robin" | "smooth_weighted_round_robin" | "haproxy_round_robin"}:
            return "roundrobin"
        case {"name": "least_connections" | "weighted_least_connections" | "haproxy_leastconn"}:
            return "leastconn"
        case {"name": "random" | "power_of_two" | "haproxy_random" | "least_request"}:
            return f"random({strategy.get('draws') or strategy.get('choices') or strategy.get('choice_count') or 1})"
        case {"name": "first"}:
            return "first"
        case {"name": "sticky_cookie", "first": str(first)}:
            return _FIRST_CHOICES[first]
        case {"name": "source_hash" | "haproxy_hash" | "nginx_hash" | "ring_hash" | "bounded_ring_hash" | "maglev" | "rendezvous"}:
            return "source"
    return None


def write(plan: Plan, goal: Goal) -> bool:
    """Plan the changes. False if HAProxy has nothing like the wanted strategy."""
    has_strategy = _strategy(plan, goal)
    _cookie(plan, goal)
    _servers(plan, goal)
    write_checks(plan, goal, _is_http(plan))
    _retries(plan, goal)
    write_timeouts(plan, goal, _is_http(plan))
    _limits(plan, goal)
    return has_strategy


def example(words: Words, index: int) -> Original:
    """A stored directive as a file could have it."""
    if vocabulary.key(words) == "server":
        name = f"s{index + 1}" + ("-" if words[0] == "server-template" else "")
        head = [{NAME: name, ADDRESS: example_address(index)}.get(word, word) for word in words[: vocabulary.head_length(words)]]
        taken = [["cookie", name] if parameter == "cookie" else taken for parameter, taken in vocabulary.parameters(words)]
        words = [*head, *(word for part in taken if _INCOMPLETE.isdisjoint(part) for word in part)]
    return Original(words, " ".join(words))


def edits(plan: Plan) -> list[Edit]:
    """The edits of the plan."""
    steps = sorted(plan.steps, key=lambda step: step.is_added and step.directive.words[0] == "default-server")  # next to the servers
    return list(line_edits(steps, " ".join, lambda scope: plan.header(scope, "frontend", "backend", "listen")))


def _is_http(plan: Plan) -> bool:
    return any("http" in step.directive.words for step in plan.find("mode")[-1:])


def _needs_cookies(plan: Plan, goal: Goal) -> bool:
    return goal.wanted.strategy.name == "sticky_cookie" != goal.today.strategy.name and _is_http(plan) and not plan.find("stick")


def _strategy(plan: Plan, goal: Goal) -> bool:
    wanted, today = goal.wanted.strategy.model_dump(), goal.today.strategy.model_dump()
    if wanted == today:
        return True
    algorithm = algorithm_of(wanted)
    if algorithm is None:
        return False
    if not algorithm == algorithm_of(today) == "source":  # otherwise the user's hash key stays
        plan.set("pool", "balance", algorithm)
    if algorithm == "source":
        is_modulo = wanted["name"] == "source_hash" or wanted.get("consistent") is False or wanted.get("method") in ("ip", "modulo")
        plan.set("pool", "hash-type", "map-based" if is_modulo else "consistent")
        if "balance_factor" in wanted or plan.find("hash-balance-factor"):
            plan.set("pool", "hash-balance-factor", round(wanted.get("balance_factor", 0)))
    if algorithm == "first" and wanted["maxconn"] != MAX_COUNT and not all(group.max_connections for group in goal.wanted.servers):
        plan.notes.append(
            Phrase(
                N_(
                    "balance first needs maxconn on each server. When all are full, HAProxy queues the request, whereas "
                    "the simulation sent it to a server."
                )
            )
        )
    if today["name"] == "sticky_cookie" != wanted["name"]:
        plan.remove("cookie", "stick")
        plan.notes.append(Phrase(N_("This strategy has no session persistence: clients will move between servers.")))
    return True


def _cookie(plan: Plan, goal: Goal) -> None:
    """Only a cookie that HAProxy inserts can have a maximum age. Another name would unpin every session, so an existing one stays."""
    age_s = goal.wanted.sessions.max_age_s
    maxlife = ["maxlife", f"{max(round(age_s), 1)}s"] if age_s else []
    if _needs_cookies(plan, goal) and not plan.find("cookie"):
        plan.set("pool", "cookie", "SERVERID", "insert", "indirect", "nocache", *maxlife)
    elif goal.changes_cookie_age:
        for step in plan.find("cookie")[-1:]:
            if "insert" in step.directive.words and step.directive.scope == "pool":
                step.change = partial(_with_maxlife, maxlife)


def _with_maxlife(maxlife: Words, words: Words) -> list[Words]:
    position = words.index("maxlife", 2) if "maxlife" in words[2:] else len(words)
    return [[*words[:position], *maxlife, *words[position + 2 :]]]


def _observation(server: Server, config: Config) -> Parameters:
    """Empty for a server that is not observed."""
    outliers = config.outliers
    if not outliers.on or not config.health.on or server.unchecked:
        return {}
    mode = "layer7" if outliers.statuses else "layer4"
    return {"observe": f"observe {mode}", "error-limit": f"error-limit {outliers.consecutive}", "on-error": "on-error mark-down"}


def _parameters(server: Server, config: Config, plan: Plan) -> Parameters:
    """Negative forms are needed only where `default-server` might say the opposite."""
    health, has_defaults, is_checked = config.health, bool(plan.find("default-server")), config.health.on and not server.unchecked

    def flag(is_set: bool, word: str, opposite: str) -> str:
        return word if is_set else opposite if has_defaults else ""

    def time(name: str, ms: float | None) -> str:
        return f"{name} {time_text(ms)}" if ms else ""

    return {
        "weight": f"weight {round(server.weight)}",
        "backup": flag(server.backup, "backup", "no-backup"),
        "maxconn": flag(bool(server.max_connections), f"maxconn {server.max_connections}", "maxconn 0"),
        "disabled": flag(server.disabled, "disabled", "enabled"),
        "check": flag(is_checked, "check", "no-check"),
        "slowstart": time("slowstart", config.slow_start.window_ms) or flag(False, "", "slowstart 0"),
        **(
            {
                "inter": time("inter", health.interval_ms),
                "rise": f"rise {health.rise}",
                "fall": f"fall {health.fall}",
                "fastinter": time("fastinter", health.fast_interval_ms),
                "downinter": time("downinter", health.down_interval_ms),
            }
            if is_checked
            else {}
        ),
    }


def _changed(today: Server, wanted: Server, plan: Plan, goal: Goal) -> Parameters:
    before = _parameters(today, goal.today, plan)
    changed = {name: words for name, words in _parameters(wanted, goal.wanted, plan).items() if words != before.get(name)}
    if today.disabled and not wanted.disabled:  # it may have `weight 0`
        changed["weight"] = f"weight {round(wanted.weight)}"
    observation = _observation(wanted, goal.wanted) if _is_http(plan) or not goal.wanted.outliers.statuses else {}
    if observation != _observation(today, goal.today):  # all three, since the file's limit may be that of another on-error
        changed |= observation or {"observe": "observe none" if plan.find("default-server") else "", "error-limit": "", "on-error": ""}
    return changed


def _servers(plan: Plan, goal: Goal) -> None:
    steps = plan.find("server")
    taken = {word for step in steps for word in step.original.words[1:2]}
    names = (name for number in count(1) if (name := f"new{number}") not in taken)
    addresses: Iterator[str] = map(example_address, count(len(goal.servers)))
    known: dict[tuple[Server, Server], Parameters] = {}
    position, cookies = 0, _needs_cookies(plan, goal)
    for step in steps:
        size = server_count(step.directive.words)
        pairs = [
            (today, server)
            for today, fate in zip(goal.servers[position : position + size], goal.fates[position : position + size], strict=False)
            for server in fate
        ]
        known |= {pair: _changed(*pair, plan, goal) for pair in set(pairs) - known.keys()}
        changes = [known[pair] for pair in pairs]
        if step.directive.words[0] == "server-template":
            step.change = partial(_template_lines, changes)
        else:
            step.change = partial(_server_lines, changes, [(next(names), next(addresses)) for _ in changes[1:]], cookies)
        position += size
    if plan.is_patch:
        shorten_servers(plan)
    if goal.wanted.first_backup_only != goal.today.first_backup_only:
        plan.set("pool", *(["no"] if goal.wanted.first_backup_only else []), "option", "allbackups")


def _server_lines(changes: list[Parameters], new: list[tuple[str, str]], cookies: bool, words: Words) -> list[Words]:
    """New servers copy the parameters of the one before them, except those that identify it."""
    had_cookie = "cookie" in dict(vocabulary.parameters(words))
    lines = [
        with_parameters(words, change | ({"cookie": f"cookie {words[1]}"} if cookies and not had_cookie else {})) for change in changes[:1]
    ]
    for (name, address), change in zip(new, changes[1:], strict=True):
        own = {"cookie": f"cookie {name}" if cookies or had_cookie else "", "id": "", "guid": "", "addr": ""}
        lines.append(with_parameters([words[0], name, address, *words[3:]], change | own))
    return lines


def _template_lines(changes: list[Parameters], words: Words) -> list[Words]:
    """One template for each run of equal servers."""
    first, lines = vocabulary.template_range(words[2].strip("\"'")).start, []
    first = first if "-" in words[2] else 1
    for change, run in groupby(changes):
        last = first + len(list(run)) - 1
        lines.append(
            with_parameters([*words[:2], str(last) if first == 1 and "-" not in words[2] else f"{first}-{last}", *words[3:]], change)
        )
        first = last + 1
    return lines


def _retries(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.retries, goal.wanted.retries
    if wanted.retries != today.retries:
        plan.set("pool", "retries", wanted.retries)
    if _is_http(plan):
        _conditions(plan, goal)
    if wanted.target == "same" != today.target:
        plan.set("pool", "no", "option", "redispatch")
    elif wanted.target != "same" and (wanted.target, wanted.redispatch_every) != (today.target, today.redispatch_every):
        every = wanted.redispatch_every if wanted.target == "redispatch" else 1
        plan.set("pool", "option", "redispatch", *([] if every == -1 else [every]))


def _conditions(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.retries, goal.wanted.retries
    if retried(wanted) != retried(today):
        conditions = [name for name, meant in MEANINGS.items() if name != ALL_ERRORS and set(meant) & retried(wanted)]
        written = [word for step in plan.find("retry-on")[-1:] for word in step.directive.words[1:]]
        kept = [word for word in written if word not in (*MEANINGS, "none", UNREADABLE)]
        plan.set("pool", "retry-on", *([*conditions, *kept] or ["none"]))
    _guard(plan, goal)


def _guard(plan: Plan, goal: Goal) -> None:
    """Keep POSTs from being repeated. Only a rule in the backend itself also covers frontends in other files."""
    today, wanted = goal.today.retries, goal.wanted.retries
    lifts_guard = today.idempotent_only and not wanted.idempotent_only
    for step in plan.find(vocabulary.NO_L7_RETRY):
        blocks_wanted = not step.directive.words[2:] and retried(wanted) != retried(today)
        if lifts_guard or blocks_wanted:
            step.change = lambda _: []
    kept = [step.directive for step in plan.find(vocabulary.NO_L7_RETRY) if step.result]
    own_scopes = ("pool", "route") if plan.header("pool", "listen") else ("pool",)
    if lifts_guard or any(rule.scope in own_scopes and vocabulary.guards_writes(rule.words) for rule in kept):
        return
    has_partial = any(found.reason == "partial_guard" for found in plan.findings)
    adds_repeats = bool(retried(wanted) - retried(today) - {"refused"})
    if kept and retried(wanted) - {"refused"}:  # the methods that those rules leave out must not be repeated more often either
        adds_repeats |= wanted.retries > today.retries or (wanted.try_timeout_ms or inf) < (today.try_timeout_ms or inf)
    if (wanted.idempotent_only and not (today.idempotent_only and kept)) or (adds_repeats and (wanted.idempotent_only or has_partial)):
        plan.add("pool", ["http-request", vocabulary.NO_L7_RETRY, "unless", "{", "method", *IDEMPOTENT, "}"])


def _limits(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.queue, goal.wanted.queue
    routes = [step.directive.words[-1] for step in plan.find("use_backend", "default_backend")]
    is_shared = wanted.max_in_flight is None or any(target != NAME for target in routes)  # the global limit, or that of other backends
    if wanted.max_in_flight == today.max_in_flight or (plan.is_patch and is_shared):
        return
    if wanted.max_in_flight is None:
        plan.remove("maxconn")
        return
    plan.set("route", "maxconn", wanted.max_in_flight)
    limits = [step.directive.words[-1] for step in plan.find("maxconn") if step.directive.scope == "process"]
    if not plan.is_patch and limits and limits[-1].isdecimal() and int(limits[-1]) < wanted.max_in_flight:
        plan.set("process", "maxconn", wanted.max_in_flight)
