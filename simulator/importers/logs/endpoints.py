"""Groups requests into endpoints (with IDs replaced by a placeholder) and derives their cache keys."""

import re
from collections.abc import Sequence

import numpy as np

from simulator.engine.draws import bits
from simulator.importers.logs.values import Numbering
from simulator.importers.path_ids import OTHER, without_ids
from simulator.scenarios.recordings.columns import Column, slices

MAX_ENDPOINTS = 48
"""The number of distinct endpoints that are kept. All others become OTHER."""

_FACTORS = bits(0, 0, 1 << 16)
_CACHE_SIZE = 100_000

_PROTOCOL = re.compile(r" +HTTP/[\d.]+$", re.M)
_METHOD = re.compile(r"^[A-Z]{3,10} +", re.M)
_HOST = re.compile(r"(?:^|(?<= ))https?://[^/\s?]*", re.M)
_QUERY = re.compile(r"[?#;][^\n]*$", re.M)


class Endpoints:
    """Assigns a number to each endpoint of a log."""

    def __init__(self) -> None:
        self._numbers = Numbering()
        self._seen: dict[str, int] = {}

    def columns(self, requests: Sequence[str]) -> tuple[Column, Column]:
        """The endpoint number and the key of each request line, such as "GET /a/7?b=1 HTTP/1.1". Method and protocol are optional."""
        indices = {request: index for index, request in enumerate(dict.fromkeys(requests))}
        targets = _tidy(list(indices))
        paths = _QUERY.sub("", targets).split("\n")
        if len(self._seen) > _CACHE_SIZE:
            self._seen.clear()
        fresh = [path for path in dict.fromkeys(paths) if path not in self._seen]
        folded = without_ids("\n".join(fresh)).split("\n")
        self._seen.update(zip(fresh, map(self._numbers.__getitem__, folded), strict=False))
        index = np.fromiter(map(indices.__getitem__, requests), np.int64, len(requests))
        endpoints = np.fromiter(map(self._seen.__getitem__, paths), np.int32, len(paths))
        return endpoints[index], _keys(_METHOD.sub("", targets))[index]

    def finalize(self, numbers: Column) -> list[str]:
        """The most requested endpoints in descending order. Rewrites `numbers` in place to indices into that list."""
        counts = np.zeros(len(self._numbers) + 1, np.int64)  # the last entry counts UNKNOWN (-1)
        for chunk in slices(numbers):
            counts += np.bincount(chunk + 1, minlength=len(counts))[[*range(1, len(counts)), 0]]
        order = np.argsort(-counts[:-1], kind="stable")[:MAX_ENDPOINTS]
        names, top = list(self._numbers), [int(number) for number in order if counts[number]]
        indices = np.full(len(counts), len(top), np.int32)
        indices[top] = np.arange(len(top))
        for chunk in slices(numbers):
            chunk[:] = indices[chunk]
        return [_printable(names[number]) for number in top] + [OTHER] * (int(counts[top].sum()) < len(numbers))


def keys(texts: Sequence[str]) -> Column:
    """A hash of each text."""
    indices = {text: index for index, text in enumerate(dict.fromkeys(texts))}
    return _keys(_lines(list(indices)))[np.fromiter(map(indices.__getitem__, texts), np.int64, len(texts))]


def _keys(lines: str) -> Column:
    """A non-negative hash of each line: the sum of its bytes, each multiplied by a factor that depends on its position."""
    characters = np.frombuffer(f"{lines}\n".encode("utf-8", "replace"), np.uint8)
    after = np.flatnonzero(characters == ord("\n")) + 1
    starts = np.concatenate(([0], after[:-1]))
    indices = np.arange(len(characters)) - np.repeat(starts, after - starts)
    sums = np.add.reduceat(characters * _FACTORS[indices % len(_FACTORS)], starts)
    return ((sums ^ (sums >> np.uint64(32))) >> np.uint64(1)).astype(np.int64)


def _lines(texts: list[str]) -> str:
    """Join texts into one line each. Quoted values may contain newlines, which become spaces."""
    lines = "\n".join(texts)
    return lines if lines.count("\n") < len(texts) else "\n".join(text.replace("\n", " ") for text in texts)


def _tidy(requests: list[str]) -> str:
    """One line per request, without protocol and host."""
    lines = _lines(requests)
    if " HTTP/" in lines:
        lines = _PROTOCOL.sub("", lines.replace(" HTTP/1.1\n", "\n"))
    return _HOST.sub("", lines) if "://" in lines else lines


def _printable(name: str) -> str:
    """`name` truncated and without unprintable characters."""
    return "".join(character for character in name if character.isprintable())[:200].strip() or "-"
