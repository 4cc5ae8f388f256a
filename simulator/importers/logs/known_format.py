"""The description of a known log format, and the units of its durations in seconds."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

S = 1.0
MS = 1e-3
US = 1e-6
NS = 1e-9


@dataclass(frozen=True)
class Known:
    """A known log format.

    mapping: fields of a Mapping. A tuple lists alternative column names; the first one present is used.
    marks: columns that the format always has, in lower case.
    patterns: the possible line formats. The first is the default; detection takes the longest that fits.
    only: {column: regular expression} that the row of a request matches.
    others: a regular expression for lines that are not requests.
    note: a warning for the user.
    tick_ns: the approximate timestamp resolution, regardless of the digits written.
    started: a column with the start time, for the requests whose duration the format does not log.
    """

    title: str
    kind: Literal["lines", "table", "objects", "fields", "records"]
    mapping: Mapping[str, object]
    marks: tuple[str, ...] = ()
    patterns: tuple[str, ...] = ()
    only: Mapping[str, str] = field(default_factory=dict)
    others: str = ""
    note: str = ""
    tick_ns: int = 0
    started: str = ""
