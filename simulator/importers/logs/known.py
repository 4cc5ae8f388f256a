"""Known log formats: their layout and the meaning of their columns.

A format is recognised by its line pattern or by its column names. Duration units, and whether a timestamp marks the start or the end of a
request, follow each program's documentation.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

from simulator.engine.words import N_

S = 1.0
MS = 1e-3
US = 1e-6
NS = 1e-9

_ENVOY = '[%START_TIME%] "%REQ(:METHOD)% %REQ(X-ENVOY-ORIGINAL-PATH?:PATH)% %PROTOCOL%" %RESPONSE_CODE% %RESPONSE_FLAGS% '
_TIMES = "%BYTES_RECEIVED% %BYTES_SENT% %DURATION% %RESP(X-ENVOY-UPSTREAM-SERVICE-TIME)%"
_ISTIO = (
    f'{_ENVOY}%RESPONSE_CODE_DETAILS% %CONNECTION_TERMINATION_DETAILS% "%UPSTREAM_TRANSPORT_FAILURE_REASON%" {_TIMES} '
    '"%REQ(X-FORWARDED-FOR)%"'
)
_MIXER = f'{_ENVOY}"%DYNAMIC_METADATA(istio.mixer:status)%" "%UPSTREAM_TRANSPORT_FAILURE_REASON%" {_TIMES} "%REQ(X-FORWARDED-FOR)%"'
_HOST = ' "%REQ(USER-AGENT)%" "%REQ(X-REQUEST-ID)%" "%REQ(:AUTHORITY)%" "%UPSTREAM_HOST%"'
_AWS_TIMES = "$request_processing_time ${}_processing_time $response_processing_time "
_AWS_REQUEST = '$elb_status_code ${}_status_code $received_bytes $sent_bytes "$request" "$user_agent"'
_ALB = f"$type $time $elb $client $target {_AWS_TIMES.format('target')}{_AWS_REQUEST.format('target')}"
_AWS = {"time": "$time", "duration_factor": S, "status": "$elb_status_code", "path": "$request", "client": "$client"}

_GIN = "[GIN] $time | $status | $latency | $client | $padded_method"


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


KNOWN: dict[str, Known] = {
    "ingress_nginx": Known(
        "Kubernetes ingress-nginx",
        "lines",
        {},
        patterns=(
            '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" '
            "$request_length $request_time [$proxy_upstream_name] [$proxy_alternative_upstream_name] $upstream_addr "
            "$upstream_response_length $upstream_response_time $upstream_status $req_id",
            '$remote_addr - [$proxy_add_x_forwarded_for] - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" '
            '"$http_user_agent" $request_length $request_time [$proxy_upstream_name] $upstream_addr '
            "$upstream_response_length $upstream_response_time $upstream_status",
        ),
    ),
    "traefik": Known(
        "Traefik",
        "lines",
        {
            "time": "$time",
            "duration": "$duration",
            "duration_factor": MS,
            "status": "$status",
            "path": "$request",
            "server": "$server_url",
            "client": "$client",
        },
        patterns=(
            '$client - $user [$time] "$request" $status $size "$referer" "$user_agent" $count $traefik_router $server_url ${duration}ms',
        ),
    ),
    "haproxy": Known(
        "HAProxy",
        "lines",
        {
            "time": "$accept_date",
            "duration": "$Ta",
            "upstream": "$Tr",
            "duration_factor": MS,
            "status": "$status_code",
            "path": "$http_request",
            "server": "$backend",
            "retries": "$retries",
            "queued": "$Tw",
            "client": "$client",
        },
        patterns=(
            "$client [$accept_date] $frontend $backend $TR/$Tw/$Tc/$Tr/$Ta $status_code $bytes_read $request_cookie $response_cookie "
            '$termination $actconn/$feconn/$beconn/$srv_conn/$retries $srv_queue/$backend_queue $headers"$http_request"',
        ),
    ),
    "haproxy_tcp": Known(
        "HAProxy, TCP",
        "lines",
        {
            "time": "$accept_date",
            "duration": "$Tt",
            "duration_factor": MS,
            "server": "$backend",
            "retries": "$retries",
            "queued": "$Tw",
            "client": "$client",
        },
        patterns=(
            "$client [$accept_date] $frontend $backend $Tw/$Tc/$Tt $bytes_read $termination $actconn/$feconn/$beconn/$srv_conn/$retries "
            "$srv_queue/$backend_queue",
        ),
        note=N_("Each line of this log is a connection, which may carry many requests."),
    ),
    "envoy": Known(
        "Envoy",
        "lines",
        {},
        patterns=(
            f'{_ENVOY}{_TIMES} "%REQ(X-FORWARDED-FOR)%"',
            _ISTIO,
            _MIXER,
            f'{_ENVOY}{_TIMES} "%REQ(X-FORWARDED-FOR)%"{_HOST}',
            _ISTIO + _HOST,
            f"{_ISTIO}{_HOST} %UPSTREAM_CLUSTER%",
            f"{_MIXER}{_HOST} %UPSTREAM_CLUSTER%",
        ),
    ),
    "aws_alb": Known(
        "AWS Application Load Balancer",
        "lines",
        _AWS
        | {
            "time_is": "end",
            "upstream": "$target_processing_time",
            "server": "$target",
            "backend": "$target_group_arn",
            "duration": "$request_processing_time + $target_processing_time + $response_processing_time",
        },
        patterns=(
            _ALB,
            f'{_ALB} $ssl_cipher $ssl_protocol $target_group_arn "$trace_id" "$domain_name" "$chosen_cert_arn" $matched_rule_priority '
            "$request_creation_time",
        ),
        started="$request_creation_time",
    ),
    "aws_elb": Known(
        "AWS Classic Load Balancer",
        "lines",
        _AWS
        | {
            "upstream": "$backend_processing_time",
            "server": "$backend",
            "duration": "$request_processing_time + $backend_processing_time + $response_processing_time",
        },
        patterns=(f"$time $elb $client $backend {_AWS_TIMES.format('backend')}{_AWS_REQUEST.format('backend')}",),
    ),
    "aws_nlb": Known(
        "AWS Network Load Balancer",
        "lines",
        {"time": "$time", "time_is": "end", "duration": "$connection_time", "duration_factor": MS},
        patterns=(
            "$type $version $time $elb $listener $client $destination $connection_time $tls_handshake_time $received_bytes $sent_bytes",
        ),
        note=N_("Each line of this log is a connection, which may carry many requests."),
    ),
    "gatling": Known(
        "Gatling",
        "lines",
        {"time": "$start", "time_unit": "ms", "duration": "$end - $start", "path": "$name"},
        patterns=(
            "REQUEST\t$groups\t$name\t$start\t$end\t$result",
            "REQUEST\t$user\t$groups\t$name\t$start\t$end\t$result",
            "REQUEST\t$scenario\t$user\t$groups\t$name\t$start\t$end\t$result",
        ),
        others=r"[A-Z]+\t(?<!REQUEST\t)",
    ),
    "vegeta_csv": Known(
        "Vegeta, CSV",
        "lines",
        {
            "time": "$timestamp",
            "time_unit": "ns",
            "duration": "$latency",
            "duration_factor": NS,
            "status": "$code",
            "method": "$method",
            "path": "$url",
        },
        patterns=("$timestamp,$code,$latency,$bytes_out,$bytes_in,$error,$body,$attack,$seq,$method,$url,$headers",),
    ),
    "gin": Known(
        "Gin",
        "lines",
        {
            "time": "$time",
            "time_is": "end",
            "duration": "$latency",
            "duration_factor": S,
            "status": "$status",
            "method": "$padded_method",
            "path": "$path",
        },
        patterns=(f'{_GIN}"$path"', f"{_GIN}$path"),
        others=r"(?!.*\[GIN\] \d)",
    ),
    "aws_cloudfront": Known(
        "AWS CloudFront",
        "fields",
        {
            "time": "date + time",
            "time_is": "end",
            "duration": "time-taken",
            "duration_factor": S,
            "status": "sc-status",
            "method": "cs-method",
            "path": "cs-uri-stem",
            "query": "cs-uri-query",
        },
        marks=("x-edge-location", "time-taken"),
    ),
    "iis": Known(
        "IIS",
        "fields",
        {
            "time": "date + time",
            "time_is": "end",
            "duration": "time-taken",
            "duration_factor": MS,
            "status": "sc-status",
            "method": "cs-method",
            "path": "cs-uri-stem",
            "query": "cs-uri-query",
        },
        marks=("date", "time", "sc-win32-status"),
    ),
    "w3c": Known(
        "W3C",
        "fields",
        {
            "time": ("date + time", "time"),
            "time_is": "end",
            "duration": "time-taken",
            "status": "sc-status",
            "method": "cs-method",
            "path": ("cs-uri-stem", "cs-uri"),
            "query": "cs-uri-query",
        },
    ),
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
        {"time": "ts", "duration": "t", "duration_factor": MS, "status": "rc", "path": "lb"},
        marks=("ts", "t", "lb"),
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
        only={"responseMessage": "(?!Number of samples in transaction)"},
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
