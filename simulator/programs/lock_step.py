"""Hosts programs that use the deterministic extension, and WebAssembly modules: one input at a time, in virtual time."""

import zlib
from array import array
from collections.abc import Sequence
from select import POLLIN, POLLOUT, poll
from time import monotonic

from simulator.maelstrom.config import Config
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Entry, Log, Output, Problem, Send, State, Timer
from simulator.maelstrom.problems import problem
from simulator.maelstrom.values import dumps, excerpt
from simulator.programs.command import Command
from simulator.programs.host import Host, Logging
from simulator.programs.node_process import NodeProcess
from simulator.programs.recorder import MAX_STEP_OUTPUTS, Recorder

MAX_RUN_S = 600
CHECK_S = 0.2


class LockStepHost(Host):
    """A `Programs`. For each input, `checksums` has one of the messages and timers that it caused, and `times` its time."""

    def __init__(self, command: Command, config: Config, recorder: Recorder, logging: Logging) -> None:
        super().__init__(command, config, recorder, logging)
        self.checksums, self.times = array("L"), array("q")
        self._failures: dict[int, Problem | None] = {}
        self._end_s = monotonic() + MAX_RUN_S
        self._check_s = [monotonic() + CHECK_S] * len(config.nodes)
        self._modules = None
        if command.module:
            from simulator.programs.wasi.nodes import ModuleNodes  # it needs an optional package

            self._modules = ModuleNodes(command, config, self.logs)

    def start(self, node: int) -> None:
        """See Programs."""
        if self._modules:
            self._modules.start(node)
        else:
            self._failures[node] = self.launch(node)

    def kill(self, node: int) -> None:
        """See Host."""
        if self._modules:
            self._modules.kill(node)
        super().kill(node)

    def close(self) -> None:
        """See Host."""
        if self._modules:
            self._modules.close()
        super().close()

    def set_state(self, node: int, state: str) -> None:
        """See Programs. A paused program gets no input, so it does nothing."""
        if state == "down":
            self.kill(node)

    def deliver(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> Sequence[Output]:
        """See Programs."""
        self.log_received(message)
        outputs = self._respond(node, message, event, now_ns, clock_ns)
        self.log_sent(outputs)
        self.checksums.append(_checksum(outputs))
        self.times.append(now_ns)
        return self.recorder.add(len(self.times), node, outputs).outputs if outputs else ()

    def next_entry(self, until_ns: int) -> Entry | None:
        """See Programs."""
        return None

    def stop(self) -> None:
        """See Programs."""
        self.close()

    def _respond(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> list[Output]:
        if self._modules:
            outputs = self._modules.running[node].step(message, event, now_ns, clock_ns)
            if (now_s := monotonic()) > self._check_s[node]:
                self._check_s[node] = now_s + CHECK_S
                outputs += self._limits(node, self._modules.peak_mb())
        elif failure := self._failures[node]:
            outputs = [failure]
        else:
            process = self.processes[node]
            process.enqueue(message, event, b'"time":%d,' % max(0, clock_ns))
            outputs = self._step(node, process, message, now_ns)
        return outputs

    def _step(self, node: int, process: NodeProcess, message: Message, now_ns: int) -> list[Output]:
        """The log lines, and then the messages up to `done`."""
        logged: list[Output] = []
        written: list[Output] = []
        process.lines.done, until_s, seen = False, monotonic() + self.config.init_timeout_s, 0
        while not process.lines.done and not any(type(output) is Problem for output in written[seen:]):
            seen = len(written)
            for descriptor in _ready(process):
                (written if descriptor == process.stdout else logged).extend(process.read(descriptor, now_ns))
            now_s = monotonic()
            if len(written) + len(logged) > MAX_STEP_OUTPUTS:
                return [problem("message_limit", node=process.node, most=f"{MAX_STEP_OUTPUTS:,}")]
            if now_s > self._check_s[node] or process.stdout in process.closed_pipes:
                self._check_s[node] = now_s + CHECK_S
                written += process.check(now_ns) or self._limits(node)
            elif now_s > until_s and not process.lines.done:
                written.append(process.diagnose() or self._no_done(process, message))
        return [*logged, *process.drain_log(now_ns), *written]

    def _limits(self, node: int, modules_mb: float = 0) -> list[Output]:
        if monotonic() > self._end_s:
            return [problem("time_limit", node=self.config.nodes[node], seconds=MAX_RUN_S)]
        return [found] if (found := self.recorder.memory_problem(modules_mb)) else []

    def _no_done(self, process: NodeProcess, message: Message) -> Problem:
        request = excerpt(message.body.get("type") if isinstance(message.body, dict) else message.body)
        kind = "no_done" if request == '"init"' else "forgot_done"
        return problem(kind, node=process.node, request=request, seconds=f"{self.config.init_timeout_s:g}", stderr=process.log.tail)


def _ready(process: NodeProcess) -> list[int]:
    """Write the input, and wait a moment for output pipes that can be read."""
    if process.unsent:
        process.flush()
    waiting = poll()
    for descriptor in (process.stdout, process.stderr):
        if descriptor not in process.closed_pipes:
            waiting.register(descriptor, POLLIN)
    if process.unsent:
        waiting.register(process.stdin, POLLOUT)
    return [descriptor for descriptor, _events in waiting.poll(500 * CHECK_S) if descriptor != process.stdin]


def _checksum(outputs: list[Output]) -> int:
    """Standard error is left out, because log lines often carry the wall time."""
    value = 0
    for output in outputs:
        if isinstance(output, Send):
            value = zlib.crc32(output.wire or dumps([output.src, output.dest, output.body]), value)
        elif not isinstance(output, (Log, State)):
            value = zlib.crc32(dumps([*output] if isinstance(output, Timer) else output.kind), value)
    return value
