"""Lists the directives of NGINX that can decide a route by something other than host, target and method."""

from collections.abc import Iterable, Iterator

from simulator.importers.proxies.nginx.expressions import OF_REQUEST, VARIABLE, Definitions
from simulator.importers.proxies.nginx.phases import is_inert, list_verdicts
from simulator.importers.proxies.nginx.scopes import AUTHENTICATION, CACHES, Rule, Scope
from simulator.importers.proxies.nginx.servers import Servers
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.variables import cut_path

_ALWAYS = ("access_code", "rewrite_code", "server_rewrite_code", *AUTHENTICATION, *CACHES)
_MAX_DEPTH = 20


def list_open_rules(groups: Iterable[Servers], definitions: Definitions) -> list[Node]:
    """Only those of servers that have routes. A directive may be listed twice."""
    found: list[Node] = []
    for servers in groups:
        names = zip(servers.regexes, servers.patterns.patterns, strict=True)
        found += [node for (_, node), pattern in names if not pattern.is_supported]
        scopes = [scope for server in servers.servers if server.passes for scope in server.scope.walk()]
        finder = _Finder(definitions)
        found += [node for scope in scopes for node in finder.list_in_scope(scope)] + finder.tables
    return found


class _Finder:
    """tables: the open ones that were met."""

    def __init__(self, definitions: Definitions) -> None:
        self._definitions = definitions
        self._known: dict[str, bool] = {}
        self._seen_settings: set[int] = set()
        self.tables: list[Node] = []

    def list_in_scope(self, scope: Scope) -> Iterator[Node]:
        yield from (rule.node for key in ("try_files", "content_code", "include") for rule in scope.own.get(key, ()))
        yield from (rule.node for rule in scope.script if self._is_open_rule(rule, scope))
        yield from (rule.node for rule in scope.own.get("pass", ()) if self._is_open(cut_path(rule.words[0])))
        if scope.index:
            regexes = zip(scope.index.regexes, scope.index.patterns.patterns, strict=True)
            yield from (inner.node for inner, pattern in regexes if inner.node and not pattern.is_supported)
        if id(scope.settings) not in self._seen_settings:
            self._seen_settings.add(id(scope.settings))
            yield from (rule.node for key in _ALWAYS for rule in scope.settings.get(key, ())[:1] if rule.words != ["off"])
            yield from (rule.node for rule in scope.settings.get("access", ())[:1] if len(list_verdicts(scope)) > 1)
            yield from (rule.node for rule in scope.settings.get("error_page", ()) if {"403", "404"} & set(rule.words))  # a missing file

    def _is_open_rule(self, rule: Rule, scope: Scope) -> bool:
        if rule.scope and is_inert(rule.scope, scope):
            return False
        if rule.pattern and not rule.pattern.is_supported:
            return True
        if rule.scope:
            return len(rule.words) == 2 or any(map(self._is_open, rule.words[: 1 if rule.pattern else 3]))
        is_rewrite = rule.node.name == "rewrite" and rule.words[-1:] not in (["redirect"], ["permanent"])
        return self._is_open("".join(rule.words[1:2]).partition("?")[0]) if is_rewrite else rule.node.name.startswith("set_by")

    def _is_open(self, text: str, depth: int = 0) -> bool:
        return False in {self._is_known(found[found.lastindex or 0].lower(), depth) for found in VARIABLE.finditer(text)}

    def _is_known(self, name: str, depth: int) -> bool:
        if name not in self._known:
            self._known[name] = True  # `set $a "${a}b"` is as open as its other parts
            self._known[name] = depth < _MAX_DEPTH and name not in self._definitions.foreign and self._is_settled(name, depth + 1)
        return self._known[name]

    def _is_settled(self, name: str, depth: int) -> bool:
        if table := self._definitions.tables.get(name):
            is_readable = table.is_complete and all(pattern.is_supported for pattern in table.patterns.patterns)
            is_open = table.source is None or not is_readable or self._is_open(" ".join([table.source, *table.values]), depth)
            self.tables += [table.node] * is_open
            return not is_open
        if assignments := self._definitions.assigned.get(name):
            return not self._is_open(" ".join(node.raw[-1] for node in assignments), depth)
        return name in self._definitions.captured or OF_REQUEST.fullmatch(name) is not None
