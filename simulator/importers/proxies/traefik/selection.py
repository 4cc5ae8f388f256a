"""Finds Traefik's services, and selects what applies to one: its servers, its transport, and the middlewares of its router."""

from collections.abc import Iterator
from functools import partial
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.diagram.common import find_reachable
from simulator.importers.proxies import redaction
from simulator.importers.proxies.go_proxies import add_address
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, OMITTED
from simulator.importers.proxies.routing import Choice, Request, Route, Unevaluated
from simulator.importers.proxies.selection import Original, Selection, Words, choose
from simulator.importers.proxies.source import syntax_error
from simulator.importers.proxies.traefik import document, vocabulary
from simulator.importers.proxies.traefik.routers import get_service, redirects_to_https
from simulator.importers.proxies.traefik.routes import Middleware, describe_requests, describe_transport, find_check_host
from simulator.importers.proxies.traefik.routing import Routing
from simulator.importers.proxies.traefik.services import MAX_DEPTH, MAX_REFERENCES, Leaf, Resolution, children, named, record
from simulator.importers.proxies.tree import Value
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import Scope

_SECTIONS = ("routers", "services", "middlewares", "serverstransports")
_OTHERS_LISTED = 20
_STATIC = "tls udp global api log accesslog metrics ping tracing providers certificatesresolvers experimental core entrypoints"


class Configuration:
    """A parsed file. An upstream is a service. A TCP service is called NAME@tcp if an HTTP service has its name."""

    def __init__(self, text: str, _include_root: Path | None, _files: dict[str, bytes] | None = None) -> None:
        self._root, self._format = document.load(text), "toml" if document.is_toml(text) else "yaml"
        self._services: dict[str, tuple[str, Value]] = {}
        for protocol in ("http", "tcp"):
            for name, service in self._root.at(protocol, "services").fields.items():
                self._services[f"{name}@tcp" if name in self._services else name] = protocol, service
        self._parents = {protocol: _list_parents(self._root.at(protocol, "services")) for protocol in ("http", "tcp")}
        self._routers: dict[tuple[str, str], list[Value]] = {}
        for protocol in ("http", "tcp"):
            for router in self._root.at(protocol, "routers").fields.values():
                self._routers.setdefault((protocol, get_service(router)), []).append(router)
        self._routing = Routing(self._root, self._find_pools())

    def _find_pools(self) -> dict[tuple[str, str], str]:
        """The services that have servers, or pass requests to one that has."""
        own = {(protocol, name.removesuffix("@tcp")): name for name, (protocol, _) in self._services.items()}
        pools: dict[tuple[str, str], str] = {}
        for protocol, parents in self._parents.items():
            services = self._root.at(protocol, "services").fields
            balancers = [name for name, service in services.items() if service.at("loadBalancer", "servers").listed()]
            pools |= {(protocol, name): own[protocol, name.removesuffix("@tcp")] for name in find_reachable(balancers, parents)}
        return pools

    def names(self) -> list[str]:
        """The services. Raises Mistake if there is none."""
        if not self._services:
            raise Mistake("file", N_("This Traefik configuration has no HTTP or TCP services. Use the file that defines them."))
        return list(self._services)

    def list_serverless(self) -> dict[str, str]:
        """None: a route that responds by itself names no pool."""
        return {}

    def list_routes(self) -> list[Route]:
        """The routers that lead to servers."""
        return self._routing.list_routes()

    def choose_route(self, request: Request) -> Choice:
        """As Traefik would."""
        return self._routing.choose_route(request)

    def list_unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""
        return self._routing.list_unevaluated()

    def select(self, wanted: str | None, position: int | None = None) -> Selection:
        """What applies to one service, with the middlewares of one of its routers."""
        name = wanted if wanted in self._services else choose(self.names(), wanted, self._routing.routers)
        protocol, service = self._services[name]
        section = self._root.at(protocol)
        resolution = Resolution(section.at("services"))
        resolution.add(service)
        selector = _Selector(section, Selection(name, findings=resolution.findings))
        selector.add("process", [protocol, self._format], section)
        selector.add_balancers(resolution.leaves)
        by_position = [router.value for router in self._routing.routers.get(name, [])]
        routers, middlewares = selector.add_routers(self._list_routers(name, position), by_position, resolution.middlewares)
        if protocol == "tcp":
            selector.note("tcp", "upgrades", service)
        for leaf in resolution.leaves[:1] if protocol == "http" else ():
            self._describe(selector.selection, leaf.balancer, routers, middlewares)
        selector.selection.label = redaction.identifier(name, selector.selection.logged_as)
        self._note_others(selector, protocol, resolution)
        for key, value in self._root.fields.items():
            if key.lower() not in ("http", "tcp"):
                selector.note(f"{vocabulary.path_of('', key)} {OMITTED}", _static_reason(key.lower(), value), value)
        for key, value in section.fields.items():
            if key.lower() not in _SECTIONS:
                selector.note(f"{vocabulary.path_of(f'{protocol}.', key)} {OMITTED}", "unknown", value)
        return selector.selection

    def _list_routers(self, name: str, position: int | None) -> list[Value]:
        """Those that pass requests to a service, directly or not, with the simulated one first.

        Unless a position is given, that one takes the most requests, as far as the file tells.
        """
        protocol, own = self._services[name][0], self._routing.routers.get(name, [])
        users = find_reachable([name.removesuffix("@tcp")], self._parents[protocol])
        routers = sorted((router for user in users for router in self._routers.get((protocol, user), ())), key=lambda router: router.line)
        if not own:
            return sorted(routers, key=partial(redirects_to_https, self._root.at(protocol)))
        main = min(own, key=lambda router: router.route.kind if router.route else 0) if position is None else own[position]
        return [main.value, *(router for router in routers if router is not main.value)]

    def _note_others(self, selector: "_Selector", protocol: str, resolution: Resolution) -> None:
        used = set(map(id, resolution.visited))
        for other in islice((other for _, other in self._services.values() if id(other) not in used), _OTHERS_LISTED):
            selector.note(f"services {OMITTED}", "other_upstream", other)
        for member in dict.fromkeys(resolution.members):
            for router in self._routers.get((protocol, member), ()):
                selector.note(f"routers {OMITTED}", "direct_route", router)

    def _describe(self, selection: Selection, balancer: Value, routers: list[Value], middlewares: list[Middleware]) -> None:
        selection.host = find_check_host(balancer, routers, middlewares)
        selection.findings += [*describe_requests(balancer, routers, middlewares), *describe_transport(self._root, balancer)]
        if selection.host:
            selection.findings.append(finding("Host", "names_host"))


class _Selector:
    """Scopes: "pool" for the loadBalancer, "route" for the router, and "inherited" for middlewares and transports, which are shared."""

    def __init__(self, section: Value, selection: Selection) -> None:
        self._section, self.selection, self._references = section, selection, 0

    def add(self, scope: Scope, words: Words, value: Value, own: Words = ()) -> None:
        self.selection.add(scope, words, ("", value.line), Original(own or words, value.source, layout=value.layout))

    def note(self, text: str, reason: str, value: Value, **values: int) -> None:
        record(self.selection.findings, finding(text, reason, "", value.line, **values))

    def add_balancers(self, leaves: list[Leaf]) -> None:
        """The servers of all load balancers, with the settings of the one that gets most requests."""
        main = max(leaves, key=lambda leaf: (not leaf.is_backup, leaf.share), default=None)
        if main is None:
            return
        settings = list(self._settings(main.balancer))
        self.add("pool", ["loadBalancer"], main.balancer)
        for scope, words, value in settings:
            if words[0] == "serversTransport" and named(self._section.at("serversTransports"), value.text) is None:
                self.note(" ".join(words), "defined_elsewhere", value)
            self.add(scope, words, value)
        if transports := self._section.get("serversTransports"):
            self.add("process", ["serversTransports"], transports)
        for leaf in leaves:
            if len(leaves) > 1:
                flags = ["backup"] * leaf.is_backup + ["unchecked"] * (leaf.balancer.get("healthCheck") is None)
                self.add("pool", ["service", f"{leaf.share:.9f}", *flags], leaf.balancer)
            for server in leaf.balancer.at("servers").listed():
                self._add_server(server)
            if leaf.balancer is not main.balancer:
                self._compare(leaf.balancer, main.balancer, [words for _, words, _ in settings])

    def _settings(self, balancer: Value) -> Iterator[tuple[Scope, Words, Value]]:
        for words, value in _keys(balancer):
            if words[0] != "servers":
                yield "pool", words, value
        if transport := named(self._section.at("serversTransports"), balancer.at("serversTransport").text):
            yield "inherited", ["transport"], transport
            for words, value in _keys(transport):
                yield "inherited", words, value

    def _compare(self, balancer: Value, main: Value, simulated: list[Words]) -> None:
        own = list(self._settings(balancer))
        for _, words, value in own:
            reason = "same_service" if words in simulated else _harmless(words) or "other_service"
            self.note(" ".join(words), reason, value, line=main.line)
        present = {words[0] for _, words, _ in own}
        missing = [words for words in simulated if words[0] not in present and not _harmless(words)]
        if any(balancer.get("healthCheck") or not words[0].startswith("healthCheck") for words in missing):
            self.note("loadBalancer", "other_service", balancer, line=main.line)

    def _add_server(self, server: Value) -> None:
        address = server.get("url") or server.get("address")
        if address is None or not address.text:
            raise syntax_error("", server.line, N_("this server has no url or address."))
        add_address(self.selection, address.text, "server", ("", server.line))
        words, own = ["server", ADDRESS], ["server", address.raw]
        for name, value in server.fields.items():
            if name.lower() == "weight":
                words.append(f"weight={redaction.number(value.text)}")
                own.append(f"weight={value.raw}")
            elif value is not address:
                path = vocabulary.path_of("", name)
                self.note(f"server {OMITTED} {path}", vocabulary.IGNORED.get(path, "unknown"), value)
                own += [f"{name}={value.raw}"] * bool(value.raw)
        self.add("pool", words, server, own)

    def add_routers(self, routers: list[Value], by_position: list[Value], own_lists: list[Value]) -> tuple[list[Value], list[Middleware]]:
        """The first is the main one. Returns those that pass requests to the service, and the middlewares on their way.

        by_position: those that are routes of this pool. The others reach it through a service that it is part of.
        """
        main, others = next(iter(routers), None), routers[1:]
        if main is None:
            self.selection.findings.append(finding("routers", "no_router"))
        else:
            self._add_router(main)
            self._note_routers(main, others)
        if section := self._section.get("middlewares"):
            self.add("process", ["middlewares"], section)
        of_main = list(self._middlewares(main.at("middlewares"), 0)) if main else []
        middlewares = [*of_main, *(middleware for listed in own_lists for middleware in self._middlewares(listed, 0))]
        kinds: set[str] = set()
        for name, kind, value in middlewares:
            self._add_middleware(name, kind, value, kinds)
        passing = [router for router in routers if router is main or not redirects_to_https(self._section, router)]
        listed = list({id(router): router for router in (*by_position, *passing)}.values())
        of_service = middlewares[len(of_main) :]
        for position, router in enumerate(listed):
            own = self._add_route(router, router is main, of_main, of_service)
            if router is main:
                self.selection.position = position
            else:
                middlewares += own
        return passing, middlewares

    def _add_router(self, router: Value) -> None:
        self.add("route", ["router"], router)
        for words, value in _keys(router, "router."):
            self.add("route", words, value, [words[0], *value.names()] if words[0] == "router.middlewares" else ())

    def _note_routers(self, main: Value, others: list[Value]) -> None:
        names = main.at("middlewares").names()
        for other in others:
            reason = "same_route" if other.at("middlewares").names() == names else "other_route"
            self.note(
                f"routers {OMITTED}", "redirecting_route" if redirects_to_https(self._section, other) else reason, other, line=main.line
            )
        if redirects_to_https(self._section, main):
            self.note(f"routers {OMITTED}", "only_redirects", main)

    def _add_route(self, router: Value, is_main: bool, of_main: list[Middleware], of_service: list[Middleware]) -> list[Middleware]:
        """Returns its middlewares. One that is not in the file may be of any kind."""
        route = _Selector(self._section, Selection(self.selection.name))
        route._add_router(router)
        middlewares = list(route._middlewares(router.at("middlewares"), 0))
        kinds: set[str] = set()
        for name, kind, value in (*middlewares, *of_service):
            route._add_middleware(name, kind, value, kinds)
        self.selection.routes.append(route.selection)
        is_unread = any(found.reason == "defined_elsewhere" for found in route.selection.findings)
        for kind in vocabulary.SIMULATED_MIDDLEWARES if not is_main else ():
            own, simulated = ([id(value) for _, other, value in each if other == kind] for each in (middlewares, of_main))
            if is_unread or own != simulated:
                self.note(kind, "other_middleware", router)
                route.selection.is_fixed |= kind == "retry"
        return middlewares

    def _middlewares(self, listed: Value, depth: int) -> Iterator[Middleware]:
        """Those of a list, with chains expanded."""
        for name in listed.names():
            self._references += 1
            if depth > MAX_DEPTH or self._references > MAX_REFERENCES:
                raise syntax_error("", listed.line, N_("services or middlewares refer to each other too often, or in a circle."))
            middleware = named(self._section.at("middlewares"), name)
            if middleware is None:
                self.note(f"middlewares {OMITTED}", "defined_elsewhere", listed)
            for key, value in middleware.fields.items() if middleware else ():
                if (kind := vocabulary.path_of("", key)) != "chain":
                    yield name, kind, value
                    continue
                self.note(f"chain {OMITTED}", "chain", value)
                for words, inner in _keys(value, "chain."):
                    if words[0].lower() != "chain.middlewares":
                        self.note(" ".join(words), "unknown", inner)
                yield from self._middlewares(value.at("middlewares"), depth + 1)

    def _add_middleware(self, name: str, kind: str, value: Value, kinds: set[str]) -> None:
        """Of several middlewares of one kind, the first is simulated."""
        if kind not in vocabulary.SIMULATED_MIDDLEWARES or kind in kinds:
            self.note(f"{kind} {OMITTED}", "not_modelled" if kind in kinds else vocabulary.IGNORED.get(kind, "unknown"), value)
            return
        kinds.add(kind)
        self.add("inherited", [kind], value, [kind, name])
        for words, inner in _keys(value, f"{kind}."):
            self.add("inherited", words, inner)


def _static_reason(key: str, value: Value) -> str:
    """For a top-level key. One file may hold the static configuration too, with defaults for all routers and services."""
    has_defaults = any(point.get("transport") or point.at("http").get("middlewares") for point in value.fields.values())
    if key.endswith("serverstransport") or (key == "entrypoints" and has_defaults):
        return "not_modelled"
    return "minor" if key in _STATIC.split() else "unknown"


def _keys(block: Value, prefix: str = "") -> Iterator[tuple[Words, Value]]:
    """The redacted words of every key in a mapping, and of those in the mappings that are read."""
    for name, value in block.fields.items():
        path = vocabulary.path_of(prefix, name)
        yield vocabulary.redacted(path, value), value
        if path in vocabulary.BLOCKS:
            yield from _keys(value, f"{path}.")


def _harmless(words: Words) -> str | None:
    """The reason for a key that never changes the results."""
    reason = "minor" if words[0] in ("serversTransport", "transport", "forwardingTimeouts") else vocabulary.IGNORED.get(words[0])
    return reason if reason in ("minor", "check_content") else None


def _list_parents(services: Value) -> dict[str, list[str]]:
    """For each service, those that pass requests to it."""
    parents: dict[str, list[str]] = {}
    for parent, service in services.fields.items():
        for child in children(service):
            parents.setdefault(child, []).append(parent)
    return parents
