"""Reads the routers of a file: what they match, and whether they or their middlewares respond by themselves."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache

from simulator.importers.proxies.matching import compile_regex
from simulator.importers.proxies.route_signs import are_side_paths, mentions_upgrade
from simulator.importers.proxies.routing import Kind, Route, Unevaluated
from simulator.importers.proxies.rule_table import Condition, Group, list_tests
from simulator.importers.proxies.traefik.rules import OPEN, Matcher, Rules, Syntax, detect_syntax
from simulator.importers.proxies.traefik.services import MAX_DEPTH, named
from simulator.importers.proxies.tree import Value

_MAY_ANSWER = ("", "redirectregex", "redirectscheme", "basicauth", "digestauth", "forwardauth", "ipallowlist", "ipwhitelist", "plugin")
_REWRITES = ("addprefix", "stripprefix", "stripprefixregex", "replacepath", "replacepathregex")
_NAMED_AT_MOST = 3


@dataclass(eq=False)
class Router:
    """route: None if it leads to no pool. redirects: whether it does so for a URL.

    doubts: the rules that may make it respond by itself. causes: those that leave open whether it matches.
    """

    value: Value
    is_tcp: bool
    condition: Condition[str]
    priority: float
    route: Route | None = None
    only_to_https: bool = False
    redirects: list[tuple[Callable[[str], bool], Unevaluated]] = field(default_factory=list)
    doubts: list[Unevaluated] = field(default_factory=list)
    causes: list[Unevaluated] = field(default_factory=list)

    @property
    def has_tls(self) -> bool:
        """Whether the router asks for TLS. Its entry point may do so for it."""
        return self.value.get("tls") is not None and self.value.at("tls").text.lower() != "false"


class RouterReader:
    """`pools`: the name of each service that has servers, by its protocol and its name there."""

    def __init__(self, root: Value, pools: Mapping[tuple[str, str], str]) -> None:
        self._root, self._pools, self._rules = root, pools, Rules()
        self._positions = Counter[str]()
        self._compile = cache(compile_regex)
        self._chains: dict[tuple[str, str], list[tuple[str, Value]]] = {}
        rules = [router.at("rule").text for router in root.at("http", "routers").fields.values() if not router.get("ruleSyntax")]
        self._syntax = _read_syntax(root.at("core", "defaultRuleSyntax")) or detect_syntax(rules)

    def read(self, protocol: str) -> Iterator[Router]:
        """The routers of "http" or "tcp", in order."""
        section = self._root.at(protocol)
        values = section.at("routers").fields
        served = {get_service(value) for value in values.values() if not redirects_to_https(section, value)}
        hosts = {tuple(_list_arguments(self._parse(value)[1], "host")) for value in values.values()}
        for name, value in values.items():
            condition, required = self._parse(value)
            router = Router(value, protocol == "tcp", condition, _find_priority(value))
            if any(test.is_open for test in list_tests(condition)):
                router.causes.append(Unevaluated("rule", "", value.at("rule").line))
            pool = self._pools.get((protocol, get_service(value)))
            router.only_to_https = redirects_to_https(section, value) and (pool is None or get_service(value) in served)
            if not router.only_to_https:
                self._add_answers(router, protocol)
            if pool and not router.only_to_https:
                label = _name_route(required, len(hosts - {()}) > 1) or name
                kind = Kind.SIDE if _redirects_usually(router, required) else _classify(required)
                router.route = Route(pool, self._positions[pool], label, kind, "", value.line)
                self._positions[pool] += 1
            yield router

    def _parse(self, router: Value) -> tuple[Condition[str], list[Matcher]]:
        """Whether a request reaches the child of another router is not evaluated."""
        rule = self._rules.parse(router.at("rule").text, _read_syntax(router.at("ruleSyntax")) or self._syntax)
        return Group("all", [rule.condition, OPEN]) if router.get("parentRefs") else rule.condition, rule.required

    def _add_answers(self, router: Router, protocol: str) -> None:
        section, service = self._root.at(protocol), router.value.at("service")
        definition = named(section.at("services"), service.text)
        if definition is None and not service.text.endswith("@internal"):
            router.causes.append(Unevaluated("service", "", service.line))
        is_rewritten = False
        lists = [router.value.at("middlewares"), *([definition.at("middlewares")] if definition else [])]
        for kind, options in (each for listed in lists for each in self._expand(protocol, listed, 0)):
            place = Unevaluated("middlewares", "", options.line)
            search = self._compile(options.at("regex").text) if kind == "redirectregex" and not is_rewritten else None
            keeps_scheme = kind == "redirectscheme" and router.has_tls and options.at("scheme").text == "https"
            if search:
                router.redirects.append((search, place))
            elif kind in _MAY_ANSWER and not keeps_scheme:
                router.doubts.append(place)
            is_rewritten |= kind in _REWRITES

    def _expand(self, protocol: str, listed: Value, depth: int) -> list[tuple[str, Value]]:
        """The kind and the options of each middleware, once. The kind of one that is not in the file is empty."""
        found: dict[int, tuple[str, Value]] = {}
        for name in listed.names():
            middleware = named(self._root.at(protocol, "middlewares"), name) if depth <= MAX_DEPTH else None
            if middleware is None:
                found[id(listed)] = "", listed
                continue
            if (protocol, name) not in self._chains:
                self._chains[protocol, name] = [(kind.lower(), options) for kind, options in middleware.fields.items()]
                self._chains[protocol, name] += self._expand(protocol, middleware.at("chain", "middlewares"), depth + 1)
            found |= {id(options): (kind, options) for kind, options in self._chains[protocol, name]}
        return list(found.values())


def get_service(router: Value) -> str:
    """The name of a router's service."""
    return router.at("service").text.removesuffix("@file")


def redirects_to_https(section: Value, router: Value) -> bool:
    """Whether it is a router for plain HTTP that only sends clients to HTTPS."""
    found = (named(section.at("middlewares"), name) for name in router.at("middlewares").names())
    is_plain = router.get("tls") is None or router.at("entryPoints").names() in (["web"], ["http"])
    return is_plain and any(middleware and middleware.get("redirectScheme") for middleware in found)


def _read_syntax(value: Value) -> Syntax:
    return "v2" if value.text == "v2" else "v3" if value.text == "v3" else ""


def _find_priority(router: Value) -> float:
    """By default it is the length of the rule."""
    rule = router.at("rule").text
    if router.get("parentRefs"):
        return float("inf")
    given = router.at("priority").text
    return (int(given) if re.fullmatch("-?[0-9]{1,19}", given) else 0) or (
        -1 if rule == "HostSNI(`*`)" else len(rule.encode(errors="replace"))
    )


def _list_arguments(required: list[Matcher], start: str) -> list[str]:
    found = (argument for name, arguments in required if name.startswith(start) for argument in arguments)
    return [argument for argument in dict.fromkeys(found) if argument != "*"]


def _name_route(required: list[Matcher], has_several_sites: bool) -> str:
    """Empty if the rule needs neither a host nor a path."""
    host, path, method = (
        ", ".join([*names[:_NAMED_AT_MOST], *["…"] * (len(names) > _NAMED_AT_MOST)])
        for names in (_list_arguments(required, start) for start in ("host", "path", "method"))
    )
    host = host if has_several_sites or not path else ""
    place = host + path if path.startswith("/") and "," not in host + path else f"{host} {path}".strip()
    return place and f"{method} {place}".strip()


def _redirects_usually(router: Router, required: list[Matcher]) -> bool:
    """Whether it redirects a request for a path that nothing names."""
    host, path = (next(iter(_list_arguments(required, start)), "") for start in ("host", "path"))
    url = f"{'https' if router.has_tls else 'http'}://{host or 'site.invalid'}{path.rstrip('/')}/~"
    return any(search(url) for search, _place in router.redirects)


def _classify(required: list[Matcher]) -> Kind:
    paths = _list_arguments(required, "path")
    if are_side_paths(paths) or mentions_upgrade(_list_arguments(required, "header")):
        return Kind.SIDE
    if any(not name.startswith("host") and name != "pathprefix" for name, _ in required):
        return Kind.SPECIFIC
    return Kind.PREFIX if paths and "/" not in paths else Kind.CATCH_ALL
