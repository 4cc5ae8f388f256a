"""A run that shows a cell of a stress test or of a search for a fix."""

from collections.abc import Mapping
from typing import NamedTuple, TypedDict

from pydantic import JsonValue


class WatchedLane(TypedDict):
    """A lane of a comparison. `config` overrides that of the document."""

    title: str
    config: dict[str, JsonValue]


class Watched(NamedTuple):
    """One of a cell's own runs. document: a scenario, with the seed. at_ns: the moment to open.

    Without lanes it is a single run.
    """

    document: Mapping[str, object]
    lanes: list[WatchedLane]
    at_ns: int
