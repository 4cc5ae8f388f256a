"""The lock-step host of nodes that run in this interpreter."""

import os
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from simulator.maelstrom.config import Config
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Output
from simulator.maelstrom.problems import problem
from simulator.programs.command import Command
from simulator.programs.directories import VARIABLE
from simulator.programs.host import Logging
from simulator.programs.in_process.node import Program, PythonNode
from simulator.programs.lock_step import LockStepHost
from simulator.programs.node_process import input_line
from simulator.programs.recorder import MAX_STEP_OUTPUTS, Recorder
from simulator.programs.stdout_lines import StdoutLines


class InProcessHost(LockStepHost):
    """Unlike a process, the program may print to standard output, which is logged. A step that never ends is not interrupted."""

    def __init__(self, program: Program, command: Command, config: Config, recorder: Recorder, logging: Logging) -> None:
        super().__init__(command, config, recorder, logging)
        self._program, self._disk, self._home = program, TemporaryDirectory(ignore_cleanup_errors=True), os.getcwd()
        self._running: dict[int, tuple[PythonNode, StdoutLines]] = {}
        self._killed: list[PythonNode] = []
        self._logged: list[Output] = []
        self._now_ns = 0

    def start(self, node: int) -> None:
        """See Programs."""
        name = self.config.nodes[node]
        directory = Path(self._disk.name, name)
        directory.mkdir(exist_ok=True)
        self._running[node] = PythonNode(self._program, str(directory), partial(self._log, node)), StdoutLines(name, self.config)

    def kill(self, node: int) -> None:
        """See Host. The node's objects are kept, because freeing them would flush its files, which a crash does not."""
        if node in self._running:
            self._killed.append(self._running.pop(node)[0])

    def close(self) -> None:
        """See Host."""
        os.chdir(self._home)
        os.environ.pop(VARIABLE, None)
        self._disk.cleanup()
        for log in self.logs:
            log.close()

    def _respond(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> list[Output]:
        (running, lines), name = self._running[node], self.config.nodes[node]
        self._logged, self._now_ns, lines.done = [], now_ns, False
        written = running.step(input_line(message, event, b'"time":%d,' % max(0, clock_ns)))
        if running.status is not None:
            return [*self._logged, problem("exited", status=running.status, node=name, stderr=self.logs[node].tail)]
        if len(self._logged) + written.count(b"\n") - 1 > MAX_STEP_OUTPUTS:
            return [problem("message_limit", node=name, most=f"{MAX_STEP_OUTPUTS:,}")]
        return [*self._logged, *lines.feed(written)]

    def _log(self, node: int, text: str) -> None:
        if len(self._logged) <= MAX_STEP_OUTPUTS:
            self._logged += self.logs[node].feed(text.encode(errors="backslashreplace"), self._now_ns)
