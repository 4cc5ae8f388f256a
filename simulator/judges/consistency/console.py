"""Parses Jepsen's text output: history.txt, the console, jepsen.log, and excerpts such as Porcupine's etcd histories.

Each operation has two lines with the columns process, type, f, value and an optional error. Logger prefixes and other lines are skipped.
"""

import re
from collections.abc import Iterator

from simulator.judges.consistency import edn

LINE = re.compile(
    r"""(?<!\S)(-?\d{1,18}|:[\w.-]+|"[^"\n]{1,100}")[ \t]+:(invoke|ok|fail|info)[ \t]+"""
    r""":([^\s,;"()\[\]{}]+)(?:[ \t]+(\S.*))?"""
)
DIGITS = re.compile(r"-?\d+")


def printed(text: str) -> bool:
    """Whether `text` contains operation lines in this format."""
    return LINE.search(text) is not None


def values(text: str) -> Iterator[tuple[int, object]]:
    """Yield (line number, entry) for each operation line, with the entry as a map. Raises Malformed if a value is not valid EDN."""
    for number, line in enumerate(text.split("\n"), 1):
        found = LINE.search(line)
        if found:
            process, kind, f, value = found.groups()
            yield (
                number,
                {
                    "type": kind,
                    "process": int(process) if DIGITS.fullmatch(process) else process.strip(':"'),
                    "f": f,
                    "value": None if value is None else edn.first(value, number),
                },
            )
