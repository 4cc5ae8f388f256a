"""What drawings that are made from files have in common: names, clients that want many things, and texts in both languages."""

import json
import re
from collections.abc import Iterable, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from simulator.engine.clock import MS, S

Json = dict[str, Any]
Said = tuple[str, Json]
"""A sentence by its key, and the values in it."""

LANGUAGES = {"en": " ", "zh-hans": ""}
"""What stands between two sentences."""

NAME_LENGTH, ASKS_AT_MOST = 31, 20
_NAMED_AT_MOST = 5
_QUOTED_LENGTH = 200


class Names:
    """Gives out names, each once."""

    def __init__(self, *taken: str, at_most: int = NAME_LENGTH):
        self._taken, self._at_most = set(taken), at_most
        self._numbers: dict[str, int] = {}

    def part(self, name: str) -> str:
        """`name` as a part of a drawing can have it: small letters, digits and _."""
        plain = re.sub(r"[^a-z0-9]+", "_", name.lower()).strip("_")
        return self.new(plain if plain[:1].isalpha() else f"part_{plain}".rstrip("_"))

    def new(self, name: str) -> str:
        """`name`, cut where it is too long, with a number behind it where it is taken."""
        found = stem = name[:self._at_most]
        number = self._numbers.get(stem, 1)
        while found in self._taken:
            number += 1
            found = f"{name[:self._at_most - len(str(number)) - 1]}_{number}"
        self._taken.add(found)
        self._numbers[stem] = number
        return found


def clients(asks: Sequence[tuple[str, str, float]], rate_per_s: float) -> list[Json]:
    """Parts that send so many requests in all; asks: part, endpoint and share. One part can want only so many different things."""
    whole = sum(share for _part, _endpoint, share in asks)
    found: list[Json] = []
    for first in range(0, len(asks), ASKS_AT_MOST):
        mine = asks[first:first + ASKS_AT_MOST]
        rate = max(0.001, rate_per_s * sum(share for _part, _endpoint, share in mine) / whole)
        found.append({"kind": "clients", "name": f"clients_{len(found) + 1}" if found else "clients",
                      "arrivals": {"law": "poisson", "rate_per_s": rounded(rate)},
                      "asks": [{"part": part, "endpoint": endpoint, "share": rounded(share / whole)} for part, endpoint, share in mine]})
    return found


def duration_s(rate_per_s: float) -> float:
    """How long to run: for some hundred requests at least, and not for a million."""
    return min(max(10.0, rounded(300 / rate_per_s, 2)), 86_400.0) if rate_per_s <= 1000 else rounded(max(1.0, 10_000 / rate_per_s), 2)


def rounded(number: float, digits: int = 6) -> float:
    """`number` to so many digits."""
    return float(f"{number:.{digits}g}")


def spoken(time_ns: float) -> str:
    """A time as people write it: 12.3 ms, 44 s."""
    return f"{rounded(time_ns / S, 3):,.10g} s" if time_ns >= S else f"{rounded(time_ns / MS, 3):.10g} ms"


def storable(text: str) -> str:
    """`text` with U+FFFD for NUL and for unpaired surrogates, which escapes can produce and no database or response can hold."""
    valid = text if text.isascii() else text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    return valid.replace("\0", "\ufffd")


def shortened(text: str) -> str:
    """Text from a file, short enough to be quoted in a sentence."""
    return text if len(text) <= _QUOTED_LENGTH else f"{text[:_QUOTED_LENGTH]}…"


def listed(names: Iterable[str]) -> str:
    """The first few names, and a sign that there are more."""
    found = list(names)
    return ", ".join(map(shortened, found[:_NAMED_AT_MOST])) + (", …" if len(found) > _NAMED_AT_MOST else "")


def told(file: Path, said: Iterable[Said]) -> dict[str, str]:
    """The sentences one after another, in each language. `file` holds them by their keys."""
    chosen = list(said)
    return {language: between.join(_sentences(file)[key][language].format(**values) for key, values in chosen)
            for language, between in LANGUAGES.items()}


@cache
def _sentences(file: Path) -> dict[str, dict[str, str]]:
    found: dict[str, dict[str, str]] = json.loads(file.read_text(encoding="utf-8"))
    return found
