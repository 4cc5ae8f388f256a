"""The same requests as every program writes them: what is read has to be what was asked."""

import json
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from random import Random

BEGIN_MS = 1797240600_000  # 2026-12-14T09:30:00Z
PATHS = ("/", "/api/v1/items?page=2", "/static/app.js", "/checkout", "/orders/4711")
AGENT = "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36"
ID = "0f1e2d3c-0000-4000-8000-000000000000"


@dataclass(frozen=True)
class Asked:
    """A request: when it began and how long it took, in ms."""

    start: int
    took: int
    status: int
    method: str
    path: str

    @property
    def end(self) -> int:
        """When it was answered, in ms."""
        return self.start + self.took


def asked(seed: int, count: int = 60) -> list[Asked]:
    """Requests of a few seconds."""
    chance = Random(seed)
    starts = sorted(BEGIN_MS + chance.randrange(7000) for _request in range(count))
    return [Asked(start, int(chance.expovariate(1 / 120)) + 1, chance.choice((200, 200, 304, 404, 502)),
                  chance.choice(("GET", "GET", "POST")), chance.choice(PATHS)) for start in starts]


@dataclass(frozen=True)
class Written:
    """How a program writes: a line for each request, those that ended first coming first where `by_end`.

    key: what the format is called. tick_ms: of its clock. unit_ms: of its durations, None where it has none.
    """

    key: str
    line: Callable[[Asked], str]
    tick_ms: int = 1
    unit_ms: float | None = 1
    by_end: bool = True
    before: str = ""
    between: str = ""
    after: str = ""

    def text(self, requests: Sequence[Asked]) -> str:
        """The whole file."""
        order = sorted(requests, key=lambda request: request.end if self.by_end else request.start)
        return self.before + f"{self.between}\n".join(map(self.line, order)) + "\n" + self.after


def at(ms: int, form: str) -> str:
    """A moment as strftime writes it, {ms} being the milliseconds."""
    return datetime.fromtimestamp(ms // 1000, UTC).strftime(form).replace("{ms}", f"{ms % 1000:03d}")


def clf(ms: int) -> str:
    """As access logs write it."""
    return at(ms, "[%d/%b/%Y:%H:%M:%S +0000]")


def iso(ms: int) -> str:
    """With milliseconds."""
    return at(ms, "%Y-%m-%dT%H:%M:%S.{ms}Z")


def common(ms: int, one: Asked) -> str:
    """The common log format."""
    return f'10.0.1.99 - - {clf(ms)} "{one.method} {one.path} HTTP/1.1" {one.status} 512'


def combined(ms: int, one: Asked) -> str:
    """The combined log format."""
    return f'{common(ms, one)} "https://shop.example/" "{AGENT}"'


def s(ms: float) -> str:
    """ms as seconds with three digits behind the point."""
    return f"{ms / 1000:.3f}"


def haproxy(one: Asked) -> str:
    """option httplog."""
    return (f"10.0.1.99:2817 [{at(one.start, '%d/%b/%Y:%H:%M:%S.{ms}')}] web~ app/app1 0/0/1/{one.took - 1}/{one.took} {one.status} 512 "
            f'- - ---- 2/1/0/0/0 0/0 {{shop.example}} "{one.method} {one.path} HTTP/1.1"')


def envoy(one: Asked, more: str = "") -> str:
    """Envoy's default, or Istio's."""
    return (f'[{iso(one.start)}] "{one.method} {one.path} HTTP/1.1" {one.status} - {more}0 512 {one.took} {one.took - 1} "-" "{AGENT}" '
            f'"{ID}" "shop.example" "10.0.0.7:8080"')


def alb(one: Asked) -> str:
    """AWS Application Load Balancer."""
    return (f"https {iso(one.end)} app/web/50dc6c495c0c9188 10.0.1.99:2817 10.1.0.2:80 0.000 {s(one.took)} 0.000 {one.status} {one.status} "
            f'34 512 "{one.method} https://shop.example:443{one.path} HTTP/1.1" "{AGENT}" - - arn:aws:x "Root=1-5" "-" "-" 0 '
            f'{iso(one.start)} "forward" "-" "-" "10.1.0.2:80" "{one.status}" "-" "-"')


def elb(one: Asked) -> str:
    """AWS Classic Load Balancer."""
    return (f"{iso(one.start)} web 10.0.1.99:2817 10.1.0.2:80 0.000010 {one.took / 1000 - 0.00002:.6f} 0.000010 {one.status} {one.status} "
            f'0 512 "{one.method} https://shop.example:443{one.path} HTTP/1.1" "{AGENT}" - -')


def cloudfront(one: Asked) -> str:
    """AWS CloudFront."""
    path, _mark, query = one.path.partition("?")
    return "\t".join((at(one.end, "%Y-%m-%d"), at(one.end, "%H:%M:%S"), "LAX1", "512", "10.0.1.99", one.method, "d1.cloudfront.net", path,
                      str(one.status), "-", "Mozilla/5.0%20(X11)", query or "-", s(one.took), "Hit"))


def iis(one: Asked) -> str:
    """IIS."""
    path, _mark, query = one.path.partition("?")
    return (f"{at(one.end, '%Y-%m-%d %H:%M:%S')} 10.1.0.1 {one.method} {path} {query or '-'} 443 - 10.0.1.99 Mozilla/5.0+(X11) - "
            f"{one.status} 0 0 {one.took}")


def gin(one: Asked) -> str:
    """Gin's Logger."""
    took = f"{one.took}.25ms" if one.took < 1000 else f"{s(one.took)}25s"
    return f'[GIN] {at(one.end, "%Y/%m/%d - %H:%M:%S")} | {one.status} | {took:>13} |       10.0.1.99 | {one.method:<8} "{one.path}"'


def har(one: Asked) -> str:
    """An entry of a browser's HAR file, with a part of what it holds."""
    return json.dumps({
        "pageref": "page_1", "startedDateTime": iso(one.start), "time": one.took,
        "request": {"method": one.method, "url": f"https://shop.example{one.path}", "headers": [{"name": "Accept", "value": "*/*"}]},
        "response": {"status": one.status, "content": {"size": 90_000, "text": '{"items":[{}' * 7500}}, "timings": {"wait": one.took - 1}})


def hit(source: dict[str, object]) -> str:
    """What Elasticsearch and OpenSearch find."""
    return json.dumps({"_index": "logs-2026.12", "_id": "x7Yq", "_score": 1.0, "_source": source})


def k6_csv(one: Asked) -> str:
    """Three of the nine rows that a request has."""
    rest = f",,,,true,,{one.method},https://shop.example{one.path},HTTP/1.1,default,,{one.status},,tls1.3,https://shop.example{one.path},"
    metrics = (("http_reqs", 1), ("http_req_duration", one.took), ("http_req_waiting", one.took - 1))
    return "\n".join(f"{name},{one.end // 1000},{value:.6f}{rest}" for name, value in metrics)


def k6_json(one: Asked) -> str:
    """Two of its points."""
    tags = {"method": one.method, "name": one.path, "status": str(one.status), "url": f"https://shop.example{one.path}"}
    return "\n".join(json.dumps({"metric": name, "type": "Point", "data": {"time": iso(one.end), "value": value, "tags": tags}})
                     for name, value in (("http_reqs", 1), ("http_req_duration", one.took)))


def named(**fields: Callable[[Asked], object]) -> Callable[[Asked], str]:
    """A JSON object a line."""
    return lambda one: json.dumps({name.replace("__", "."): value(one) for name, value in fields.items()})


def row(*cells: Callable[[Asked], object], mark: str = ",") -> Callable[[Asked], str]:
    """Values between marks."""
    return lambda one: mark.join(str(cell(one)) for cell in cells)


KINDS: dict[str, Written] = {
    "NGINX combined": Written("combined", lambda one: combined(one.end, one), 1000, None),
    "NGINX main": Written("nginx", lambda one: f'{combined(one.end, one)} "-"', 1000, None),
    "NGINX with $request_time": Written("nginx", lambda one: f'{combined(one.end, one)} "-" {s(one.took)}', 1000),
    "NGINX with both times": Written("nginx", lambda one: f"{combined(one.end, one)} {s(one.took)} {s(one.took - 1)}", 1000),
    "NGINX with quoted times": Written("nginx", lambda one: f'{combined(one.end, one)} "{s(one.took)}" "{s(one.took - 1)}"', 1000),
    "NGINX with rt= and urt=": Written(
        "nginx", lambda one: f'{combined(one.end, one)} "-" rt={s(one.took)} uct="0.001" uht="0.002" urt="{s(one.took - 1)}"', 1000),
    "NGINX with milliseconds": Written("nginx", lambda one: (
        f'10.0.1.99 [{iso(one.end)}] "{one.method} {one.path} HTTP/2.0" {one.status} 512 {s(one.took)}')),
    "NGINX JSON": Written("nginx_json", named(
        time_iso8601=lambda one: at(one.end, "%Y-%m-%dT%H:%M:%S+00:00"), request=lambda one: f"{one.method} {one.path} HTTP/1.1",
        status=lambda one: one.status, request_time=lambda one: s(one.took)), 1000),
    "ingress-nginx": Written("ingress_nginx", lambda one: (
        f"{combined(one.end, one)} 301 {s(one.took)} [default-web-80] [] 10.1.0.7:8080 512 {s(one.took)} {one.status} 8f3c"), 1000),
    "Apache common": Written("combined", lambda one: common(one.start, one), 1000, None),
    "Apache with a virtual host": Written("combined", lambda one: f"shop.example:443 {combined(one.start, one)}", 1000, None),
    "Apache with %D": Written("apache", lambda one: f"{combined(one.start, one)} {one.took * 1000 + 7}", 1000),
    "Apache common with %D": Written("apache", lambda one: f"{common(one.start, one)} {one.took * 1000 + 7}", 1000),
    "Apache with %T %D": Written("apache", lambda one: f"{combined(one.start, one)} {one.took // 1000} {one.took * 1000 + 7}", 1000),
    "Apache with %I %O": Written("nginx", lambda one: f"{combined(one.start, one)} 420 {812 + one.took}", 1000, None),
    "HAProxy": Written("haproxy", haproxy),
    "HAProxy behind syslog": Written("haproxy", lambda one: f"Dec 14 09:30:02 lb1 haproxy[7]: {haproxy(one)}"),
    "Envoy": Written("envoy", envoy),
    "Istio": Written("envoy", lambda one: envoy(one, 'via_upstream - "-" ') + " outbound|80||a.b 10.0.0.1:2 - default"),
    "Istio, kubectl logs --timestamps": Written("envoy", lambda one: f"2026-12-14T09:31:13.682034460Z {envoy(one)}"),
    "AWS ALB": Written("aws_alb", alb),
    "AWS Classic ELB": Written("aws_elb", elb),
    "AWS NLB": Written("aws_nlb", lambda one: (
        f"tls 2.0 {at(one.end, '%Y-%m-%dT%H:%M:%S')} net/web/c6e7 g3d4 10.0.1.99:51 10.1.0.2:443 {one.took} 2 98 246 - arn - x -"), 1000),
    "AWS CloudFront": Written("aws_cloudfront", cloudfront, 1000, before=(
        "#Version: 1.0\n#Fields: date time x-edge-location sc-bytes c-ip cs-method cs(Host) cs-uri-stem sc-status cs(Referer) "
        "cs(User-Agent) cs-uri-query time-taken x-edge-result-type\n")),
    "IIS": Written("iis", iis, 1000, before=(
        "#Software: Microsoft Internet Information Services 10.0\n#Version: 1.0\n#Date: 2026-12-14 09:30:00\n"
        "#Fields: date time s-ip cs-method cs-uri-stem cs-uri-query s-port cs-username c-ip cs(User-Agent) cs(Referer) "
        "sc-status sc-substatus sc-win32-status time-taken\n")),
    "Traefik": Written("traefik", lambda one: f'{combined(one.start, one)} 2 "web@docker" "http://10.1.0.2:80" {one.took}ms', 1000),
    "Traefik JSON": Written("traefik_json", named(
        Duration=lambda one: one.took * 1_000_000, OriginDuration=lambda one: one.took * 1_000_000 - 9,
        DownstreamStatus=lambda one: one.status, RequestMethod=lambda one: one.method, RequestPath=lambda one: one.path,
        StartUTC=lambda one: iso(one.start), time=lambda one: at(one.end, "%Y-%m-%dT%H:%M:%SZ"))),
    "Caddy": Written("caddy", lambda one: json.dumps({
        "level": "info", "ts": one.end / 1000, "logger": "http.log.access", "msg": "handled request", "status": one.status, "size": 512,
        "request": {"method": one.method, "uri": one.path, "proto": "HTTP/2.0"}, "duration": one.took / 1000})),
    "Envoy JSON": Written("envoy_json", named(
        start_time=lambda one: iso(one.start), duration=lambda one: str(one.took), response_code=lambda one: str(one.status),
        method=lambda one: one.method, path=lambda one: one.path, upstream_service_time=lambda one: str(one.took - 1))),
    "k6 CSV": Written("k6_csv", k6_csv, 1000, before=(
        "metric_name,timestamp,metric_value,check,error,error_code,expected_response,group,method,name,proto,scenario,service,status,subproto,"
        "tls_version,url,extra_tags\n")),
    "k6 JSON": Written("k6_json", k6_json, before='{"type":"Metric","data":{"name":"http_reqs","type":"counter"},"metric":"http_reqs"}\n'),
    "JMeter CSV": Written("jmeter_csv", row(
        lambda one: one.start, lambda one: one.took, lambda one: one.path, lambda one: one.status, lambda _one: "OK"),
        before="timeStamp,elapsed,label,responseCode,responseMessage\n"),
    "JMeter XML": Written("jmeter_xml", lambda one: (
        f'<httpSample t="{one.took}" lt="1" ts="{one.start}" s="true" lb="{one.path}" rc="{one.status}" rm="OK"/>'),
        before='<?xml version="1.0" encoding="UTF-8"?>\n<testResults version="1.2">\n', after="</testResults>\n"),
    "Gatling 3.5": Written("gatling", row(
        lambda _one: "REQUEST\t", lambda one: one.path, lambda one: one.start, lambda one: one.end, lambda _one: "OK\t ", mark="\t"),
        before="RUN\tweb.Basic\tbasic\t1797240600000\t \t3.5.1\n" + "USER\tweb\tSTART\t1797240600000\t1797240600000\n" * 300),
    "Gatling 3.3": Written("gatling", row(
        lambda _one: "REQUEST\t7\t", lambda one: one.path, lambda one: one.start, lambda one: one.end, lambda _one: "OK\t ", mark="\t"),
        before="RUN\tweb.Basic\tbasic\t1797240600000\t \t3.3.1\n"),
    "Vegeta JSON": Written("vegeta", named(
        attack=lambda _one: "", seq=lambda one: one.start, code=lambda one: one.status, timestamp=lambda one: iso(one.start),
        latency=lambda one: one.took * 1_000_000, method=lambda one: one.method, url=lambda one: f"https://shop.example{one.path}")),
    "Vegeta CSV": Written("vegeta_csv", lambda one: (
        f"{one.start * 1_000_000},{one.status},{one.took * 1_000_000},0,512,,,,7,{one.method},https://shop.example{one.path},")),
    "ApacheBench": Written("ab", row(
        lambda one: at(one.start, "%a %b %d %H:%M:%S %Y"), lambda one: one.start // 1000, lambda _one: 0, lambda one: one.took,
        lambda one: one.took, lambda one: one.took, mark="\t"), 1000, before="starttime\tseconds\tctime\tdtime\tttime\twait\n"),
    "Gin": Written("gin", gin, 1000, before=(
        "[GIN-debug] GET    /ping                     --> main.main.func1 (3 handlers)\n" * 200 + "2026/12/14 09:30:00 ready\n")),
    "Gin in colours, with quotes left out": Written("gin", lambda one: (
        gin(one).replace('"', "").replace(f" {one.status} ", f"\x1b[97;42m {one.status} \x1b[0m")), 1000),
    "Ollama": Written("gin", lambda one: (
        f"Dec 14 09:30:02 gpu ollama[7]: time=2026-12-14T09:30:02Z level=INFO msg=load\nDec 14 09:30:02 gpu ollama[7]: {gin(one)}"), 1000),
    "HAR": Written("har", har, by_end=False, before='{"log": {"version": "1.2", "pages": [{"id": "page_1"}], "entries": [\n',
                   between=",", after="]}}\n"),
    "NGINX found by Elasticsearch": Written("nginx", lambda one: hit({
        "@timestamp": iso(one.end + 900), "message": f"{combined(one.end, one)} {s(one.took)}", "agent": {"type": "filebeat"}}), 1000,
        before='{"took": 27, "hits": {"total": {"value": 60, "relation": "eq"}, "hits": [', between=",", after='], "max_score": 1.0}}'),
    "ECS": Written("ecs", lambda one: hit({
        "@timestamp": iso(one.end), "event": {"duration": one.took * 1_000_000}, "url": {"original": one.path},
        "http": {"request": {"method": one.method}, "response": {"status_code": one.status}}})),
    "Elastic APM": Written("elastic_apm", lambda one: hit({
        "@timestamp": iso(one.start), "timestamp": {"us": one.start * 1000}, "transaction": {"duration": {"us": one.took * 1000}},
        "http": {"request": {"method": one.method}, "response": {"status_code": one.status}}, "url": {"path": one.path}})),
    "CSV": Written("csv", row(
        lambda one: iso(one.start), lambda one: one.took, lambda one: one.status, lambda one: one.path, lambda one: one.method),
        before="start,duration_ms,status,path,method\n"),
    "CSV with offsets": Written("csv", row(lambda one: s(one.start - BEGIN_MS), lambda one: s(one.took)), before="arrival_s,latency_s\n"),
    "CSV with date and time apart": Written("csv", row(
        lambda one: at(one.start, "%d.%m.%Y"), lambda one: at(one.start, "%H:%M:%S.{ms}"), lambda one: one.took, mark=";"),
        before="Date;Time;Latency (ms)\n"),
    "CSV with start and end": Written("csv", row(lambda one: iso(one.start), lambda one: iso(one.end), lambda one: one.path),
                                      before="started_at,finished_at,endpoint\n"),
    "JSON Lines": Written("jsonl", named(
        start=lambda one: one.start, latency_ms=lambda one: one.took, status_code=lambda one: one.status, path=lambda one: one.path,
        method=lambda one: one.method)),
    "JSON lines of a program": Written("jsonl", named(
        time=lambda one: iso(one.end), level=lambda _one: "INFO", msg=lambda _one: "request", method=lambda one: one.method,
        path=lambda one: one.path, status=lambda one: one.status, duration=lambda one: f"{one.took}ms")),
}
"""By the names that people give them."""
