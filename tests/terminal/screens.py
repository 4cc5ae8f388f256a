"""Runs commands in this process, with output to a pipe or to what looks like a terminal."""

import json
import os
import re
import shlex
from io import StringIO
from typing import NamedTuple
from unittest.mock import patch

from django.core.management import call_command

from simulator.terminal.command import CommandError

ESCAPE = re.compile(r"\x1b\[[0-9;]*m")


class Result(NamedTuple):
    code: int
    out: str
    err: str


class Terminal(StringIO):
    def __init__(self, encoding: str = "utf-8"):
        super().__init__()
        self._encoding = encoding

    encoding = property(lambda self: self._encoding)

    def isatty(self) -> bool:
        return True


def raw(*words, columns: int = 200, encoding: str = "utf-8", **environment: str) -> str:
    """What a command writes to a terminal, with its escape sequences."""
    out = Terminal(encoding)
    with patch.dict(os.environ, {"COLUMNS": str(columns), "LINES": "1000", "TERM": "xterm", "NO_COLOR": ""} | environment):
        _call(words, out)
    return out.getvalue()


def shown(*words, **settings) -> str:
    """What a terminal shows."""
    return ESCAPE.sub("", raw(*words, **settings))


def piped(*words) -> str:
    out = StringIO()
    _call(words, out)
    return out.getvalue()


def call(*words) -> Result:
    """The exit code that a process would have, and both streams."""
    out, err, code = StringIO(), StringIO(), 0
    try:
        call_command(*map(str, words), stdout=out, stderr=err)
    except CommandError as error:
        code = error.returncode
        err.write(str(error))
    except SystemExit as end:
        code = end.code
    return Result(code, out.getvalue(), err.getvalue())


def as_json(*words):
    return json.loads(piped(*words, "--json"))


def flat(text: str) -> str:
    """The text with its wrapped lines joined."""
    return " ".join(text.split())


def count_lines_beside_diff(text: str) -> int:
    diff = re.search(r"(?ms)^ +--- a/.*^ +\+[^\n]*\n(?: {5}[^\n]*\n)*", text)[0]
    return len(text.strip().splitlines()) - len(diff.splitlines())


def figure(text: str, label: str) -> str:
    """The value after the first dotted leader that follows `label`."""
    return re.search(rf"(?m)^ +{re.escape(label)} \.+ (.*?)(?:  .*)?$", text)[1]


def row(text: str, first: str) -> list[str]:
    """The cells of the first table row that begins with the cell `first`."""
    return re.split(r" {2,}", re.search(rf"(?m)^ *({re.escape(first)}  .*)$", text)[1])[1:]


def value(cell: str) -> float:
    """A cell as a number, with durations in ms and percentages as fractions."""
    number, _, unit = cell.removeprefix("* ").removesuffix("/s").replace(",", "").partition(" ")
    return float(number) * {"": 1, "ms": 1, "µs": 1e-3, "s": 1e3, "min": 6e4, "h": 3.6e6, "%": 0.01}[unit]


def suggested(text: str) -> list[list[str]]:
    """The arguments of each command that the output suggests."""
    return [shlex.split(line)[1:] for line in text.splitlines() if line.strip().startswith("distviz ")]


def _call(words, out) -> None:
    try:
        call_command(*map(str, words), stdout=out, stderr=StringIO())
    except SystemExit:
        if words[0] not in ("judge", "stress", "fix", "ask"):  # whose verdict is its exit code
            raise
