"""What routers match requests with: three-valued logic, regular expressions that take linear time, and an index of rules."""

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from itertools import product
from typing import TypeVar

from pydantic_core import SchemaError, SchemaValidator, core_schema

T = TypeVar("T")
Truth = bool | None
"""None: the request and the file leave it open."""

_INDEXED_AT_MOST = 100
_MAX_REPEATED, _UNBOUNDED = 600, 10**9
_REGEX_TOKEN = re.compile(
    r"\\[xpP]\{\w*+\}|\\[pP]?.|\[(?>\\.|[^\]\[\\])*+\]|\{\s*+(?>[0-9]*+\s*+,\s*+)?0{0,20}(?P<count>[0-9]{1,9})[\s,]*+\}|.", re.S
)
_ASCII_CLASSES = {
    r"\w": "[[:word:]]",
    r"\d": "[[:digit:]]",
    r"\s": "[[:space:]]",
    r"\W": "[[:^word:]]",
    r"\D": "[[:^digit:]]",
    r"\S": "[[:^space:]]",
}
_LITERAL_START = re.compile(r"(?:[\w/-](?![?*{]))*", re.A)
_HOST_AND_PORT = re.compile(r"\[?(.*?)\]?(?::([0-9]{1,5}))?", re.S)


def all_of(truths: Iterable[Truth]) -> Truth:
    """Three-valued `and`."""
    return negate(any_of(map(negate, truths)))


def any_of(truths: Iterable[Truth]) -> Truth:
    """Three-valued `or`."""
    result: Truth = False
    for truth in truths:
        if truth:
            return True
        if truth is None:
            result = None
    return result


def negate(truth: Truth) -> Truth:
    """Three-valued `not`."""
    return None if truth is None else not truth


def compile_regex(pattern: str) -> Callable[[str], bool] | None:
    """A search for the pattern. Unlike `re`, it takes linear time whatever is uploaded.

    None for what it lacks, such as lookaheads, and for repetitions that would take megabytes. Classes are ASCII, as in the proxies.
    """
    if _measure_expanded(pattern) > len(pattern) + _MAX_REPEATED:
        return None
    in_ascii = re.sub(r"\\.", lambda escape: _ASCII_CLASSES.get(escape[0], escape[0]), pattern)
    try:
        return SchemaValidator(core_schema.str_schema(pattern=in_ascii, regex_engine="rust-regex")).isinstance_python
    except SchemaError:
        return None


def _measure_expanded(pattern: str) -> int:
    """Roughly the characters that it has when counted repetitions are written out. A Unicode property counts as many."""
    groups, last = [0], 0
    for token in _REGEX_TOKEN.finditer(pattern):
        if token[0] == "(":
            groups.append(0)
        elif token["count"]:
            last = min(last * max(int(token["count"]), 1), _UNBOUNDED)
            groups[-1] += last
        else:
            last = groups.pop() if token[0] == ")" and groups[1:] else 1 + 100 * token[0].lower().count("\\p")
            groups[-1] += last
    return sum(groups)


def find_literal_start(pattern: str) -> str:
    """Text that every match of a regular expression starts with."""
    found = _LITERAL_START.match(pattern.removeprefix("^"))
    return found[0] if found and "|" not in _without_groups(pattern) else ""


def _without_groups(pattern: str) -> str:
    """Only the innermost groups without a character class are recognised."""
    return pattern if "[" in pattern and "|" in pattern else re.sub(r"\([^()]*\)", "", re.sub(r"\\.", "", pattern))


def split_host(host: str) -> tuple[str, str]:
    """The name in lower case, and the port or an empty string."""
    found = _HOST_AND_PORT.fullmatch(host.lower())
    assert found, "both parts may be empty"
    return found[1], found[2] or ""


def list_by_port(listeners: Mapping[str, Sequence[T]], host: str) -> list[list[T]]:
    """The listeners to try: those on the Host header's port, and if it names none of their ports, then all, as ports may be mapped."""
    port = split_host(host)[1]
    implied = [port] if port else ["80", "443"] if host else []
    choices = [implied] if port and port in listeners else [implied, list(listeners)]
    return [[listener for port in ports for listener in listeners.get(port, ())] for ports in choices]


class RuleIndex:
    """Finds the few rules of a long list that a request may match."""

    def __init__(self, rules: Iterable[tuple[Collection[str], Collection[str]]]) -> None:
        """Each rule has the hosts and the path prefixes that it is limited to, or none. A host may start with `*.`."""
        self._by_host: dict[tuple[str, str], list[int]] = {}
        self._by_prefix: dict[str, list[int]] = {}
        self._count = 0
        for position, (hosts, paths) in enumerate(rules):
            prefixes = {path[:_INDEXED_AT_MOST].lower() for path in paths} if 0 < len(paths) <= _INDEXED_AT_MOST else {""}
            names = hosts if 0 < len(hosts) * len(prefixes) <= _INDEXED_AT_MOST else [""]
            for key in product(names, prefixes):
                self._by_host.setdefault(key, []).append(position)
            for prefix in prefixes:
                self._by_prefix.setdefault(prefix, []).append(position)
            self._count += 1
        self._lengths = sorted(set(map(len, self._by_prefix)))

    def find(self, host: str, path: str | None) -> Sequence[int]:
        """Their positions, in order. An empty host and a path of None are not known."""
        if path is None:
            return range(self._count)
        folded = path.lower()
        prefixes = [prefix for length in self._lengths if length <= len(folded) and (prefix := folded[:length]) in self._by_prefix]
        if not host:
            return sorted({position for prefix in prefixes for position in self._by_prefix[prefix]})
        keys = product(("", host, "*." + host.partition(".")[2]), prefixes)
        return sorted({position for key in keys for position in self._by_host.get(key, ())})
