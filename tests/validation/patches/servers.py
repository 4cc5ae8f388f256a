"""Mock application servers. A request's X-Job header says how long to sleep for it; any other request is a health check."""

import socket
from collections import Counter, deque
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from time import monotonic
from typing import NamedTuple

from tests.validation.patches.setups import Setup
from tests.validation.patches.wire import END_OF_STREAM, WEBSOCKET_ACCEPT, receive, split_message
from tests.validation.rig import packet_loss
from tests.validation.rig.loop import Loop, header
from tests.validation.setups import HOST

SLOW_FACTOR = 5
HEARTBEAT_S = 10
CHECK_WORK_S = 0.001
HEADS_OF_STREAMS = {
    "sse": b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nX-Accel-Buffering: no\r\nConnection: close\r\n\r\n",
    "websocket": b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" + WEBSOCKET_ACCEPT + b"\r\n\r\n",
}


class Job(NamedTuple):
    """number: of the client's request; None for a health check."""

    sock: socket.socket
    head: bytes
    number: int | None
    kind: str
    work_s: float
    status: int


def choose_status(setup: Setup, head: bytes, kind: str) -> int:
    """The status of a server without a fault."""
    host = (header(head, b"host") or b"").decode().partition(":")[0]
    if setup.needs_host and host != setup.host:
        return 400
    if kind != "check":
        return 500 if kind == "broken" else 200
    path = head.split()[1].decode().partition("?")[0]
    known = {*setup.health_paths, *(endpoint.path for endpoint in setup.mix if endpoint.method == "GET")}
    is_missing = path in setup.not_found or ("*" in setup.not_found and path not in known)
    return 404 if is_missing else 200


class Server:
    """Workers behind a FIFO queue. Streams and unfinished uploads hold a connection, but no worker.

    executions: how often each request has been begun, by any server.
    """

    def __init__(self, loop: Loop, setup: Setup, port: int, executions: Counter[int]) -> None:
        self.loop, self.setup, self.port, self.executions = loop, setup, port, executions
        self.fault: str | None = None
        self.idle_workers = setup.workers
        self.queue: deque[Job] = deque()
        self.received: dict[socket.socket, bytes] = {}
        self.frozen: list[Callable[[], None]] = []
        self.listener = self._bind()
        self._listen()

    def begin_fault(self, kind: str) -> None:
        self.fault = kind
        if kind == "crash":
            self.close()
            self.listener = self._bind()  # it refuses connections, and no other program can take its port
        if kind == "unreachable":
            for sock in (self.listener, *self.received):
                packet_loss.start(sock)

    def end_fault(self) -> None:
        kind, self.fault = self.fault, None
        if kind == "crash":
            self._listen()
        if kind == "unreachable":
            for sock in (self.listener, *self.received):
                packet_loss.stop(sock)
        frozen, self.frozen = self.frozen, []
        for step in frozen:
            step()

    def close(self) -> None:
        for sock in (self.listener, *self.received):
            self.loop.close(sock)
        self.received.clear()
        self.queue.clear()

    def _bind(self) -> socket.socket:
        sock = socket.socket()
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        sock.bind((HOST, self.port))
        return sock

    def _listen(self) -> None:
        self.listener.listen(1024)
        self.loop.watch(self.listener, self._accept)

    def _accept(self, listener: socket.socket) -> None:
        sock, _address = listener.accept()
        if self.fault == "unreachable":  # its handshake was complete just before
            packet_loss.start(sock)
        self.received[sock] = b""
        self.loop.watch(sock, self._read)

    def _read(self, sock: socket.socket) -> None:
        if not (data := receive(sock)):
            self._disconnect(sock)
            return
        self.received[sock] += data
        head, is_complete = split_message(self.received[sock])
        if is_complete:
            self.received[sock] = b""
            self._do_when_awake(partial(self._admit, self._read_job(sock, head)))

    def _read_job(self, sock: socket.socket, head: bytes) -> Job:
        if not (job := header(head, b"x-job")):
            return Job(sock, head, None, "check", CHECK_WORK_S, choose_status(self.setup, head, "check"))
        number, kind, work_s = job.decode().split()
        return Job(sock, head, int(number), kind, float(work_s), choose_status(self.setup, head, kind))

    def _do_when_awake(self, step: Callable[[], None]) -> None:
        if self.fault in ("hang", "unreachable"):
            self.frozen.append(step)
        else:
            step()

    def _do_later(self, delay_s: float, step: Callable[[], None]) -> None:
        self.loop.at(monotonic() + delay_s, partial(self._do_when_awake, step))

    def _admit(self, job: Job) -> None:
        is_check = job.number is None
        if job.status == 400 or (is_check and not self.setup.checks_queue):
            self._respond(job, job.status)
        elif self.fault == "errors" and not is_check:
            self.executions[job.number] += 1  # the proxy cannot know that it had no effect
            self._respond(job, 500)
        elif job.kind in HEADS_OF_STREAMS:
            self._stream(job)
        else:
            self.queue.append(job)
            self._start_queued()

    def _stream(self, job: Job) -> None:
        self._send(job.sock, HEADS_OF_STREAMS[job.kind])
        for delay_s in range(0, int(job.work_s), HEARTBEAT_S):
            self._do_later(delay_s, partial(self._send, job.sock, b"data: tick\n\n"))
        self._do_later(job.work_s, partial(self._send, job.sock, END_OF_STREAM, is_last=True))

    def _start_queued(self) -> None:
        while self.idle_workers and self.queue:
            job = self.queue.popleft()
            self.idle_workers -= 1
            if job.number is not None:
                self.executions[job.number] += 1
            self._do_later(job.work_s * (SLOW_FACTOR if self.fault == "slow" else 1), partial(self._finish, job))

    def _finish(self, job: Job) -> None:
        self._respond(job, job.status)
        self.idle_workers += 1
        self._start_queued()

    def _respond(self, job: Job, status: int) -> None:
        is_last = job.head.partition(b"\r\n")[0].endswith(b"HTTP/1.0") or header(job.head, b"connection") == b"close"
        lines = [f"HTTP/1.1 {status} {HTTPStatus(status).phrase}", "Content-Length: 2", *["Connection: close"] * is_last]
        body = "" if job.head.startswith(b"HEAD ") else "ok"
        self._send(job.sock, "\r\n".join([*lines, "", body]).encode(), is_last)

    def _send(self, sock: socket.socket, data: bytes, is_last: bool = False) -> None:
        if sock not in self.received:
            return
        with suppress(ConnectionError):  # the proxy has given up
            sock.sendall(data)
        if is_last:
            self._disconnect(sock)

    def _disconnect(self, sock: socket.socket) -> None:
        self.loop.close(sock)
        del self.received[sock]
