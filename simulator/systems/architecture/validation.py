"""Validates a diagram: unique names, calls that lead to an endpoint, and no cycle of synchronous calls."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from graphlib import CycleError, TopologicalSorter

from simulator.engine.words import N_
from simulator.systems.architecture.diagram import BalancerPart, CachePart, Drawn, GatewayPart, QueuePart
from simulator.systems.architecture.outbox import publications
from simulator.systems.architecture.steps import Call, Step
from simulator.systems.architecture.steps import Part as SagaStep

Proxy = BalancerPart | GatewayPart | CachePart
"""A component that offers the endpoints of its target."""


def backend(component: Drawn, components: Mapping[str, Drawn]) -> Drawn:
    """The component itself, or for a proxy the first one behind it that is not a proxy."""
    while isinstance(component, Proxy):  # _check_target has ruled out a cycle
        component = components[component.target]
    return component


def endpoint_names(component: Drawn, components: Mapping[str, Drawn]) -> tuple[str, ...]:
    """The endpoints that a component offers to others."""
    component = backend(component, components)
    if component.kind == "service":
        return tuple([endpoint.name for endpoint in component.endpoints])
    return {"store": ("read", "write"), "queue": ("put",), "function": ("call",)}.get(component.kind, ())


def endpoint_name(component: Drawn, name: str, components: Mapping[str, Drawn]) -> str:
    """The endpoint that a call names. An empty name means the first one."""
    return name or endpoint_names(component, components)[0]


def first_server(components: Iterable[Drawn]) -> str:
    """The name of the first component that is not a client. Clients without request types call it."""
    return next(component.name for component in components if component.kind != "clients")


def calls(steps: Iterable[Step]) -> Iterator[Call | SagaStep]:
    """All calls among the steps, including those in branches and sagas."""
    for step in steps:
        if step.do == "call":
            yield step
        elif step.do == "together":
            for branch in step.branches:
                yield from calls(branch)
        elif step.do == "saga":
            yield from step.steps
        elif step.do == "publish":
            yield from (Call(part=step.part, endpoint="write"), Call(part=step.queue, endpoint="put"))


def check_names(components: Sequence[Drawn]) -> None:
    """Raise ValueError if two components or endpoints have the same name, or if there are only clients."""
    names = [component.name for component in components]
    if len(set(names)) < len(names):
        raise ValueError(N_("Two components have the same name."))
    for component in components:
        if component.kind == "service" and len({endpoint.name for endpoint in component.endpoints}) < len(component.endpoints):
            raise ValueError(N_("Two endpoints of a service have the same name."))
    if all(component.kind == "clients" for component in components):
        raise ValueError(N_("The diagram has only clients. Add a service or a database."))


def check_calls(components: Sequence[Drawn]) -> None:
    """Raise ValueError if a call has no valid target, or is part of a cycle."""
    by_name = {component.name: component for component in components}
    for component in components:
        if isinstance(component, Proxy | QueuePart):
            _check_target(component, by_name, ())
    for component in components:  # endpoints can be resolved only now that every proxy has a valid target
        for target, endpoint in dict.fromkeys(_named_callees(component)):
            _check_endpoint(by_name, target, endpoint)
    steps = [publication.step for publication in publications(components)]
    if any((by_name[step.part].kind, by_name[step.queue].kind) != ("store", "queue") for step in steps):
        raise ValueError(N_("A write-and-publish step must target a database and a queue directly, with no component in front of them."))
    _check_acyclic(components)


def _check_target(component: Proxy | QueuePart, by_name: Mapping[str, Drawn], visited: tuple[str, ...]) -> None:
    target = by_name.get(component.target)
    if target is None or target.kind == "clients":
        raise ValueError(N_("The target of a load balancer, cache or queue does not exist."))
    if component.name in visited:
        raise ValueError(N_("The diagram has a forwarding loop: components forward calls to each other in a cycle."))
    if isinstance(target, Proxy):
        _check_target(target, by_name, (*visited, component.name))


def _named_callees(component: Drawn) -> Iterator[tuple[str, str]]:
    """(component, endpoint) of every call that a component makes by name, which a proxy does not."""
    if component.kind == "clients":
        yield from ((request.part, request.endpoint) for request in component.asks)
    elif component.kind == "service":
        for endpoint in component.endpoints:
            for call in calls(endpoint.steps):
                yield call.part, call.endpoint
                if isinstance(call, SagaStep) and call.undo:
                    yield call.part, call.undo
    elif component.kind == "function":
        for call in calls(component.steps):
            yield call.part, call.endpoint
    elif component.kind == "queue":
        yield component.target, component.endpoint


def _check_endpoint(by_name: Mapping[str, Drawn], target: str, endpoint: str) -> None:
    if target not in by_name or by_name[target].kind == "clients":
        raise ValueError(N_("A call targets a component that does not exist."))
    if endpoint and endpoint not in endpoint_names(by_name[target], by_name):
        raise ValueError(N_("A call targets an endpoint that the component does not have."))


def _check_acyclic(components: Sequence[Drawn]) -> None:
    """A component must not wait for its own response. A queue responds before it delivers, so it breaks a cycle."""
    waits_for: dict[str, list[str]] = {component.name: [] for component in components}
    for component in components:
        if isinstance(component, Proxy):
            waits_for[component.name] = [component.target]
        elif component.kind in ("service", "function"):
            waits_for[component.name] = [target for target, _endpoint in _named_callees(component)]
    try:
        TopologicalSorter(waits_for).prepare()
    except CycleError:
        raise ValueError(N_("Circular dependency: components call each other and would wait forever.")) from None
