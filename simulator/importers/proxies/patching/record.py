"""What a scenario keeps of its proxy's file after a patch, and whether a file is the one that a scenario describes."""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import count

from simulator.engine.words import N_
from simulator.importers.proxies.caddy.vocabulary import OPEN
from simulator.importers.proxies.derivation import Derived
from simulator.importers.proxies.nginx.outline import drop_outline, find_position
from simulator.importers.proxies.plan import Change, Plan
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.read_back import origin_of, plan_patch
from simulator.importers.proxies.reasons import REASONS, finding
from simulator.importers.proxies.redaction import NAME, OMITTED, write_name
from simulator.importers.proxies.report import condensed
from simulator.importers.proxies.responsibility import TRAFFIC
from simulator.importers.proxies.returning_clients import count_clients
from simulator.importers.proxies.route_settings import RouteReader
from simulator.importers.proxies.scenario import config_of
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.setup import EXAMPLE_CLIENTS, ProxySetup
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import MAX_DIRECTIVES, MAX_WORDS, Directive, Finding, ProductKey, ProxyOrigin, Scope, StoredRoute
from simulator.scenarios.proxy_words import hide_words

PATCHED = "patched"
_OTHER_FILE = N_(
    "This is not the configuration that the scenario was imported from, or its settings have changed since. "
    "Use that file and the same upstream, or import this one and search again."
)
_NOT_PATCHED = N_(
    "This scenario already has a fix, and this file has other settings. "
    "Apply the first patch and use the patched file, or import this one and search again."
)
_WITHOUT_SERVERS = N_(
    "This scenario already has a fix, and this file lacks some of its servers. "
    "Apply the first patch and enter the new servers, or import this file and search again."
)
_IMPLIED: dict[ProductKey, list[tuple[str, str, Scope, Words]]] = {
    "caddy": [(r"^\s*transport http", "transport", "pool", ["transport", "http", OPEN])],
    "traefik": [
        (r"\bserversTransport\b", "serversTransport", "pool", ["serversTransport", OMITTED]),
        (r"\bserversTransport\b", "transport", "inherited", ["transport"]),
        (r"\bmiddlewares(?::| =) \[", "router.middlewares", "route", ["router.middlewares", OMITTED]),
        (r"\bmiddlewares[:.]", "middlewares", "pool", ["middlewares"]),
        (r"\bserversTransports[:.]", "serversTransports", "pool", ["serversTransports"]),
    ],
}
"""What edits write that is no step of their plan: a pattern in their text, and the key, scope and words of its directive."""


def record_patch(document: ScenarioDocument, config: Mapping[str, object]) -> ProxyOrigin:
    """The record of the file after the patch towards `config`, with its new servers entered. The file itself is not needed."""
    origin, wanted = origin_of(document), config_of(config)
    product, clients = PRODUCTS[origin.product], count_clients(origin, wanted)
    plan, _goal = plan_patch(document, wanted)
    _add_blocks(origin.product, plan)
    directives = list(_list_directives(plan))
    if len(directives) > MAX_DIRECTIVES or any(len(directive.words) > MAX_WORDS for directive in directives):
        return origin  # such a file cannot be imported either
    before, after = product.derive(origin.directives, clients), product.derive(directives, clients)
    return ProxyOrigin(
        product=origin.product,
        upstream=origin.upstream,
        servers=len(after.servers),
        strategy=after.strategy,
        guesses=origin.guesses,
        stated=origin.stated,
        directives=directives,
        routes=[*origin.routes[:1], *(_record_route(origin.product, route, plan) for route in origin.routes[1:])],
        names=origin.names and origin.names.model_copy(update={"servers": origin.names.servers[: len(after.servers)]}),
        report=_update_report(origin.report, before, after),
        options={name: value for name, value in wanted.model_dump(mode="json").items() if name not in TRAFFIC},
    )


def find_pool(setup: ProxySetup, origin: ProxyOrigin) -> ProxySetup | None:
    """The pool of the file that a record describes, or None if that is not certain.

    A viewer of a shared search has no names, but may have the file. Then the directives find the pool, or among equal ones their lines.
    """
    wanted = origin.names.pool if origin.names else origin.upstream
    if wanted != NAME:
        return next((pool for pool in setup.list_pools() if write_name(pool.upstream) == wanted), None)
    fitting = [pool for pool in (pool.follow_origin(origin) for pool in setup.list_pools()) if _is_described(origin, pool)]
    if fitting[1:]:
        lines = _list_lines(origin.directives)
        fitting = [pool for pool in fitting if _list_lines(pool.selection.places.relocate(pool.selection.directives)) == lines]
    return fitting[0] if len(fitting) == 1 else None


def check_origin(origin: ProxyOrigin, setup: ProxySetup) -> None:
    """Raise Mistake for another file. Line numbers may differ, as they do after a comment was added. A shared record has no names.

    The record of a patched file was made without that file, so only their settings are compared.
    """
    if origin.product != setup.product:
        raise Mistake("file", _OTHER_FILE)
    _check_routes(origin, setup)
    has_outline = find_position(origin.directives) is not None  # earlier releases stored none
    both = origin.directives, setup.selection.directives if has_outline else drop_outline(setup.selection.directives)
    if not origin.reports(PATCHED):
        stored, read = ([(each.scope, each.words) for each in directives if each.scope != "move"] for directives in both)
        if stored not in (read, [(scope, hide_words(scope, words)) for scope, words in read]):
            raise Mistake("file", _OTHER_FILE)
        return
    recorded, actual = (PRODUCTS[origin.product].derive(directives, EXAMPLE_CLIENTS) for directives in both)
    if len(actual.servers) < len(recorded.servers):
        raise Mistake("file", _WITHOUT_SERVERS)
    if (recorded.options, recorded.servers, recorded.routes) != (actual.options, actual.servers, actual.routes):
        raise Mistake("file", _NOT_PATCHED)


def _is_described(origin: ProxyOrigin, setup: ProxySetup) -> bool:
    try:
        check_origin(origin, setup)
    except Mistake:
        return False
    return True


def _list_lines(directives: Sequence[Directive]) -> list[int]:
    return [directive.line for directive in directives if directive.scope in ("pool", "route")]


def _record_route(product: ProductKey, route: StoredRoute, plan: Plan) -> StoredRoute:
    own = plan.siblings[route.positions[0]].plan
    if product == "caddy":
        _add_blocks(product, own)
    return route.model_copy(update={"directives": list(_list_directives(own))}) if own.steps else route


def _check_routes(origin: ProxyOrigin, setup: ProxySetup) -> None:
    """Raise Mistake unless the file has each simulated route, with the same timeouts and retries."""
    selection = setup.selection
    if not (origin.routes and selection.routes):
        return
    stored, actual = (RouteReader(origin.product, directives) for directives in (origin.directives, selection.directives))
    for route in origin.routes[1:]:
        found = selection.routes[route.positions[0] :][:1]
        if not found or actual.read(found[0].directives).route != stored.read(route.directives).route:
            raise Mistake("file", _NOT_PATCHED if origin.reports(PATCHED) else _OTHER_FILE)


def _list_directives(plan: Plan) -> Iterator[Directive]:
    """After the changes. Writers tell directives apart by their lines, so those that come last get lines after all others."""
    lines, line = count(max(step.directive.line for step in plan.steps) + 1), 1
    last_written = max(index for index, step in enumerate(plan.steps) if not step.is_added)
    for index, step in enumerate(plan.steps):
        line = next(lines) if index > last_written else line if step.is_added else step.directive.line
        for directive in step.list_directives():
            yield directive.model_copy(update={"line": line})


def _add_blocks(product: ProductKey, plan: Plan) -> None:
    """Add the blocks and references that the edits write around new directives, so that a later fix does not list them again."""
    written = "\n".join(edit.add for edit in PRODUCTS[product].edits(plan))
    for pattern, key, scope, words in _IMPLIED.get(product, ()):
        if re.search(pattern, written, re.M) and not plan.find(key):
            plan.add(scope, words)
    for step in plan.find("handler", "transport", "lb_policy") if product == "caddy" else ():
        if re.search(rf"^\s*{step.directive.words[0]}\b.* \{{$", written, re.M):
            step.change = partial(_open_block, step.change)


def _open_block(change: Change | None, words: Words) -> list[Words]:
    return [[*(word for word in line if word != OPEN), OPEN] for line in (change(words) if change else [words])]


def _update_report(report: Sequence[Finding], before: Derived, after: Derived) -> list[Finding]:
    """Findings on the rest of the file and on the traffic stay. A scenario may come from anywhere, so a reason may be unknown."""
    replaced = {(found.directive, found.reason) for found in before.findings}
    kept = [found for found in report if (found.directive, found.reason) not in replaced and found.reason in REASONS]
    return condensed([*kept, *after.findings, finding(OMITTED, PATCHED)])
