"""Logs with failed requests, in each format's way of marking them."""

from collections.abc import Callable
from io import BytesIO

from simulator.importers import logs
from tests.importers.logs.application_lines import js
from tests.importers.logs.request_lines import BEGIN_MS, combined, envoy, haproxy, iso, s
from tests.importers.logs.written import Asked

MS = 1_000_000
JMETER = "timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success\n"
XML = '<?xml version="1.0"?>\n<testResults version="1.2">\n'
Line = Callable[[Asked, bool], str]


def jmeter(code: str) -> Line:
    return lambda r, bad: f"{r.start},{r.took},home,{code if bad else 200},-,Users 1-{r.start % 997},text,{str(not bad).lower()}"


def generic(name: str, good: object, failed: object) -> tuple[str, Line]:
    return "", lambda r, bad: js(start=iso(r.start), path=r.path, duration_ms=r.took, **{name: failed if bad else good})


def har(r: Asked, bad: bool) -> str:
    response = {"status": 200} | ({"_error": "net::ERR_ABORTED"} if bad else {})
    return js(startedDateTime=iso(r.start), time=r.took, request={"method": "GET", "url": "http://shop/"}, response=response)


FORMATS: dict[str, tuple[str, Line]] = {
    "JMeter, no response": (JMETER, jmeter("Non HTTP response code: java.net.ConnectException")),
    "JMeter, assertion": (JMETER, jmeter("200")),
    "JMeter, no header": ("", jmeter("200")),
    "JMeter, no success column": (
        "timeStamp,elapsed,label,responseCode\n",
        lambda r, bad: f"{r.start},{r.took},home,{'Non HTTP response code: x' if bad else 200}",
    ),
    "JMeter, XML": (XML, lambda r, bad: f'<httpSample t="{r.took}" ts="{r.start}" s="{str(not bad).lower()}" lb="home" rc="200"/>'),
    "Gatling 3.9": ("", lambda r, bad: f"REQUEST\t\thome\t{r.start}\t{r.end}\t" + ("KO\tRequest timed out" if bad else "OK\t ")),
    "Gatling 3.2": ("", lambda r, bad: f"REQUEST\t7\t\thome\t{r.start}\t{r.end}\t{'KO' if bad else 'OK'}"),
    "Gatling 2.1": (
        f"shop.Load\tload\tRUN\t{BEGIN_MS}\t \t2.0\n",
        lambda r, bad: f"Shop\t7-1\tREQUEST\t\thome\t{r.start}\t{r.start}\t{r.end}\t{r.end}\t{'KO' if bad else 'OK'}\t ",
    ),
    "k6": (
        "metric_name,timestamp,metric_value,expected_response,status,url\n",
        lambda r, bad: f"http_req_duration,{s(r.end)},{r.took},{str(not bad).lower()},{404 if bad else 200},/",
    ),
    "Vegeta": ("", lambda r, bad: js(seq=1, code=200, timestamp=iso(r.start), latency=r.took * MS, error="unexpected EOF" * bad)),
    "HAR": ("", har),
    "Envoy": ("", lambda r, bad: envoy(r).replace('" 200 - ', '" 200 UC ' if bad else '" 200 DI ')),
    "HAProxy, termination state": ("", lambda r, bad: haproxy(r).replace(" ---- ", " sD-- " if bad else " ---- ")),
    "HAProxy, status -1": ("", lambda r, bad: haproxy(r).replace(" 200 ", " -1 " if bad else " 200 ")),
    "NGINX": ("", lambda r, bad: f"{combined(r.end, r)} {s(r.took)}".replace(" 200 ", " 499 " if bad else " 200 ")),
    "gRPC by name": generic("grpc.code", "NotFound", "DeadlineExceeded"),
    "gRPC by number": generic("grpc_status", 0, 14),
    "ok": generic("ok", True, False),
    "success": generic("Success", 1, 0),
    "error": generic("error", None, "connection reset"),
    "nested error": generic("err", None, {"type": "Timeout", "stack": "at main"}),
    "outcome": generic("status", "OK", "timeout"),
    "status 0": generic("status", 200, 0),
    "status 504": generic("status", 200, 504),
}


def written(header: str, line: Line, is_bad: Callable[[int], bool] = lambda number: number % 4 == 1, count: int = 120) -> str:
    """Successful requests take 40 to 60 ms, and failed ones 9 s."""
    requests = (Asked(BEGIN_MS + 173 * n + n * n % 89, 9000 if is_bad(n) else 40 + n * 7 % 21, 200, "GET", "/") for n in range(count))
    return header + "".join(f"{line(request, request.took == 9000)}\n" for request in requests)


def imported(text: str | bytes, mapping: dict[str, object] | None = None) -> logs.Recording:
    return logs.read(BytesIO(text.encode() if isinstance(text, str) else text), "log", mapping)
