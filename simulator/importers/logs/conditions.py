"""The row conditions of a Mapping: "column=text" or "column!=text". In the text, * is a wildcard and | separates alternatives."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import lru_cache

from simulator.engine.words import N_
from simulator.importers.logs.hosts import list_host_columns, read_host
from simulator.importers.logs.layout import column_indices
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.servers import ATTEMPT_SEPARATOR
from simulator.importers.logs.vocabulary import normalized
from simulator.scenarios.mistake import Mistake, Phrase

MAX_ALTERNATIVES = 1000
MAX_SCANNED = 20
"""The number of alternatives with a * before their end, which cannot be looked up in a set."""

ROLES = (
    "path",
    "server",
    "backend",
    "status",
    "method",
    "client",
    "query",
    "key",
    "retries",
    "queued",
    "time",
    "duration",
    "upstream",
    "demand",
)
"""Fields of a Mapping that a condition may use in place of their column's name."""

Values = Callable[[str], list[str]]
"""The values in a cell, apart from its whole text."""

_SCHEME = re.compile(r"^[a-z0-9]+://")
_MAX_CELL = 4000
_EXAMPLES = 5


@dataclass(frozen=True)
class Condition:
    """A parsed condition. `name` is the column or role as written, `column` its index, and `test` whether a cell passes."""

    text: str
    name: str
    column: int
    test: Callable[[str], bool]
    values: Values

    @property
    def is_inclusive(self) -> bool:
        """Whether it lists the values to keep, rather than those to leave out."""
        return not self.text.strip().removeprefix(self.name).lstrip().startswith("!")

    def unmet(self, count: int, cells: Iterable[str]) -> Mistake:
        """The error for a log in which this condition rejects all of `count` requests. `cells` are some of theirs."""
        values = dict.fromkeys(next(iter(self.values(cell.strip())), cell.strip())[:80] for cell in cells)
        sentence = N_('Row conditions (mapping.only): none of {count:,} requests meets "{condition}". Values of {column} include {values}.')
        return Mistake(
            "mapping.only",
            Phrase(
                sentence,
                count=count,
                condition=self.text[:80],
                column=self.name,
                values=", ".join(f'"{value}"' for value in list(values)[:_EXAMPLES]),
            ),
        )


def parse_condition(condition: str, columns: list[str], mapping: Mapping) -> Condition:
    """Parse `condition` for a file with `columns`. A column's own name takes precedence over a role."""
    roles = _role_columns(mapping, columns)
    for operator in re.finditer(r"!?=", condition[:500]):
        name = condition[: operator.start()].strip()
        column = next(iter(column_indices(name, columns)), roles.get(name.lower()))
        if column is not None:
            values = _values_of(name, column, roles, columns)
            return Condition(condition, name, column, _test(condition[operator.end() :].strip(), operator[0] == "=", values), values)
    sentence = N_(
        'Row conditions (mapping.only): "{condition}" must be column=text or column!=text, with one of the file\'s columns: {known}.'
    )
    raise Mistake("mapping.only", Phrase(sentence, condition=condition[:80], known=", ".join(dict.fromkeys([*roles, *columns]))[:1000]))


def is_backend_and_server(text: str) -> bool:
    """Whether `text` has the form of HAProxy's backend/server."""
    return "/" in text and ":" not in text


def _role_columns(mapping: Mapping, columns: list[str]) -> dict[str, int]:
    names = {role: getattr(mapping, role) for role in ROLES} | {"backend": mapping.backend or mapping.server}
    names["host"] = next(iter(list_host_columns(mapping, columns)), None)
    return {role: indices[0] for role, name in names.items() if name and (indices := column_indices(name, columns))}


def _values_of(name: str, column: int, roles: dict[str, int], columns: list[str]) -> Values:
    if column == roles.get("host") and (name.lower() == "host" or column != roles.get("path")):
        return lambda cell: [read_host(columns[column], cell), *_unquoted(cell)]
    if column == roles.get("path"):
        return _paths
    if normalized(name) == "server":
        return _servers
    return _backends if column == roles.get("server") or normalized(name) == "upstreamaddr" else _unquoted


def _unquoted(cell: str) -> list[str]:
    """Traefik's text format leaves the quotes in a cell."""
    return [cell[1:-1]] if len(cell) > 1 and cell[0] == cell[-1] == '"' else []


def _paths(cell: str) -> list[str]:
    """The path in a request line or URL, without and with its query."""
    words = cell.split(" ", 2)
    target = words[1] if len(words) > 1 and words[0].isalpha() else cell
    if _SCHEME.match(target):
        target = "/" + _SCHEME.sub("", target).partition("/")[2]
    return [target.partition("?")[0], target]


def _servers(cell: str) -> list[str]:
    return [cell.partition("/")[2]] if is_backend_and_server(cell) else _addresses(cell)


def _backends(cell: str) -> list[str]:
    return [cell.partition("/")[0]] if is_backend_and_server(cell) else _addresses(cell)


def _addresses(cell: str) -> list[str]:
    """The address of each attempt, with and without its port."""
    addresses = [_SCHEME.sub("", address.strip(" \"'")).removesuffix("/") for address in ATTEMPT_SEPARATOR.split(cell[:_MAX_CELL])]
    return addresses + [host for host, _, port in (address.rpartition(":") for address in addresses) if host and port.isdigit()]


def _alternatives(text: str) -> list[str]:
    """The patterns in `text`. Istio's cluster names contain |, so the whole text is one too, and the only one in "outbound|*"."""
    whole = text.replace(r"\|", "|")
    parts = [part.strip().replace(r"\|", "|") for part in re.split(r"(?<!\\)\|", text)]
    if len(parts) == 1 or not all(part.strip("*") for part in parts):
        return [whole]
    if len(parts) > MAX_ALTERNATIVES or sum("*" in part[:-1] for part in parts) > MAX_SCANNED:
        sentence = N_(
            "Row conditions (mapping.only): a condition may have {most:,} alternatives, {scanned} of them with a * before the end."
        )
        raise Mistake("mapping.only", Phrase(sentence, most=MAX_ALTERNATIVES, scanned=MAX_SCANNED))
    return [*parts, whole]


def _test(text: str, wanted: bool, values: Values) -> Callable[[str], bool]:
    patterns = _alternatives(text)
    exact = {pattern for pattern in patterns if "*" not in pattern}
    prefixes = {pattern[:-1] for pattern in patterns if pattern.endswith("*") and "*" not in pattern[:-1]}
    lengths = {len(prefix) for prefix in prefixes}
    scanned = [re.split(r"\*+", pattern) for pattern in patterns if "*" in pattern[:-1]]

    def matches(value: str) -> bool:
        return value in exact or any(value[:length] in prefixes for length in lengths) or any(_matches(parts, value) for parts in scanned)

    @lru_cache(maxsize=4096)
    def test(cell: str) -> bool:
        cell = cell.strip()
        return (matches(cell) or any(map(matches, values(cell)))) == wanted

    return test


def _matches(parts: list[str], text: str) -> bool:
    """Whether `text` consists of `parts`, at least two, with anything between them. Takes linear time."""
    if not text.startswith(parts[0]):
        return False
    at = len(parts[0])
    for index in range(1, len(parts) - 1):
        found = text.find(parts[index], at)
        if found < 0:
            return False
        at = found + len(parts[index])
    return text[at:].endswith(parts[-1])
