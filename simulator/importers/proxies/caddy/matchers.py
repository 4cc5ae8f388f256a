"""Evaluates request matchers as far as they test the host, the URI and the method. Source: modules/caddyhttp/matchers.go."""

import posixpath
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple
from urllib.parse import parse_qs, unquote

from simulator.importers.proxies.caddy import vocabulary
from simulator.importers.proxies.caddy.syntax import MAX_DEPTH, Node, Token
from simulator.importers.proxies.matching import Truth, all_of, any_of, compile_regex, find_literal_start, negate
from simulator.importers.proxies.routing import Unevaluated

_OPEN_PATTERN = re.compile(r"[{%\[\\]|//")
"""Placeholders, escapes, character classes and repeated slashes."""
_INVALID_QUERY = re.compile(r";|%(?![0-9a-fA-F]{2})")


class State(NamedTuple):
    """A request as rewritten so far, with its escapes. An empty host or method and a path or query of None are not known."""

    host: str
    path: str | None
    query: str | None
    method: str

    @property
    def clean_path(self) -> str | None:
        """What matchers compare."""
        return None if self.path is None else _decode(self.path)


Test = Callable[[State], Truth]


class Matcher(NamedTuple):
    """key: equal for matchers that Caddy takes to be equal, and empty for none. paths: the patterns of its `path`.

    hosts, prefixes: if there are any, it matches no other.
    """

    test: Test = lambda _: True
    key: object = ()
    paths: Sequence[str] = ()
    hosts: Sequence[str] = ()
    prefixes: Sequence[str] = ()
    unevaluated: tuple[Unevaluated, ...] = ()


def mark_unevaluated(node: Node) -> tuple[Unevaluated]:
    """The line as a rule that leaves the route open."""
    return (Unevaluated(vocabulary.name_of(node.name), *node.place),)


def clean(path: str) -> str:
    """Without dot segments and repeated slashes, but with its last slash."""
    cleaned = posixpath.normpath(re.sub("^/+", "/", path))
    return cleaned + "/" * (cleaned != "/" and path.endswith("/"))


@lru_cache(maxsize=64)
def _decode(path: str) -> str:
    return clean(unquote(path))


def read_token(token: str, node: Node, named: Mapping[str, Matcher]) -> Matcher:
    """The matcher of a directive. A named one is missing if it is defined in a file that was not read."""
    if token.startswith("/"):
        return match_paths([token], node)._replace(key=(("path", (token,)),))
    if token.startswith("@"):
        return named.get(token) or _leave_open(node)._replace(key=token)
    return Matcher()


def read_definition(node: Node, name: str = "", depth: int = 0) -> Matcher:
    """A named matcher, or a `not` within the one called `name`. All its kinds must match, and the lines of one kind are alternatives."""
    lines = [replace(node, tokens=node.tokens[1:])] if node.arguments else node.block or []
    if depth > MAX_DEPTH:
        return _leave_open(node)
    kinds: dict[str, list[Node]] = {}
    for line in lines:
        is_expression = bool(line.tokens) and line.tokens[0].raw[0] in '`"<'
        spelled = replace(line, tokens=(Token("expression", "expression"), *line.tokens)) if is_expression else line
        kinds.setdefault(spelled.name, []).append(spelled)
    parts = {kind: _read_kind(kinds[kind], name or node.name, depth) for kind in sorted(kinds)}
    tests, path = [part.test for part in parts.values()], parts.get("path") or parts.get("path_regexp", Matcher())
    return Matcher(
        tests[0] if len(tests) == 1 else lambda state: all_of(test(state) for test in tests),
        tuple((kind, part.key) for kind, part in parts.items()),
        path.paths,
        parts.get("host", Matcher()).hosts,
        path.prefixes,
        tuple(rule for part in parts.values() for rule in part.unevaluated),
    )


def _read_kind(lines: list[Node], name: str, depth: int) -> Matcher:
    if lines[0].name == "not":
        sets = [read_definition(line, name, depth + 1) for line in lines]
        unevaluated = tuple(rule for each in sets for rule in each.unevaluated)
        return Matcher(
            lambda state: negate(any_of(each.test(state) for each in sets)), [each.key for each in sets], unevaluated=unevaluated
        )
    words = [word for line in lines for word in line.arguments]
    reader = _READERS.get(lines[0].name)
    matcher = reader(words, lines[0]) if reader and words else _leave_open(lines[0])
    is_named_after_matcher = lines[0].name == "path_regexp" and len(words) == 1
    return matcher._replace(key=(*[name] * is_named_after_matcher, *words))


def _leave_open(node: Node) -> Matcher:
    return Matcher(lambda _: None, unevaluated=mark_unevaluated(node))


def match_paths(patterns: Sequence[str], node: Node) -> Matcher:
    """Without regard to case."""
    tests = [_compile_path(pattern.lower()) for pattern in patterns]
    prefixes = tuple("" if re.search("//|%", pattern) else re.split(r"[*?{\[\\]", pattern.lower())[0] for pattern in patterns)

    def test(state: State) -> Truth:
        if state.clean_path is None:
            return None
        path = state.clean_path.lower()
        return path.startswith(prefixes) and any_of(each(path) if each else None for each in tests)

    return Matcher(test, paths=patterns, prefixes=prefixes, unevaluated=() if all(tests) else mark_unevaluated(node))


def _compile_path(pattern: str) -> Callable[[str], bool] | None:
    """A star at the start or the end crosses slashes, unless there is another one in the middle."""
    if _OPEN_PATTERN.search(pattern):
        return None
    match pattern.split("*"):
        case ["", middle, ""]:
            return lambda path: middle in path
        case ["", end]:
            return lambda path: path.endswith(end)
        case [start, ""]:
            return lambda path: path.startswith(start)
        case [whole] if "?" not in whole:
            return lambda path: path == whole
    wildcards = {"*": "[^/]*", "?": "[^/]"}
    return compile_regex("^" + "".join(wildcards.get(character, f"\\x{{{ord(character):x}}}") for character in pattern) + "$")


def match_hosts(patterns: Sequence[str], node: Node) -> Matcher:
    """A star stands for one label."""
    names = {pattern.lower() for pattern in patterns}
    wildcards = [name.split(".") for name in names if "*" in name]
    is_open = any("{" in name for name in names)

    def test(state: State) -> Truth:
        if not state.host:
            return None
        labels = state.host.split(".")
        candidates = (wildcard for wildcard in wildcards if len(wildcard) == len(labels))
        if state.host in names or any(all(want in ("*", label) for want, label in zip(each, labels, strict=True)) for each in candidates):
            return True
        return None if is_open else False

    is_plain = not is_open and not any("*" in name.removeprefix("*.") for name in names)
    return Matcher(test, hosts=list(names) if is_plain else (), unevaluated=mark_unevaluated(node) if is_open else ())


def _match_regex(words: Sequence[str], node: Node) -> Matcher:
    search = None if "{$" in words[-1] else compile_regex(words[-1])
    if search is None:
        return _leave_open(node)
    prefixes = [find_literal_start(words[-1])] if words[-1].startswith("^") else []
    return Matcher(lambda state: None if state.clean_path is None else search(state.clean_path), prefixes=prefixes)


def _match_methods(methods: Sequence[str], node: Node) -> Matcher:
    if any("{" in method for method in methods):
        return _leave_open(node)
    return Matcher(lambda state: state.method in methods if state.method else None)


def _match_query(pairs: Sequence[str], node: Node) -> Matcher:
    """Every key must have one of its values. Without any key, the query must be empty."""
    if any("{" in pair for pair in pairs):
        return _leave_open(node)
    wanted: dict[str, set[str]] = {}
    for key, _, value in (pair.partition("=") for pair in pairs if pair):
        wanted.setdefault(key, set()).add(value)

    def test(state: State) -> Truth:
        if state.query is None:
            return None
        if _INVALID_QUERY.search(state.query):
            return False if wanted else None
        given = parse_qs(state.query, keep_blank_values=True)
        return all(key in given and bool(values & {"*", *given[key]}) for key, values in wanted.items()) if wanted else not given

    return Matcher(test)


_READERS: dict[str, Callable[[Sequence[str], Node], Matcher]] = {
    "path": match_paths,
    "host": match_hosts,
    "path_regexp": _match_regex,
    "method": _match_methods,
    "query": _match_query,
}
