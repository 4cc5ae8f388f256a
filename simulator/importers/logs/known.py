"""Known log formats: their layout and the meaning of their columns.

A format is recognised by its line pattern or by its column names. Duration units, and whether a timestamp marks the start or the end of a
request, follow each program's documentation.
"""

from simulator.engine.words import N_
from simulator.importers.logs.jmeter import SUB_RESULTS, TRANSACTION
from simulator.importers.logs.known_format import MS, NS, US, Known, S
from simulator.importers.logs.known_lines import KNOWN_LINES

_NOT_DEBUG = "(?!Debug (?:Sampler|PostProcessor)$)"
"""JMeter saves these as samples, although they send nothing."""
_W3C: dict[str, object] = {
    "time": "date + time",
    "time_is": "end",
    "duration": "time-taken",
    "status": "sc-status",
    "method": "cs-method",
    "path": "cs-uri-stem",
    "query": "cs-uri-query",
}

KNOWN: dict[str, Known] = {
    **KNOWN_LINES,
    "aws_cloudfront": Known("AWS CloudFront", "fields", _W3C | {"duration_factor": S}, marks=("x-edge-location", "time-taken")),
    "iis": Known("IIS", "fields", _W3C | {"duration_factor": MS}, marks=("date", "time", "sc-win32-status")),
    "w3c": Known("W3C", "fields", _W3C | {"time": ("date + time", "time"), "path": ("cs-uri-stem", "cs-uri")}),
    "traefik_json": Known(
        "Traefik, JSON",
        "objects",
        {
            "time": "StartUTC",
            "duration": "Duration",
            "upstream": "OriginDuration",
            "duration_factor": NS,
            "status": "DownstreamStatus",
            "method": "RequestMethod",
            "path": "RequestPath",
            "server": ("ServiceAddr", "BackendAddr"),
            "retries": "RetryAttempts",
            "backend": ("ServiceName", "BackendName"),
            "client": "ClientHost",
        },
        marks=("startutc", "duration", "downstreamstatus"),
    ),
    "caddy": Known(
        "Caddy",
        "objects",
        {
            "time": "ts",
            "time_is": "end",
            "duration": "duration",
            "duration_factor": S,
            "status": "status",
            "method": "request.method",
            "path": "request.uri",
            "server": ("upstream_addr",),
            "client": ("request.client_ip", "request.remote_ip"),
        },
        marks=("ts", "duration", "status", "request.uri"),
        only={"request.uri": "."},
    ),
    "envoy_json": Known(
        "Envoy, JSON",
        "objects",
        {
            "time": "start_time",
            "duration": "duration",
            "duration_factor": MS,
            "status": "response_code",
            "method": "method",
            "upstream": ("upstream_service_time", "x-envoy-upstream-service-time", "response_duration"),
            "path": ("path", "x-envoy-original-path", "x-envoy-origin-path"),
            "server": "upstream_host",
            "backend": "upstream_cluster",
            "client": "downstream_remote_address",
        },
        marks=("start_time", "duration", "response_code"),
    ),
    "vegeta": Known(
        "Vegeta",
        "objects",
        {"time": "timestamp", "duration": "latency", "duration_factor": NS, "status": "code", "method": "method", "path": "url"},
        marks=("timestamp", "latency", "code", "seq"),
    ),
    "k6_json": Known(
        "k6, JSON",
        "objects",
        {
            "time": "data.time",
            "time_is": "end",
            "duration": "data.value",
            "duration_factor": MS,
            "status": "data.tags.status",
            "method": "data.tags.method",
            "path": ("data.tags.url", "data.tags.name"),
        },
        marks=("metric", "type", "data.time", "data.value"),
        only={"metric": "http_req_duration$", "type": "Point$"},
    ),
    "jmeter_xml": Known(
        "JMeter, XML",
        "objects",
        {"time": "ts", "duration": "t", "duration_factor": MS, "status": "rc", "method": "method", "path": "lb"},
        marks=("ts", "t", "lb"),
        only={SUB_RESULTS: "0$", "rm": f"(?!{TRANSACTION})", "lb": _NOT_DEBUG},
    ),
    "har": Known(
        "HAR",
        "objects",
        {
            "time": "startedDateTime",
            "duration": "time",
            "upstream": "timings.wait",
            "duration_factor": MS,
            "status": "response.status",
            "method": "request.method",
            "path": "request.url",
        },
        marks=("starteddatetime", "time", "request.url"),
        note=N_(
            "These requests come from a single browser, so they are not typical server traffic. The time that the browser waited "
            "for each response is used as the service time."
        ),
    ),
    "ecs": Known(
        "Elastic Common Schema",
        "objects",
        {
            "time": ("event.end", "@timestamp"),
            "time_is": "end",
            "duration": "event.duration",
            "duration_factor": NS,
            "status": "http.response.status_code",
            "method": "http.request.method",
            "path": ("url.original", "url.path", "url.full"),
        },
        marks=("@timestamp", "event.duration"),
    ),
    "elastic_apm": Known(
        "Elastic APM",
        "objects",
        {
            "time": "@timestamp",
            "duration": "transaction.duration.us",
            "duration_factor": US,
            "status": "http.response.status_code",
            "method": "http.request.method",
            "path": ("url.path", "transaction.name"),
        },
        marks=("@timestamp", "transaction.duration.us"),
    ),
    "mooncake": Known(
        "Mooncake",
        "objects",
        {"time": "timestamp", "time_unit": "ms", "demand": "output_length", "demand_factor": 0.02},
        marks=("timestamp", "input_length", "output_length", "hash_ids"),
        tick_ns=3_000_000_000,
    ),
    "k6_csv": Known(
        "k6, CSV",
        "table",
        {
            "time": "timestamp",
            "time_is": "end",
            "duration": "metric_value",
            "duration_factor": MS,
            "status": "status",
            "method": "method",
            "path": ("url", "name"),
        },
        marks=("metric_name", "timestamp", "metric_value"),
        only={"metric_name": "http_req_duration$"},
    ),
    "jmeter_csv": Known(
        "JMeter, CSV",
        "table",
        {"time": "timeStamp", "duration": "elapsed", "duration_factor": MS, "status": "responseCode", "path": "label"},
        marks=("timestamp", "elapsed", "label"),
        only={"responseMessage": f"(?!{TRANSACTION})", "label": _NOT_DEBUG},
    ),
    "ab": Known(
        "ApacheBench",
        "table",
        {"time": "seconds", "time_unit": "s", "duration": "ttime", "duration_factor": MS},
        marks=("starttime", "seconds", "ctime", "dtime", "ttime", "wait"),
    ),
    "azure_functions": Known(
        "Azure Functions",
        "table",
        {
            "time": "end_timestamp",
            "time_is": "end",
            "time_unit": "s",
            "duration": "duration",
            "duration_factor": S,
            "demand": "duration",
            "demand_factor": S,
            "key": "func",
        },
        marks=("app", "func", "end_timestamp", "duration"),
    ),
    "ltsv": Known("LTSV", "records", {}),
    "text": Known(N_("application log"), "records", {}),
}
"""The first matching format is used."""

SUMMARIES: dict[str, tuple[str, ...]] = {
    N_("a Locust history file"): ("user count", "requests/s", "total request count"),
    N_("a Locust statistics file"): ("request count", "failure count", "median response time"),
    N_("a JMeter summary report"): ("label", "# samples", "average"),
}
"""Files that hold aggregates instead of individual requests, recognised by their column names."""
