"""Validates a diagram: names, routes, calls that lead to an endpoint, and no endpoint that waits for itself.

Each check raises an OptionError whose path starts with the index of a component, or of a link.
"""

from collections.abc import Collection, Sequence
from graphlib import CycleError, TopologicalSorter

from simulator.engine.words import N_
from simulator.parts.option_error import OptionError, OptionPath
from simulator.systems.architecture.options.diagram import BalancerPart, Drawn, GatewayPart, Link, QueuePart
from simulator.systems.architecture.options.empirical import numbers
from simulator.systems.architecture.options.links import POOLING_KINDS
from simulator.systems.architecture.options.names import valid_name
from simulator.systems.architecture.options.steps import Call, Publish
from simulator.systems.architecture.options.steps import Part as SagaStep
from simulator.systems.architecture.options.wiring import Wiring, first_server, is_look_aside, is_proxy, located_steps, programs, routes_of

MAX_FORWARDS = 20_000
"""Pairs of an endpoint of a proxy and a route that serves it. Each becomes a few operations."""
MAX_LISTED = 8


def check_names(components: Sequence[Drawn]) -> None:
    """Check that names are valid and unique, and that there are not only clients."""
    names = [component.name for component in components]
    for index, component in enumerate(components):
        name = component.name
        if name != valid_name(name):
            raise OptionError(
                (index, "name"),
                N_(
                    "A name cannot contain “,”, “|”, “->” or control characters, or start or end with a space. Rename this component, for "
                    "example to “{name}”."
                ),
                name=valid_name(name),
            )
        if name in names[:index]:
            raise OptionError((index, "name"), N_("Two components are named “{name}”. Rename one of them."), name=name)
        endpoints = [endpoint for endpoint, _path, _steps in programs(component)]
        for number, endpoint in enumerate(endpoints):
            if endpoint in endpoints[:number]:
                raise OptionError(
                    (index, "endpoints", number, "name"),
                    N_("“{name}” has two endpoints named “{endpoint}”. Rename one of them."),
                    name=name,
                    endpoint=endpoint,
                )
    if all(component.kind == "clients" for component in components):
        raise OptionError(
            (0,), N_("“{name}” has nothing to call: the diagram has only clients. Add a service or a database."), name=names[0]
        )


def check_total(components: Sequence[Drawn], option: str, counts: Sequence[int], limit: int, template: str) -> None:
    """Check that the components' `counts` add up to at most `limit`. The error points at `option` of the largest."""
    if sum(counts) > limit:
        index = counts.index(max(counts))
        raise OptionError((index, option), template, name=components[index].name, limit=f"{limit:,}")


def check_links(links: Sequence[Link], names: Collection[str]) -> None:
    """Check that both ends of every link exist."""
    for index, link in enumerate(links):
        for end, name in (("source", link.source), ("target", link.target)):
            if name not in names:
                raise OptionError(
                    (index, end),
                    N_(
                        "The link from “{source}” to “{target}” refers to “{name}”, which does not exist. Remove the link or add the "
                        "component."
                    ),
                    source=link.source,
                    target=link.target,
                    name=name,
                )


def check_pools(links: Sequence[Link], components: Sequence[Drawn]) -> None:
    """Check that only callers with long-lived instances have a connection pool."""
    kinds = {component.name: component.kind for component in components}
    for index, link in enumerate(links):
        if link.pool_size and kinds[link.source] not in POOLING_KINDS:
            sentence = N_("“{name}” cannot have a connection pool. Only a service, gateway, load balancer or cache can.")
            raise OptionError((index, "pool_size"), sentence, name=link.source)


def check_calls(components: Sequence[Drawn]) -> None:
    """Check that every route and call has a valid target, and that none is part of a cycle."""
    checker = _Checker(components)
    for check in (checker.check_options, checker.check_targets):
        for component in components:
            check(component)
    checker.check_no_forwarding_loop()  # endpoints can be resolved only after this
    for component in components:
        checker.check_endpoints(component)
    checker.check_size()
    checker.check_acyclic()


class _Checker:
    def __init__(self, components: Sequence[Drawn]) -> None:
        self._wiring = Wiring(components)
        self._components = self._wiring.components

    def _error(self, component: Drawn, path: OptionPath, template: str, **values: str) -> OptionError:
        return OptionError((list(self._components).index(component.name), *path), template, name=component.name, **values)

    def check_options(self, component: Drawn) -> None:
        if is_look_aside(component) and component.shared:
            raise self._error(
                component,
                ("shared",),
                N_(
                    "“{name}” is a look-aside cache, so it fetches nothing that it could coalesce. "
                    "Turn off single-flight, or give the cache a backend to make it read-through."
                ),
            )
        if not isinstance(component, BalancerPart | GatewayPart | QueuePart) or not component.routes:
            return
        if component.target:
            raise self._error(component, ("target",), N_("“{name}” has both a target and routes. Make the target one of the routes."))
        if component.kind == "balancer" and component.connection_s and len({route.target for route in component.routes}) > 1:
            raise self._error(
                component,
                ("connection_s",),
                N_(
                    "“{name}” balances layer 4 connections, which requires a single backend. Clear the connection lifetime to route each "
                    "call separately."
                ),
            )
        for number, route in enumerate(component.routes):
            if route.path and component.kind == "queue":
                raise self._error(
                    component,
                    ("routes", number, "path"),
                    N_("“{name}” is a queue, and its messages have no path. Clear the path: consumers share the messages by weight."),
                )
            if not any(other.weight for other in component.routes if other.path == route.path):
                raise self._error(
                    component,
                    ("routes", number, "weight"),
                    N_("The route from “{name}” to “{target}” has weight 0, and no other route takes its calls. Raise the weight."),
                    target=route.target,
                )

    def check_targets(self, component: Drawn) -> None:
        for path, target, _endpoint_path, _endpoint in self._references(component):
            if not target:
                raise self._error(component, path, N_("“{name}” has a call without a target. Choose a component, or remove the call."))
            if target not in self._components:
                raise self._error(
                    component,
                    path,
                    N_("“{name}” calls “{target}”, which does not exist. Choose another component, or remove the call."),
                    target=target,
                )
            callee = self._components[target]
            if callee.kind == "clients":
                raise self._error(
                    component,
                    path,
                    N_("“{name}” calls “{target}”, but clients only send requests. Choose another component."),
                    target=target,
                )
            if callee.kind == "queue" and not routes_of(callee):
                raise self._error(callee, ("target",), N_("“{name}” has no consumer. Connect it to a service or a function."))
            if is_proxy(callee) and not routes_of(callee):
                raise self._error(callee, ("target",), N_("“{name}” has no backend. Connect it to the component that serves its calls."))
        for _endpoint, steps_path, steps in programs(component):
            for path, step in located_steps(steps, steps_path):
                if isinstance(step, Call | Publish):
                    self._check_kinds(component, path, step)

    def _check_kinds(self, component: Drawn, path: OptionPath, step: Call | Publish) -> None:
        if step.do == "publish":
            for option, target, kind in (("part", step.part, "store"), ("queue", step.queue, "queue")):
                if self._components[target].kind != kind:
                    raise self._error(
                        component,
                        (*path, option),
                        N_(
                            "A write-and-publish step of “{name}” cannot use “{target}”. Choose a database and a queue directly, with no "
                            "component in front of them."
                        ),
                        target=target,
                    )
        elif step.cache and step.counts and (step.times > 1 or max(numbers(step.counts)) > 1):
            raise self._error(
                component, (*path, "counts"), N_("“{name}” has a call with cache-aside, which allows at most one call per sample.")
            )
        elif step.cache and not is_look_aside(self._components[step.cache]):
            raise self._error(
                component,
                (*path, "cache"),
                N_(
                    "“{name}” uses “{target}” for cache-aside, which requires a cache without a backend. Choose such a cache, or call "
                    "“{target}” directly."
                ),
                target=step.cache,
            )

    def _references(self, component: Drawn) -> list[tuple[OptionPath, str, OptionPath, str]]:
        """(path, component, path, endpoint) of everything that a component calls."""
        named: list[tuple[OptionPath, str, str, str, str]] = []  # (path, option, component, option, endpoint)
        if component.kind == "clients":
            named += [(("asks", number), "part", ask.part, "endpoint", ask.endpoint) for number, ask in enumerate(component.asks)]
            named = named or [((), "asks", first_server(self._components.values()), "asks", "")]
        elif vars(component).get("routes"):
            named += [
                (("routes", number), "target", route.target, "endpoint", route.endpoint)
                for number, route in enumerate(routes_of(component))
            ]
        else:
            named += [((), "target", route.target, "endpoint", vars(component).get("endpoint", "")) for route in routes_of(component)]
        for _endpoint, steps_path, steps in programs(component):
            for path, step in located_steps(steps, steps_path):
                if isinstance(step, SagaStep):
                    named += [(path, "part", step.part, "endpoint", step.endpoint), (path, "part", step.part, "undo", step.undo)]
                elif step.do == "call":
                    named += [(path, "part", step.part, "endpoint", step.endpoint)]
                    named += [(path, "cache", step.cache, "cache", "")] if step.cache else []
                elif step.do == "publish":
                    named += [(path, "part", step.part, "part", ""), (path, "queue", step.queue, "queue", "")]
        return [((*path, first), target, (*path, second), endpoint) for path, first, target, second, endpoint in named]

    def check_no_forwarding_loop(self) -> None:
        graph = {name: [route.target for route in routes_of(part)] for name, part in self._components.items() if is_proxy(part)}
        try:
            TopologicalSorter(graph).prepare()
        except CycleError as error:
            loop = error.args[1][::-1]
            component = self._components[loop[0]]
            path = next(path for path, target, *_endpoint in self._references(component) if target == loop[1])
            raise self._error(
                component,
                path,
                N_("“{name}” is part of a forwarding loop: {cycle}. Remove one of these connections."),
                cycle=" → ".join(loop),
            ) from None

    def check_endpoints(self, component: Drawn) -> None:
        for _target_path, target, path, endpoint in self._references(component):
            if not self._wiring.accepts(target, endpoint):
                offered = list(self._wiring.endpoints(target))
                raise self._error(
                    component,
                    path,
                    N_("“{name}” calls the endpoint “{endpoint}”, which “{target}” does not have. Choose one of: {endpoints}."),
                    target=target,
                    endpoint=endpoint,
                    endpoints=", ".join(offered[:MAX_LISTED] + ["…"] * (len(offered) > MAX_LISTED)),
                )

    def check_size(self) -> None:
        components = list(self._components.values())
        counts = [len(self._wiring.endpoints(part.name)) * sum(not route.path for route in routes_of(part)) for part in components]
        check_total(
            components,
            "routes",
            counts,
            MAX_FORWARDS,
            N_("The routes of the diagram lead to more than {limit} endpoints. Give the routes of “{name}” paths, or use fewer of them."),
        )

    def check_acyclic(self) -> None:
        """A call may return to its component, but not to an endpoint that waits for it."""
        try:
            TopologicalSorter(self._wiring.waits_for()).prepare()
        except CycleError as error:
            cycle = error.args[1][:0:-1]
            first = next(number for number, (name, _endpoint) in enumerate(cycle) if programs(self._components[name]))
            cycle = [*cycle[first:], *cycle[: first + 1]]
            component = self._components[cycle[0][0]]
            path = next(path for endpoint, path, _steps in programs(component) if endpoint == cycle[0][1])
            raise self._error(
                component,
                path,
                N_(
                    "Circular dependency: “{name}” would wait forever for its own response ({cycle}). Remove one of these calls, call back "
                    "to another endpoint, or put a queue in between."
                ),
                cycle=" → ".join(".".join(key) for key in cycle),
            ) from None
