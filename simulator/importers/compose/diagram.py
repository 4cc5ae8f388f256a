"""Builds the architecture diagram of a Compose file or of Kubernetes manifests: one component for each service, and its calls.

Neither describes request handling. Each component therefore gets a default service time and then calls its dependencies sequentially.
"""

import re
from collections import Counter
from collections.abc import Mapping
from math import ceil
from typing import cast

from simulator.importers.compose.assumptions import find_assumed
from simulator.importers.compose.caches import cached_databases
from simulator.importers.compose.composition import Component, Composition, Route
from simulator.importers.compose.cores import MAX_CORES, cpus_of
from simulator.importers.compose.load import Load
from simulator.importers.compose.timeouts import DEFAULT_TIMEOUT_MS, Timeouts
from simulator.importers.compose.topology import Topology, is_http_cache
from simulator.importers.diagram.bounds import MAX_LINKS
from simulator.importers.diagram.common import MAX_REQUEST_TYPES, Json, Names, clients, rounded
from simulator.importers.diagram.steps import sequential
from simulator.systems.architecture.options.route_options import MAX_ROUTES

WORK_MS = {"service": 5.0, "proxy": 0.1, "cache": 0.1, "store": 1.0, "queue": 0.1}
"""Default service times."""

_NEGLIGIBLE_MS = 0.0001
"""For a load balancer that only stands for routing rules. Nothing is known of its capacity, so it must never be the bottleneck."""

RATE_PER_S = 20.0
"""The default total request rate. It is lowered if a component would be more than half busy."""

HIT_SHARE = 0.8
_OPERATIONAL = re.compile(r"/(?:metrics|healthz?|health-?check|livez|readyz|actuator)(?:/|\Z)", re.I)
_MAX_MEMORY_MB = 10_000_000


class Diagram:
    """The diagram of a Composition.

    names: the diagram's name for each of the file's. components, links: in the format of the architecture's Config.
    cores: CPUs per instance, by component or under "" for those without a limit. rate_per_s: the total request rate, if it is known.
    routes: of each proxy, and of each queue to its consumers. requests: the component and path of each type that clients send.
    """

    def __init__(self, composition: Composition, cores: Mapping[str, int] | None = None, rate_per_s: float | None = None):
        self.topology = topology = Topology(composition)
        unique = Names()
        self.names = {name: unique.component(name) for name in topology.components}
        self.cpus, self.guessed_cores = cpus_of(topology.components, cores or {})
        self.routes = {name: routes for name in topology.components if (routes := self._routes_of(name))}
        self.requests = requests = [(entry, path) for entry in topology.entries for path in self._paths(entry)]
        entries = {entry: count / len(requests) for entry, count in Counter(entry for entry, _path in requests).items()}
        self.load = Load(
            topology,
            {name: self._forwarded(name) for name in self.routes},
            entries,
            {name: self._time_ms(component) for name, component in topology.components.items()},
        )
        specs = {name: self._spec(component) for name, component in topology.components.items()}
        for name, assumed in find_assumed(topology).items():
            specs[name]["assumed"] = assumed
        self.rate_per_s = rate_per_s or self.load.rate_per_s(specs, RATE_PER_S)
        senders = clients([(self.names[entry], path, 1.0) for entry, path in requests], self.rate_per_s)
        guessed: Json = {"assumed": "component"} | ({} if rate_per_s else {"guessed": ["arrivals"]})
        client_names = [unique.new(sender["name"]) for sender in senders]
        self.components = [{**sender, "name": name, **guessed} for sender, name in zip(senders, client_names, strict=True)]
        self.components += specs.values()
        calls = [(client_names[position // MAX_REQUEST_TYPES], entry) for position, (entry, _path) in enumerate(requests)]
        calls += [(self.names[source], target) for source, targets in topology.callees.items() for target in targets]
        self.timeouts = Timeouts(topology, self.routes)
        self.links = self._links(list(dict.fromkeys(calls)))

    @property
    def guessed_splits(self) -> list[str]:
        """The proxies that have several backends, but no routes in the file."""
        components = self.topology.components
        return [
            name
            for name, routes in self.routes.items()
            if len(routes) > 1 and components[name].kind == "proxy" and not components[name].routes
        ]

    def _links(self, calls: list[tuple[str, str]]) -> list[Json]:
        """The links that follow from the file's timeouts and retries, and then those of slow components."""
        slow = {(link["source"], link["target"]): link for link in self.load.links(calls, self.names)}
        in_file = {shown: name for name, shown in self.names.items()}
        stated: list[Json] = []
        for source, target in calls:
            ends = source, self.names[target]
            guessed_ms = cast(float, slow[ends]["timeout_ms"]) if ends in slow else DEFAULT_TIMEOUT_MS
            if options := self.timeouts.options(in_file.get(source, ""), target, guessed_ms):
                stated.append({"source": source, "target": ends[1], **options})
                slow.pop(ends, None)
        return [*stated, *slow.values()][:MAX_LINKS]

    def _routes_of(self, name: str) -> list[Route]:
        """The routes of a proxy, or of a queue to its consumers. Without any, it is modelled as a service."""
        topology, targets = self.topology, self.topology.callees[name]
        allowed = ("store",) if topology.is_database_proxy(name) else ("service", "proxy")
        if topology.components[name].kind not in ("proxy", "queue") or any(topology.components[to].kind not in allowed for to in targets):
            return []
        stated = [route for route in topology.components[name].routes if route.target in targets]
        routes = stated or self._guess_routes(name)
        if len(routes) > MAX_ROUTES:
            routes = [Route(target, "", count) for target, count in Counter(route.target for route in routes).items()]
        return routes if len(routes) <= MAX_ROUTES else []

    def _guess_routes(self, name: str) -> list[Route]:
        """Routes with the same path fail over to each other, so each service behind a proxy gets its own.

        Only clients choose among paths. A proxy behind another component therefore gets no routes, and calls all its services.
        """
        topology, targets = self.topology, self.topology.callees[name]
        services = {target: _identify_service(topology.components[target]) for target in targets}
        if topology.components[name].kind == "queue" or topology.is_database_proxy(name) or len(set(services.values())) < 2:
            return [Route(target) for target in targets]
        if topology.callers(name) or len(targets) > MAX_ROUTES:
            return []
        paths: dict[tuple[str, str], str] = {}
        return [Route(target, paths.setdefault(services[target], self.names[target])) for target in targets]

    def _paths(self, name: str) -> list[str]:
        paths = list(dict.fromkeys(route.path for route in self.routes.get(name, ())))
        return [path for path in paths if not _OPERATIONAL.search(path)] or paths or [""]

    def _forwarded(self, name: str) -> dict[str, float]:
        """The fraction of a proxy's calls that each target gets. Clients use all paths equally; other callers use the first."""
        routes, is_entry = self.routes[name], name in self.topology.entries
        found = dict.fromkeys(self.topology.callees[name], 0.0)
        paths = self._paths(name)[: None if is_entry else 1]
        for path in paths:
            total = sum(route.weight for route in routes if route.path == path)
            for route in routes:
                found[route.target] += route.weight / total / len(paths) if route.path == path else 0
        return found

    def _speed(self, name: str) -> float:
        """A fractional CPU limit is modelled as whole cores that are slower. A queue has no cores."""
        if self.topology.components[name].kind == "queue" and name in self.routes:
            return 1.0
        return self.cpus[name] / ceil(self.cpus[name])

    def _policies(self, component: Component) -> Json:
        """The component's further options. The autoscaler counts busy cores, so the CPU request is converted to the slower cores."""
        policies: Json = dict(component.options)
        scaling = component.options.get("autoscaling", {})
        if "cpu_request" in scaling:
            request = rounded(cast(float, scaling["cpu_request"]) / self._speed(component.name))
            policies["autoscaling"] = {**scaling, "cpu_request": min(request, MAX_CORES)}
        return policies

    def _work_ms(self, component: Component) -> float:
        is_application = component.kind == "proxy" and component.name not in self.routes and bool(self.topology.callees[component.name])
        return WORK_MS["service" if is_application else component.kind]

    def _time_ms(self, component: Component) -> float:
        if component.is_implied and component.kind == "proxy":
            return _NEGLIGIBLE_MS
        return self._work_ms(component) / self._speed(component.name)

    def _spec(self, component: Component) -> Json:
        name = component.name
        time: Json = {"law": "deterministic", "mean_ms": rounded(self._time_ms(component))}
        if name in self.routes:
            kind, options, guessed = self._proxy(component, time)
            if component.kind == "queue":
                return {"kind": "queue", "name": self.names[name], **options, "guessed": [*guessed, "at_once"]}
        elif component.kind == "cache":
            kind, options, guessed = "cache", {"target": "", "work": time, "hit_share": HIT_SHARE}, ["work", "hit_share"]
        elif component.kind == "store":
            times: Json = {
                option: {"law": "exponential", "mean_ms": rounded(factor * self._time_ms(component))}
                for option, factor in (("read", 1), ("write", 2))
            }
            kind, options, guessed = "store", times, list(times)
        else:
            kind, options, guessed = self._service(component)
        guessed = [*(["cores"] if name in self.guessed_cores else []), *component.guessed, *guessed]
        return {
            "kind": kind,
            "name": self.names[name],
            "instances": component.instances,
            "cores": ceil(self.cpus[name]),
            **options,
            "guessed": guessed,
        }

    def _proxy(self, component: Component, time: Json) -> tuple[str, Json, list[str]]:
        routes = self.routes[component.name]
        if len(routes) > 1 or routes[0].path:
            written = [{"target": self.names[route.target], "weight": route.weight, "path": route.path} for route in routes]
            return "balancer", {"routes": written, "work": time}, ["work"] if component.routes else ["work", "routes"]
        options: Json = {"target": self.names[routes[0].target], "work": time}
        if is_http_cache(component):
            return "cache", options | {"hit_share": HIT_SHARE}, ["work", "hit_share"]
        return "balancer", options, ["work"]

    def _service(self, component: Component) -> tuple[str, Json, list[str]]:
        """A service. A queue needs a consumer, so a broker without one is a service that only accepts messages."""
        name, is_broker = component.name, component.kind == "queue"
        caches = cached_databases(self.topology, name)
        steps: list[Json] = [{"do": "work", "time": {"law": "exponential", "mean_ms": self._work_ms(component)}}]
        for target in self.topology.callees[name]:
            if target not in caches.values():
                call: Json = {"do": "call", "part": self.names[target]}
                call |= {"share": self.load.shares[target]} if self.load.shares[target] < 1 else {}
                steps.append(call | ({"cache": self.names[caches[target]]} if target in caches else {}))
        options: Json = {"speed": rounded(self._speed(name))} if self._speed(name) < 1 else {}
        if component.memory_bytes and not is_broker:
            options["memory_mb"] = min(max(1, component.memory_bytes >> 20), _MAX_MEMORY_MB)
        options |= {**self._policies(component), "endpoints": [{"name": "put" if is_broker else "get", "steps": sequential(steps)}]}
        return "service", options, ["endpoints", "call_mb"] if "memory_mb" in options else ["endpoints"]


def _identify_service(component: Component) -> tuple[str, str]:
    """The same for replicas that are written out, such as web1 and web2 with one image."""
    return component.name.rstrip("0123456789"), component.image
