"""The patterns of ACLs and maps, and the files that hold them. Source: Configuration Manual, 7.1, and src/pattern.c."""

import glob
import operator
import re
from collections.abc import Callable, Sequence
from functools import cache
from pathlib import PurePosixPath

from simulator.importers.proxies.included_files import IncludedFiles
from simulator.importers.proxies.rule_table import Pattern, PatternIndex, Place, parse_regex

_PLACES: dict[str, Place] = {"str": "whole", "beg": "start", "end": "end"}
_DELIMITERS = {"dir": "/?", "dom": "/?.:"}
_OPERATORS = {"eq": operator.eq, "ge": operator.ge, "gt": operator.gt, "le": operator.le, "lt": operator.lt}
_NUMBER = re.compile("-?[0-9]{1,18}")
_RANGE = re.compile("([0-9]{0,18})[:-]([0-9]{0,18})")
_MAX_DEPTH = 8


def parse_patterns(method: str, words: Sequence[str], ignores_case: bool = False) -> list[Pattern | None]:
    """None for each that is not evaluated. With `ignores_case`, they expect values in lower case."""
    if method == "found":
        return [Pattern()]
    if method == "bool":
        return [Pattern(check=lambda text: text != "0")]
    if method in ("int", "len"):
        return _parse_numbers(words, _measure if method == "len" else _read_number)
    if method == "reg":
        return [parse_regex("(?i)" * ignores_case + word) for word in words]
    return [_parse_text(method, word.lower() if ignores_case else word) for word in words]


def _parse_text(method: str, word: str) -> Pattern | None:
    if method in _PLACES:
        return Pattern(_PLACES[method], word)
    if method == "sub":
        return Pattern(check=lambda text: word in text)
    if method not in _DELIMITERS:
        return None
    delimiters = _DELIMITERS[method]
    core = word.strip(delimiters)
    search = re.compile(f"(?<![^{delimiters}]){re.escape(core)}(?![^{delimiters}])").search
    return Pattern(check=lambda text: core in text and bool(core and search(text)))


def _parse_numbers(words: Sequence[str], convert: Callable[[str], int | None]) -> list[Pattern | None]:
    """An operator holds for all the numbers after it."""
    patterns: list[Pattern | None] = []
    name = "eq"
    for word in words:
        if word in _OPERATORS:
            name = word
        elif _NUMBER.fullmatch(word):
            patterns.append(_compare(convert, [(name, int(word))]))
        elif found := _RANGE.fullmatch(word):
            limits = zip(("ge", "le"), found.groups(), strict=True)
            patterns.append(_compare(convert, [(side, int(limit)) for side, limit in limits if limit]))
        else:
            patterns.append(None)
    return patterns


def _compare(convert: Callable[[str], int | None], limits: list[tuple[str, int]]) -> Pattern:
    def check(text: str) -> bool:
        number = convert(text)
        return number is not None and all(_OPERATORS[name](number, limit) for name, limit in limits)

    return Pattern(check=check)


def _measure(text: str) -> int:
    return len(text.encode(errors="replace"))


def _read_number(text: str) -> int | None:
    """As HAProxy's cast does, it ignores what follows the digits."""
    found = _NUMBER.match(text)
    return int(found[0]) if found else 0 if text else None


class Map:
    """A map file. The first matching line decides, but of prefixes the longest."""

    def __init__(self, entries: list[tuple[str, str]], patterns: Sequence[Pattern], prefers_longest: bool) -> None:
        self.entries = entries
        self._index = PatternIndex[tuple[int, int, str]]()
        for number, (pattern, (key, value)) in enumerate(zip(patterns, entries, strict=True)):
            self._index.add(pattern, (-len(key) if prefers_longest else 0, number, value))

    def look_up(self, text: str) -> tuple[str, ...]:
        """The value for a key, if there is one."""
        return min(self._index.look_up(text), default=(0, 0))[2:]


class PatternFiles:
    """A configuration names its files by their paths on the proxy's host. They are looked for by the longest end of that path."""

    def __init__(self, files: IncludedFiles) -> None:
        self._files = files
        self._find_lines = cache(self._read_lines)
        self.read_map = cache(self._read_map)

    def list_lines(self, path: str) -> list[str] | None:
        """Without comments. None if the file is not available. Each use counts towards the limit on the expanded size."""
        lines = self._find_lines(path)
        self._files.take(sum(map(len, lines or ())))
        return lines

    def _read_map(self, path: str, method: str) -> Map | None:
        lines = self.list_lines(path)
        entries = [(key, "".join(rest).strip()) for key, *rest in (line.split(maxsplit=1) for line in lines or ())]
        patterns = parse_patterns(method, [key for key, _ in entries])
        if lines is None or None in patterns:
            return None
        return Map(entries, [pattern for pattern in patterns if pattern], method == "beg")

    def _read_lines(self, path: str) -> list[str] | None:
        parts = PurePosixPath(path).parts[-_MAX_DEPTH:]
        for start in range(len(parts)):
            for found in self._files.find(self._files.locate(glob.escape(str(PurePosixPath(*parts[start:]))))):
                lines = (line.lstrip(" \t") for line in self._files.read(found, parts[-1]).split("\n") if not line.startswith("#"))
                return [line for line in lines if line.strip()]
        return None
