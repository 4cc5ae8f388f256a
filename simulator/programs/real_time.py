"""Hosts unmodified programs: the simulated clock follows the wall clock, and output is stamped when it is read."""

import select
import selectors
from collections import deque
from collections.abc import Sequence
from time import monotonic_ns

from simulator.engine.clock import MS, S
from simulator.maelstrom.config import Config
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Entry, Output
from simulator.programs.command import Command
from simulator.programs.host import Host, Logging
from simulator.programs.lag import LagMeter
from simulator.programs.node_process import NodeProcess
from simulator.programs.recorder import Recorder

MAX_WAIT_NS = 10 * MS
"""The host wakes at least this often, so that it notices when it has not been running."""
MAX_STEP_NS = 500 * MS
"""If the host has not run for longer, such as after Ctrl-Z, the simulated clock skips the rest, so that no client times out for it."""
CHECK_NS = 200 * MS
"""Each process is checked this often, one at a time."""


class RealTimeHost(Host):
    """A `Programs`. The caller alternates between `wait`, advancing the simulation to the time that it returns, and `flush`.

    Times only ever increase, so the history has operations in the order in which the host sent and saw them, however late it is.
    """

    def __init__(self, command: Command, config: Config, recorder: Recorder, logging: Logging) -> None:
        super().__init__(command, config, recorder, logging)
        self.lag = LagMeter()
        self.is_measuring = False
        self._selector = selectors.DefaultSelector()
        self._entries: deque[Entry] = deque()
        self._due: list[int] = []
        self._to_flush: dict[int, NodeProcess] = {}
        self._failures: dict[int, list[Output]] = {}
        self._began_ns = monotonic_ns()
        self._now_ns = self._check_ns = self._checked = 0

    def start(self, node: int) -> None:
        """See Programs."""
        if failure := self.launch(node):
            self._failures[node] = [failure]
            return
        for descriptor in (self.processes[node].stdout, self.processes[node].stderr):
            self._selector.register(descriptor, selectors.EVENT_READ, node)

    def set_state(self, node: int, state: str) -> None:
        """See Programs."""
        if state == "down":
            self.kill(node)
        elif node in self.processes:
            self.processes[node].pause(state == "paused")

    def kill(self, node: int) -> None:
        """See Host."""
        if process := self.processes.get(node):
            self._to_flush.pop(node, None)
            for descriptor in (process.stdin, process.stdout, process.stderr):
                self._unregister(descriptor)
        super().kill(node)

    def deliver(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> Sequence[Output]:
        """See Programs."""
        if process := self.processes.get(node):
            process.enqueue(message, event)
            self._to_flush[node] = process
            self._due.append(now_ns)
            self.log_received(message)
        return ()

    def next_entry(self, until_ns: int) -> Entry | None:
        """See Programs."""
        return self._entries.popleft() if self._entries and self._entries[0].when <= until_ns else None

    def stop(self) -> None:
        """See Programs. The caller closes the host, perhaps after a diagnosis."""

    def close(self) -> None:
        """See Host."""
        super().close()
        self._selector.close()

    def flush(self) -> None:
        """Write the input that is due."""
        for node, process in self._to_flush.items():
            process.flush()
            if not process.unsent:
                self._unregister(process.stdin)
            elif process.stdin not in self._selector.get_map():
                self._selector.register(process.stdin, selectors.EVENT_WRITE, node)
        if self.is_measuring:
            written_ns = self._clock_ns()
            for due_ns in self._due:
                self.lag.delivered(max(0, written_ns - due_ns))
        self._to_flush.clear()
        self._due.clear()

    def wait(self, until_ns: int) -> int:
        """Wait for output, at most until the simulated time `until_ns`, and return the time by which all of it is stamped."""
        wait_ns = max(0, min(until_ns - self._clock_ns(), MAX_WAIT_NS))
        if wait_ns:  # the selector would round up to a millisecond
            select.select([self._selector], [], [], wait_ns / S)
        found, self._failures = self._failures, {}
        for key, _events in self._selector.select(0):
            self._read(key.data, key.fd, found.setdefault(key.data, []), self._now_ns)
        if self._now_ns >= self._check_ns:
            self._check(found, self._now_ns)
        step_ns = self._clock_ns() - self._now_ns
        if self.is_measuring:
            self.lag.stalled(step_ns - wait_ns)
        self._began_ns += max(0, step_ns - MAX_STEP_NS)
        self._now_ns += max(1, min(step_ns, MAX_STEP_NS))
        for node, outputs in found.items():
            if outputs:
                self._now_ns += 1
                self.log_sent(outputs)
                self._entries.append(self.recorder.add(self._now_ns, node, outputs))
        return self._now_ns

    def _read(self, node: int, descriptor: int, outputs: list[Output], now_ns: int) -> None:
        process = self.processes[node]
        if descriptor == process.stdin:
            self._to_flush[node] = process
        elif descriptor == process.stderr:
            outputs[:0] = process.read(descriptor, now_ns)  # a program usually logs before it sends
        else:
            outputs += process.read(descriptor, now_ns)
        if descriptor in process.closed_pipes:
            self._unregister(descriptor)
            if descriptor == process.stdout:
                outputs += process.check(now_ns)

    def _check(self, found: dict[int, list[Output]], now_ns: int) -> None:
        count = len(self.config.nodes)
        node = self._checked = (self._checked + 1) % count
        self._check_ns = now_ns + CHECK_NS // count
        if process := self.processes.get(node):
            too_large = self.recorder.memory_problem()
            found.setdefault(node, []).extend([too_large] if too_large else process.check(now_ns))

    def _unregister(self, descriptor: int) -> None:
        if descriptor in self._selector.get_map():
            self._selector.unregister(descriptor)

    def _clock_ns(self) -> int:
        return monotonic_ns() - self._began_ns
