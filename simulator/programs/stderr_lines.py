"""Turns a node's standard error into log lines for the run, reported state, and its log file."""

import os
from collections import deque
from collections.abc import Callable, Iterator
from pathlib import Path

from simulator.engine.clock import S
from simulator.maelstrom.config import Config
from simulator.maelstrom.outputs import Log, Output, State
from simulator.maelstrom.server import MAX_STATE_FIELDS
from simulator.maelstrom.values import MAX_TEXT, loads, shortened

STATE = b"@state "
LINES_PER_RUN, BURST, LINE_LENGTH = 20_000, 200, 400
"""A run keeps about this many lines, shared evenly among its nodes and over its time, and this many more of each node at once."""
MAX_PARTIAL = 1_000_000
MAX_FILE_BYTES = 200_000_000
"""Of all nodes' log files together."""
TAIL_LINES = 12
GO_CRASH = (b"panic: ", b"fatal error: ")


class StderrLines:
    """The log of one node, over all its restarts. `echo` gets every line.

    Paths in `directory`, as in a stack trace, become relative. It differs in each run, and so would the digest.
    """

    def __init__(self, node: str, config: Config, folder: Path | None, echo: Callable[[str], None] | None) -> None:
        self._node, self._echo = node, echo
        self.directory: str | None = None
        self._file = (folder / f"{node}.log").open("wb") if folder else None
        self._file_room = MAX_FILE_BYTES // len(config.nodes)
        self._per_ns = LINES_PER_RUN / len(config.nodes) / ((config.time_limit_s + config.recovery_s) * S)
        self._allowance, self._at_ns, self._omitted = float(BURST), 0, 0
        self._partial = self._crash = b""
        self._tail: deque[bytes] = deque(maxlen=TAIL_LINES)

    @property
    def tail(self) -> str:
        """The last lines. Go prints the reason of a crash before its stack traces, so that line is kept too."""
        reason = (self._crash, b"...") if self._crash and self._crash not in self._tail else ()
        return "\n".join(_text(line) for line in (*reason, *self._tail, self._partial) if line.strip())

    def feed(self, chunk: bytes, now_ns: int) -> Iterator[Output]:
        """The output in the lines that `chunk` completes."""
        self._save(chunk)
        unread = self._partial + chunk
        if self.directory:
            unread = unread.replace(os.fsencode(self.directory + os.sep), b"./")
        *lines, self._partial = unread.split(b"\n")
        if len(self._partial) > MAX_PARTIAL:
            lines, self._partial = [*lines, self._partial], b""
        self._allowance, self._at_ns = min(BURST, self._allowance + (now_ns - self._at_ns) * self._per_ns), now_ns
        for line in lines:
            if self._echo:
                self._echo(f"{self._node} {line.decode(errors='replace').rstrip()}")
            if STATE in line and (state := _state(line)):
                yield state
            elif line:
                self._tail.append(line)
                if line.startswith(GO_CRASH):
                    self._crash = line
                if self._allowance < 1:
                    self._omitted += 1
                    continue
                self._allowance -= 1
                yield Log(f"[+{self._omitted}] {_text(line)}" if self._omitted else _text(line))
                self._omitted = 0

    def close(self) -> None:
        """Close the log file."""
        if self._file:
            self._file.close()

    def _save(self, chunk: bytes) -> None:
        if self._file and self._file_room > 0:
            self._file_room -= len(chunk)
            self._file.write(chunk if self._file_room > 0 else b"\n[distviz: the log has reached its size limit]\n")


def _text(line: bytes) -> str:
    text = line[: 4 * LINE_LENGTH].decode(errors="replace").rstrip()
    return text if len(text) <= LINE_LENGTH else f"{text[:LINE_LENGTH]}…"


def _state(line: bytes) -> State | None:
    """None if the marker is not followed by an object; the line is then an ordinary one."""
    try:
        fields = loads(line.partition(STATE)[2])
    except (ValueError, RecursionError):
        return None
    if not isinstance(fields, dict):
        return None
    return State({name[:MAX_TEXT]: shortened(value) for name, value in [*fields.items()][:MAX_STATE_FIELDS]})
