"""Finds a pool and its routes again in a changed configuration, and compares them with what was planned."""

from collections.abc import Sequence
from functools import cache
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.plan import Plan
from simulator.importers.proxies.pools import select
from simulator.importers.proxies.products import Configuration
from simulator.importers.proxies.route_settings import RouteReader
from simulator.importers.proxies.selection import Selection
from simulator.importers.proxies.setup import ProxySetup
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import Directive, ProductKey

UNVERIFIED = N_("distviz cannot patch this file so that it gives exactly the simulated setup. Make the listed changes by hand.")


class Reread(NamedTuple):
    """selection: the pool with its main route. routes: the directives of each route, by the position that it had before."""

    selection: Selection
    routes: dict[int, Sequence[Directive]]


def reread_pool(setup: ProxySetup, changed: Configuration) -> Reread:
    """A pool that is named after its addresses may have another name now, but no change adds or reorders routes. Raises Mistake."""
    before, after = setup.configuration.list_routes(), changed.list_routes()
    if len(before) != len(after):
        raise Mistake("file", UNVERIFIED)
    routes = {old.position: new for old, new in zip(before, after, strict=True) if old.pool == setup.upstream}
    position = setup.selection.position
    if position in routes:
        selection = select(changed, routes[position].pool, routes[position].position)
    else:
        renamed = set(changed.names()) - set(setup.configuration.names())
        selection = select(changed, min(renamed, default=setup.upstream), position)

    @cache
    def select_pool(name: str) -> Selection:
        return selection if name == selection.name else select(changed, name)

    return Reread(selection, {old: select_pool(new.pool).get_route(new.position).directives for old, new in routes.items()})


def has_planned_routes(product: ProductKey, plan: Plan, reread: Reread) -> bool:
    """Whether every other route has the planned timeouts and retries. Routes that need different ones may share a snippet."""
    planned, actual = (RouteReader(product, directives) for directives in (plan.directives(), reread.selection.directives))
    return all(
        planned.read(sibling.plan.directives()).route == actual.read(reread.routes[position]).route
        for position, sibling in plan.siblings.items()
        if position in reread.routes
    )
