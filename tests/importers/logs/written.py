"""Writes the same requests in every log format, so that parsed requests can be compared with the originals."""

import json
from collections.abc import Callable

from tests.importers.logs.request_lines import (
    BEGIN_MS,
    Asked,
    Written,
    alb,
    at,
    clf,
    cloudfront,
    combined,
    common,
    elb,
    envoy,
    gin,
    haproxy,
    har,
    hit,
    iis,
    iso,
    k6_csv,
    k6_json,
    s,
)
from tests.importers.logs.request_lines import asked as asked


def named(**fields: Callable[[Asked], object]) -> Callable[[Asked], str]:
    """One JSON object per line."""
    return lambda request: json.dumps({name.replace("__", "."): value(request) for name, value in fields.items()})


def row(*cells: Callable[[Asked], object], mark: str = ",") -> Callable[[Asked], str]:
    """Values separated by the delimiter `mark`."""
    return lambda request: mark.join(str(cell(request)) for cell in cells)


KINDS: dict[str, Written] = {
    "NGINX combined": Written("combined", lambda request: combined(request.end, request), 1000, None),
    "NGINX main": Written("nginx", lambda request: f'{combined(request.end, request)} "-"', 1000, None),
    "NGINX with $request_time": Written("nginx", lambda request: f'{combined(request.end, request)} "-" {s(request.took)}', 1000),
    "NGINX with both times": Written(
        "nginx", lambda request: f"{combined(request.end, request)} {s(request.took)} {s(request.took - 1)}", 1000
    ),
    "NGINX with quoted times": Written(
        "nginx", lambda request: f'{combined(request.end, request)} "{s(request.took)}" "{s(request.took - 1)}"', 1000
    ),
    "NGINX with rt= and urt=": Written(
        "nginx",
        lambda request: f'{combined(request.end, request)} "-" rt={s(request.took)} uct="0.001" uht="0.002" urt="{s(request.took - 1)}"',
        1000,
    ),
    "NGINX with milliseconds": Written(
        "nginx",
        lambda request: f'10.0.1.99 [{iso(request.end)}] "{request.method} {request.path} HTTP/2.0" {request.status} 512 {s(request.took)}',
    ),
    "NGINX JSON": Written(
        "nginx_json",
        named(
            time_iso8601=lambda request: at(request.end, "%Y-%m-%dT%H:%M:%S+00:00"),
            request=lambda request: f"{request.method} {request.path} HTTP/1.1",
            status=lambda request: request.status,
            request_time=lambda request: s(request.took),
        ),
        1000,
    ),
    "ingress-nginx": Written(
        "ingress_nginx",
        lambda request: (
            f"{combined(request.end, request)} 301 {s(request.took)} [default-web-80] [] 10.1.0.7:8080 512 "
            f"{s(request.took)} {request.status} 8f3c"
        ),
        1000,
    ),
    "Apache common": Written("combined", lambda request: common(request.start, request), 1000, None),
    "Apache with a virtual host": Written("combined", lambda request: f"shop.example:443 {combined(request.start, request)}", 1000, None),
    "Apache with %D": Written("apache", lambda request: f"{combined(request.start, request)} {request.took * 1000 + 7}", 1000),
    "Apache common with %D": Written("apache", lambda request: f"{common(request.start, request)} {request.took * 1000 + 7}", 1000),
    "Apache with %T %D": Written(
        "apache", lambda request: f"{combined(request.start, request)} {request.took // 1000} {request.took * 1000 + 7}", 1000
    ),
    "Apache with %I %O": Written("nginx", lambda request: f"{combined(request.start, request)} 420 {812 + request.took}", 1000, None),
    "HAProxy": Written("haproxy", haproxy),
    "HAProxy behind syslog": Written("haproxy", lambda request: f"Dec 14 09:30:02 lb1 haproxy[7]: {haproxy(request)}"),
    "HAProxy TCP": Written(
        "haproxy_tcp",
        lambda request: f"10.0.1.99:2817 [{at(request.start, '%d/%b/%Y:%H:%M:%S.{ms}')}] db db/db1 0/1/{request.took} 512 -- 2/1/0/0/0 0/0",
    ),
    "LTSV": Written(
        "ltsv",
        lambda request: (
            f"time:{clf(request.end)}\tmethod:{request.method}\turi:{request.path}\tstatus:{request.status}\treqtime:{s(request.took)}"
        ),
        1000,
    ),
    "Serilog": Written(
        "text",
        lambda request: (
            f"[{iso(request.end)} INF] HTTP {request.method} {request.path} responded {request.status} in {request.took}.0312 ms"
        ),
    ),
    "Envoy": Written("envoy", envoy),
    "Istio": Written("envoy", lambda request: envoy(request, 'via_upstream - "-" ') + " outbound|80||a.b 10.0.0.1:2 - default"),
    "Istio, kubectl logs --timestamps": Written("envoy", lambda request: f"2026-12-14T09:31:13.682034460Z {envoy(request)}"),
    "AWS ALB": Written("aws_alb", alb),
    "AWS Classic ELB": Written("aws_elb", elb),
    "AWS NLB": Written(
        "aws_nlb",
        lambda request: (
            f"tls 2.0 {at(request.end, '%Y-%m-%dT%H:%M:%S')} net/web/c6e7 g3d4 10.0.1.99:51 10.1.0.2:443 "
            f"{request.took} 2 98 246 - arn - x -"
        ),
        1000,
    ),
    "AWS CloudFront": Written(
        "aws_cloudfront",
        cloudfront,
        1000,
        before=(
            "#Version: 1.0\n#Fields: date time x-edge-location sc-bytes c-ip cs-method cs(Host) cs-uri-stem sc-status cs(Referer) "
            "cs(User-Agent) cs-uri-query time-taken x-edge-result-type\n"
        ),
    ),
    "IIS": Written(
        "iis",
        iis,
        1000,
        before=(
            "#Software: Microsoft Internet Information Services 10.0\n#Version: 1.0\n#Date: 2026-12-14 09:30:00\n"
            "#Fields: date time s-ip cs-method cs-uri-stem cs-uri-query s-port cs-username c-ip cs(User-Agent) cs(Referer) "
            "sc-status sc-substatus sc-win32-status time-taken\n"
        ),
    ),
    "Traefik": Written(
        "traefik", lambda request: f'{combined(request.start, request)} 2 "web@docker" "http://10.1.0.2:80" {request.took}ms', 1000
    ),
    "Traefik JSON": Written(
        "traefik_json",
        named(
            Duration=lambda request: request.took * 1_000_000,
            OriginDuration=lambda request: request.took * 1_000_000 - 9,
            DownstreamStatus=lambda request: request.status,
            RequestMethod=lambda request: request.method,
            RequestPath=lambda request: request.path,
            StartUTC=lambda request: iso(request.start),
            time=lambda request: at(request.end, "%Y-%m-%dT%H:%M:%SZ"),
        ),
    ),
    "Caddy": Written(
        "caddy",
        lambda request: json.dumps(
            {
                "level": "info",
                "ts": request.end / 1000,
                "logger": "http.log.access",
                "msg": "handled request",
                "status": request.status,
                "size": 512,
                "request": {"method": request.method, "uri": request.path, "proto": "HTTP/2.0"},
                "duration": request.took / 1000,
            }
        ),
    ),
    "Envoy JSON": Written(
        "envoy_json",
        named(
            start_time=lambda request: iso(request.start),
            duration=lambda request: str(request.took),
            response_code=lambda request: str(request.status),
            method=lambda request: request.method,
            path=lambda request: request.path,
            upstream_service_time=lambda request: str(request.took - 1),
        ),
    ),
    "k6 CSV": Written(
        "k6_csv",
        k6_csv,
        1000,
        before=(
            "metric_name,timestamp,metric_value,check,error,error_code,expected_response,group,method,name,proto,scenario,service,status,subproto,"
            "tls_version,url,extra_tags\n"
        ),
    ),
    "k6 JSON": Written("k6_json", k6_json, before='{"type":"Metric","data":{"name":"http_reqs","type":"counter"},"metric":"http_reqs"}\n'),
    "JMeter CSV": Written(
        "jmeter_csv",
        row(
            lambda request: request.start,
            lambda request: request.took,
            lambda request: request.path,
            lambda request: request.status,
            lambda _request: "OK",
        ),
        before="timeStamp,elapsed,label,responseCode,responseMessage\n",
    ),
    "JMeter XML": Written(
        "jmeter_xml",
        lambda request: (
            f'<httpSample t="{request.took}" lt="1" ts="{request.start}" s="true" lb="{request.path}" rc="{request.status}" rm="OK"/>'
        ),
        before='<?xml version="1.0" encoding="UTF-8"?>\n<testResults version="1.2">\n',
        after="</testResults>\n",
    ),
    "Gatling 3.5": Written(
        "gatling",
        row(
            lambda _request: "REQUEST\t",
            lambda request: request.path,
            lambda request: request.start,
            lambda request: request.end,
            lambda _request: "OK\t ",
            mark="\t",
        ),
        before="RUN\tweb.Basic\tbasic\t1797240600000\t \t3.5.1\n" + "USER\tweb\tSTART\t1797240600000\t1797240600000\n" * 300,
    ),
    "Gatling 3.3": Written(
        "gatling",
        row(
            lambda _request: "REQUEST\t7\t",
            lambda request: request.path,
            lambda request: request.start,
            lambda request: request.end,
            lambda _request: "OK\t ",
            mark="\t",
        ),
        before="RUN\tweb.Basic\tbasic\t1797240600000\t \t3.3.1\n",
    ),
    "Vegeta JSON": Written(
        "vegeta",
        named(
            attack=lambda _request: "",
            seq=lambda request: request.start,
            code=lambda request: request.status,
            timestamp=lambda request: iso(request.start),
            latency=lambda request: request.took * 1_000_000,
            method=lambda request: request.method,
            url=lambda request: f"https://shop.example{request.path}",
        ),
    ),
    "Vegeta CSV": Written(
        "vegeta_csv",
        lambda request: (
            f"{request.start * 1_000_000},{request.status},{request.took * 1_000_000},0,512,,,,7,{request.method},https://shop.example{request.path},"
        ),
    ),
    "ApacheBench": Written(
        "ab",
        row(
            lambda request: at(request.start, "%a %b %d %H:%M:%S %Y"),
            lambda request: request.start // 1000,
            lambda _request: 0,
            lambda request: request.took,
            lambda request: request.took,
            lambda request: request.took,
            mark="\t",
        ),
        1000,
        before="starttime\tseconds\tctime\tdtime\tttime\twait\n",
    ),
    "Gin": Written(
        "gin",
        gin,
        1000,
        before=("[GIN-debug] GET    /ping                     --> main.main.func1 (3 handlers)\n" * 200 + "2026/12/14 09:30:00 ready\n"),
    ),
    "Gin in colours, with quotes left out": Written(
        "gin", lambda request: gin(request).replace('"', "").replace(f" {request.status} ", f"\x1b[97;42m {request.status} \x1b[0m"), 1000
    ),
    "Ollama": Written(
        "gin",
        lambda request: (
            f"Dec 14 09:30:02 gpu ollama[7]: time=2026-12-14T09:30:02Z level=INFO msg=load\nDec 14 09:30:02 gpu ollama[7]: {gin(request)}"
        ),
        1000,
    ),
    "HAR": Written(
        "har",
        har,
        by_end=False,
        before='{"log": {"version": "1.2", "pages": [{"id": "page_1"}], "entries": [\n',
        between=",",
        after="]}}\n",
    ),
    "NGINX found by Elasticsearch": Written(
        "nginx",
        lambda request: hit(
            {
                "@timestamp": iso(request.end + 900),
                "message": f"{combined(request.end, request)} {s(request.took)}",
                "agent": {"type": "filebeat"},
            }
        ),
        1000,
        before='{"took": 27, "hits": {"total": {"value": 60, "relation": "eq"}, "hits": [',
        between=",",
        after='], "max_score": 1.0}}',
    ),
    "ECS": Written(
        "ecs",
        lambda request: hit(
            {
                "@timestamp": iso(request.end),
                "event": {"duration": request.took * 1_000_000},
                "url": {"original": request.path},
                "http": {"request": {"method": request.method}, "response": {"status_code": request.status}},
            }
        ),
    ),
    "Elastic APM": Written(
        "elastic_apm",
        lambda request: hit(
            {
                "@timestamp": iso(request.start),
                "timestamp": {"us": request.start * 1000},
                "transaction": {"duration": {"us": request.took * 1000}},
                "http": {"request": {"method": request.method}, "response": {"status_code": request.status}},
                "url": {"path": request.path},
            }
        ),
    ),
    "CSV": Written(
        "csv",
        row(
            lambda request: iso(request.start),
            lambda request: request.took,
            lambda request: request.status,
            lambda request: request.path,
            lambda request: request.method,
        ),
        before="start,duration_ms,status,path,method\n",
    ),
    "CSV with offsets": Written(
        "csv", row(lambda request: s(request.start - BEGIN_MS), lambda request: s(request.took)), before="arrival_s,latency_s\n"
    ),
    "CSV with date and time apart": Written(
        "csv",
        row(
            lambda request: at(request.start, "%d.%m.%Y"),
            lambda request: at(request.start, "%H:%M:%S.{ms}"),
            lambda request: request.took,
            mark=";",
        ),
        before="Date;Time;Latency (ms)\n",
    ),
    "CSV with start and end": Written(
        "csv",
        row(lambda request: iso(request.start), lambda request: iso(request.end), lambda request: request.path),
        before="started_at,finished_at,endpoint\n",
    ),
    "JSON Lines": Written(
        "jsonl",
        named(
            start=lambda request: request.start,
            latency_ms=lambda request: request.took,
            status_code=lambda request: request.status,
            path=lambda request: request.path,
            method=lambda request: request.method,
        ),
    ),
    "JSON lines of a program": Written(
        "jsonl",
        named(
            time=lambda request: iso(request.end),
            level=lambda _request: "INFO",
            msg=lambda _request: "request",
            method=lambda request: request.method,
            path=lambda request: request.path,
            status=lambda request: request.status,
            duration=lambda request: f"{request.took}ms",
        ),
    ),
}
"""The log formats, keyed by their common names."""


def text_of(write, count=60):
    return "".join(write(request, number) + "\n" for number, request in enumerate(asked(1, count)))
