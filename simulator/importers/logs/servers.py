"""Parses the upstream server that a proxy logged for each request, and the number of attempts."""

import re
from collections.abc import Sequence

import numpy as np

from simulator.importers.logs.values import CachedParser, Numbering
from simulator.scenarios.recordings.columns import Column, slices
from simulator.scenarios.recordings.requests import UNKNOWN

_MAX_ATTEMPTS = 127
_ADDRESS = re.compile(r"(?:[a-z0-9]+://)?(?:[\w.-]+|\[[\w:.%]+\]):\d{1,5}/?|(?:[a-z0-9]+://)?\d{1,3}(?:\.\d{1,3}){3}/?|unix:.+")
_NO_SERVER = re.compile(r"|-|\[\]|null|none|n/a|nan|(?:.*/)?<[^<>]*>", re.I)  # HAProxy writes <NOSRV>, <STATS> or <CACHE>
ATTEMPT_SEPARATOR = re.compile(r",\s*| : ")  # NGINX: a comma between attempts, a colon after an internal redirect


def are_addresses(texts: Sequence[str]) -> bool:
    """Whether most of the non-empty `texts` start with a network address."""
    first = [name for text in texts if not _NO_SERVER.fullmatch(name := _names(text)[0])]
    return sum(_ADDRESS.fullmatch(name) is not None for name in first) * 2 > len(first)


class Servers:
    """Assigns a number to each upstream server of a log.

    With `addressed`, only network addresses are servers: NGINX logs the name of the upstream group if no server is available.
    """

    def __init__(self, addressed: bool) -> None:
        self._addressed = addressed
        self._numbers = Numbering()
        self._parser = CachedParser(self._parsed)

    def columns(self, texts: Sequence[str]) -> tuple[Column, Column]:
        """The server of each request's last attempt, and the number of servers that the request was sent to."""
        numbers, attempts = np.divmod(self._parser.column(texts), _MAX_ATTEMPTS + 1)
        return numbers.astype(np.int16), attempts.astype(np.int8)

    def finalize(self, numbers: Column) -> list[str]:
        """The servers that occur in `numbers`, in natural order (s2 before s10). Rewrites `numbers` in place to indices into that list."""
        used = np.zeros(len(self._numbers) + 1, np.bool_)  # the last entry stands for UNKNOWN (-1)
        for chunk in slices(numbers):
            used[chunk] = True
        names = sorted((name for name, number in self._numbers.items() if used[number]), key=_natural_order)
        indices = np.full(len(used), UNKNOWN, np.int16)
        indices[[self._numbers[name] for name in names]] = np.arange(len(names))
        for chunk in slices(numbers):
            chunk[:] = indices[chunk]
        return names

    def _parsed(self, text: str) -> int:
        names = _names(text)
        tried = [name for name in names if not _NO_SERVER.fullmatch(name) and (not self._addressed or _ADDRESS.fullmatch(name))]
        number = self._number(names[-1]) if names[-1] in tried else UNKNOWN
        return number * (_MAX_ATTEMPTS + 1) + min(len(tried), _MAX_ATTEMPTS)

    def _number(self, name: str) -> int:
        return self._numbers[_tidy(name)]


def read_last_server(text: str) -> str:
    """The name in a cell for the last attempt, which may be that of a pool without a server."""
    return _tidy(_names(text)[-1])


def _tidy(name: str) -> str:
    return re.sub(r"^[a-z0-9]+://|/$", "", "".join(filter(str.isprintable, name[:200])))


def attempts_after_retries() -> CachedParser:
    """A parser that converts a retry count to a number of attempts. HAProxy prefixes the count with + after a redispatch."""
    return CachedParser(lambda text: min(int(found[1]) + 1, _MAX_ATTEMPTS) if (found := re.match(r"\+?([0-9]{1,9})", text)) else 1)


def _names(text: str) -> list[str]:
    if text.startswith("[{"):  # Kong's list of attempts
        tries = [dict(re.findall(r"'(ip|port)': '([^']*)'", attempt)) for attempt in text[:4000].split("}, {")]
        return [f"{attempt['ip']}:{attempt.get('port', 80)}" if "ip" in attempt else "-" for attempt in tries]
    return [name.strip(" \"'") for name in ATTEMPT_SEPARATOR.split(text[:4000].removeprefix("['").removesuffix("']"))]


def _natural_order(name: str) -> list[tuple[int, str]]:
    return [(int(digits or -1), text) for digits, text in re.findall(r"([0-9]+)|([^0-9]+)", name)]
