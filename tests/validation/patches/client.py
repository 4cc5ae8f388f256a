"""An open-loop client. Each of its users has a loopback address, cookies and keep-alive connections."""

import re
import socket
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from time import monotonic

from tests.validation.patches.cases import Request
from tests.validation.patches.wire import END_OF_STREAM, WEBSOCKET_KEY, receive, split_message
from tests.validation.rig.loop import Loop, header
from tests.validation.setups import HOST

SET_COOKIE = re.compile(rb"\r\nset-cookie: ([^=;\r]+)=([^;\r]*)", re.IGNORECASE)
KEEP_ALIVE_S = 4
BLOCKED_S = 1
"""The servers share the client's thread, so a socket must not block it for long."""
BODY = b"x" * 64
UPLOAD_PART, UPLOAD_PARTS, UPLOAD_PAUSE_S = b"x" * 16384, 16, 0.75


@dataclass
class Exchange:
    """A request and its fate. Latency counts from the planned arrival, and is None while the request is open."""

    number: int
    request: Request
    due: float
    received: bytes = b""
    latency_s: float | None = None
    is_ok: bool = False

    @property
    def status(self) -> int:
        """0 without a response."""
        return int(self.received[9:12] or 0)


class Client:
    def __init__(self, loop: Loop, port: int, host: str) -> None:
        self.loop, self.port, self.host = loop, port, host
        self.lags_s: list[float] = []
        self.open_requests = 0
        self.cookies: defaultdict[int, dict[bytes, bytes]] = defaultdict(dict)
        self.idle: defaultdict[int, dict[socket.socket, float]] = defaultdict(dict)

    def send(self, exchange: Exchange) -> None:
        request = exchange.request
        self.lags_s.append(monotonic() - exchange.due)
        self.open_requests += 1
        sock = self._take_idle(request.user) or socket.socket()
        self.loop.watch(sock, partial(self._read, exchange))
        try:
            self._connect(sock, request.user)
            sock.sendall(self._format(exchange))
        except (ConnectionError, TimeoutError):
            self._finish(exchange, sock, is_ok=False)
            return
        if request.kind == "upload":
            for part in range(1, UPLOAD_PARTS + 1):
                self.loop.at(exchange.due + part * UPLOAD_PAUSE_S, partial(self._upload_part, exchange, sock))

    def _take_idle(self, user: int) -> socket.socket | None:
        while self.idle[user]:
            sock, since = self.idle[user].popitem()
            if monotonic() - since < KEEP_ALIVE_S:
                self.loop.unwatch(sock)
                return sock
            self.loop.close(sock)
        return None

    def _connect(self, sock: socket.socket, user: int) -> None:
        if sock.getsockname()[1]:  # a keep-alive connection
            return
        sock.settimeout(BLOCKED_S)
        sock.bind((f"127.0.{user + 1}.1", 0))  # NGINX's ip_hash reads only three octets
        sock.connect((HOST, self.port))

    def _format(self, exchange: Exchange) -> bytes:
        request, body = exchange.request, b""
        lines = [f"{request.method} {request.path} HTTP/1.1", f"Host: {self.host}"]
        lines.append(f"X-Job: {exchange.number} {request.kind} {request.work_s:.4f}")
        if cookies := self.cookies[request.user]:
            lines.append("Cookie: " + b"; ".join(map(b"=".join, cookies.items())).decode())
        if request.kind == "websocket":
            lines += ["Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13", WEBSOCKET_KEY]
        elif request.kind == "upload":
            lines.append(f"Content-Length: {len(UPLOAD_PART) * UPLOAD_PARTS}")
        elif request.method not in ("GET", "DELETE"):
            body = BODY
            lines.append(f"Content-Length: {len(body)}")
        return "\r\n".join([*lines, "", ""]).encode() + body

    def _upload_part(self, exchange: Exchange, sock: socket.socket) -> None:
        if exchange.latency_s is None:
            with suppress(ConnectionError, TimeoutError):  # the upload then never gets a successful response
                sock.sendall(UPLOAD_PART)

    def _read(self, exchange: Exchange, sock: socket.socket) -> None:
        data = receive(sock)
        exchange.received += data
        head, is_complete = split_message(exchange.received)
        is_accepted = bool(head) and exchange.status < 300
        if is_accepted and exchange.request.kind in ("sse", "websocket"):
            is_complete = END_OF_STREAM in exchange.received
        if is_complete or not data:
            self.cookies[exchange.request.user].update(SET_COOKIE.findall(head))
            self._finish(exchange, sock, is_accepted and is_complete)

    def _finish(self, exchange: Exchange, sock: socket.socket, is_ok: bool) -> None:
        exchange.latency_s, exchange.is_ok = monotonic() - exchange.due, is_ok
        self.open_requests -= 1
        user = exchange.request.user
        if is_ok and exchange.request.kind == "usual" and header(exchange.received, b"connection") != b"close":
            self.idle[user][sock] = monotonic()
            self.loop.unwatch(sock)
            self.loop.watch(sock, partial(self._drop_idle, user))
        else:
            self.loop.close(sock)

    def _drop_idle(self, user: int, sock: socket.socket) -> None:
        """The proxy has closed it."""
        del self.idle[user][sock]
        self.loop.close(sock)
