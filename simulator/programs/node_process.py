"""One process of a node, with non-blocking pipes."""

import errno
import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from select import POLLIN, poll
from time import monotonic

from simulator.maelstrom.config import Config
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import CoreWait, Output, Problem, Send
from simulator.maelstrom.problems import problem
from simulator.maelstrom.values import dumps
from simulator.programs.command import Command
from simulator.programs.directories import Launch
from simulator.programs.process_groups import core_wait_ns, kill_group, resident_bytes, signal_group, start_group
from simulator.programs.stderr_lines import StderrLines
from simulator.programs.stdout_lines import StdoutLines

READ_BYTES = 1 << 16
MAX_UNREAD_MB = 64
MAX_DRAIN_READS = 32
EXIT_WAIT_S = 1.0


class NodeProcess:
    """Raises OSError if the program cannot be started. `unsent` is the input that its pipe has not taken yet."""

    def __init__(self, node: str, command: Command, config: Config, log: StderrLines, launch: Launch) -> None:
        self.node, self._command, self.log = node, command, log
        self._process = process = start_group(*launch)
        self._started_s = monotonic()
        assert process.stdin and process.stdout and process.stderr
        self.stdin, self.stdout, self.stderr = process.stdin.fileno(), process.stdout.fileno(), process.stderr.fileno()
        for descriptor in (self.stdin, self.stdout, self.stderr):
            os.set_blocking(descriptor, False)
        self.lines = StdoutLines(node, config)
        self.unsent = bytearray()
        self.closed_pipes: set[int] = set()

    def enqueue(self, message: Message, event: int, extra: bytes = b"") -> None:
        """Add `message` to the input, with `extra` fields in its envelope."""
        self.unsent += input_line(message, event, extra)

    def flush(self) -> None:
        """Write as much input as the pipe takes."""
        try:
            del self.unsent[: os.write(self.stdin, self.unsent)]
        except BlockingIOError:
            pass
        except BrokenPipeError:  # `check` reports the exit
            self.unsent.clear()

    def read(self, descriptor: int, now_ns: int) -> Iterator[Output]:
        """What is waiting in one of the output pipes."""
        chunk = self._chunk(descriptor)
        return self.lines.feed(chunk) if descriptor == self.stdout else self.log.feed(chunk, now_ns)

    def drain_log(self, now_ns: int) -> list[Output]:
        """All that is waiting on standard error."""
        outputs: list[Output] = []
        for _ in range(MAX_DRAIN_READS):
            if not (chunk := self._chunk(self.stderr)):
                break
            outputs += self.log.feed(chunk, now_ns)
        return outputs

    def check(self, now_ns: int) -> list[Output]:
        """If the process has exited or passed a limit, its last log lines and that problem."""
        if self.stdout in self.closed_pipes:
            with suppress(subprocess.TimeoutExpired):
                self._process.wait(EXIT_WAIT_S)
        status = self._process.poll()
        if status is not None or self.stdout in self.closed_pipes:
            outputs = [*self.drain_log(now_ns), *self.read(self.stdout, now_ns)]
            return [*outputs, self._exit_problem(status)]
        if len(self.unsent) > MAX_UNREAD_MB * 1_000_000:
            return [problem("input_limit", node=self.node, most=MAX_UNREAD_MB)]
        if resident_bytes(self._process.pid) > self._command.memory_mb * 2**20:
            return [problem("memory_limit", node=self.node, most=self._command.memory_mb)]
        return []

    def pause(self, paused: bool) -> None:
        """Stop or continue the process."""
        signal_group(self._process, signal.SIGSTOP if paused else signal.SIGCONT)

    def has_unread_input(self) -> bool:
        """Whether input is waiting in the pipe. False where the system does not report that to the writer."""
        import fcntl  # a browser has neither
        import termios

        try:
            return any(fcntl.ioctl(self.stdin, termios.FIONREAD, bytes(4)))
        except OSError:
            return False

    def diagnose(self) -> Problem | None:
        """Why replies are missing, if the cause is on standard output. Closes the input, so the process is of no further use."""
        if found := self.lines.unterminated():
            return found
        assert self._process.stdin
        self._process.stdin.close()
        waiting, until = poll(), monotonic() + EXIT_WAIT_S
        waiting.register(self.stdout, POLLIN)
        while self.stdout not in self.closed_pipes and (left_s := until - monotonic()) > 0 and waiting.poll(1000 * left_s):
            if any(map(_is_reply_to_client, self.read(self.stdout, 0))) or self.lines.done:
                return problem("unflushed", node=self.node)
        return self.lines.unterminated()

    def core_wait(self) -> CoreWait:
        """How long the process has waited for a core."""
        return CoreWait(self.node, round(core_wait_ns(self._process.pid) / 1e9, 2), round(monotonic() - self._started_s, 2))

    def kill(self) -> None:
        """Kill the process and its children."""
        kill_group(self._process)

    def _chunk(self, descriptor: int) -> bytes:
        try:
            chunk = os.read(descriptor, READ_BYTES)
        except BlockingIOError:
            return b""
        if not chunk:
            self.closed_pipes.add(descriptor)
        return chunk

    def _exit_problem(self, status: int | None) -> Problem:
        values = {"node": self.node, "stderr": self.log.tail}
        if status is None:
            return problem("closed_stdout", **values)
        if status >= 0:
            return problem("exited", status=status, **values)
        known = {number.value: number.name for number in signal.Signals}
        return problem("signalled", signal=known.get(-status, -status), **values)


def input_line(message: Message, event: int, extra: bytes = b"") -> bytes:
    """`message` as a program reads it."""
    return b'{"id":%d,%b%b\n' % (event, extra, encode(message)[1:])


def encode(message: Message | Send) -> bytes:
    """The whole envelope as JSON."""
    return message.wire or dumps({"src": message.src, "dest": message.dest, "body": message.body})


def start_failure(node: str, error: OSError) -> Problem:
    """The problem for a program that could not be started."""
    if error.errno == errno.ENOEXEC:
        return problem("not_executable", node=node)
    return problem("not_started", node=node, reason=error.strerror or error)


def _is_reply_to_client(output: Output) -> bool:
    return (
        isinstance(output, Send)
        and output.dest[0] == "c"
        and isinstance(output.body, dict)
        and str(output.body.get("type")).endswith("_ok")
    )
