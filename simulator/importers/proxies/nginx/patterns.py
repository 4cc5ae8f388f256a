"""NGINX's regular expressions and wildcard names. No pattern can make a match slow: what could is left open instead."""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from math import comb, prod

from simulator.importers.proxies.backtracking import spend_steps
from simulator.importers.proxies.matching import RuleIndex, Truth, compile_regex, find_literal_start

Captures = dict[str, str | None]
"""By number or by name, in lower case. None: not known."""

_MAX_LABELS = 20
_ASCII = {r"\d": "[0-9]", r"\D": "[^0-9]", r"\w": "[0-9A-Za-z_]", r"\W": "[^0-9A-Za-z_]", r"\<": "<", r"\>": ">"}
_ATOM = re.compile(r"\\.|\[\^?\]?(?>\[:\w++:\]|\\.|[^\]])*+\]?", re.S)
_NAME = re.compile(r"\(\?P?<(\w+)>")
_POSSESSIVE = re.compile(r"[*+?}]\+")
_UNBOUNDED = re.compile(r"\)[*+{]|\(\?[a-z]*x|\(\?#|\{,")
"""A repeated group, syntax that could hide one, or a count that PCRE takes literally."""
_SET_OPERATION = re.compile(r"&&|--|~~|.\[(?!:)")
_HAS_ONE_END = re.compile(r"(?<!\\)(?:(?:\[\^/\]|\\[dw])[*+]\)?[/$](?![*?{])|\.[*+]\)?\$?\Z)")
"""A repetition that can end only at the next slash, or that takes the rest of the text."""


class Pattern:
    """PCRE matches bytes, so a text must be given as `as_bytes` makes it."""

    def __init__(self, source: str, ignores_case: bool = False) -> None:
        self._source, self._flags = source, "(?i)" * ignores_case
        self.start = find_literal_start(source).lower() if source.startswith("^") else ""
        self.names = list_group_names(source)

    @property
    def is_supported(self) -> bool:
        """Whether one of the two engines reads it as PCRE does."""
        return self._search is not None or self._backtracking is not None

    def matches(self, text: str) -> Truth:
        """PCRE's `$` also matches before a final line end."""
        if self.start and not text.lower().startswith(self.start):
            return False
        if text.endswith("\n"):
            return None
        if self._search:
            return self._search(text)
        return bool(bounded.search(text)) if (bounded := self._find_bounded(text)) else None

    def capture(self, text: str) -> Captures:
        """The groups of a match."""
        if "(" not in self._source:
            return {}
        found = bounded.search(text) if (bounded := self._find_bounded(text)) else None
        if found is None:
            return dict.fromkeys([*"123456789", *self.names])
        numbered: Captures = {str(number): group for number, group in enumerate(found.groups(""), 1)}
        return numbered | {name.lower(): group for name, group in found.groupdict("").items()}

    @cached_property
    def _skeleton(self) -> str:
        """With one character for each escape and class."""
        return _ATOM.sub("_", self._source)

    @cached_property
    def _search(self) -> Callable[[str], bool] | None:
        if _POSSESSIVE.search(self._skeleton) or self._has_set_operation():
            return None
        return compile_regex(self._flags + re.sub(r"\\.", lambda escape: _ASCII.get(escape[0], escape[0]), self._source))

    @cached_property
    def _backtracking(self) -> re.Pattern[str] | None:
        if _UNBOUNDED.search(self._skeleton) or "[:" in self._source or self._has_set_operation():
            return None
        try:
            return re.compile(self._flags + _NAME.sub(r"(?P<\1>", self._source), re.A)
        except (re.error, ValueError, OverflowError, RecursionError):
            return None

    @cached_property
    def _choices(self) -> tuple[int, int]:
        """The repetitions that can end anywhere, and the combinations of alternatives and optional parts."""
        repetitions = len(re.findall(r"[*+{]", _ATOM.sub("_", _HAS_ONE_END.sub("_", self._source))))
        alternatives = prod(chunk.count("|") + 1 for chunk in self._skeleton.split("("))
        is_anchored = self._source.startswith("^") and (bool(self.start) or alternatives == 1)
        return repetitions + (not is_anchored), alternatives << len(re.findall(r"(?<![(*+])\?", self._skeleton))

    def _has_set_operation(self) -> bool:
        """PCRE takes these characters of a class literally."""
        return any(map(_SET_OPERATION.search, _ATOM.findall(self._source)))

    def _find_bounded(self, text: str) -> re.Pattern[str] | None:
        """Only `re` has groups and lookaheads. It backtracks, so it is used only where its steps are known to be few."""
        if self._backtracking is None:
            return None
        repetitions, combinations = self._choices
        return self._backtracking if spend_steps(comb(len(text) + repetitions, repetitions) * combinations) else None


class PatternList:
    """Patterns of which the first that matches counts."""

    def __init__(self, patterns: Sequence[Pattern]) -> None:
        self.patterns = patterns
        self._index = RuleIndex(((), [pattern.start]) for pattern in patterns)

    def list_matches(self, text: str) -> Iterator[tuple[int, bool]]:
        """The position of each pattern that may match, and whether that is certain."""
        for position in self._index.find("", text) if self.patterns else ():
            truth = self.patterns[position].matches(text)
            if truth is not False:
                yield position, bool(truth)


def list_group_names(text: str) -> list[str]:
    """NGINX makes a variable of each."""
    return [name.lower() for name in _NAME.findall(text)]


def as_bytes(text: str) -> str:
    """With one character for each byte of its UTF-8."""
    return text if text.isascii() else text.encode(errors="replace").decode("latin-1")


def list_name_keys(host: str) -> list[str]:
    """The exact and wildcard names that match a host, in NGINX's order of precedence."""
    dots = [found.start() for found in re.finditer(r"\.", host)]
    leading = [start + host[dot:] for dot in dots[-_MAX_LABELS:] for start in ("*", "")]
    return [host, f".{host}", *leading, *(f"{host[:dot]}.*" for dot in reversed(dots[:_MAX_LABELS]))]
