"""The blocks that a request passes through, each with the directives that route it, indexed for many requests."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from simulator.importers.proxies.nginx.patterns import Pattern, PatternList, as_bytes
from simulator.importers.proxies.nginx.syntax import Node, unquoted
from simulator.importers.proxies.nginx.vocabulary import MODULES, PASSES

AUTHENTICATION = ("auth_basic", "auth_request", "auth_jwt")
CACHES = tuple(f"{module}_cache" for module in MODULES)
CODE = re.compile(r"(?:server_rewrite|rewrite|access|content|set)_by_lua\w*|js_(?:content|access)|perl")
"""Directives that run the user's own code."""

_SCRIPT = ("if", "set", "rewrite", "return", "break")
_INHERITED = {
    **{name: name for name in ("internal", "error_page", "recursive_error_pages", "index", "satisfy", "merge_slashes")},
    **{name: name for name in (*AUTHENTICATION, *CACHES, *(f"{cache}_methods" for cache in CACHES))},
    **dict.fromkeys(("allow", "deny"), "access"),
}
"""By name, the list that a directive belongs to. A block with a list of its own inherits none of it."""
_MODIFIER = re.compile(r"(=|\^~|~\*|~|)(.*)", re.S)
_ESCAPE = re.compile(r"""\\(["'\\trn])""")


class Rule(NamedTuple):
    """A directive with its arguments as NGINX reads them. scope: the block of an `if`. pattern: its regular expression."""

    node: Node
    words: list[str]
    scope: "Scope | None" = None
    pattern: Pattern | None = None


class Match(NamedTuple):
    """A location that a path may get. pattern: that whose groups the request then has. is_redirect: to the trailing slash."""

    scope: "Scope"
    is_final: bool = False
    pattern: Pattern | None = None
    is_redirect: bool = False


class Scope:
    """A server, location, `if` or `limit_except` block, or a level above them. `node` is None for the top of a file.

    own: its directives, by list. settings: the lists that it inherits, with its own. passing: the block whose `*_pass` applies.
    """

    def __init__(self, node: Node | None, nodes: list[Node], parent: "Scope | None") -> None:
        self.node = node
        self.modifier, self.path = split_location(node) if node and node.name == "location" else ("", "")
        own: dict[str, list[Rule]] = {}
        for inner in nodes:
            if key := _find_list(inner):
                own.setdefault(key, []).append(Rule(inner, read_words(inner)))
        self.own, self.settings = own, _inherit(parent, own)
        self.passing: Scope | None = self if "pass" in own else None
        if parent and node and node.name in ("if", "limit_except"):
            self.passing = self.passing or parent.passing
        self.script = [self._read_rule(inner) for inner in nodes if inner.name in _SCRIPT or inner.name.startswith("set_by_lua")]
        self.limited = next((self._nest(inner) for inner in nodes if inner.name == "limit_except"), None)
        self.locations = [self._nest(inner) for inner in nodes if inner.name == "location"]
        self.index = LocationIndex(self.locations) if self.locations else None

    def walk(self) -> Iterator["Scope"]:
        """This scope and all within it."""
        yield self
        for inner in (*(rule.scope for rule in self.script), self.limited, *self.locations):
            if inner:
                yield from inner.walk()

    def read_switch(self, name: str) -> Rule | None:
        """The directive that applies, unless it is `off`."""
        rules = self.settings.get(name)
        return rules[-1] if rules and rules[-1].words != ["off"] else None

    def _nest(self, node: Node) -> "Scope":
        return Scope(node, node.block or [], self)

    def _read_rule(self, node: Node) -> Rule:
        words = read_words(node)
        if node.name == "rewrite" and words:
            return Rule(node, words, pattern=Pattern(words[0]))
        if node.name != "if":
            return Rule(node, words)
        words = _strip_parentheses(words)
        is_regex = len(words) == 3 and "~" in words[1]
        return Rule(node, words, self._nest(node), Pattern(words[2], words[1].endswith("*")) if is_regex else None)


class LocationIndex:
    """The locations of one block, searched by the rules of ngx_http_core_find_location (src/http/ngx_http_core_module.c)."""

    def __init__(self, locations: list[Scope]) -> None:
        self.named = {scope.path: scope for scope in reversed(locations) if scope.path.startswith("@") and not scope.modifier}
        self._exact = {scope.path: scope for scope in locations if scope.modifier == "="}
        self._prefixes = {scope.path: scope for scope in locations if scope.modifier in ("", "^~") and scope.path not in self.named}
        self._lengths = sorted(set(map(len, self._prefixes)), reverse=True)
        self._redirecting = {scope.path: scope for scope in (*self._prefixes.values(), *self._exact.values()) if "pass" in scope.own}
        self.regexes = [scope for scope in locations if scope.modifier.startswith("~")]
        self.patterns = PatternList([Pattern(scope.path, scope.modifier == "~*") for scope in self.regexes])

    def find(self, path: str, doubts: list[Node]) -> list[Match | None]:
        """The possibilities, of which None is no location. A regular expression that leaves several is added to `doubts`."""
        if exact := self._exact.get(path):
            return [Match(exact, True)]
        if path not in self._prefixes and (redirecting := self._redirecting.get(f"{path}/")):
            return [Match(redirecting, True, is_redirect=True)]
        prefix = next(filter(None, (self._prefixes.get(path[:length]) for length in self._lengths)), None)
        found: list[Match | None] = _descend(Match(prefix), path, doubts) if prefix else [None]
        final = [match for match in found if match and match.is_final]
        if len(final) == len(found) or (prefix and prefix.modifier == "^~"):
            return found
        matched: list[Match | None] = []
        for position, is_certain in self.patterns.list_matches(path):
            scope = self.regexes[position]
            matched += _descend(Match(scope, True, self.patterns.patterns[position]), path, doubts)
            if is_certain:
                return [*final, *matched]
            doubts += filter(None, [scope.node])
        return [*found, *matched]


def split_location(location: Node) -> tuple[str, str]:
    """The modifier and the pattern. The space between them is optional."""
    found = _MODIFIER.fullmatch("".join(read_words(location)))
    assert found, "both parts may be empty"
    return found[1], found[2]


def read_words(node: Node, start: int = 1) -> list[str]:
    """The arguments without quotes and escapes."""
    return [as_bytes(_ESCAPE.sub(_unescape, unquoted(word))) for word in node.raw[start:]]


def _unescape(found: re.Match[str]) -> str:
    return {"t": "\t", "r": "\r", "n": "\n"}.get(found[1], found[1])


def _descend(outer: Match, path: str, doubts: list[Node]) -> list[Match | None]:
    nested = outer.scope.index.find(path, doubts) if outer.scope.index else [None]
    return [
        match._replace(is_final=match.is_final or outer.is_final, pattern=match.pattern or outer.pattern) if match else outer
        for match in nested
    ]


def _find_list(node: Node) -> str | None:
    if node.name in PASSES:
        return "pass" if len(node.raw) > 1 else None
    if node.name == "include":  # those that were read are gone, and Debian's proxy_params has only headers
        return None if node.raw[-1].endswith("proxy_params") else "include"
    if CODE.fullmatch(node.name) and not node.name.startswith("set"):
        return node.name.partition("_by_lua")[0] + "_code" if node.name.startswith(("access", "rewrite", "server")) else "content_code"
    return "try_files" if node.name == "try_files" and len(node.raw) > 2 else _INHERITED.get(node.name)


def _inherit(parent: Scope | None, own: dict[str, list[Rule]]) -> dict[str, list[Rule]]:
    inherited = {key: rules for key, rules in own.items() if key not in ("pass", "try_files", "content_code", "include")}
    if parent is None:
        return inherited
    return parent.settings | inherited if inherited else parent.settings


def _strip_parentheses(words: list[str]) -> list[str]:
    """They may be words of their own. An empty word between quotes stays."""
    words = words[1:] if words[:1] == ["("] else [word.removeprefix("(") for word in words[:1]] + words[1:]
    return words[:-1] if words[-1:] == [")"] else words[:-1] + [word.removesuffix(")") for word in words[-1:]]
