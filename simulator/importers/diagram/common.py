"""Helpers for imported diagrams: unique names, client components and bilingual descriptions."""

import json
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import NotRequired, TypedDict

from simulator.engine.clock import MS, S

Json = dict[str, object]
Sentence = tuple[str, Mapping[str, object]]
"""The key of a sentence template, and the values of its placeholders."""

LANGUAGES = {"en": " ", "zh-hans": ""}
"""The separator between sentences in each language."""

NAME_LENGTH, MAX_REQUEST_TYPES = 31, 20
_MAX_LISTED = 5
_QUOTED_LENGTH = 200


class RequestType(TypedDict):
    """An endpoint that a client component calls, and its fraction of the requests."""

    part: str
    endpoint: str
    share: float


class Clients(TypedDict):
    """The options of a client component."""

    kind: str
    name: str
    arrivals: Json
    asks: list[RequestType]
    propagates_deadline: bool


class ImportedScenario(TypedDict):
    """A scenario document that was built from a file. Its texts are keyed by language."""

    format: str
    system: str
    title: dict[str, str]
    text: dict[str, str]
    watch_for: Mapping[str, str | list[str]]
    duration_s: float
    config: Json
    import_report: NotRequired[list[Json]]


class Names:
    """Allocates unique names."""

    def __init__(self, *taken: str, limit: int = NAME_LENGTH):
        self._taken, self._limit = set(taken), limit
        self._numbers: dict[str, int] = {}

    def component(self, name: str) -> str:
        """A unique component name. It is `name` as typed, unless that is taken or not valid."""
        from simulator.systems.architecture.options.names import valid_name  # it loads that system, which a proxy does not need

        found = valid_name(name, self._taken)
        self._taken.add(found)
        return found

    def new(self, name: str) -> str:
        """`name`, truncated if too long and with a numeric suffix if already taken."""
        found = stem = name[: self._limit]
        number = self._numbers.get(stem, 1)
        while found in self._taken:
            number += 1
            found = f"{name[: self._limit - len(str(number)) - 1]}_{number}"
        self._taken.add(found)
        self._numbers[stem] = number
        return found


def clients(requests: Sequence[tuple[str, str, float]], rate_per_s: float) -> list[Clients]:
    """Client components that send `rate_per_s` requests in total.

    `requests` holds (component, endpoint, weight). One client component has at most MAX_REQUEST_TYPES request types.
    """
    total = sum(share for _part, _endpoint, share in requests)
    found: list[Clients] = []
    for first in range(0, len(requests), MAX_REQUEST_TYPES):
        batch = requests[first : first + MAX_REQUEST_TYPES]
        rate = max(0.001, rate_per_s * sum(share for _part, _endpoint, share in batch) / total)
        found.append(
            {
                "kind": "clients",
                "name": f"clients_{len(found) + 1}" if found else "clients",
                "arrivals": {"law": "poisson", "rate_per_s": rounded(rate)},
                "asks": [{"part": part, "endpoint": endpoint, "share": rounded(share / total)} for part, endpoint, share in batch],
                "propagates_deadline": False,
            }
        )
    return found


def duration_s(rate_per_s: float) -> float:
    """A run duration that yields at least a few hundred requests and well under a million."""
    return min(max(10.0, rounded(300 / rate_per_s, 2)), 86_400.0) if rate_per_s <= 1000 else rounded(max(1.0, 10_000 / rate_per_s), 2)


def find_reachable(starts: Iterable[str], edges: Mapping[str, Iterable[str]]) -> set[str]:
    """`starts` and everything that `edges` lead to from them, directly or not."""
    found = set(starts)
    pending = list(found)
    while pending:
        new = set(edges.get(pending.pop(), ())) - found
        found |= new
        pending += new
    return found


def rounded(number: float, digits: int = 6) -> float:
    """`number` rounded to `digits` significant digits."""
    return float(f"{number:.{digits}g}")


def format_duration(time_ns: float) -> str:
    """A human-readable duration: 12.3 ms, 44 s."""
    return f"{rounded(time_ns / S, 3):,.10g} s" if time_ns >= S else f"{rounded(time_ns / MS, 3):.10g} ms"


def shortened(text: str) -> str:
    """Text from a file, short enough to be quoted in a sentence."""
    return text if len(text) <= _QUOTED_LENGTH else f"{text[:_QUOTED_LENGTH]}…"


def name_list(names: Iterable[str], most: int = _MAX_LISTED) -> str:
    """The first few names, followed by an ellipsis if there are more."""
    found = list(names)
    return ", ".join(map(shortened, found[:most])) + (", …" if len(found) > most else "")


def localized(file: Path, sentences: Iterable[Sentence]) -> dict[str, str]:
    """Render and join the sentences in each language. `file` holds the templates by key."""
    chosen = list(sentences)
    return {
        language: separator.join(_sentences(file)[key][language].format(**values) for key, values in chosen)
        for language, separator in LANGUAGES.items()
    }


@cache
def _sentences(file: Path) -> dict[str, dict[str, str]]:
    found: dict[str, dict[str, str]] = json.loads(file.read_text(encoding="utf-8"))
    return found
