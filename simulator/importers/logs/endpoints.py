"""Groups requests by what they ask for: endpoints with their ids folded, and keys as a cache would see them."""

import re
from collections.abc import Sequence

import numpy as np

from simulator.engine.draws import bits
from simulator.scenarios.recordings.columns import Column, slices
from simulator.scenarios.recordings.requests import UNKNOWN

MOST = 48
"""Endpoints that are told apart; all others are OTHER."""

OTHER = "other"
_FACTORS = bits(0, 0, 1 << 16)
_MOST_MET = 10_000
_REMEMBERED = 100_000

_PROTOCOL = re.compile(r" +HTTP/[\d.]+$", re.M)
_METHOD = re.compile(r"^[A-Z]{3,10} +", re.M)
_HOST = re.compile(r"(?:^|(?<= ))https?://[^/\s?]*", re.M)
_QUERY = re.compile(r"[?#;][^\n]*$", re.M)
_END = r"(?=[/=:|,._\s-]|$)"
_STEP = re.compile(  # a whole step of the path: number, UUID, hex, long token
    rf"/(?:\d++|[0-9a-fA-F]{{8}}-[0-9a-fA-F]{{4}}-[0-9a-fA-F-]{{22}}|[0-9a-fA-F]{{8,}}+|(?=[^/\s\d]*\d)[\w%~+-]{{20,}}+){_END}", re.M)
_PART = re.compile(rf"[0-9a-fA-F](?<=[=:|,._-].)(?:[0-9a-fA-F]{{7,}}+|(?<=\d)\d\d++){_END}", re.M)
"""A part of a step: item-12345, app.3f2a9c01.js. It begins with what is looked for, which is quicker than to look behind first."""


class Endpoints:
    """The endpoints met so far, each with a number."""

    def __init__(self) -> None:
        self._numbers = _Numbers()
        self._seen: dict[str, int] = {}

    def columns(self, requests: Sequence[str]) -> tuple[Column, Column]:
        """The number of the endpoint and the key of each request: "GET /a/7?b=1 HTTP/1.1", with or without method and protocol."""
        places = {request: place for place, request in enumerate(dict.fromkeys(requests))}
        targets = _tidy(list(places))
        paths = _QUERY.sub("", targets).split("\n")
        if len(self._seen) > _REMEMBERED:
            self._seen.clear()
        fresh = [path for path in dict.fromkeys(paths) if path not in self._seen]
        folded = without_ids("\n".join(fresh)).split("\n")
        self._seen.update(zip(fresh, map(self._numbers.__getitem__, folded), strict=False))
        place = np.fromiter(map(places.__getitem__, requests), np.int64, len(requests))
        endpoints = np.fromiter(map(self._seen.__getitem__, paths), np.int32, len(paths))
        return endpoints[place], _keys(_METHOD.sub("", targets))[place]

    def settle(self, numbers: Column) -> list[str]:
        """The endpoints asked for most, the first the most; `numbers` become places in that list."""
        counts = np.zeros(len(self._numbers) + 1, np.int64)  # the last is that of UNKNOWN, -1
        for some in slices(numbers):
            counts += np.bincount(some + 1, minlength=len(counts))[[*range(1, len(counts)), 0]]
        order = np.argsort(-counts[:-1], kind="stable")[:MOST]
        names, kept = list(self._numbers), [int(number) for number in order if counts[number]]
        places = np.full(len(counts), len(kept), np.int32)
        places[kept] = np.arange(len(kept))
        for some in slices(numbers):
            some[:] = places[some]
        return [_shown(names[number]) for number in kept] + [OTHER] * (int(counts[kept].sum()) < len(numbers))


class _Numbers(dict[str, int]):
    """A number for each text, in the order in which they come; UNKNOWN for those that are too many."""

    def __missing__(self, text: str) -> int:
        if len(self) >= _MOST_MET:
            return UNKNOWN
        number = self[text] = len(self)
        return number


def without_ids(paths: str) -> str:
    """`paths`, one a line, with {id} for each id in them."""
    return _PART.sub("{id}", _STEP.sub("/{id}", paths))


def keys(texts: Sequence[str]) -> Column:
    """Numbers that are equal where the texts are."""
    places = {text: place for place, text in enumerate(dict.fromkeys(texts))}
    return _keys(_lines(list(places)))[np.fromiter(map(places.__getitem__, texts), np.int64, len(texts))]


def _keys(lines: str) -> Column:
    """The hash of each line, from 0 up: the sum of its letters, each times a factor of its place."""
    letters = np.frombuffer(f"{lines}\n".encode("utf-8", "replace"), np.uint8)
    after = np.flatnonzero(letters == ord("\n")) + 1
    starts = np.concatenate(([0], after[:-1]))
    places = np.arange(len(letters)) - np.repeat(starts, after - starts)
    sums = np.add.reduceat(letters * _FACTORS[places % len(_FACTORS)], starts)
    return ((sums ^ (sums >> np.uint64(32))) >> np.uint64(1)).astype(np.int64)


def _lines(texts: list[str]) -> str:
    """A line for each text: quoted values can hold line ends."""
    lines = "\n".join(texts)
    return lines if lines.count("\n") < len(texts) else "\n".join(text.replace("\n", " ") for text in texts)


def _tidy(requests: list[str]) -> str:
    """A line for each request, without protocol and host."""
    lines = _lines(requests)
    if " HTTP/" in lines:
        lines = _PROTOCOL.sub("", lines.replace(" HTTP/1.1\n", "\n"))
    return _HOST.sub("", lines) if "://" in lines else lines


def _shown(name: str) -> str:
    """`name` without what cannot be shown or stored."""
    return "".join(letter for letter in name if letter.isprintable())[:200].strip() or "-"
