"""The parsed requests of a log, before their service demand is determined."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from simulator.scenarios.import_report import ImportEntry
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.kinds import RequestKind

UNKNOWN = -1
"""The marker for a missing value in any column."""


@dataclass(frozen=True)
class Reading:
    """A record of how a log was parsed, so that results can be checked.

    format: its key, such as "nginx", "aws_alb" or "csv".
    mapping: the Mapping that was used, as JSON.
    time_is: whether timestamps mark the start or the end of a request. Arrivals are always starts.
    tick_ns: the coarse timestamp resolution over which requests were spread, or 0.
    duration_is: "response" if there are durations, which include queueing; otherwise "none".
    refused: (line, reason) for the first of `refused_total` rejected rows.
    import_report: what became of each column and kind of line. Empty for a recording that was stored without it.
    """

    format: str
    mapping: dict[str, object]
    time_is: Literal["start", "end"] = "start"
    tick_ns: int = 0
    duration_is: Literal["response", "none"] = "none"
    refused: Sequence[tuple[int, Phrase | str]] = ()
    refused_total: int = 0
    warnings: Sequence[Phrase | str] = ()
    import_report: Sequence[ImportEntry] = ()


@dataclass(frozen=True)
class Requests:
    """The requests of a log, stably sorted by start time. A column is None if the log lacks it.

    start_ns: int64[n], starting at 0.
    offset_ns: the first start time as logged; since 1970 if the log has dates.
    duration_ns: int64[n], the logged response time.
    upstream_ns: int64[n], the part of it spent at the servers behind a proxy.
    demand_ns: int64[n], the service demand, if the mapping names a column for it.
    endpoint: int8[n], indices into `endpoints` (method and path, with IDs replaced).
    status: int16[n].
    key: int32[n], numbered from 0 and equal for requests to the same resource.
    server: int16[n], indices into `servers`: the upstream server of the last attempt. Names are as logged, in natural order.
    attempts: int8[n], the number of attempts; 0 if the proxy tried no server. Present with `server`.
    line: int32[n], the line number in the file. A proxy logs requests in order of completion. Present with `server`.
    queued_ns: int64[n], the time in the proxy's own queue. None also if no request was queued.
    hashed: int64[n], if the mapping names a hash: the proxy's 32-bit hash of the request, and the function's family in the bits above.
    failed: bool[n], by status code or failure flag.
    method: int8[n], indices into methods.METHODS.
    health: int16[n], indices into the paths that could serve as a health check. Present with `server`.
    kind: indices into `kinds`, if a proxy configuration came with the log.
    """

    start_ns: Column
    reading: Reading
    offset_ns: int = 0
    duration_ns: Column | None = None
    upstream_ns: Column | None = None
    demand_ns: Column | None = None
    endpoint: Column | None = None
    endpoints: Sequence[str] = field(default_factory=list)
    status: Column | None = None
    key: Column | None = None
    server: Column | None = None
    servers: Sequence[str] = field(default_factory=list)
    attempts: Column | None = None
    line: Column | None = None
    queued_ns: Column | None = None
    hashed: Column | None = None
    failed: Column | None = None
    method: Column | None = None
    health: Column | None = None
    kind: Column | None = None
    kinds: Sequence[RequestKind] = ()
