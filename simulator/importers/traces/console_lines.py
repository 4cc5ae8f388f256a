"""Finds the objects that console exporters print among an application's other output.

An object is a single line of JSON, or reaches from a line that ends in `{` to the `}` at the same indentation. Tools that collect logs
put a prefix before each line and mix the lines of several sources, so each source has its own open object.
"""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from simulator.importers.traces.tally import MAX_SPAN_BYTES, Tally

_COLOUR = re.compile(r"\x1b\[[\d;]*+[A-Za-z]")
_TIME = r"(?:\d{4}-\d\d-\d\dT[\d:.]++(?:Z|[+-]\d\d:?\d\d)?|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:[\d.]++|\d\d:\d\d:\d\d):? "
_PREFIX = re.compile(
    rf"(?:{_TIME})?"
    r"(?:((?:\d++\|)?[\w.@-]++) *+\| ?"  # docker compose logs, Foreman, PM2
    r"|(\[[\w./-]++\]) "  # kubectl logs --prefix
    r"|((?:[\w.-]++ )?[\w./-]++\[[\w.-]++\]): ?"  # journalctl, syslog, Heroku
    r"|(stdout|stderr) F ?)?"  # the log files of Kubernetes nodes
    rf"(?:{_TIME})?"
)
_ONE_LINE = re.compile(r'\[?\{"')


@dataclass(slots=True)
class _OpenObject:
    indentation: int
    lines: list[str] = field(default_factory=lambda: ["{"])
    size: int = 0


def find_objects(pieces: Iterable[str], tally: Tally) -> Iterator[list[str]]:
    """The lines of each object, complete or interrupted, without prefixes. All lines that are not blank are counted as skipped."""
    unfinished: dict[str, _OpenObject] = {}
    for source, line in _split_lines(pieces):
        content = line.lstrip()
        if not content:
            continue
        tally.skipped_lines += 1
        indentation = len(line) - len(content)
        current = unfinished.get(source)
        if current and indentation > current.indentation:
            current.lines.append(content)
            current.size += len(content)
            if current.size > MAX_SPAN_BYTES:
                yield unfinished.pop(source).lines  # to be refused if it is a span
        elif current and content in ("}", "},") and indentation == current.indentation:
            yield [*unfinished.pop(source).lines, "}"]
        elif content == "{" or (content.endswith("{") and not indentation):  # other output may lack its line end
            tally.add_message()
            unfinished[source] = _OpenObject(indentation)
            if current:
                yield current.lines
        elif start := _ONE_LINE.search(content):
            tally.add_message()
            yield [content[start.start() :].removesuffix(",")]


def _split_lines(pieces: Iterable[str]) -> Iterator[tuple[str, str]]:
    """(source, text) of each line."""
    unfinished: list[str] = []
    for piece in pieces:
        *lines, rest = piece.split("\n")
        if lines:
            lines[0] = "".join([*unfinished, lines[0]])
            unfinished.clear()
            yield from map(_split_prefix, lines)
        unfinished.append(rest)
    yield _split_prefix("".join(unfinished))


def _split_prefix(line: str) -> tuple[str, str]:
    if line.startswith('{"log":"'):
        line = _unwrap_docker(line)
    if "\x1b" in line:
        line = _COLOUR.sub("", line)
    line = line.rstrip().lstrip("\ufeff")
    prefix = None if line.startswith(" ") else _PREFIX.match(line)
    if not prefix:
        return "", line
    return prefix[prefix.lastindex] if prefix.lastindex else "", line[prefix.end() :]


def _unwrap_docker(line: str) -> str:
    """The text in a line of Docker's JSON log file."""
    try:
        return str(json.JSONDecoder().raw_decode(line, len('{"log":'))[0])
    except ValueError:
        return line
