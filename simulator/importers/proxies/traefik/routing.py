"""The routes of a Traefik configuration, and the one that a request takes. Source: pkg/server/router and pkg/muxer."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, partial
from urllib.parse import parse_qsl, unquote

from simulator.engine.words import N_
from simulator.importers.proxies.matching import split_host
from simulator.importers.proxies.routing import Choice, Request, Route, Unevaluated
from simulator.importers.proxies.rule_table import CACHE_SIZE, Matches, RuleTable, Texts, list_tests
from simulator.importers.proxies.traefik.routers import Router, RouterReader
from simulator.importers.proxies.tree import Value
from simulator.scenarios.mistake import Mistake

_RESERVED = re.compile(r"%(?:2[13-9A-CF]|3[ABDF]|40|5[B-D]|00)", re.I)
_MAX_ENTRIES = 200_000


class _Listener:
    """The routers of one entry point, with or without TLS, by priority. The order among equal priorities is not defined."""

    def __init__(self, routers: Sequence[Router]) -> None:
        self._routers = sorted(routers, key=lambda router: -router.priority)
        self.table = RuleTable([router.condition for router in self._routers], [router.priority for router in self._routers])

    def list_routers(self, matches: Matches) -> list[Router]:
        """Those that may get the request."""
        return [self._routers[number] for number in matches.list_numbers()]


class Routing:
    """`pools`: the name of each service that has servers, by its protocol and its name there. `routers`: those of each pool's routes."""

    def __init__(self, root: Value, pools: Mapping[tuple[str, str], str]) -> None:
        reader = RouterReader(root, pools)
        self._all = [*reader.read("http"), *reader.read("tcp")]
        self.routers: dict[str, list[Router]] = {}
        for router in self._all:
            if router.route:
                self.routers.setdefault(router.route.pool, []).append(router)
        self._listeners = [_Listener(routers) for routers in _group_routers(self._all)]
        named = [points for router in self._all if (points := router.value.get("entryPoints") or router.value.get("tls"))]
        self._listener_causes = [Unevaluated("entryPoints", "", points.line) for points in named[:1] if self._listeners[1:]]
        self._decide_cached = lru_cache(CACHE_SIZE)(self._decide)

    def list_routes(self) -> list[Route]:
        """All of them, in the order of the file."""
        return sorted((router.route for router in self._all if router.route), key=lambda route: route.line)

    def list_unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""
        causes = {cause for router in self._all for cause in (*router.causes, *router.doubts)}
        causes.update(place for router in self._all if router.route and not router.has_tls for _, place in router.redirects)
        causes.update(self._listener_causes)
        return sorted(causes, key=lambda cause: cause.line)

    def choose_route(self, request: Request) -> Choice:
        """A request does not show its entry point, so it is followed from each."""
        path, mark, query = request.target.partition("?")
        forms = _list_forms(path)
        choices = [self._choose(request, form, [each + mark + query for each in (path, form or path)]) for form in forms]
        if len(forms) == 1:
            return choices[0]
        routes = dict.fromkeys(route for choice in choices for route in choice.routes)
        may_answer = any(choice.may_answer for choice in choices) or bool(_RESERVED.search(path))  # some releases reject these
        return Choice(tuple(routes), may_answer, tuple(dict.fromkeys(cause for choice in choices for cause in choice.unevaluated)))

    def _choose(self, request: Request, path: str | None, targets: list[str]) -> Choice:
        """path: as it is matched. targets: what middlewares may see."""
        read = partial(_read, request, path)
        choice, routers = self._decide_cached(tuple((listener, listener.table.match(read)) for listener in self._listeners))
        return _pass_redirects(choice, routers[0], request.host, targets) if len(routers) == 1 and routers[0].redirects else choice

    def _decide(self, found: tuple[tuple[_Listener, Matches], ...]) -> tuple[Choice, list[Router]]:
        """An entry point that has no router for the request, or sends it to HTTPS, counts only if no other passes it on."""
        served: list[list[Router]] = []
        may_answer = False
        for listener, matches in found:
            possible = listener.list_routers(matches)
            served.append([router for router in possible if not router.only_to_https])
            may_miss = matches.certain is None or any(router.only_to_https for router in possible)
            may_answer |= may_miss and any(router.route for router in possible)
        routers = dict.fromkeys(router for each in served for router in each)
        routes = sorted((router.route for router in routers if router.route), key=lambda route: route.line)
        may_answer |= not routes or any(not router.route or router.doubts or (router.redirects and routes[1:]) for router in routers)
        causes = {cause for router in routers for cause in (*router.causes, *router.doubts)}
        if len({tuple(each) for each in served if each}) > 1:
            causes.update(self._listener_causes)
        choice = Choice(tuple(routes), may_answer)
        return choice if choice.is_decided else choice._replace(unevaluated=tuple(sorted(causes))), [each for each in routers if each.route]


def _group_routers(routers: Sequence[Router]) -> Iterator[list[Router]]:
    """By entry point, protocol and TLS. A TCP router for all connections to a port of its own gets no HTTP requests."""
    web = {name for router in routers if not router.is_tcp for name in router.value.at("entryPoints").names()}
    has_http = any(router.route and not router.is_tcp for router in routers)
    points = {name for router in routers for name in router.value.at("entryPoints").names()}
    groups: dict[tuple[str, bool, bool], list[Router]] = {}
    count = 0
    for router in routers:
        own = router.value.at("entryPoints").names()
        takes_all = router.is_tcp and not any(test.subjects for test in list_tests(router.condition))
        names = [name for name in own if name in web or not (takes_all and has_http)] if own else sorted(points) or [""]
        count += len(names)
        if count > _MAX_ENTRIES:
            raise Mistake("file", N_("The configuration is too large."), status=413)
        for name in names:
            groups.setdefault((name, router.is_tcp, router.has_tls), []).append(router)
    return map(list, dict.fromkeys(map(tuple, groups.values())))


def _list_forms(path: str) -> list[str | None]:
    """The forms in which releases match a path: newer ones resolve its dots and slashes, and leave reserved characters encoded."""
    if not path.startswith("/"):
        return [None]
    if not re.search(r"%|//|/\.", path):
        return [path]
    decoded = [unquote(path), unquote(_RESERVED.sub(lambda found: f"%25{found[0][1:].upper()}", path))]
    cleaned = ["/" + posixpath.normpath(each).lstrip("/") for each in decoded]
    ends = [each + "/" * (path.endswith("/") and each != "/") for each in cleaned]
    return list(dict.fromkeys([*decoded, *ends]))


def _read(request: Request, path: str | None, subject: str) -> Texts:
    if subject == "path":
        return None if path is None else (path,)
    if subject == "host":
        return (split_host(request.host)[0],) if request.host else None
    if subject == "method":
        return (request.method,) if request.method else None
    pairs = parse_qsl(request.target.partition("?")[2].replace(";", "&"), keep_blank_values=True)
    values = tuple(value for key, value in pairs if key == subject[1:])
    return values if subject.startswith("?") else values[:1]


def _pass_redirects(choice: Choice, router: Router, host: str, targets: list[str]) -> Choice:
    """redirectRegex is matched against the URL. Its scheme is known only if the router asks for TLS."""
    if not host:
        return choice._replace(may_answer=True)
    schemes = ["https"] if router.has_tls else ["http", "https"]
    urls = {f"{scheme}://{host}{target}" for scheme in schemes for target in targets}
    matched = [[place for search, place in router.redirects if search(url)] for url in urls]
    if all(matched):
        return Choice(may_answer=True)
    places = tuple(sorted({place for places in matched for place in places}))
    return choice._replace(may_answer=True, unevaluated=choice.unevaluated + places) if places else choice
