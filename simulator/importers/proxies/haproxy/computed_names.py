"""The fixed parts of a backend's computed name, which hold even if its value for a request is not evaluated."""

import re
from collections.abc import Sequence
from itertools import product
from math import prod

from simulator.importers.proxies.haproxy.samples import Samples, split_calls, split_format
from simulator.importers.proxies.haproxy.syntax import Line

Globs = frozenset[str]
"""The possible texts, in which a star stands for an unknown part."""

_ANY: Globs = frozenset("*")
_EMPTY: Globs = frozenset([""])
_ASSIGNMENT = re.compile(r"(set-var|set-var-fmt)\(([^,)]*)[^)]*\)")
_LOCAL_SCOPES = ("txn.", "req.", "sess.")
_MAX_GLOBS = 1000
_MAX_LENGTH = 200
_MAX_STEPS = 100


class ComputedNames:
    """Those of a frontend with these lines. Past a limit, a text counts as unknown."""

    def __init__(self, lines: Sequence[Line], samples: Samples) -> None:
        self._samples, self._steps = samples, 0
        self._formats: dict[str, list[str]] = {}
        for line in lines:
            for word, following in zip(line.words, [*line.words[1:], ""], strict=True):
                for found in _ASSIGNMENT.finditer(word):
                    value = following if found[1] == "set-var-fmt" else f"%[{following}]"
                    is_action = found[0] == word
                    self._formats.setdefault(found[2], []).append(value if is_action else "*")
        if any(word.startswith("lua.") or word == "spoe" for line in lines for word in line.words):
            self._formats.clear()  # scripts and agents can set any variable

    def list_globs(self, name: str) -> Globs:
        """name: a log-format string."""
        self._steps = 0
        return self._expand_format(name)

    def _expand_format(self, text: str) -> Globs:
        """A sample without a value adds nothing."""
        pieces = split_format(text)
        parts = [self._expand_sample(piece) | _EMPTY if index % 2 else frozenset([piece]) for index, piece in enumerate(pieces)]
        return _join(parts) if parts else _ANY

    def _expand_sample(self, expression: str) -> Globs:
        globs = _ANY
        for name, arguments in split_calls(expression):
            self._steps += 1
            globs = self._apply(name, arguments, globs) if self._steps <= _MAX_STEPS else _ANY
        return globs

    def _apply(self, name: str, arguments: list[str], globs: Globs) -> Globs:
        """The result of a fetch, or of a converter for `globs`."""
        if name == "str":
            return frozenset(arguments or [""])
        if name == "var" and arguments:
            return self._expand_variable(arguments[0]) | frozenset(arguments[1:])
        if name == "concat":
            before, variable, after = (*arguments, "", "", "")[:3]
            return _join([globs, frozenset([before]), self._expand_variable(variable) | _EMPTY if variable else _EMPTY, frozenset([after])])
        if name in ("lower", "upper"):
            return frozenset(glob.lower() if name == "lower" else glob.upper() for glob in globs)
        table = self._samples.find_map(name, arguments)
        if table is None or len(table.entries) > _MAX_GLOBS:
            return _ANY
        return frozenset([*(value for _, value in table.entries), *arguments[1:]])

    def _expand_variable(self, name: str) -> Globs:
        formats = self._formats.get(name, [])
        self._steps += len(formats)
        if not formats or not name.startswith(_LOCAL_SCOPES) or self._steps > _MAX_STEPS:
            return _ANY
        return frozenset[str]().union(*map(self._expand_format, formats))


def _join(parts: Sequence[Globs]) -> Globs:
    if prod(map(len, parts)) > _MAX_GLOBS or sum(max(map(len, part), default=0) for part in parts) > _MAX_LENGTH:
        return _ANY
    return frozenset(map("".join, product(*parts)))
