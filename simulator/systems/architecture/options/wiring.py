"""How the components of a diagram are connected: their endpoints, where proxies and queues forward a call, and who waits for whom."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple, TypeGuard

from simulator.parts.option_error import OptionPath
from simulator.parts.sums import plain_sum
from simulator.systems.architecture.options.diagram import BalancerPart, CachePart, Drawn, GatewayPart, QueuePart
from simulator.systems.architecture.options.route_options import Route
from simulator.systems.architecture.options.steps import Call, Step
from simulator.systems.architecture.options.steps import Part as SagaStep

Key = tuple[str, str]
"""(component, endpoint)."""
ANY = "*"
"""The endpoint that takes the calls of all names that a component has no endpoint for."""
LOOKUP = "get"
"""The endpoint of a look-aside cache."""
_FIXED_ENDPOINTS = {"store": ("read", "write"), "queue": ("put",), "function": ("call",)}


class Forward(NamedTuple):
    """Where a proxy or a queue sends the fraction `share` of some calls."""

    target: str
    endpoint: str
    share: float


def is_look_aside(component: Drawn) -> TypeGuard[CachePart]:
    """Whether it is a cache without a backend, which its callers fill."""
    return component.kind == "cache" and not component.target


def is_proxy(component: Drawn) -> bool:
    """Whether it forwards calls and waits for their responses."""
    return isinstance(component, BalancerPart | GatewayPart | CachePart) and not is_look_aside(component)


def routes_of(component: Drawn) -> list[Route]:
    """The routes of a proxy or a queue, where a `target` counts as the only one. Other components have none."""
    if isinstance(component, BalancerPart | GatewayPart | QueuePart) and component.routes:
        return component.routes
    if isinstance(component, BalancerPart | GatewayPart | QueuePart | CachePart) and component.target:
        return [Route(target=component.target)]
    return []


def first_server(components: Iterable[Drawn]) -> str:
    """The name of the first component that is not a client. Clients without request types call it."""
    return next(component.name for component in components if component.kind != "clients")


def programs(component: Drawn) -> list[tuple[str, OptionPath, list[Step]]]:
    """(endpoint, path within the component, steps) of each endpoint that has steps."""
    if component.kind == "service":
        return [(endpoint.name, ("endpoints", number, "steps"), endpoint.steps) for number, endpoint in enumerate(component.endpoints)]
    return [("call", ("steps",), component.steps)] if component.kind == "function" else []


def located_steps(steps: Iterable[Step], path: OptionPath = ()) -> Iterator[tuple[OptionPath, Step | SagaStep]]:
    """All steps with their paths. Parallel steps and sagas are replaced by the steps in them."""
    for number, step in enumerate(steps):
        if step.do == "together":
            for branch_number, branch in enumerate(step.branches):
                yield from located_steps(branch, (*path, number, "branches", branch_number))
        elif step.do == "saga":
            yield from (((*path, number, "steps", inner), call) for inner, call in enumerate(step.steps))
        else:
            yield (*path, number), step


def calls(steps: Iterable[Step]) -> Iterator[Call | SagaStep]:
    """All calls among the steps, including those in branches and sagas."""
    for _path, step in located_steps(steps):
        if isinstance(step, Call | SagaStep):
            yield step
        elif step.do == "publish":
            yield from (Call(part=step.part, endpoint="write"), Call(part=step.queue, endpoint="put"))


def call_steps(component: Drawn) -> list[Call]:
    """The call steps of all its endpoints, including those in branches."""
    return [step for _endpoint, _path, steps in programs(component) for _path, step in located_steps(steps) if isinstance(step, Call)]


class Wiring:
    """The endpoints of a diagram whose routes lead to existing components and form no loop."""

    def __init__(self, components: Sequence[Drawn]) -> None:
        self.components = {component.name: component for component in components}
        self._endpoints: dict[str, dict[str, None]] = {}
        self._writes: dict[Key, bool] = {}

    def endpoints(self, name: str) -> dict[str, None]:
        """The endpoints that a component offers to others, as an ordered set."""
        if name not in self._endpoints:
            self._endpoints[name] = dict.fromkeys(self._offered(self.components[name]))
        return self._endpoints[name]

    def _offered(self, component: Drawn) -> Iterable[str]:
        if component.kind == "service":
            return [endpoint.name for endpoint in component.endpoints]
        if is_look_aside(component):
            return LOOKUP, ANY
        if not is_proxy(component):
            return _FIXED_ENDPOINTS.get(component.kind, ())
        routes = routes_of(component)
        paths = dict.fromkeys(route.path for route in routes if route.path)
        inherited = [name for route in routes if not route.path for name in self.endpoints(route.target) if name not in paths]
        takes_all = any(not route.path for route in vars(component).get("routes", ()))
        return [*inherited, *[ANY] * takes_all, *paths]

    def accepts(self, name: str, endpoint: str) -> bool:
        """Whether a call of this component may name this endpoint."""
        return not endpoint or endpoint in self.endpoints(name) or ANY in self.endpoints(name)

    def resolve(self, name: str, endpoint: str) -> str:
        """The endpoint that serves a call: the one that it names, else ANY, else the first."""
        offered = self.endpoints(name)
        if endpoint in offered:
            return endpoint
        return ANY if endpoint and ANY in offered else next(iter(offered))

    def forwards(self, name: str, endpoint: str) -> list[Forward]:
        """Where a proxy sends the calls of one of its endpoints, or a queue the messages for this endpoint of its consumers."""
        routes = [route for route in routes_of(self.components[name]) if route.weight]
        chosen = [route for route in routes if route.path == endpoint] or [route for route in routes if not route.path]
        total = plain_sum(route.weight for route in chosen)
        return [Forward(route.target, self.resolve(route.target, route.endpoint or endpoint), route.weight / total) for route in chosen]

    def writes(self, name: str, endpoint: str) -> bool:
        """Whether a call is a write to a database, directly or through proxies."""
        key = name, self.resolve(name, endpoint)
        if key not in self._writes:
            component = self.components[name]
            onward = self.forwards(*key) if is_proxy(component) else []
            self._writes[key] = (component.kind, key[1]) == ("store", "write") or any(self.writes(*forward[:2]) for forward in onward)
        return self._writes[key]

    def waits_for(self) -> dict[Key, list[Key]]:
        """Every endpoint with those whose responses it waits for. A queue responds before it delivers, so it waits for none."""
        graph: dict[Key, list[Key]] = {}
        for name, component in self.components.items():
            for endpoint in self.endpoints(name):
                graph[name, endpoint] = [forward[:2] for forward in self.forwards(name, endpoint)] if is_proxy(component) else []
            for endpoint, _path, steps in programs(component):
                graph[name, endpoint] = list(dict.fromkeys(key for call in calls(steps) for key in self._callees(call)))
        return graph

    def _callees(self, call: Call | SagaStep) -> Iterator[Key]:
        yield call.part, self.resolve(call.part, call.endpoint)
        if isinstance(call, SagaStep) and call.undo:
            yield call.part, self.resolve(call.part, call.undo)
        elif isinstance(call, Call) and call.cache:
            yield call.cache, LOOKUP
