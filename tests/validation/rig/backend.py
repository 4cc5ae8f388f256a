"""An HTTP server with a fixed number of workers and a FIFO queue. It waits for as long as the request's X-Work header says."""

import random
import socket
from collections import deque
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from time import monotonic

from tests.validation.rig import packet_loss
from tests.validation.rig.loop import Loop, Timer, header, read_head
from tests.validation.setups import HOST, PLAIN_APPLICATION, Application, Errors, Server

RESPONSE = b"HTTP/1.1 %d %s\r\nX-Server: %d\r\nX-Spent: %.6f\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok"


@dataclass(frozen=True)
class Job:
    sock: socket.socket
    work_s: float
    arrived: float
    is_check: bool = False


class Backend:
    """Each job starts when the previous one was due, not when its timer fired, so late timers do not add up."""

    def __init__(self, loop: Loop, number: int, server: Server, port: int, application: Application = PLAIN_APPLICATION) -> None:
        self.loop, self.number, self.server, self.port = loop, number, server, port
        self.application = application
        self.errors = Errors(0, number, share=0)
        self.queue: deque[Job] = deque()
        self.running: dict[Job, Timer] = {}
        self.connections: set[socket.socket] = set()
        self.paused_at: float | None = None
        self.slowdown = 1.0
        self.is_reachable = True
        self.held_back: dict[socket.socket, bytes] = {}
        self.listener = self._bind()
        self.restart()

    def crash(self) -> None:
        """Close every connection and refuse new ones. The port stays bound, so that no other program can take it."""
        self.close()
        self.listener = self._bind()

    def restart(self) -> None:
        self.listener.listen(1024)
        self.loop.watch(self.listener, self._accept)

    def pause(self) -> None:
        """Hang: accept connections, but answer nothing."""
        self.paused_at = monotonic()
        for timer in self.running.values():
            timer.cancelled = True

    def resume(self) -> None:
        lost, self.paused_at = monotonic() - self.paused_at, None
        for job, timer in list(self.running.items()):
            self._run(job, timer.due + lost)
        self._start_queued(monotonic())

    def slow(self, factor: float) -> None:
        """Work takes `factor` times as long as normal, including the rest of the work in progress. Not for a paused server."""
        now, stretch = monotonic(), factor / self.slowdown
        self.slowdown = factor
        for job, timer in list(self.running.items()):
            timer.cancelled = True
            self._run(job, now + (timer.due - now) * stretch)

    def unreachable(self) -> None:
        """Packets vanish, also on open connections. The work goes on."""
        self.is_reachable = False
        for sock in (self.listener, *self.connections):
            packet_loss.start(sock)

    def reachable(self) -> None:
        self.is_reachable = True
        for sock in (self.listener, *self.connections):
            packet_loss.stop(sock)
        held_back, self.held_back = self.held_back, {}
        for sock, response in held_back.items():
            self._send(sock, response)

    def fail(self, errors: Errors) -> None:
        self.errors = errors

    def close(self) -> None:
        for timer in self.running.values():
            timer.cancelled = True
        for sock in (self.listener, *self.connections):
            self.loop.close(sock)
        self.queue, self.running, self.connections, self.paused_at = deque(), {}, set(), None
        self.is_reachable, self.held_back = True, {}

    def _bind(self) -> socket.socket:
        sock = socket.socket()
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        sock.bind((HOST, self.port))
        return sock

    def _accept(self, listener: socket.socket) -> None:
        sock, _ = listener.accept()
        if not self.is_reachable:  # its handshake was complete just before
            packet_loss.start(sock)
        self.connections.add(sock)
        self.loop.watch(sock, self._read)

    def _read(self, sock: socket.socket) -> None:
        head = read_head(sock)
        if work := header(head, b"x-work"):
            self._take_request(Job(sock, float(work) / self.server.speed, monotonic()))
        elif not head:
            self._respond(sock, HTTPStatus.OK)
        elif self.application.checks_queue:
            self._enqueue(Job(sock, 0.0, monotonic(), is_check=True))
        elif self.paused_at is None:
            self._respond(sock, self._check_status())

    def _take_request(self, job: Job) -> None:
        status = self._request_status("at_once")
        if status == HTTPStatus.OK or self.paused_at is not None:
            self._enqueue(job)
        else:
            self._respond(job.sock, status)

    def _enqueue(self, job: Job) -> None:
        self.loop.unwatch(job.sock)  # the work is done even if the proxy gives up
        self.queue.append(job)
        self._start_queued(0.0)

    def _start_queued(self, free_since: float) -> None:
        while self.queue and len(self.running) < self.server.workers and self.paused_at is None:
            job = self.queue.popleft()
            self._run(job, max(free_since, job.arrived) + job.work_s * self.slowdown)

    def _run(self, job: Job, due: float) -> None:
        self.running[job] = self.loop.at(due, lambda: self._finish(job))

    def _finish(self, job: Job) -> None:
        due = self.running.pop(job).due
        status = self._check_status() if job.is_check else self._request_status("after_work")
        self._respond(job.sock, status, due - job.arrived)
        self._start_queued(due)

    def _request_status(self, when: str) -> HTTPStatus:
        return self._draw_status() if self.errors.when == when else HTTPStatus.OK

    def _check_status(self) -> HTTPStatus:
        return self._draw_status() if self.application.checks_see_errors else HTTPStatus.OK

    def _draw_status(self) -> HTTPStatus:
        """Not seeded: the simulator knows only the share, so the spread of the real runs must include these draws."""
        return HTTPStatus(self.errors.status) if random.random() < self.errors.share else HTTPStatus.OK

    def _respond(self, sock: socket.socket, status: HTTPStatus, spent_s: float = 0.0) -> None:
        response = RESPONSE % (status, status.phrase.encode(), self.number, spent_s)
        if self.is_reachable:
            self._send(sock, response)
        else:  # a socket filter drops only incoming packets
            self.loop.unwatch(sock)
            self.held_back[sock] = response

    def _send(self, sock: socket.socket, response: bytes) -> None:
        with suppress(OSError):  # the proxy may have closed the connection
            sock.send(response)
        self.connections.discard(sock)
        self.loop.close(sock)
