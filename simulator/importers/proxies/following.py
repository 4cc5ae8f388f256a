"""What a patch does to the other routes of a pool: a route keeps its own choices, and otherwise follows the main route.

A route with other retries than the main route keeps them, and its timeouts too. With the same retries, it keeps only the
timeouts that differ. A response timeout changes only where the simulation shows the result.
"""

from simulator.importers.proxies.plan import Goal, Plan, Sibling
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.route_settings import RouteReader, Settings
from simulator.importers.proxies.selection import Selection
from simulator.scenarios.proxy_origin import ProxyOrigin
from simulator.systems.load_balancer.config import Retries, Route

_TIMEOUTS = {"try_timeout_ms", "connect_timeout_ms"}


def add_siblings(plan: Plan, goal: Goal, origin: ProxyOrigin, selection: Selection | None) -> None:
    """Give `plan` one for each other route of the file, or without the file for each simulated route. Raises Mistake."""
    plan.simulated = [route.positions for route in origin.routes]
    others = _list_stored(origin, plan) if selection is None else _list_written(selection)
    if not others:
        return
    reader = RouteReader(origin.product, [step.directive for step in plan.steps], goal.wanted.sources.population)
    simulated = {position for group in plan.simulated for position in group}
    for position, route in others.items():
        sibling = Plan(route.directives, route.originals, PRODUCTS[origin.product].key)
        sibling.is_patch, sibling.file_text, sibling.findings = True, plan.file_text, route.findings
        sibling.taken_names, sibling.new_names = plan.taken_names, plan.new_names
        sibling.host, sibling.is_https = route.host, route.is_https
        is_simulated = position in simulated or not simulated  # a single route stands for all
        own = None if route.is_fixed else _follow(goal, reader.main, reader.read(route.directives), is_simulated)
        plan.siblings[position] = Sibling(sibling, own, route.is_fixed)


def _list_written(selection: Selection) -> dict[int, Selection]:
    return {position: route for position, route in enumerate(selection.routes) if position != selection.position}


def _list_stored(origin: ProxyOrigin, plan: Plan) -> dict[int, Selection]:
    example, routes = PRODUCTS[origin.product].example, {}
    for stored in origin.routes[1:]:
        originals = [example(directive.words, 0)._replace(file=directive.file) for directive in stored.directives]
        route = Selection("", directives=stored.directives, originals=originals, host=plan.host, is_fixed=stored.is_fixed)
        routes[stored.positions[0]] = route
    return routes


def _follow(goal: Goal, main: Settings, own: Settings, is_simulated: bool) -> Goal | None:
    """The goal for another route. None if it stays as it is, because nothing shows what a change would do to it."""
    has_own_retries = _describe_policy(own.route) != _describe_policy(main.route)
    if not is_simulated and (has_own_retries or own.others != main.others):
        return None
    today = goal.today.model_copy(update={"retries": own.route.retries})
    if has_own_retries:
        return goal._replace(today=today, wanted=goal.wanted.model_copy(update={"retries": today.retries, "timeout_ms": today.timeout_ms}))
    follows_total = is_simulated and own.route.timeout_ms == main.route.timeout_ms
    changes = {
        "retries": _keep_timeouts(goal.wanted.retries, main.route.retries, own.route.retries, is_simulated),
        "timeout_ms": goal.wanted.timeout_ms if follows_total else today.timeout_ms,
    }
    return goal._replace(today=today, wanted=goal.wanted.model_copy(update=changes))


def _describe_policy(route: Route) -> dict[str, object]:
    return route.retries.model_dump(exclude=_TIMEOUTS)


def _keep_timeouts(wanted: Retries, main: Retries, own: Retries, is_simulated: bool) -> Retries:
    kept = {name for name in _TIMEOUTS if getattr(own, name) != getattr(main, name)}
    if not is_simulated:
        kept.add("try_timeout_ms")
    return wanted.model_copy(update={name: getattr(own, name) for name in kept})
