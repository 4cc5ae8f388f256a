"""Random requests, and the lines that servers and load generators log for them."""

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
    """A request. Start time and duration are in ms."""

    start: int
    took: int
    status: int
    method: str
    path: str

    @property
    def end(self) -> int:
        """The completion time, in ms."""
        return self.start + self.took


def asked(seed: int, count: int = 60) -> list[Asked]:
    """Random requests that span a few seconds."""
    chance = Random(seed)
    starts = sorted(BEGIN_MS + chance.randrange(7000) for _request in range(count))
    return [
        Asked(
            start,
            int(chance.expovariate(1 / 120)) + 1,
            chance.choice((200, 200, 304, 404, 502)),
            chance.choice(("GET", "GET", "POST")),
            chance.choice(PATHS),
        )
        for start in starts
    ]


@dataclass(frozen=True)
class Written:
    """A log format: one line per request, in order of completion if `by_end`.

    key: the format's name. tick_ms: the clock resolution. unit_ms: the unit of durations, None if the format has none.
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
    """Format a timestamp with strftime. {ms} stands for the milliseconds."""
    return datetime.fromtimestamp(ms // 1000, UTC).strftime(form).replace("{ms}", f"{ms % 1000:03d}")


def clf(ms: int) -> str:
    """A timestamp in the common log format."""
    return at(ms, "[%d/%b/%Y:%H:%M:%S +0000]")


def iso(ms: int) -> str:
    """An ISO 8601 timestamp with milliseconds."""
    return at(ms, "%Y-%m-%dT%H:%M:%S.{ms}Z")


def common(ms: int, request: Asked) -> str:
    """The common log format."""
    return f'10.0.1.99 - - {clf(ms)} "{request.method} {request.path} HTTP/1.1" {request.status} 512'


def combined(ms: int, request: Asked) -> str:
    """The combined log format."""
    return f'{common(ms, request)} "https://shop.example/" "{AGENT}"'


def s(ms: float) -> str:
    """Milliseconds as seconds with three decimal places."""
    return f"{ms / 1000:.3f}"


def haproxy(request: Asked) -> str:
    """option httplog."""
    return (
        f"10.0.1.99:2817 [{at(request.start, '%d/%b/%Y:%H:%M:%S.{ms}')}] web~ app/app1 0/0/1/{request.took - 1}/{request.took} "
        f"{request.status} 512 "
        f'- - ---- 2/1/0/0/0 0/0 {{shop.example}} "{request.method} {request.path} HTTP/1.1"'
    )


def envoy(request: Asked, more: str = "") -> str:
    """Envoy's default, or Istio's."""
    return (
        f'[{iso(request.start)}] "{request.method} {request.path} HTTP/1.1" {request.status} - {more}0 512 '
        f'{request.took} {request.took - 1} "-" "{AGENT}" '
        f'"{ID}" "shop.example" "10.0.0.7:8080"'
    )


def alb(request: Asked) -> str:
    """AWS Application Load Balancer."""
    return (
        f"https {iso(request.end)} app/web/50dc6c495c0c9188 10.0.1.99:2817 10.1.0.2:80 0.000 {s(request.took)} 0.000 "
        f"{request.status} {request.status} "
        f'34 512 "{request.method} https://shop.example:443{request.path} HTTP/1.1" "{AGENT}" - - arn:aws:x "Root=1-5" "-" "-" 0 '
        f'{iso(request.start)} "forward" "-" "-" "10.1.0.2:80" "{request.status}" "-" "-"'
    )


def elb(request: Asked) -> str:
    """AWS Classic Load Balancer."""
    return (
        f"{iso(request.start)} web 10.0.1.99:2817 10.1.0.2:80 0.000010 {request.took / 1000 - 0.00002:.6f} 0.000010 "
        f"{request.status} {request.status} "
        f'0 512 "{request.method} https://shop.example:443{request.path} HTTP/1.1" "{AGENT}" - -'
    )


def cloudfront(request: Asked) -> str:
    """AWS CloudFront."""
    path, _mark, query = request.path.partition("?")
    return "\t".join(
        (
            at(request.end, "%Y-%m-%d"),
            at(request.end, "%H:%M:%S"),
            "LAX1",
            "512",
            "10.0.1.99",
            request.method,
            "d1.cloudfront.net",
            path,
            str(request.status),
            "-",
            "Mozilla/5.0%20(X11)",
            query or "-",
            s(request.took),
            "Hit",
        )
    )


def iis(request: Asked) -> str:
    """IIS."""
    path, _mark, query = request.path.partition("?")
    return (
        f"{at(request.end, '%Y-%m-%d %H:%M:%S')} 10.1.0.1 {request.method} {path} {query or '-'} 443 - 10.0.1.99 Mozilla/5.0+(X11) - "
        f"{request.status} 0 0 {request.took}"
    )


def gin(request: Asked) -> str:
    """Gin's Logger."""
    took = f"{request.took}.25ms" if request.took < 1000 else f"{s(request.took)}25s"
    return (
        f"[GIN] {at(request.end, '%Y/%m/%d - %H:%M:%S')} | {request.status} | {took:>13} |       10.0.1.99 | "
        f'{request.method:<8} "{request.path}"'
    )


def har(request: Asked) -> str:
    """An entry of a browser's HAR file, with a subset of its fields."""
    return json.dumps(
        {
            "pageref": "page_1",
            "startedDateTime": iso(request.start),
            "time": request.took,
            "request": {
                "method": request.method,
                "url": f"https://shop.example{request.path}",
                "headers": [{"name": "Accept", "value": "*/*"}],
            },
            "response": {"status": request.status, "content": {"size": 90_000, "text": '{"items":[{}' * 7500}},
            "timings": {"wait": request.took - 1},
        }
    )


def hit(source: dict[str, object]) -> str:
    """An Elasticsearch or OpenSearch search hit."""
    return json.dumps({"_index": "logs-2026.12", "_id": "x7Yq", "_score": 1.0, "_source": source})


def k6_csv(request: Asked) -> str:
    """Three of the nine rows that k6 writes per request."""
    rest = f",,,,true,,{request.method},https://shop.example{request.path},HTTP/1.1,default,,{request.status},,tls1.3,https://shop.example{request.path},"
    metrics = (("http_reqs", 1), ("http_req_duration", request.took), ("http_req_waiting", request.took - 1))
    return "\n".join(f"{name},{request.end // 1000},{value:.6f}{rest}" for name, value in metrics)


def k6_json(request: Asked) -> str:
    """Two of the data points that k6 writes per request."""
    tags = {"method": request.method, "name": request.path, "status": str(request.status), "url": f"https://shop.example{request.path}"}
    return "\n".join(
        json.dumps({"metric": name, "type": "Point", "data": {"time": iso(request.end), "value": value, "tags": tags}})
        for name, value in (("http_reqs", 1), ("http_req_duration", request.took))
    )
