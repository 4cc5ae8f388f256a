"""Decides which components of a file are on the path of requests, who calls whom, and where requests enter."""

import re
from collections.abc import Container, Iterable, Iterator
from dataclasses import replace

from simulator.engine.words import N_
from simulator.importers.compose.composition import Component, Composition, Exposure, Link
from simulator.importers.compose.guesses import Callees, add_guesses
from simulator.importers.diagram.bounds import check_components
from simulator.importers.diagram.common import find_reachable, name_list
from simulator.scenarios.mistake import Mistake, Phrase

_DATABASE_PROXY = re.compile(r"pgbouncer|pgpool|pgcat|proxysql|mysql-?router|mcrouter|twemproxy|sql-proxy", re.I)
_HTTP_PROXY = re.compile(r"caddy|traefik", re.I)
_TASK_BROKER = re.compile(r"redis|valkey|keydb|dragonfly", re.I)
_SERVERS = ("service", "proxy")


class Topology:
    """The call graph of a Composition. It has no cycle.

    components: those in the diagram, by name.
    callees: the components that each one calls; for a queue, its consumers.
    entries: the components that clients call.
    jobs, omitted: the names of jobs, and of everything else that is not in the diagram.
    brokers: caches that are used as task queues.
    guessed_links: calls that follow only from names, roles or a shared network.
    cluster_members: for each numbered database, cache or broker but the first, that first one, which is called instead.
    startup_links: dependencies that are taken for the order of startup, not for calls.
    proxy_stores: a proxy's dependencies on databases, caches and queues, which are not taken for its backends.
    cyclic_links: calls that were dropped because they would close a cycle.
    """

    def __init__(self, composition: Composition):
        self.components = {
            component.name: replace(component, kind="proxy") if is_http_cache(component) else component
            for component in composition.components
            if not component.is_omitted
        }
        check_components(len(self.components))
        self.jobs = [component.name for component in composition.components if component.role == "job"]
        self.omitted = [component.name for component in composition.components if component.is_omitted and component.role != "job"]
        self.proxy_stores: list[tuple[str, str]] = []
        self.callees = self._stated(composition.links)
        self.cluster_members = self._merge_clusters()
        for targets in self.callees.values():  # the direct address of a pooled database is for migrations
            pooled = {store for target in targets if self.is_database_proxy(target) for store in self.callees[target]}
            targets[:] = [target for target in targets if target not in pooled or self.components[target].kind != "store"]
        self.startup_links = [
            (link.source, link.target)
            for link in composition.links
            if link.source in self.components
            and link.target in self.components
            and self.components[link.source].kind in _SERVERS
            and not any(self._called(link, {link.target}))
        ]
        guesses = add_guesses({name: own for name, own in self.components.items() if name not in self.cluster_members}, self.callees)
        self.brokers = self._find_brokers(composition.links)
        consumers = {name: self._detach_consumers(name) for name, component in self.components.items() if component.kind == "queue"}
        self.callees |= consumers
        self._consumers = {name for names in consumers.values() for name in names}
        self.cyclic_links = self._cut_cycles(composition.links, set(guesses))
        self.guessed_links = [(source, target) for source, target in guesses if target in self.callees[source]]
        self.guessed_links += [
            (link.source, link.target)
            for link in composition.links
            if composition.source == "compose" and link.evidence == ("networks",) and link.target in self.callees.get(link.source, ())
        ]
        self.entries = [component.name for component in next(filter(None, self._guess_entries()), [])]
        if not self.entries:
            raise _no_entry(composition)

    def callers(self, name: str) -> list[str]:
        """The components that call `name`."""
        return [caller for caller, targets in self.callees.items() if name in targets]

    def reachable(self, starts: Iterable[str], without: Container[tuple[str, str]] = ()) -> set[str]:
        """`starts` and everything that they call, directly or not. without: calls to leave out."""
        callees = {name: [target for target in targets if (name, target) not in without] for name, targets in self.callees.items()}
        return find_reachable(starts, callees)

    def is_database_proxy(self, name: str) -> bool:
        """Whether the component is a connection pool or load balancer for databases, such as PgBouncer."""
        component, targets = self.components[name], self.callees[name]
        program = f"{name} {component.image}"
        fronts_databases = "haproxy" in program and bool(targets) and all(self.components[target].kind == "store" for target in targets)
        return component.kind == "proxy" and (fronts_databases or _DATABASE_PROXY.search(program) is not None)

    def _stated(self, links: tuple[Link, ...]) -> Callees:
        """The calls that the file states. Whoever waits for a job inherits the job's dependencies."""
        of_jobs: Callees = {name: [] for name in self.jobs}
        for link in links:
            if link.source in of_jobs:
                of_jobs[link.source].append(link.target)
        inherited = {name: find_reachable([name], of_jobs) for name in self.jobs}
        found: dict[str, set[str]] = {name: set() for name in self.components}
        for link in links:
            if link.source in found:
                found[link.source].update(self._called(link, inherited.get(link.target, {link.target})))
        callees: Callees = {}
        for name, component in self.components.items():
            targets = {route.target for route in component.routes} or found[name]
            callees[name] = [target for target in self.components if target in targets and target != name and component.kind in _SERVERS]
            if component.kind == "proxy":  # a gateway's own database is not one of its backends
                servers = [target for target in callees[name] if self.components[target].kind in _SERVERS]
                if servers or _HTTP_PROXY.search(component.image):
                    self.proxy_stores += [(name, target) for target in callees[name] if target not in servers and not component.routes]
                    callees[name] = servers
        return callees

    def _called(self, link: Link, targets: set[str]) -> Iterator[str]:
        """The targets that the link's source calls.

        Starting after a worker or after the reverse proxy is no call. Nor is a worker's wait for the application that it belongs to.
        """
        source = self.components[link.source]
        for name in targets & self.components.keys():
            target = self.components[name]
            is_edge = target.kind == "proxy" and target.exposure == Exposure.PUBLIC and source.kind == "service"
            is_edge = is_edge and not _DATABASE_PROXY.search(f"{name} {target.image}")
            is_own = source.role == "worker" and source.image == target.image != ""
            if link.is_call or "networks" in link.evidence or not (is_edge or is_own or (target.role == "worker" and not target.exposure)):
                yield name

    def _merge_clusters(self) -> dict[str, str]:
        """A client that has the addresses of kafka-1, kafka-2 and kafka-3 calls one of them."""
        first: dict[tuple[str, str], str] = {}
        members = {}
        for name, component in self.components.items():
            stem = name.rstrip("0123456789")
            if component.kind not in _SERVERS and stem != name and component.image:
                leader = first.setdefault((stem, component.image), name)
                callers = self.callers(name)
                is_alternative = all(leader in self.callees[caller] and self.components[caller].kind != "proxy" for caller in callers)
                if leader != name and callers and is_alternative:
                    members[name] = leader
        self.callees = {name: [target for target in targets if target not in members] for name, targets in self.callees.items()}
        return members

    def _find_brokers(self, links: tuple[Link, ...]) -> list[str]:
        """Turn Redis into a queue if a worker has no other, or if every address of it is that of a queue."""
        brokers = []
        for name, component in self.components.items():
            if component.kind == "cache" and _TASK_BROKER.search(f"{name} {component.image}") and not re.search("cache|session", name):
                callers = [self.components[caller] for caller in self.callers(name)]
                workers = [
                    caller
                    for caller in callers
                    if caller.role == "worker" and all(self.components[target].kind != "queue" for target in self.callees[caller.name])
                ]
                uses = {link.is_for_jobs for link in links if link.target == name and link.is_call and link.source in self.components}
                if uses == {True} or workers:
                    self.components[name] = replace(component, kind="queue")
                    brokers.append(name)
        return brokers

    def _detach_consumers(self, queue: str) -> list[str]:
        """Identify the consumers of a queue and remove their calls to it.

        Consumers are the workers among its callers. Failing that, they are the callers that get no requests otherwise, provided that some
        producer remains.
        """
        callers = [self.components[name] for name in self.callers(queue)]
        workers = [caller.name for caller in callers if caller.role == "worker"]
        idle = [
            caller.name
            for caller in callers
            if not self.callers(caller.name) and caller.exposure != Exposure.PUBLIC and caller.role != "standby"
        ]
        if len(workers) == len(callers):
            workers = [name for name in workers if name in idle]
        consumers = workers or (idle if len(idle) < len(callers) else [])
        for name in consumers:
            self.callees[name].remove(queue)
        return consumers

    def _cut_cycles(self, links: tuple[Link, ...], guessed: set[tuple[str, str]]) -> list[tuple[str, str]]:
        """Drop the least certain call of each cycle. A cycle deadlocks or, through a queue, multiplies messages without end.

        A proxy exists to call its backends, so those calls stay, and the backends' calls back to it go.
        """
        addressed = {(link.source, link.target) for link in links if link.is_call}
        awaited = {(link.source, link.target) for link in links if "depends_on" in link.evidence}

        def doubt(call: tuple[str, str]) -> tuple[bool, ...]:
            source, target = self.components[call[0]], self.components[call[1]]
            return (
                call in guessed and source.kind != "proxy",
                source.kind != "queue" and not source.routes,
                source.kind != "proxy" or self.is_database_proxy(source.name),
                source.name in self._consumers,
                source.exposure < target.exposure,
                target.kind == "proxy" and target.exposure == Exposure.PUBLIC,
                call not in addressed,
                call not in awaited,
            )

        reaches = {name: {name} for name in self.components}
        cut = []
        for source, target in sorted(((name, target) for name, targets in self.callees.items() for target in targets), key=doubt):
            if source in reaches[target]:
                cut.append((source, target))
                self.callees[source].remove(target)
            elif target not in reaches[source]:
                for reached in reaches.values():
                    if source in reached:
                        reached.update(reaches[target])
        return cut

    def _has_only_workers_as_callers(self, name: str) -> bool:
        return all(self.components[caller].role == "worker" for caller in self.callers(name))

    def _guess_entries(self) -> Iterator[list[Component]]:
        """Groups of possible entry points, from the strongest evidence to the weakest. The first that is not empty counts."""
        candidates = [component for component in self.components.values() if self._can_serve_clients(component)]

        # It publishes a port. Behind a proxy that does, its own port is probably only for debugging.
        public = [component for component in candidates if component.exposure == Exposure.PUBLIC]
        public_proxies = [component for component in public if component.kind == "proxy"]
        proxied = self.reachable(target for proxy in public_proxies for target in self.callees[proxy.name])
        yield [component for component in public if component.name not in proxied]

        # No other component calls it, so its requests have to come from outside.
        called = {target for targets in self.callees.values() for target in targets}
        roots = [component for component in candidates if component.name not in called]
        root_servers = [component for component in roots if component.role not in ("worker", "standby")]
        yield [component for component in root_servers if component.exposure]
        yield root_servers

        servers = [component for component in candidates if component.role == "server"]
        yield [server for server in servers if self._has_only_workers_as_callers(server.name)]
        yield roots

        # Nothing serves requests, so the load arrives as messages.
        yield [component for name, component in self.components.items() if component.kind == "queue" and self.callees[name]]

    def _can_serve_clients(self, component: Component) -> bool:
        if component.kind not in _SERVERS or component.role == "external":
            return False
        return component.name not in self._consumers and not self.is_database_proxy(component.name)


def is_http_cache(component: Component) -> bool:
    """Whether the component is Varnish, which stands in front of a service instead of beside it."""
    return "varnish" in (component.image or component.name).lower() and component.kind in ("cache", "proxy")


def _no_entry(composition: Composition) -> Mistake:
    """The error, with what was left out and why."""
    omitted = [component for component in composition.components if component.is_omitted]
    causes = {
        N_("Left out as jobs or tools: {names}."): [own.name for own in omitted if own.instances and not own.profiles],
        N_("These have no replicas: {names}."): [own.name for own in omitted if not own.instances],
        N_("These need a profile, so import the output of docker compose --profile NAME config: {names}."): [
            own.name for own in omitted if own.profiles
        ],
        N_("These definitions name no container image and were ignored: {names}."): [
            finding.place for finding in composition.findings if finding.reason == "patch"
        ],
    }
    sentence = Phrase(N_("The file defines no service that can handle requests."))
    for cause, names in causes.items():
        if names:
            sentence = Phrase(N_("{first} {second}"), first=sentence, second=Phrase(cause, names=name_list(names)))
    return Mistake("file", sentence)
