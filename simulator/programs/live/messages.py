"""What the command and its viewer send each other, over a socket pair that only these two processes have."""

import pickle
import socket
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Generic, Literal, TypeVar

from simulator.engine.action import Action
from simulator.maelstrom.config import Config
from simulator.stage.lanes import Lane

LENGTH_BYTES = 8
CHUNK = 1 << 18
KEPT_TESTS = 30
"""Both processes keep this many of the latest tests, and the first."""

Verb = Literal["fault", "branch", "again", "keep"]


@dataclass(frozen=True)
class Began:
    """Test `number` starts. A branch has a `parent`, and `journal` has the actions that made it."""

    number: int
    program: str
    config: Config
    seed: int
    parent: int | None = None
    journal: tuple[Action, ...] = ()


@dataclass(frozen=True)
class Progressed:
    """The recording's lines and the actions since the last such message. Everything up to `now_ns` has now been sent."""

    lines: bytes
    actions: list[Action]
    now_ns: int
    start_ns: int | None
    phase: str


@dataclass(frozen=True)
class Finished:
    """The current test is over. Without a `lane`, `error` says why. `differs_ns`: where a branch's past departs from its parent's."""

    lane: Lane | None
    error: str = ""
    valid: bool | str = "unknown"
    repeatable: bool | None = None
    differs_ns: int | None = None


@dataclass(frozen=True)
class Stored:
    """Test `number` is in the store."""

    number: int
    folder: str


@dataclass(frozen=True)
class Watched:
    """Whether any page is open."""

    is_open: bool


@dataclass(frozen=True)
class Request:
    """What the page asks for. `action` has been checked."""

    ticket: int
    verb: Verb
    test: int
    action: Action | None = None


@dataclass(frozen=True)
class Response:
    """`test` is the number of the test that the request starts, and `at_ns` the time of an injected fault."""

    ticket: int
    error: str = ""
    test: int | None = None
    at_ns: int | None = None


ToViewer = Began | Progressed | Finished | Stored | Response
ToCommand = Watched | Request
Sent = TypeVar("Sent")
Received = TypeVar("Received")


class Channel(Generic[Sent, Received]):
    """One end of the socket pair. `closed`: the other process has gone, and whatever is sent is dropped."""

    def __init__(self, end: socket.socket) -> None:
        self.socket, self.closed = end, False
        self._unsent, self._unread = bytearray(), bytearray()

    def send(self, message: Sent, wait: bool = True) -> None:
        """Without `wait`, what does not fit into the socket goes with the next message."""
        data = pickle.dumps(message)
        self._unsent += len(data).to_bytes(LENGTH_BYTES) + data
        try:
            while self._unsent:
                del self._unsent[: self.socket.send(self._unsent[:CHUNK], 0 if wait else socket.MSG_DONTWAIT)]
        except BlockingIOError:
            pass
        except OSError:
            self.closed = True
            self._unsent.clear()

    def receive(self, wait: bool) -> Iterator[Received]:
        """Read once, and yield the messages that are complete."""
        try:
            data = self.socket.recv(CHUNK, 0 if wait else socket.MSG_DONTWAIT)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        self.closed |= not data
        self._unread += data
        while len(self._unread) >= (end := LENGTH_BYTES + int.from_bytes(self._unread[:LENGTH_BYTES])):
            message = pickle.loads(self._unread[LENGTH_BYTES:end])
            del self._unread[:end]
            yield message
