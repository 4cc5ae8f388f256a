"""The values that NGINX's variables and conditions have for one request. What the request does not show has several values, or any."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from itertools import product
from math import prod

from simulator.importers.proxies.matching import Truth, negate
from simulator.importers.proxies.nginx.patterns import Captures, Pattern, PatternList, list_group_names, list_name_keys
from simulator.importers.proxies.nginx.scopes import Rule, Scope, read_words
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.variables import MAX_VALUES, TABLES, read_name

Values = tuple[str, ...] | None
"""The possibilities. None: any."""

VARIABLE = re.compile(r"\$(?:([1-9])|\{(\w+)\}|(\w+))", re.A)
OF_REQUEST = re.compile(
    r"[1-9]|arg_\w+|args|query_string|is_args|(?:document_|request_)?uri|request_method|(?:http_)?host|server_(?:name|port)|scheme|https"
)
"""The variables that a request's host, target and method settle, together with the server's own directives."""

_MAX_LENGTH, _MAX_DEPTH, _MAX_STEPS = 10_000, 20, 500
_OF_CLIENT = ("http_", "cookie_", "remote_", "ssl_")


class TooManyCasesError(Exception):
    """Following all that may happen to a request would take too long."""


@dataclass(slots=True)
class State:
    """A request on one of its possible ways. variables: those with a value so far, such as a map, which is evaluated only once."""

    scope: Scope
    uri: str
    variables: dict[str, Values]
    captures: Captures = field(default_factory=dict)
    changes: int = 0
    is_internal: bool = False
    has_new_uri: bool = False
    is_stopped: bool = False
    has_error_page: bool = False

    def copy(self) -> "State":
        """For another possibility."""
        return replace(self, variables=dict(self.variables))

    def capture(self, pattern: Pattern, text: str | None) -> None:
        """Take the groups of a match. Named ones are variables, and so outlast the next match."""
        self.captures = dict.fromkeys([*"123456789", *pattern.names]) if text is None else pattern.capture(text)
        for name in pattern.names:
            value = self.captures.get(name)
            self.variables[name] = None if value is None else (value,)

    def may_have_method(self, *methods: str) -> Truth:
        """Whether its method is one of these."""
        own = self.variables["request_method"]
        return None if own is None else own[0] in methods


class Table:
    """A `map`, or a `geo` or `split_clients` block, of which only the values are known."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.source = read_words(node)[0] if node.name == "map" else None
        entries = [read_words(entry, start=0) for entry in node.block or ()]
        pairs = [entry for entry in entries if len(entry) == 2 and entry[0] not in ("include", "proxy", "delete")]
        self.is_complete = not any(entry[0] == "include" for entry in entries)
        self.is_volatile, self.has_hosts = ["volatile"] in entries, ["hostnames"] in entries
        self.default = next((value for key, value in pairs if key in ("default", "*")), "")
        self.exact = {key.removeprefix("\\").lower(): value for key, value in pairs if key != "default" and not key.startswith("~")}
        regexes = [(key, value) for key, value in pairs if key.startswith("~")]
        self.patterns = PatternList([Pattern(key[1:].removeprefix("*"), key.startswith("~*")) for key, _ in regexes])
        self.by_pattern = [value for _, value in regexes]
        self.shares = _list_shares(pairs) if node.name == "split_clients" else []
        is_covered = sum(share for _, share in self.shares) > 0.9999
        self.values = list(dict.fromkeys([*(value for _, value in pairs), *[self.default] * (not is_covered)]))


class Definitions:
    """assigned, captured: those of `set` and of named groups, which start empty. foreign: of other modules."""

    def __init__(self, nodes: Iterable[Node]) -> None:
        self.tables: dict[str, Table] = {}
        self.assigned: dict[str, list[Node]] = {}
        self.foreign: set[str] = set()
        self.captured: set[str] = set()
        for node in (node for node in nodes if len(node.raw) > 1):
            self.captured.update(list_group_names(node.text))
            if node.name in TABLES:
                self.captured.update(name for entry in node.block or () for name in list_group_names(entry.text))
                self.tables[read_name(node.arguments[-1])] = Table(node)
            elif node.name == "set":
                self.assigned.setdefault(read_name(node.arguments[0]), []).append(node)
            elif node.name.endswith("_set"):
                self.foreign.add(read_name(node.arguments[0]))


class Evaluator:
    """Evaluates for one request. doubts: the directives that left something open. is_plain: the client sends no headers."""

    def __init__(self, definitions: Definitions, doubts: list[Node], is_plain: bool) -> None:
        self._definitions, self.doubts, self._is_plain = definitions, doubts, is_plain
        self._steps = self._depth = 0

    def take_step(self) -> None:
        """Raises TooManyCasesError."""
        self._steps += 1
        if self._steps > _MAX_STEPS:
            raise TooManyCasesError

    def expand(self, text: str, state: State) -> Values:
        """A text with its variables filled in."""
        if "$" not in text:
            return (text,)
        pieces: list[tuple[str, ...]] = []
        position = 0
        for found in VARIABLE.finditer(text):
            values = self.read(found[found.lastindex or 0].lower(), state)
            if values is None:
                return None
            pieces += [(text[position : found.start()],), values]
            position = found.end()
        if prod(map(len, pieces)) > MAX_VALUES or sum(max(map(len, piece)) for piece in pieces) > _MAX_LENGTH:
            return None
        return tuple(dict.fromkeys("".join(parts) + text[position:] for parts in product(*pieces)))

    def read(self, name: str, state: State) -> Values:
        """The value of a variable."""
        name = {"query_string": "args", "document_uri": "uri"}.get(name, name)
        if name in self._definitions.foreign:
            return None
        if name in state.variables:
            return state.variables[name]
        if name == "uri":
            return (state.uri,)
        if name.isdecimal():
            return None if (group := state.captures.get(name, "")) is None else (group,)
        if name == "is_args" or name.startswith("arg_"):
            queries = state.variables["args"]
            return queries and tuple(dict.fromkeys(_read_argument(name, query) for query in queries))
        if name in self._definitions.tables:
            return self._read_table(name, state)
        is_declared = name in self._definitions.assigned or name in self._definitions.captured
        return ("",) if self._is_plain or (is_declared and not name.startswith(_OF_CLIENT)) else None

    def forget_assigned(self, state: State) -> None:
        """The user's code may change any variable that `set` has declared."""
        state.variables |= {name: None for name in state.variables if name in self._definitions.assigned and not OF_REQUEST.fullmatch(name)}

    def test(self, rule: Rule, state: State) -> Truth:
        """The condition of an `if`. Tests of files are open."""
        words = rule.words
        values = self.expand(words[0], state) if len(words) in (1, 3) else None
        if rule.pattern:
            truth = self._search(rule.pattern, values, state)
        elif values is None:
            return None
        elif len(words) == 1:
            return _agree(value not in ("", "0") for value in values)
        else:
            others = self.expand(words[2], state)
            truth = _agree(value == others[0] for value in values) if others and len(others) == 1 else None
        return negate(truth) if words[1].startswith("!") else truth

    def _search(self, pattern: Pattern, values: Values, state: State) -> Truth:
        truth = _agree(map(pattern.matches, values)) if values else None
        if truth is False:
            state.captures = {}
        else:
            state.capture(pattern, values[0] if truth and values and len(values) == 1 else None)
        return truth

    def _read_table(self, name: str, state: State) -> Values:
        table = self._definitions.tables[name]
        self.take_step()
        self._depth += 1
        values = self._look_up(table, state) if self._depth <= _MAX_DEPTH and table.is_complete else None
        self._depth -= 1
        if values is None or len(values) > 1:
            self.doubts.append(table.node)
        if not table.is_volatile:
            state.variables[name] = values
        return values

    def _look_up(self, table: Table, state: State) -> Values:
        keys = None if table.source is None else self.expand(table.source, state)
        if keys is not None:
            return unite(values for key in keys for values in self._list_entries(table, key, state))
        if table.node.name == "geo" and self._is_plain:
            return (table.default,)
        for pattern in table.patterns.patterns:
            state.capture(pattern, None)
        return unite(self.expand(value, state) for value in table.values)

    def _list_entries(self, table: Table, key: str, state: State) -> list[Values]:
        names = list_name_keys(key.lower().removesuffix(".")) if table.has_hosts else [key.lower()]
        if (name := next((name for name in names if name in table.exact), None)) is not None:
            return [self.expand(table.exact[name], state)]
        found: list[Values] = []
        for position, is_certain in table.patterns.list_matches(key) if key else ():
            state.capture(table.patterns.patterns[position], key if is_certain and not found else None)
            found.append(self.expand(table.by_pattern[position], state))
            if is_certain:
                return found
        return [*found, self.expand(table.default, state)]


def unite(possibilities: Iterable[Values]) -> Values:
    """All of them together."""
    united: dict[str, None] = {}
    for values in possibilities:
        if values is None or len(united) > MAX_VALUES:
            return None
        united.update(dict.fromkeys(values))
    return tuple(united)


def _agree(truths: Iterable[Truth]) -> Truth:
    distinct = set(truths)
    return distinct.pop() if len(distinct) == 1 else None


def _read_argument(name: str, query: str) -> str:
    if name == "is_args":
        return "?" * bool(query)
    start = f"{name.removeprefix('arg_')}="
    return next((pair[len(start) :] for pair in query.split("&") if pair.lower().startswith(start)), "")


def _list_shares(pairs: list[list[str]]) -> list[tuple[str, float]]:
    """The values of `split_clients`. An asterisk takes the rest."""
    shares, rest = [], 1.0
    for percent, value in pairs:
        share = min(float(percent[:-1]) / 100, rest) if re.fullmatch(r"[0-9]{1,3}(?:\.[0-9]*)?%", percent) else rest
        shares.append((value, share))
        rest -= share
    return shares
