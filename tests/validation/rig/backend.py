"""An HTTP server with a fixed number of workers and a FIFO queue. It waits for as long as the request's X-Work header says."""

import socket
from collections import deque
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic

from tests.validation.rig.loop import Loop, Timer, header, read_head
from tests.validation.setups import HOST, Server

RESPONSE = b"HTTP/1.1 200 OK\r\nX-Server: %d\r\nX-Spent: %.6f\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok"


@dataclass(frozen=True)
class Job:
    sock: socket.socket
    work_s: float
    arrived: float


class Backend:
    """Each job starts when the previous one was due, not when its timer fired, so late timers do not add up."""

    def __init__(self, loop: Loop, number: int, server: Server, port: int) -> None:
        self.loop, self.number, self.server, self.port = loop, number, server, port
        self.queue: deque[Job] = deque()
        self.running: dict[Job, Timer] = {}
        self.connections: set[socket.socket] = set()
        self.paused_at: float | None = None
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

    def close(self) -> None:
        for timer in self.running.values():
            timer.cancelled = True
        for sock in (self.listener, *self.connections):
            self.loop.close(sock)
        self.queue, self.running, self.connections, self.paused_at = deque(), {}, set(), None

    def _bind(self) -> socket.socket:
        sock = socket.socket()
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        sock.bind((HOST, self.port))
        return sock

    def _accept(self, listener: socket.socket) -> None:
        sock, _ = listener.accept()
        self.connections.add(sock)
        self.loop.watch(sock, self._read)

    def _read(self, sock: socket.socket) -> None:
        head = read_head(sock)
        if work := header(head, b"x-work"):
            self.loop.unwatch(sock)  # the work is done even if the proxy gives up
            self.queue.append(Job(sock, float(work) / self.server.speed, monotonic()))
            self._start_queued(0.0)
        elif not head or self.paused_at is None:  # a health check does not queue
            self._respond(sock, 0.0)

    def _start_queued(self, free_since: float) -> None:
        while self.queue and len(self.running) < self.server.workers and self.paused_at is None:
            job = self.queue.popleft()
            self._run(job, max(free_since, job.arrived) + job.work_s)

    def _run(self, job: Job, due: float) -> None:
        self.running[job] = self.loop.at(due, lambda: self._finish(job))

    def _finish(self, job: Job) -> None:
        due = self.running.pop(job).due
        self._respond(job.sock, due - job.arrived)
        self._start_queued(due)

    def _respond(self, sock: socket.socket, spent_s: float) -> None:
        with suppress(OSError):  # the proxy may have closed the connection
            sock.send(RESPONSE % (self.number, spent_s))
        self.connections.discard(sock)
        self.loop.close(sock)
