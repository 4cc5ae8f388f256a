"""A minimal event loop. It needs a fraction of asyncio's CPU time per request, so many setups can run side by side."""

import heapq
import itertools
import selectors
import socket
from collections.abc import Callable
from dataclasses import dataclass
from time import monotonic


@dataclass
class Timer:
    due: float
    callback: Callable[[], None]
    cancelled: bool = False


class Loop:
    def __init__(self) -> None:
        self._selector = selectors.DefaultSelector()
        self._timers: list[tuple[float, int, Timer]] = []
        self._order = itertools.count()

    def at(self, due: float, callback: Callable[[], None]) -> Timer:
        timer = Timer(due, callback)
        heapq.heappush(self._timers, (due, next(self._order), timer))
        return timer

    def watch(self, sock: socket.socket, on_readable: Callable[[socket.socket], None]) -> None:
        self._selector.register(sock, selectors.EVENT_READ, on_readable)

    def unwatch(self, sock: socket.socket) -> None:
        if sock.fileno() in self._selector.get_map():
            self._selector.unregister(sock)

    def close(self, sock: socket.socket) -> None:
        self.unwatch(sock)
        sock.close()

    def run(self, finished: Callable[[], bool]) -> None:
        while not finished():
            while self._timers and self._timers[0][0] <= monotonic():
                timer = heapq.heappop(self._timers)[2]
                if not timer.cancelled:
                    timer.callback()
            timeout = max(0.0, self._timers[0][0] - monotonic()) if self._timers else 0.1
            for key, _ in self._selector.select(timeout):
                if key.fileobj.fileno() >= 0:  # an earlier callback may have closed it
                    key.data(key.fileobj)

    def shut_down(self) -> None:
        for key in list(self._selector.get_map().values()):
            key.fileobj.close()
        self._selector.close()


def read_head(sock: socket.socket) -> bytes:
    """An HTTP head: small enough to arrive in one piece on loopback. Empty if the peer has closed the connection."""
    try:
        return sock.recv(4096)
    except ConnectionError:
        return b""


def header(head: bytes, name: bytes) -> bytes | None:
    _, found, rest = head.lower().partition(b"\r\n" + name + b": ")
    return rest.partition(b"\r\n")[0] if found else None
