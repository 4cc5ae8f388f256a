"""One run of a setup: an open-loop client sends its requests through the real proxy."""

import math
import random
import re
import socket
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import fmean, median
from typing import NotRequired, TypedDict

from tests.validation.rig.backend import Backend
from tests.validation.rig.loop import Loop, header, read_head
from tests.validation.rig.programs import START_S, RigError, check_alive, running, wait_for_port
from tests.validation.setups import HOST, Request, Setup

DRAIN_S = 65
"""How long after the last arrival a response may take: more than the proxies' timeouts."""
ARGUMENTS = {
    "nginx": ["-p", "./", "-c", "nginx.conf", "-e", "error.log"],
    "haproxy": ["-db", "-f", "haproxy.cfg"],
    "caddy": ["run", "--config", "Caddyfile"],
    "traefik": [
        "--global.checkNewVersion=false",
        "--global.sendAnonymousUsage=false",
        f"--entryPoints.web.address={HOST}:{{port}}",
        "--providers.file.filename=dynamic.yml",
        "--providers.file.watch=false",
    ],
}
SLOW_TO_START = ("caddy", "traefik")
HAPROXY_TIMERS = re.compile(rb" \d+/\d+/(\d+)/(\d+)/\d+ 200 ")
"""Tc and Tr of a successful request."""
RETRY_WAIT_MS = 1000


class Figures(TypedDict):
    sent: int
    failed: int
    mean_ms: float
    p50_ms: float
    p99_ms: float
    answered_by: list[int]
    client_late_p99_ms: float
    overhead_ms: float
    held_ms: NotRequired[float]
    failed_by_path: NotRequired[dict[str, int]]


@dataclass(frozen=True)
class Response:
    """A successful response. Latency counts from the planned arrival; overhead is the part not spent at the server."""

    latency_ms: float
    overhead_ms: float
    server: int


class Client:
    def __init__(self, loop: Loop, port: int, start: float, post_share: float = 0.0) -> None:
        self.loop, self.port, self.start, self.post_share = loop, port, start, post_share
        self.late_ms: list[float] = []
        self.responses: list[Response] = []
        self.finished = 0
        self.succeeded = Counter[str]()
        self.cookies: dict[str, str] = {}

    def send(self, request: Request) -> None:
        self.late_ms.append(self._ms_since(request))
        sock = socket.socket()
        self.loop.watch(sock, partial(self._receive, request))
        if request.client != HOST:
            sock.bind((request.client, 0))
        sock.connect((HOST, self.port))
        sock.send(self._head(request))

    def _head(self, request: Request) -> bytes:
        """Unless the request has a method, that is drawn again in each run, because the simulator knows only the share of POSTs."""
        headers = ["Host: shop", "User-Agent: load", f"X-Work: {request.work_s}", "Connection: close"]
        method = request.method or ("POST" if random.random() < self.post_share else "GET")
        if method == "POST":
            headers.append("Content-Length: 0")
        if request.client in self.cookies:
            headers.append(f"Cookie: {self.cookies[request.client]}")
        return "\r\n".join([f"{method} {request.path} HTTP/1.1", *headers, "", ""]).encode()

    def _receive(self, request: Request, sock: socket.socket) -> None:
        head, latency_ms = read_head(sock), self._ms_since(request)
        self.loop.close(sock)
        self.finished += 1
        if head[9:12] == b"200":
            self.succeeded[request.path] += 1
            self.responses.append(Response(latency_ms, latency_ms - 1000 * float(header(head, b"x-spent")), int(header(head, b"x-server"))))

    def _ms_since(self, request: Request) -> float:
        return (time.monotonic() - self.start - request.at_s) * 1000


def run(setup: Setup, port: int) -> tuple[Figures, bytes]:
    """The figures that the client saw, and the proxy's access log."""
    requests, loop = setup.requests(), Loop()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="distviz-validate-")))
        stack.callback(loop.shut_down)
        backends = [Backend(loop, number, server, port + 1 + number, setup.application) for number, server in enumerate(setup.servers)]
        for backend in backends:
            stack.callback(backend.close)
        (folder / setup.config_name).write_text(setup.config(port))
        log = stack.enter_context((folder / "access.log").open("ab"))
        with running(setup.proxy, [word.format(port=port) for word in ARGUMENTS[setup.proxy]], folder, stdout=log) as process:
            if setup.proxy in SLOW_TO_START:
                wait_for_port(process, folder, port)
            if setup.proxy == "traefik":
                wait_for_routes(loop, port)
            start = time.monotonic() + 3 + 3 * random.random()  # at any phase of health checks up to 3 s apart
            client = Client(loop, port, start, setup.post_share)
            loop.at(client.start - 0.1, partial(check_alive, process, folder))
            for request in requests:
                loop.at(client.start + request.at_s, partial(client.send, request))
            for fault in setup.faults:
                loop.at(client.start + fault.at_s, getattr(backends[fault.server], fault.kind))
            for errors in setup.errors:
                loop.at(client.start + errors.at_s, partial(backends[errors.server].fail, errors))
            deadline = client.start + setup.seconds + DRAIN_S
            loop.run(lambda: client.finished == len(requests) or time.monotonic() > deadline)
            time.sleep(0.3)  # the proxy logs a request after it has responded
            check_alive(process, folder)
        written, figures = (folder / "access.log").read_bytes(), _figures(client, len(backends))
        if setup.queues:
            figures["held_ms"] = _held_ms(client, written)
        if setup.counts_by_path:
            figures["failed_by_path"] = dict(sorted((Counter(request.path for request in requests) - client.succeeded).items()))
        return figures, written


def wait_for_routes(loop: Loop, port: int) -> None:
    """Traefik listens before it has loaded its file, and responds with 404 until then."""
    probe = Client(loop, port, time.monotonic())
    deadline = probe.start + START_S
    while not probe.responses:
        if time.monotonic() > deadline:
            raise RigError(f"Traefik did not load its configuration within {START_S} s.")
        loop.at(time.monotonic() + 0.1, partial(probe.send, Request(0, 1e-6, "/", HOST)))
        sent = probe.finished + 1
        loop.run(lambda sent=sent: probe.finished == sent or time.monotonic() > deadline)


def _held_ms(client: Client, log: bytes) -> float:
    """How much longer a request occupies one of HAProxy's connections than its server, on average. Waits before retries are left out."""
    connected = fmean(int(connect) % RETRY_WAIT_MS + int(response) for connect, response in HAPROXY_TIMERS.findall(log))
    return round(max(connected - fmean(response.latency_ms - response.overhead_ms for response in client.responses), 0.0), 1)


def percentile(values: list[float], share: float) -> float:
    """Nearest rank."""
    return sorted(values)[math.ceil(share * len(values)) - 1]


def _figures(client: Client, servers: int) -> Figures:
    latencies = [response.latency_ms for response in client.responses]
    return Figures(
        sent=len(client.late_ms),
        failed=len(client.late_ms) - len(latencies),
        mean_ms=round(fmean(latencies), 1),
        p50_ms=round(percentile(latencies, 0.5), 1),
        p99_ms=round(percentile(latencies, 0.99), 1),
        answered_by=[sum(response.server == number for response in client.responses) for number in range(servers)],
        client_late_p99_ms=round(percentile(client.late_ms, 0.99), 1),
        overhead_ms=round(median(response.overhead_ms for response in client.responses), 1),
    )
