"""Writes the same requests as applications and cloud services log them: with several lines per request, or with misleading columns."""

import json

from tests.importers.logs.application_lines import (
    Shape,
    caddy,
    fastify,
    http,
    istio,
    js,
    lambda_messages,
    local,
    quoted,
    rails_messages,
    server,
)
from tests.importers.logs.request_lines import AGENT, at, clf, combined, iso, s

SEVERAL_LINES: dict[str, Shape] = {
    "other messages": Shape(
        lambda r, _n: [
            (r.start, js(time=iso(r.start), level="INFO", msg="cache miss")),
            (r.end, js(time=iso(r.end), level="INFO", msg="request", **http(r), duration_ms=r.took)),
        ]
    ),
    "timed queries": Shape(
        lambda r, _n: [
            (r.start, js(time=iso(r.start), level="DEBUG", msg="query", path=r.path, elapsed=2, duration_ms=2)),
            (r.end, js(time=iso(r.end), level="INFO", msg="request", **http(r), duration_ms=r.took)),
        ]
    ),
    "a long start": Shape(
        lambda r, _n: [(r.end, js(time=iso(r.end), level="INFO", msg="request", **http(r), duration_ms=r.took))],
        before=(js(time=iso(0), level="INFO", msg="loading") + "\n") * 300,
    ),
    "outgoing calls": Shape(
        lambda r, _n: [
            (r.start, js(time=iso(r.start), level="INFO", msg="outgoing request", method="GET", path="/stock", status=200, duration_ms=1)),
            (r.end, js(time=iso(r.end), level="INFO", msg="handled", **http(r), duration_ms=r.took)),
        ]
    ),
    "inner calls with the same ID": Shape(
        lambda r, n: [
            (
                r.start,
                js(time=iso(r.start), msg="stock answered", request_id=f"r{n}", method="GET", path="/stock", status=200, duration_ms=0),
            ),
            (r.end, js(time=iso(r.end), msg="ok" if r.status < 500 else "failed", request_id=f"r{n}", **http(r), duration_ms=r.took)),
        ]
    ),
    "Fastify": Shape(fastify),
    "Fastify behind Compose": Shape(lambda r, n: [(ms, f"api-1  | {line}") for ms, line in fastify(r, n)]),
    "structlog and uvicorn": Shape(
        lambda r, _n: [
            (r.end, js(event="access", logger="uvicorn.access", timestamp=iso(r.end), http=http(r))),
            (r.end, js(event="finished", logger="api.access", timestamp=iso(r.end), http=http(r), duration=r.took * 1_000_000 + 4711)),
        ]
    ),
    "structlog as text": Shape(
        lambda r, n: [
            (r.start, f"{iso(r.start)} [info     ] request_started   method={r.method} path={r.path} request_id=r{n}"),
            (r.end, f"{iso(r.end)} [info     ] request_finished  duration_ms={r.took} request_id=r{n} status_code={r.status}"),
        ]
    ),
    "Go slog": Shape(
        lambda r, _n: [
            (r.start, f'time={iso(r.start)} level=DEBUG msg="db query" duration=1.5ms'),
            (r.end, f"time={iso(r.end)} level=INFO msg=request method={r.method} path={r.path} status={r.status} duration={r.took}.2ms"),
        ]
    ),
    "Python logging": Shape(
        lambda r, _n: [
            (r.start, f"{local(r.start, ',')} INFO shop loaded the cart in 2 ms"),
            (r.end, f"{local(r.end, ',')} INFO shop {r.method} {r.path} {r.status} {s(r.took)}s"),
        ]
    ),
    "Spring": Shape(
        lambda r, n: [
            (ms, f"{iso(ms)}  INFO 7 --- [nio-8080-exec-{n}] c.e.LoggingFilter : {text}")
            for ms, text in ((r.start, f'{r.method} "{r.path}", parameters={{}}'), (r.end, f"Completed {r.status} OK, took {r.took} ms"))
        ]
    ),
    "ASP.NET Core": Shape(
        lambda r, _n: [
            (ms, f"{local(ms)} +00:00 [INF] {text}")
            for ms, text in (
                (r.start, f"Request starting HTTP/1.1 {r.method} http://shop{r.path} - -"),
                (r.end, "Executed action Shop.Get in 0.2ms"),
                (r.end, f"Request finished HTTP/1.1 {r.method} http://shop{r.path} - {r.status} 512 text/html {r.took}.0312ms"),
            )
        ]
    ),
    "Phoenix": Shape(
        lambda r, n: [
            (r.start, f"{local(r.start)} request_id=F{n} [info] {r.method} {r.path}"),
            (r.end, f"{local(r.end)} request_id=F{n} [info] Sent {r.status} in {r.took}ms"),
        ]
    ),
    "Rails": Shape(lambda r, n: [(ms, f"I, [{iso(ms)[:-1]}000 #7]  INFO -- : [ff{n}] {text}") for ms, text in rails_messages(r)]),
    "Rails without timestamps": Shape(lambda r, n: [(ms, f"[ff{n}] {text}") for ms, text in rails_messages(r)], tick_ms=1000),
    "Heroku": Shape(
        lambda r, n: [
            (r.end, f"{iso(r.end)} app[web.1]: method={r.method} path={r.path} controller=Shop action=show status={r.status} duration=0.5"),
            (
                r.end,
                f'{iso(r.end)} heroku[router]: at=info method={r.method} path="{r.path}" dyno=web.{n % 3} connect=1ms '
                f"service={r.took - 1}ms status={r.status} bytes=512",
            ),
        ]
    ),
    "Lambda": Shape(lambda r, n: [(ms, f"{iso(ms)} {text}") for ms, text in lambda_messages(r, n)], paths=False, statuses=False),
    "Lambda, CSV": Shape(
        lambda r, n: [(ms, quoted(ms, f"{text}\n")) for ms, text in lambda_messages(r, n)],
        "timestamp,message\n",
        paths=False,
        statuses=False,
    ),
    "Lambda, events": Shape(
        lambda r, n: [(ms, js(ingestionTime=ms + 9000, timestamp=ms, message=text)) for ms, text in lambda_messages(r, n)],
        paths=False,
        statuses=False,
    ),
    "Lambda, JSON": Shape(
        lambda r, n: [
            (r.start, js(time=iso(r.start), type="platform.start", record={"requestId": f"r{n}"})),
            (
                r.end,
                js(time=iso(r.end), type="platform.runtimeDone", record={"requestId": f"r{n}", "metrics": {"durationMs": r.took - 0.5}}),
            ),
            (
                r.end,
                js(
                    time=iso(r.end),
                    type="platform.report",
                    record={"requestId": f"r{n}", "metrics": {"billedDurationMs": r.took + 1, "durationMs": r.took}},
                ),
            ),
        ],
        paths=False,
        statuses=False,
    ),
    "JSON in a CSV export": Shape(lambda r, n: [(ms, quoted(iso(ms), line)) for ms, line in fastify(r, n)], "@timestamp,@message\n"),
    "CSV with start and end rows": Shape(
        lambda r, n: [
            (r.start, quoted(iso(r.start), "start", n, r.path, "", "")),
            (r.end, quoted(iso(r.end), "end", n, "", r.status, r.took)),
        ],
        "time,event,request_id,path,status,duration_ms\n",
    ),
    "Istio": Shape(istio),
    "Istio, JSON": Shape(
        lambda r, _n: [
            (
                r.end,
                js(start_time=iso(r.start), duration=took, response_code=r.status, method=r.method, path=r.path, upstream_cluster=cluster),
            )
            for took, cluster in ((0, "outbound|80||details"), (r.took, "inbound|80||"))
        ]
    ),
}
"""Logs with more lines than requests."""

MISLEADING: dict[str, Shape] = {
    "Google Cloud": Shape(
        lambda r, _n: [
            (
                r.end,
                js(
                    httpRequest={
                        "latency": f"{s(r.took)}000s",
                        "requestMethod": r.method,
                        "requestUrl": f"https://shop{r.path}",
                        "status": r.status,
                    },
                    receiveTimestamp=iso(r.end + 700),
                    timestamp=iso(r.start),
                ),
            )
        ]
    ),
    "batched delivery": Shape(
        lambda r, _n: [(r.end, js(shipped_time=iso(r.end // 2000 * 2000 + 2000), time=r.end, **http(r), duration_ms=r.took))]
    ),
    "dates of other things": Shape(
        lambda r, n: [
            (
                r.end,
                js(
                    build={"date": iso(1_700_000_000_000)},
                    user={"created_at": iso(1_600_000_000_000 + n * 7919 % 61 * 10**9)},
                    ts=r.end / 1000,
                    **http(r),
                    duration_ms=r.took,
                ),
            )
        ]
    ),
    "start time in a log written at the end": Shape(lambda r, _n: [(r.end, js(time=iso(r.start), **http(r), duration_ms=r.took))]),
    "Kong": Shape(
        lambda r, n: [
            (
                r.end,
                js(
                    service={"connect_timeout": 60000, "created_at": 1700000000},
                    latencies={"kong": 1, "proxy": r.took - 1, "request": r.took},
                    request={"method": r.method, "uri": r.path},
                    response={"status": r.status},
                    started_at=r.start,
                    tries=[{"balancer_latency": 0, "port": 8080, "ip": server(n)[:-5]}],
                ),
            )
        ]
    ),
    "Azure Application Gateway": Shape(
        lambda r, n: [
            (
                r.end,
                js(
                    timeStamp=iso(r.end),
                    properties={
                        "httpMethod": r.method,
                        "requestUri": r.path,
                        "httpStatus": r.status,
                        "clientResponseTime": 0,
                        "timeTaken": r.took / 1000,
                        "serverRouted": server(n),
                        "serverResponseLatency": s(r.took),
                    },
                ),
            )
        ]
    ),
    "Cloudflare": Shape(
        lambda r, _n: [
            (
                r.end,
                js(
                    ClientRequestMethod=r.method,
                    ClientRequestURI=r.path,
                    ClientTCPRTTMs=12,
                    EdgeEndTimestamp=r.end * 10**6,
                    EdgeResponseStatus=r.status,
                    EdgeStartTimestamp=r.start * 10**6,
                    EdgeTimeToFirstByteMs=r.took // 2,
                    OriginDNSResponseTimeMs=0,
                    OriginResponseDurationMs=r.took - 1,
                ),
            )
        ]
    ),
    "timeouts and phases": Shape(
        lambda r, n: [
            (
                r.end,
                js(
                    time=iso(r.end),
                    request_timeout=30000,
                    db_duration_ms=n % 4,
                    connect_time=n % 2,
                    max_latency_ms=900 + n,
                    **http(r),
                    latency_ms=r.took,
                ),
            )
        ]
    ),
    "a constant column": Shape(lambda r, _n: [(r.end, js(time=iso(r.end), latency=0, **http(r), took=r.took))]),
    "NGINX's phases": Shape(
        lambda r, n: [
            (
                r.end,
                js(
                    msec=s(r.end),
                    time_iso8601=iso(r.end),
                    upstream_connect_time="0.001",
                    upstream_header_time=s(r.took // 2),
                    upstream_response_time=s(r.took),
                    upstream_status="200",
                    upstream_addr=server(n),
                    **http(r),
                    request_time=s(r.took),
                ),
            )
        ]
    ),
    "upstream time in another unit": Shape(
        lambda r, _n: [(r.end, js(time=iso(r.end), **http(r), duration_ms=r.took, upstream_time=s(r.took)))]
    ),
    "pino-http": Shape(
        lambda r, n: [
            (
                r.end,
                js(
                    level=30,
                    time=r.end,
                    pid=1,
                    req={"id": n, "method": r.method, "url": r.path},
                    res={"statusCode": r.status},
                    responseTime=r.took,
                    msg="request completed",
                ),
            )
        ]
    ),
    "Caddy's console": Shape(
        lambda r, _n: [
            (
                r.end,
                f"{at(r.end, '%Y/%m/%d %H:%M:%S.{ms}')}\t\x1b[34mINFO\x1b[0m\thttp.log.access.log0\t"
                f"handled request\t{json.dumps(caddy(r))}",
            )
        ]
    ),
    "Caddy behind Compose": Shape(lambda r, _n: [(r.end, f"caddy-1  | {js(level='info', ts=r.end / 1000, **caddy(r))}")]),
    "LTSV behind Compose": Shape(
        lambda r, _n: [
            (
                r.end,
                f"web-1  | time:{iso(r.end)}\treq:{r.method} {r.path} HTTP/1.1\tstatus:{r.status}\t"
                f"ua:{AGENT}\treqtime:{s(r.took)}\tapptime:{s(r.took)}",
            )
        ]
    ),
    "NGINX in a CSV export": Shape(
        lambda r, _n: [(r.end, quoted(r.end, f"{combined(r.end, r)} {s(r.took)}"))], "timestamp,message\n", tick_ms=1000
    ),
    "Traefik without a server": Shape(
        lambda r, n: [
            (
                r.end,
                f'{combined(r.start, r)} {n} "shop@docker" '
                f"""{f'"http://{server(n)}"' if n % 4 else "-"} {r.took}ms""",
            )
        ],
        tick_ms=1000,
    ),
    "Tomcat 9": Shape(
        lambda r, _n: [(r.end, f'10.0.1.9 - - {clf(r.start)} "{r.method} {r.path} HTTP/1.1" {r.status} 5 {r.took}')], tick_ms=1000
    ),
    "JMeter without a header": Shape(
        lambda r, n: [(r.end, quoted(r.start, r.took, r.path, r.status, "OK", f"Users 1-{n}", "text", "true", "", 512))]
    ),
    "statuses saved by pandas": Shape(
        lambda r, _n: [(r.start, quoted(s(r.start), r.path, f"{r.status}.0", f"{r.took}.0"))], "time,path,status,duration_ms\n"
    ),
}
"""Logs with one line per request whose columns or layout invite a misreading."""
