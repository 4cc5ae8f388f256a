"""The lines and fields that applications and cloud services log for a request."""

import csv
import io
import json
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from tests.importers.logs.request_lines import Asked, at, envoy

Lines = list[tuple[int, str]]
"""The lines of one request, each with the time in ms at which it is written."""


@dataclass(frozen=True)
class Shape:
    """A log whose `lines` are written for each request and its number. paths, statuses: whether it has them. tick_ms: its resolution."""

    lines: Callable[[Asked, int], Lines]
    before: str = ""
    paths: bool = True
    statuses: bool = True
    tick_ms: int = 1

    def text(self, requests: Sequence[Asked]) -> str:
        """The whole file, with the lines of concurrent requests interleaved."""
        lines = [line for number, request in enumerate(requests) for line in self.lines(request, number)]
        return self.before + "".join(f"{line}\n" for _ms, line in sorted(lines, key=lambda line: line[0]))


def js(**fields: object) -> str:
    """A JSON object. A double underscore in a name stands for a dot, and a leading one for @."""
    return json.dumps({("@" + name[2:] if name.startswith("__") else name.replace("__", ".")): value for name, value in fields.items()})


def quoted(*cells: object) -> str:
    """A CSV row."""
    row = io.StringIO()
    csv.writer(row, lineterminator="").writerow(cells)
    return row.getvalue()


def local(ms: int, mark: str = ".") -> str:
    """A timestamp as logging libraries write it."""
    return at(ms, f"%Y-%m-%d %H:%M:%S{mark}{{ms}}")


def server(number: int) -> str:
    """The address of one of three servers."""
    return f"10.1.0.{number % 3 + 1}:8080"


def http(r: Asked) -> dict[str, object]:
    """The usual fields of a request."""
    return {"method": r.method, "path": r.path, "status": r.status}


def lambda_messages(r: Asked, n: int) -> Lines:
    """What AWS Lambda writes for an invocation."""
    return [
        (r.start, f"START RequestId: 8f5a-{n} Version: $LATEST"),
        (r.start, f"INFO fetched the user in 3 ms, id={n}"),
        (r.end, f"END RequestId: 8f5a-{n}"),
        (r.end, f"REPORT RequestId: 8f5a-{n}\tDuration: {r.took}.12 ms\tBilled Duration: {r.took + 1} ms\tMemory Size: 512 MB\t"),
    ]


def rails_messages(r: Asked) -> Lines:
    """What Rails writes for a request."""
    return [
        (r.start, f'Started {r.method} "{r.path}" for 10.0.1.99 at {at(r.start, "%Y-%m-%d %H:%M:%S +0000")}'),
        (r.start, "Processing by ShopController#show as HTML"),
        (r.start, "  User Load (0.4ms)  SELECT * FROM users WHERE id = 200"),
        (r.end, "  Rendered shop/show.html.erb (Duration: 1.2ms | Allocations: 404)"),
        (r.end, f"Completed {r.status} OK in {r.took}ms (Views: 3.1ms | ActiveRecord: 1.2ms)"),
    ]


def fastify(r: Asked, n: int) -> Lines:
    """Fastify's two lines."""
    common = {"level": 30, "pid": 1, "hostname": "web", "name": "shop", "reqId": f"req-{n}"}
    return [
        (r.start, js(time=r.start, **common, req={"method": r.method, "url": r.path}, msg="incoming request")),
        (r.end, js(time=r.end, **common, res={"statusCode": r.status}, responseTime=r.took + 0.125, msg="request completed")),
    ]


def istio(r: Asked, n: int) -> Lines:
    """A sidecar's line for the request, and for a call that the pod makes."""
    call = Asked(r.start, r.took // 2 + 1, 200, "GET", "/details/1")
    return [
        (request.end, envoy(request, 'via_upstream - "-" ') + f" {cluster} 127.0.0.6:4 10.0.0.5:80 10.0.0.7:3 - default")
        for request, cluster in ((call, "outbound|80||details" if n % 5 else "PassthroughCluster"), (r, "inbound|80||"))
    ]


def caddy(r: Asked) -> dict[str, object]:
    """The fields of Caddy's access log."""
    return {"request": {"method": r.method, "uri": r.path}, "duration": r.took / 1000, "status": r.status}
