"""Builds the architecture diagram of a Compose file: sized components, and a call for each link.

A Compose file does not describe request handling. Each component therefore gets a default service time and then calls its dependencies
sequentially.
"""

import re
from collections.abc import Iterable
from graphlib import TopologicalSorter
from math import ceil

from simulator.engine.words import N_
from simulator.importers.compose.composition import Component, Composition, Link
from simulator.importers.diagram.bounds import check_components
from simulator.importers.diagram.common import Json, Names, rounded
from simulator.importers.diagram.steps import sequential
from simulator.scenarios.mistake import Mistake

WORK_MS = {"service": 5.0, "proxy": 0.1, "cache": 0.1, "store": 1.0, "queue": 0.1}
"""Default service times."""

CORES, MAX_CORES = 2, 1000
"""Cores of an instance without a CPU limit, and the maximum."""

RATE_PER_S, MAX_UTILISATION = 20.0, 0.5
"""The default total request rate. It is lowered if a component would exceed this utilisation."""

_LOAD_GENERATOR = re.compile(r"load-?_?(?:gen|test)|locust|(?:^|[^a-z])(?:k6|jmeter|gatling|vegeta|wrk)(?:$|[^a-z])", re.I)
_SERVICE_DISCOVERY = re.compile(r"(?:^|[^a-z])(?:consul|eureka|nacos|zookeeper)(?:$|[^a-z])", re.I)
"""Service discovery is queried occasionally, not once per request."""

_CONSUMER = re.compile(r"worker|consumer|processor|subscriber|listener|handler|sidekiq|celery|(?:^|[^a-z])jobs?(?:$|[^a-z])", re.I)


class Diagram:
    """The diagram of a Composition.

    components: in the format of the architecture's Config.
    entries: the names of the components that clients call.
    omitted: services that are not in the diagram.
    cyclic_links: links that were dropped because they would close a cycle.
    unreachable: components without callers.
    standalone_caches: caches that are modelled as databases.
    """

    def __init__(self, composition: Composition):
        self._components = {component.name: component for component in composition.components if not _is_omitted(component)}
        self.omitted = [component.name for component in composition.components if component.name not in self._components]
        candidates = [name for name, component in self._components.items() if component.kind in ("service", "proxy")]
        self._callees, self.cyclic_links = _without_cycles(self._components, composition.links)
        self._unique = Names("clients", *[f"clients_{number}" for number in range(2, 10)])
        self.names = {name: self._unique.component(name) for name in self._components}
        self._consumers = {name: self._detach_consumers(name) for name, component in self._components.items() if component.kind == "queue"}
        self._queue_names = {name: [self.names[name], *[self._unique.component(name) for _further in consumers[1:]]]
                             for name, consumers in self._consumers.items()}
        check_components(sum(map(len, self._queue_names.values())))
        caches = [name for name, component in self._components.items() if component.kind == "cache"]
        self._origins = {name: database for name in caches if (database := self._attach_database(name))}
        self.standalone_caches = [self.names[name] for name in caches if name not in self._origins]
        called = {target for targets in (*self._callees.values(), *self._consumers.values(), self._origins.values()) for target in targets}
        self.entries = [name for name in candidates if name not in called]
        if not self.entries:
            raise Mistake("file", N_("The file defines no service that can handle requests."))
        self.unreachable = [self.names[name] for name in self._components if name not in called and name not in self.entries]
        self.components = [spec for component in self._components.values() for spec in self._components_for(component)]

    @property
    def rate_per_s(self) -> float:
        """The total request rate: the default, or a lower rate at which the bottleneck is 50 % utilised."""
        visits = dict.fromkeys(self._components, 0.0) | dict.fromkeys(self.entries, 1 / len(self.entries))
        busiest = 0.0
        for name in reversed(list(TopologicalSorter(self._callees).static_order())):
            component = self._components[name]
            busiest = max(busiest, visits[name] * WORK_MS[component.kind] / 1000 / component.instances / (component.cpus or CORES))
            for target in self._callees[name]:
                visits[target] += visits[name] / (len(self._callees[name]) if component.kind == "proxy" else 1)
        return rounded(min(RATE_PER_S, MAX_UTILISATION / busiest), 2)

    def _callers(self, name: str) -> list[str]:
        return [caller for caller, targets in self._callees.items() if name in targets]

    def _detach_consumers(self, queue: str) -> list[str]:
        """Identify the consumers of a queue and remove their calls to it.

        Consumers are the callers with a worker-like name. Failing that, they are the callers that have no callers themselves, provided
        that some producer remains.
        """
        callers = self._callers(queue)
        workers = [name for name in callers if _CONSUMER.search(name)]
        idle = [name for name in callers if not self._callers(name)]
        consumers = workers or (idle if len(idle) < len(callers) else [])
        for name in consumers:
            self._callees[name].remove(queue)
        return consumers

    def _attach_database(self, cache: str) -> str | None:
        """Put a cache in front of the database that all of its callers use, preferring the database with the fewest callers.

        The callers then call only the cache. Returns the database, or None if there is none.
        """
        callers = self._callers(cache)
        databases = [name for name, component in self._components.items() if component.kind == "store"
                     and all(name in self._callees[caller] for caller in callers)]
        if not callers or not databases:
            return None
        database = min(databases, key=lambda name: len(self._callers(name)))
        for caller in callers:
            self._callees[caller].remove(database)
        return database

    def _components_for(self, component: Component) -> list[Json]:
        """The diagram components for a service. A queue may need several."""
        name = self.names[component.name]
        if component.kind == "queue":
            return self._queue(component, name)
        limit = min(component.cpus or CORES, MAX_CORES)
        size: Json = {"name": name, "instances": component.instances, "cores": ceil(limit)}
        if component.name in self._origins:
            return [{"kind": "cache", "target": self.names[self._origins[component.name]]} | size]
        if component.kind in ("store", "cache"):
            return [{"kind": "store"} | size]
        targets = self._callees[component.name]
        if component.kind == "proxy" and len(targets) == 1 and self._components[targets[0]].kind != "queue":
            return [{"kind": "balancer", "target": self.names[targets[0]]} | size]
        share: Json = {"share": 1 / len(targets)} if component.kind == "proxy" and len(targets) > 1 else {}
        calls: list[Json] = [{"do": "call", "part": callee, **share} for target in targets
                             for callee in self._queue_names.get(target, [self.names[target]])]
        work: Json = {"do": "work", "time": {"law": "exponential", "mean_ms": WORK_MS[component.kind]}}
        speed = {"speed": limit / ceil(limit)} if component.cpus and limit < ceil(limit) else {}
        return [{"kind": "service"} | size | speed | {"endpoints": [{"name": "get", "steps": sequential([work, *calls])}]}]

    def _queue(self, component: Component, name: str) -> list[Json]:
        targets = [self.names[consumer] for consumer in self._consumers[component.name]]
        specs: list[Json] = []
        if not targets:
            targets = [self._unique.component(f"{name} reader")]
            specs.append({"kind": "service", "name": targets[0], "endpoints": [{"name": "take"}]})
        queues = zip(self._queue_names[component.name], targets, strict=True)
        return specs + [{"kind": "queue", "name": queue, "target": target} for queue, target in queues]


def _is_omitted(component: Component) -> bool:
    """Whether the service is off the request path or does not start by default."""
    idle = component.monitoring or bool(component.profiles) or component.instances < 1
    return idle or bool(_LOAD_GENERATOR.search(component.name) or _SERVICE_DISCOVERY.search(f"{component.name} {component.image}"))


def _without_cycles(components: dict[str, Component], links: Iterable[Link]) -> tuple[dict[str, list[str]], list[tuple[str, str]]]:
    """The callees of each component, and the links that were dropped because a call cycle would deadlock."""
    callees: dict[str, list[str]] = {name: [] for name in components}
    reaches = {name: {name} for name in components}
    cyclic_links = []
    for link in sorted(links, key=lambda link: not link.is_call):  # an address is better evidence than start order
        if link.source not in components or link.target not in components or components[link.source].kind not in ("service", "proxy"):
            continue
        if link.source in reaches[link.target]:
            cyclic_links.append((link.source, link.target))
            continue
        callees[link.source].append(link.target)
        for reached in reaches.values():
            if link.source in reached and link.target not in reached:
                reached.update(reaches[link.target])
    positions = {name: position for position, name in enumerate(components)}
    return {name: sorted(targets, key=positions.__getitem__) for name, targets in callees.items()}, cyclic_links
