"""Writes load balancer options as the subdirectives of a reverse_proxy."""

from collections.abc import Iterator
from functools import partial
from itertools import count, groupby
from math import ceil

from simulator.engine.words import N_
from simulator.importers.proxies.caddy import retry_match, vocabulary
from simulator.importers.proxies.caddy.vocabulary import OPEN
from simulator.importers.proxies.derivation import DAY_MS, MAX_RETRIES, Json, Server, retried
from simulator.importers.proxies.go_proxies import ejection_ms, find_scheme
from simulator.importers.proxies.methods import METHODS
from simulator.importers.proxies.plan import Edit, Goal, Plan, Step, time_text
from simulator.importers.proxies.redaction import OMITTED, UNREADABLE, example_address
from simulator.importers.proxies.selection import Original, Words
from simulator.importers.proxies.withholding import choose_check_path, require_definitions, require_equal_routes, require_listed_servers
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Directive
from simulator.systems.load_balancer.config.resilience import STATUSES, Status

_FIRST_CHOICES = {"round_robin": "round_robin", "random": "random", "least_connections": "least_conn"}
_CHECK_HEADERS = "health_headers"
_IN_POLICY = ("fallback", "max_age")
_IN_TRANSPORT = (
    "dial_timeout",
    "response_header_timeout",
    "read_timeout",
    "keepalive",
    "keepalive_idle_conns_per_host",
)


def policy_of(strategy: Json, weights: list[int]) -> Words | None:
    """The arguments of the lb_policy that is closest to `strategy`; None if Caddy has nothing like it."""
    match strategy:
        case {"name": "caddy_weighted_round_robin"}:
            return ["weighted_round_robin", *map(str, weights)]
        case {"name": "round_robin" | "smooth_weighted_round_robin" | "haproxy_round_robin" | "traefik_round_robin"}:
            return ["weighted_round_robin", *map(str, weights)] if len(set(weights)) > 1 else ["round_robin"]
        case {"name": "least_connections" | "weighted_least_connections" | "haproxy_leastconn"}:
            return ["least_conn"]
        case {"name": "random"} | {"name": "power_of_two", "choices": 1} | {"name": "haproxy_random", "draws": 1}:
            return ["random"]
        case {"name": "power_of_two" | "haproxy_random" | "least_request" | "caddy_random_choose"}:
            return ["random_choose", str(strategy.get("choices") or strategy.get("draws") or strategy.get("choice_count") or 2)]
        case {"name": "first"}:
            return ["first"]
        case {"name": "sticky_cookie"}:
            return ["cookie"]
        case {"name": "rendezvous" | "source_hash" | "nginx_hash" | "haproxy_hash" | "ring_hash" | "maglev"}:
            return ["client_ip_hash"]
    return None


def write(plan: Plan, goal: Goal) -> bool:
    """Plan the changes. False if Caddy has nothing like the wanted strategy."""
    has_strategy = _write_handler(plan, goal)
    for sibling in plan.siblings.values():
        if sibling.goal:
            _write_handler(sibling.plan, sibling.goal)
            plan.withheld = plan.withheld or sibling.plan.withheld
    require_definitions(plan, "not_imported")
    require_listed_servers(plan, goal)
    if any(step.is_changed for step in plan.steps):
        require_equal_routes(plan)
        require_equal_routes(plan, "mixed_route")  # each handler is a balancer of its own
    return has_strategy


def _write_handler(plan: Plan, goal: Goal) -> bool:
    servers = [server for fate in goal.fates for server in fate]
    strategy = goal.wanted.strategy.model_dump()
    policy = policy_of(strategy, [0 if server.disabled else round(server.weight) for server in servers])
    is_weighted = policy is not None and policy[0] == "weighted_round_robin"
    if policy and (goal.wanted.strategy != goal.today.strategy or (servers != goal.servers and "round_robin" in policy[0])):
        _policy(plan, goal, policy, _FIRST_CHOICES.get(strategy.get("first", "")))
    if goal.changes_cookie_age:
        _cookie_age(plan, goal.wanted.sessions.max_age_s)
    _servers(plan, goal, keeps_disabled=is_weighted or policy is None)
    _connection_limit(plan, goal, servers)
    _retries(plan, goal)
    _keep_alive(plan, goal)
    _checks(plan, goal)
    _passive_checks(plan, goal)
    return policy is not None or goal.wanted.strategy == goal.today.strategy


def example(words: Words, index: int) -> Original:
    """A stored directive as a file could have it. The text of a line with addresses is put together in `edits`."""
    if words[0] == "to":
        return Original(["to", example_address(index)], "")
    if words[0] == retry_match.NAME:
        return Original(words, f"{retry_match.NAME} {OMITTED}")
    return Original(words, "" if words[0] in vocabulary.HANDLERS else " ".join(words))


def edits(plan: Plan) -> list[Edit]:
    """Those of all handlers. A line of a snippet that several of them import is edited once."""
    by_place: dict[tuple[str, int], Plan] = {}
    for own in (plan, *(sibling.plan for sibling in plan.siblings.values())):
        for handler in own.find("handler")[:1]:
            by_place.setdefault(_place(handler), own)
    return list(dict.fromkeys(edit for own in by_place.values() for edit in _edit_handler(own)))


def _edit_handler(plan: Plan) -> list[Edit]:
    """A handler or a transport gets a block as soon as it has something to put there."""
    handlers = plan.find("handler")
    if not handlers:
        return []
    handler, servers = handlers[0], plan.find("server")
    lines, found = _additions(plan, handler)
    inline = [step for step in servers if _place(step) == _place(handler)]
    found += _address_line(handler, inline, [word for word in handler.original.words if word != OPEN], lines)
    for _, run in groupby((step for step in servers if _place(step) != _place(handler)), _place):
        steps = list(run)
        found += _address_line(steps[0], steps, ["to"], [])
    rewritten = {(edit.file, edit.line) for edit in found}
    for step in (step for step in plan.steps if step.is_changed and not step.is_added and step.directive.words[0] != "to"):
        if (step.original.file, step.directive.line) in rewritten:
            continue
        new = "\n".join(" ".join(words) for words in step.result)
        found.append(Edit(step.original.file, step.directive.line, step.original.text, new, block=handler.original.words[0]))
    is_shared = any(step.directive.scope == "inherited" and (step.is_changed or (step is handler and found)) for step in plan.steps)
    if is_shared and not plan.is_patch:  # a patch copies the snippet if other upstreams use it
        plan.notes.append(Phrase(N_("These lines are in a snippet, so they change every site that imports it.")))
    return found


def _place(step: Step) -> tuple[str, int]:
    return step.directive.file, step.directive.line


def _additions(plan: Plan, handler: Step) -> tuple[list[str], list[Edit]]:
    """The new lines of the handler's block, and the edits that add lines to an existing inner block."""
    added = [step.result[0] for step in plan.steps if step.is_added]
    is_php = handler.directive.words[0] == "php_fastcgi"
    policy = [" ".join(words) for words in added if words[0] in _IN_POLICY]
    transport = [" ".join(words) for words in added if words[0] in _IN_TRANSPORT and not is_php]
    headers = [" ".join(words[1:]) for words in added if words[0] == _CHECK_HEADERS]
    added = [words for words in added if words[0] != _CHECK_HEADERS]
    lines: list[str] = []
    for text in (" ".join(words) for words in added if " ".join(words) not in (*policy, *transport)):
        lines += _block(text, policy) if text.startswith("lb_policy") and policy else [text]
    lines += _block(_CHECK_HEADERS, headers) if headers else []
    found: list[Edit] = []
    for name, inner in (("transport", transport), ("lb_policy", policy)):
        existing = next((step for step in plan.find(name) if step.result), None)
        if inner and existing and OPEN not in existing.result[0]:
            block = _block(" ".join(existing.result[0]), inner)
            found.append(Edit(existing.original.file, existing.directive.line, existing.original.text, "\n".join(block)))
        elif inner and existing and existing.is_changed:
            new = "\n".join([" ".join(existing.result[0]), *(f"\t{line}" for line in inner)])
            found.append(Edit(existing.original.file, existing.directive.line, existing.original.text, new))
        elif inner and existing:
            found.append(Edit(existing.original.file, existing.directive.line, add="\n".join(inner), after=existing.original.text))
        elif inner and name == "transport":
            lines += _block("transport http", inner)
    return lines, found


def _block(head: str, lines: list[str]) -> list[str]:
    return [f"{head} {OPEN}", *(f"\t{line}" for line in lines), "}"]


def _address_line(owner: Step, servers: list[Step], head: list[str], additions: list[str]) -> Iterator[Edit]:
    """The edit of a handler's line or of a `to` line."""
    opens = [OPEN] * (OPEN in owner.original.words)
    old = owner.original.text or " ".join([*head, *(step.original.words[1] for step in servers), *opens])
    addresses = [words[1] for step in servers for words in step.result]
    is_changed = any(step.is_changed for step in servers)
    is_in_block = head == ["to"] or bool(opens or additions)
    if is_in_block and addresses[: len(servers)] == [step.original.words[1] for step in servers]:
        additions = [*(f"to {new}" for new in addresses[len(servers) :]), *additions]  # lines of their own can be comments
        is_changed = False
    edit, line = Edit(owner.original.file, owner.directive.line), " ".join([*head, *addresses, *opens]) if is_changed else old
    if additions and not opens and head != ["to"]:
        yield edit._replace(remove=old, add="\n".join(_block(line, additions)))
    elif is_changed:
        yield edit._replace(remove=old, add="\n".join([line, *(f"\t{new}" for new in additions)]) if addresses or head != ["to"] else "")
    elif additions:
        yield edit._replace(add="\n".join(additions), after=old)


def _set(plan: Plan, name: str, *arguments: object) -> None:
    """Change the directive where it is, even in a snippet: Caddy refuses most subdirectives that occur twice."""
    new = [name, *map(str, arguments)]
    for step in plan.find(name):
        step.change = lambda words: [new + [OPEN] * (words[-1] == OPEN)]
    if not plan.find(name):  # a list of weights may be longer than a stored directive
        plan.steps.append(Step(Directive(scope="pool", words=[name]), Original([name], ""), lambda _: [new], is_added=True))


def _policy(plan: Plan, goal: Goal, policy: Words, fallback: str | None) -> None:
    today = next((step.directive.words[1:2] for step in plan.find("lb_policy")), [])
    if today == ["cookie"] and "sticky_cookie" not in (goal.today.strategy.name, goal.wanted.strategy.name):
        _set(plan, "fallback", *policy)  # only the fallback was simulated
        return
    is_kept = today == list(policy) or (policy == ["client_ip_hash"] and set(today) & vocabulary.HASHES.keys())
    if not is_kept:
        _set(plan, "lb_policy", *policy)
        plan.remove(*_IN_POLICY)
    if fallback and (fallback != "random" or plan.find("fallback")):
        _set(plan, "fallback", fallback)


def _cookie_age(plan: Plan, age_s: float | None) -> None:
    if age_s is None:
        plan.remove("max_age")
        return
    _set(plan, "max_age", f"{ceil(age_s)}s")


def _servers(plan: Plan, goal: Goal, keeps_disabled: bool) -> None:
    """Only a weight of 0 disables a server, so with another policy it is removed."""
    numbers = count(len(goal.servers))
    for step, fate in zip(plan.find("server"), goal.fates, strict=False):
        stays = bool(fate) and (keeps_disabled or not fate[0].disabled)
        scheme = "h2c://" if step.original.words[1].startswith("unix+h2c/") else find_scheme(step.original.words[1])
        added: list[Words] = [["to", scheme + example_address(next(numbers))] for new in fate[1:] if keeps_disabled or not new.disabled]
        step.change = partial(_replaced, stays, added)


def _replaced(stays: bool, added: list[Words], words: Words) -> list[Words]:
    return [words] * stays + added


def _connection_limit(plan: Plan, goal: Goal, servers: list[Server]) -> None:
    limits = {server.max_connections for server in servers}
    if len(limits) != 1 or limits == {server.max_connections for server in goal.servers}:
        return
    plan.remove("unhealthy_request_count")
    if limit := limits.pop():
        _set(plan, "unhealthy_request_count", limit)


def _is_fastcgi(plan: Plan) -> bool:
    return vocabulary.is_fastcgi(step.directive for step in plan.steps)


def _duration(plan: Plan, name: str, today: float | None, wanted: float | None) -> None:
    if wanted != today and wanted:
        _set(plan, name, time_text(wanted))
    elif wanted != today:
        plan.remove(name)


def _retries(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.retries, goal.wanted.retries
    if today.try_timeout_ms != wanted.try_timeout_ms:
        plan.remove("response_header_timeout", "read_timeout")
        _duration(plan, "read_timeout" if _is_fastcgi(plan) else "response_header_timeout", None, wanted.try_timeout_ms)
    _duration(plan, "dial_timeout", today.connect_timeout_ms, wanted.connect_timeout_ms)
    if today.retries and not wanted.retries:
        plan.remove("lb_retries", "lb_try_duration", "lb_try_interval")
    elif wanted.retries:
        is_implied = wanted.within_ms and wanted.retries == MAX_RETRIES and not plan.find("lb_retries")  # by the duration
        loses_duration = not wanted.within_ms and today.within_ms and wanted.retries == MAX_RETRIES
        if loses_duration or (wanted.retries != today.retries and not is_implied):
            _set(plan, "lb_retries", wanted.retries)
        _duration(plan, "lb_try_duration", today.within_ms, wanted.within_ms)
        _duration(plan, "lb_try_interval", today.wait_ms, wanted.wait_ms)
        _retry_match(plan, goal)


def _retry_match(plan: Plan, goal: Goal) -> None:
    """Rules that were not understood stay. Without any rule, Caddy retries GETs after transport errors."""
    today, wanted = goal.today.retries, goal.wanted.retries
    if today.retries and (retried(today), today.idempotent_only) == (retried(wanted), wanted.idempotent_only):
        return
    methods = retry_match.DEFAULT.methods if wanted.idempotent_only else METHODS
    rules = [retry_match.Rule(methods, (retry_match.TRANSPORT,))] if retried(wanted) & {"timeout", "crashed"} else []
    if wanted.statuses:
        rules.append(retry_match.Rule(methods, tuple(map(str, sorted(set(wanted.statuses))))))
    written = plan.find(retry_match.NAME)
    understood = [step for step in written if retry_match.stored_rules(step.directive.words)]
    for step in understood:
        step.change = lambda _: []
    if rules != [retry_match.DEFAULT] or len(understood) < len(written):
        for rule in rules:
            directive = Directive(scope="pool", words=[retry_match.NAME, rule.word()])
            plan.steps.append(Step(directive, Original(rule.line(), ""), is_added=True))


def _keep_alive(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.keep_alive, goal.wanted.keep_alive
    if _is_fastcgi(plan):
        return
    if today.on != wanted.on or (wanted.on and today.idle_timeout_s != wanted.idle_timeout_s):
        _set(plan, "keepalive", time_text(1000 * wanted.idle_timeout_s if wanted.idle_timeout_s else DAY_MS) if wanted.on else "off")
    if wanted.on and today.pool_size != wanted.pool_size:
        _set(plan, "keepalive_idle_conns_per_host", wanted.pool_size)


def _checks(plan: Plan, goal: Goal) -> None:
    today, wanted = goal.today.health, goal.wanted.health
    if today.on and not wanted.on:
        plan.remove(*vocabulary.CHECK_SWITCHES, *vocabulary.CHECK_TIMING)
    elif wanted.on and not plan.find("dynamic"):
        if not today.on:
            _set(plan, "health_uri", choose_check_path(plan, goal))
            _check_headers(plan)
        _duration(plan, "health_interval", today.interval_ms if today.on else None, wanted.interval_ms)
        _duration(plan, "health_timeout", today.timeout_ms if today.on else None, wanted.timeout_ms)
        # Caddy's thresholds are running totals: with health_fails, isolated failures would add up and take healthy servers out.
        if not plan.is_patch and (not today.on or today.rise != wanted.rise):
            _set(plan, "health_passes", wanted.rise)
        if wanted.fall == 1 != today.fall:
            plan.remove("health_fails")


def _check_headers(plan: Plan) -> None:
    """An application that redirects plain HTTP would fail the check, since only 2xx passes."""
    if plan.find(_CHECK_HEADERS):
        return
    if plan.host:
        plan.add("pool", [_CHECK_HEADERS, "Host", plan.host])
    if plan.is_https:
        plan.add("pool", [_CHECK_HEADERS, "X-Forwarded-Proto", "https"])


def _is_default(plan: Plan, name: str, threshold: int) -> bool:
    """Whether a patch can leave a threshold out."""
    return plan.is_patch and threshold == 1 and not plan.find(name)


def _passive_checks(plan: Plan, goal: Goal) -> None:
    was_on, outliers = goal.today.outliers.on, goal.wanted.outliers
    if was_on and not outliers.on:
        plan.remove("fail_duration", "max_fails")
    elif outliers.on:
        _duration(plan, "fail_duration", ejection_ms(goal.today) if was_on else None, ejection_ms(goal.wanted))
        is_new = not was_on or outliers.consecutive != goal.today.outliers.consecutive
        if is_new and not _is_default(plan, "max_fails", outliers.consecutive):
            _set(plan, "max_fails", outliers.consecutive)
        if not was_on or set(outliers.statuses) != set(goal.today.outliers.statuses):
            _unhealthy_statuses(plan, set(outliers.statuses))


def _unhealthy_statuses(plan: Plan, statuses: set[Status]) -> None:
    """Statuses that are not simulated stay."""
    written = [word for step in plan.find("unhealthy_status") for word in step.directive.words[1:]]
    kept = [word for word in written if word not in ("5xx", UNREADABLE, *map(str, STATUSES))]
    codes = ["5xx"] if statuses == set(STATUSES) else sorted(map(str, statuses))
    if codes or kept:
        _set(plan, "unhealthy_status", *dict.fromkeys(kept), *codes)
    for step in plan.find("unhealthy_status")[1 if codes or kept else 0 :]:
        step.change = lambda _: []
