"""The columns of products whose logs are plain JSON, CSV or key=value lines, where names alone would be misread."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from simulator.importers.logs.known import MS, S
from simulator.importers.logs.vocabulary import normalized


@dataclass(frozen=True)
class Dialect:
    """A product's log. Column names may be nested under a further prefix.

    marks: the columns by which it is recognised.
    columns: alternative columns for each role. A role whose columns are all missing is detected as in any log.
    settings: further Mapping fields.
    """

    marks: tuple[str, ...]
    columns: Mapping[str, tuple[str, ...]]
    settings: Mapping[str, object] = field(default_factory=dict)


DIALECTS = {
    "Kong": Dialect(
        ("latencies.request", "started_at"),
        {
            "time": ("started_at",),
            "duration": ("latencies.request",),
            "upstream": ("latencies.proxy",),
            "status": ("response.status",),
            "path": ("request.uri",),
            "server": ("tries",),
            "backend": ("service.name",),
        },
        {"time_is": "start", "duration_factor": MS},
    ),
    "Google Cloud": Dialect(
        ("httpRequest.latency", "timestamp"),
        {
            "time": ("timestamp",),
            "duration": ("httpRequest.latency",),
            "status": ("httpRequest.status",),
            "path": ("httpRequest.requestUrl",),
            "backend": ("backend_service_name", "service_name"),
            "server": ("labels.instanceId", "httpRequest.serverIp"),
        },
        {"time_is": "start"},
    ),
    "Azure Application Gateway v2": Dialect(
        ("timeTaken", "serverResponseLatency"),
        {
            "duration": ("timeTaken",),
            "upstream": ("serverResponseLatency",),
            "status": ("httpStatus",),
            "path": ("requestUri",),
            "server": ("serverRouted",),
            "backend": ("backendPoolName",),
        },
        {"duration_factor": S},
    ),
    "Azure Front Door": Dialect(
        ("timeTaken", "trackingReference"),
        {"duration": ("timeTaken",), "status": ("httpStatusCode",), "server": ("originIp",)},
        {"duration_factor": S},
    ),
    "Amazon API Gateway": Dialect(
        ("responseLatency", "integrationLatency"),
        {"time": ("requestTimeEpoch", "requestTime"), "duration": ("responseLatency",), "upstream": ("integrationLatency",)},
        {"duration_factor": MS},
    ),
    "Heroku router": Dialect(
        ("dyno", "connect", "service"),
        {"duration": ("connect + service",), "upstream": ("service",), "server": ("dyno",), "client": ("fwd",)},
        {"time_is": "end", "duration_factor": MS},
    ),
    "Lograge": Dialect(("controller", "action", "duration"), {"duration": ("duration",)}, {"duration_factor": MS}),
    "Pino": Dialect(("responseTime", "res.statusCode"), {"duration": ("responseTime",)}, {"duration_factor": MS}),
    "Serilog": Dialect(("Elapsed", "RequestPath", "StatusCode"), {"duration": ("Elapsed",)}, {"duration_factor": MS}),
}


def dialect_of(columns: list[str]) -> tuple[dict[str, str], dict[str, object]]:
    """The columns by role and the further Mapping fields of the product that writes `columns`; empty if it is unknown."""
    by_suffix = _index_by_suffix(columns)
    for dialect in DIALECTS.values():
        if all(normalized(mark) in by_suffix for mark in dialect.marks):
            return _assign_roles(dialect, by_suffix), dict(dialect.settings)
    return {}, {}


def _index_by_suffix(columns: list[str]) -> dict[str, str]:
    """Each column under every ending of its dotted name, because a collector may nest a product's fields. The least nested one wins."""
    by_suffix: dict[str, str] = {}
    for column in sorted(columns, key=lambda name: name.count(".")):
        parts = column.split(".")
        for start in range(len(parts)):
            suffix = normalized("".join(parts[start:]))
            by_suffix.setdefault(suffix, column)
    return by_suffix


def _assign_roles(dialect: Dialect, by_suffix: dict[str, str]) -> dict[str, str]:
    """For each role, the first alternative that the log has. An alternative may be a sum of columns, such as "a + b"."""
    assigned = {}
    for role, alternatives in dialect.columns.items():
        for alternative in alternatives:
            terms = [normalized(term) for term in alternative.split(" + ")]
            if all(term in by_suffix for term in terms):
                assigned[role] = " + ".join(by_suffix[term] for term in terms)
                break
    return assigned
