"""What the links of a diagram carry: which endpoints they call, whether that is safe to repeat, and how long it may take."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property

from simulator.systems.architecture.config import Config
from simulator.systems.architecture.estimates.busiest import PERIOD_S
from simulator.systems.architecture.estimates.call_graph import CallGraph, mean_s
from simulator.systems.architecture.options.diagram import Ask, Clients, Link
from simulator.systems.architecture.options.wiring import Key, Wiring, calls, first_server, programs, routes_of

LINK = " → "
"""Between the ends of a link in its name. Remedies address components and links by name."""
UNSAFE_METHODS = ("POST", "PATCH")
"""Traces name endpoints after their HTTP method. These are not idempotent (RFC 9110, 9.2.2)."""
TAIL = 10
"""One exponential service time in 22,000 is this many times its mean."""


def name_link(link: Link) -> str:
    """Such as "shop → database"."""
    return link.source + LINK + link.target


def list_links(config: Config) -> list[Link]:
    """The listed links, and then those of the other calls, which have the defaults although the scenario does not show them."""
    given = {(link.source, link.target) for link in config.links}
    implicit = [ends for ends in dict.fromkeys(_list_ends(config)) if ends not in given]
    return [*config.links, *(Link(source=source, target=target) for source, target in implicit)]


def _list_ends(config: Config) -> Iterator[tuple[str, str]]:
    """(caller, callee), possibly several times."""
    for part in config.parts:
        targets = [route.target for route in routes_of(part)]
        if part.kind == "clients":
            targets += [ask.part or first_server(config.parts) for ask in part.asks] or [first_server(config.parts)]
        for _endpoint, _path, steps in programs(part):
            targets += [target for call in calls(steps) for target in (call.part, getattr(call, "cache", "")) if target]
        yield from ((part.name, target) for target in targets)


class Calls:
    """The calls of a diagram."""

    def __init__(self, config: Config) -> None:
        self._config, self._wiring = config, Wiring(config.parts)
        self._graph = self._wiring.waits_for()

    def list_endpoints(self, link: Link) -> list[Key]:
        """Those that the link's source calls on its target."""
        return [key for key in self._callees[link.source] if key[0] == link.target]

    def list_reached(self, keys: Iterable[Key]) -> list[Key]:
        """These endpoints and all that they wait for, at any depth."""
        reached = list(dict.fromkeys(keys))
        seen = set(reached)
        for key in reached:
            found = [callee for callee in self._graph[key] if callee not in seen]
            seen.update(found)
            reached += found
        return reached

    def is_repeatable(self, link: Link) -> bool:
        """Whether its calls write nothing, or have their side effect only once because of an idempotency key."""
        return not any(map(self._has_effect, self.list_reached(self.list_endpoints(link))))

    def is_optional(self, link: Link) -> bool:
        """Whether its source continues without the response of any of its calls."""
        steps = [step for _endpoint, _path, steps in programs(self._wiring.components[link.source]) for step in steps]
        needed = [getattr(call, "needed", True) for call in calls(steps) if call.part == link.target]
        return bool(needed) and not any(needed)

    def bound_durations_ms(self, longest_requests_ms: Sequence[float]) -> dict[str, float]:
        """By link, a time that no call needs. longest_requests_ms: the measured maximum of each request type, in the kernel's order.

        No call outlasts a request that waits for it. The estimate covers what a run may not show: rare or asynchronous calls, cold starts.
        """
        requests = [key for clients in self._config.clients for key in self._list_requests(clients)]
        measured_ms: dict[Key, float] = {}
        for request, longest_ms in zip(requests, longest_requests_ms, strict=True):
            measured_ms |= {key: max(longest_ms, measured_ms.get(key, 0.0)) for key in self.list_reached([request])}
        profiles, bounds_ms = CallGraph(self._config, PERIOD_S).profiles, {}
        for link in list_links(self._config):
            keys = self.list_endpoints(link)
            reached = self.list_reached(keys)
            starts_s = sum(mean_s(function.start) for function in self._config.functions if (function.name, "call") in reached)
            slowest_s = max((profiles[key].latency_s for key in reached), default=0.0)
            bounds_ms[name_link(link)] = max([1000 * TAIL * (slowest_s + starts_s), *(measured_ms.get(key, 0.0) for key in keys)])
        return bounds_ms

    @cached_property
    def _callees(self) -> dict[str, list[Key]]:
        callees: dict[str, list[Key]] = {part.name: [] for part in self._config.parts}
        for (name, _endpoint), keys in self._graph.items():
            callees[name] += keys
        for part in self._config.parts:
            if part.kind == "clients":
                callees[part.name] = self._list_requests(part)
            elif part.kind == "queue":
                callees[part.name] = [forward[:2] for forward in self._wiring.forwards(part.name, part.endpoint)]
        return callees

    def _list_requests(self, clients: Clients) -> list[Key]:
        called = [(ask.part or first_server(self._config.parts), ask.endpoint) for ask in clients.asks or [Ask()]]
        return [(name, self._wiring.resolve(name, endpoint)) for name, endpoint in called]

    def _has_effect(self, key: Key) -> bool:
        part = self._wiring.components[key[0]]
        if part.kind != "service":
            return (part.kind, key[1]) in (("store", "write"), ("queue", "put"))
        endpoint = next(endpoint for endpoint in part.endpoints if endpoint.name == key[1])
        return not part.remembers if endpoint.deed or endpoint.undoes else endpoint.name.upper().startswith(UNSAFE_METHODS)
