"""Reads EDN (github.com/edn-format/edn) as JSON values: keywords and symbols become texts, sets become lists.

A tag (`#inst "..."`, Jepsen's `#jepsen.history.Op{...}`) is left out, what it is put on stays. Nothing is evaluated.
"""

import json
import re
from collections.abc import Iterator
from math import isfinite

from simulator.engine.words import N_
from simulator.judges.consistency.malformed import Malformed

DEEP_AT_MOST = 60
WORD = r'"(?>[^"\\]++|\\.)*+"|[^\s,;"()\[\]{}]++'
TOKEN = re.compile(rf"[\s,]*+(?>;[^\n]*+[\s,]*+)*+(#[{{#_]|#(?:{WORD})?|{WORD}|.|)", re.DOTALL)
"""The next token after blanks and comments; empty at the end of the text."""
NUMBER = re.compile(r"([+-]?\d+)N?$|([+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?)M?$|([+-]?\d+)/(\d+)$")
CLOSING = {"[": "]", "(": ")", "{": "}"}
CONSTANTS = {"nil": None, "true": True, "false": False}
DIGITS_AT_MOST = 400


class Nothing:
    """What `#_` leaves."""


def values(text: str) -> Iterator[tuple[int, object]]:
    """(line, value) of each value in `text`, or in the one vector or list that it is; Malformed where it is not EDN."""
    reader, listed = _Reader(text), ""
    for token in reader.tokens:
        if not token[1]:
            break
        if token.start() == 0 and token[1] in ("[", "("):
            listed = CLOSING[token[1]]
        elif token[1] == listed:
            listed = ""
        elif (value := reader.value(token, 0)) is not Nothing:
            yield reader.line(token.start(1)), value
    if listed:
        raise Malformed(N_("Line {line}: missing {closing} at the end of the input."), line=reader.line(len(text)), closing=listed)


def first(text: str, line: int = 1):
    """The value with which `text` begins; whatever comes after it is not looked at."""
    reader = _Reader(text, line)
    value = reader.value(next(reader.tokens), 0)
    return None if value is Nothing else value


class _Reader:
    def __init__(self, text: str, line: int = 1):
        self.text, self.tokens, self._counted, self._line = text, TOKEN.finditer(text), 0, line
        self._atoms: dict[str, object] = {}  # most tokens are the same few keywords

    def line(self, at: int) -> int:
        """The line of a place that is not before the last one asked for."""
        self._line += self.text.count("\n", self._counted, at)
        self._counted = at
        return self._line

    def value(self, token: re.Match, depth: int):
        """The value that begins with `token`; Nothing where it was discarded."""
        word = token[1]
        if word.isdecimal() and len(word) < DIGITS_AT_MOST:
            return int(word)
        if word in CLOSING:
            inner, end = self._until(CLOSING[word], depth)
            return self._map(inner, end) if word == "{" else inner
        if not word:
            raise Malformed(N_("Line {line}: unexpected end of input inside a value."), line=self.line(token.end()))
        if word[0] == "#":
            return self._dispatched(token, depth)
        if word in (")", "]", "}", '"'):
            raise Malformed(N_("Line {line}: unexpected {found}."), line=self.line(token.end()), found=word)
        self._atoms[word] = atom = self._atom(word, token.end())
        return atom

    def _until(self, closing: str, depth: int) -> tuple[list, int]:
        """The values up to the closing bracket, and the place after it."""
        found, atoms = [], self._atoms
        for token in self.tokens:
            word = token[1]
            if word == closing:
                return found, token.end()
            if not word:
                break
            if depth >= DEEP_AT_MOST:
                raise self._too_deep(token.start(1))
            if word in atoms:
                found.append(atoms[word])
            elif (value := self.value(token, depth + 1)) is not Nothing:
                found.append(value)
        raise Malformed(N_("Line {line}: missing {closing} at the end of the input."), line=self.line(len(self.text)), closing=closing)

    def _too_deep(self, at: int) -> Malformed:
        return Malformed(N_("Line {line}: the value is nested too deeply."), line=self.line(at))

    def _map(self, inner: list, end: int) -> dict:
        if len(inner) % 2:
            raise Malformed(N_("Line {line}: a map has a key without a value."), line=self.line(end))
        return {key if isinstance(key, str) else json.dumps(key): value for key, value in zip(inner[::2], inner[1::2], strict=True)}

    def _dispatched(self, token: re.Match, depth: int):
        at = token.start(1)
        if token[1] == "#{":
            return self._until("}", depth)[0]
        if token[1] == "##":
            raise Malformed(N_("Line {line}: {found} is not a valid JSON number."), line=self.line(at), found=self.text[at:at + 6].split("}")[0])
        if depth >= DEEP_AT_MOST:
            raise self._too_deep(token.end())
        value = self.value(next(self.tokens), depth + 1)
        return Nothing if token[1] == "#_" else value

    def _float(self, digits: str, end: int) -> float:
        value = float(digits)
        if not isfinite(value):
            raise Malformed(N_("Line {line}: {found} is not a valid JSON number."), line=self.line(end), found=digits[:60])
        return value

    def _atom(self, token: str, end: int):
        if token[0] == '"':
            try:
                return json.loads(token.replace("\n", "\\n").replace("\t", "\\t").replace("\r", "\\r"))
            except json.JSONDecodeError:
                raise Malformed(N_("Line {line}: invalid escape sequence in a string."), line=self.line(end)) from None
        if token in CONSTANTS:
            return CONSTANTS[token]
        number = NUMBER.match(token) if len(token) < DIGITS_AT_MOST else None
        if number:
            return int(number[1]) if number[1] else self._float(number[2], end) if number[2] else token
        if token[0] == "\\":
            return token[1:]
        return token[1:] if token[0] == ":" else token
