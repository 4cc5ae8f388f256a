"""What both kinds of host share: the processes of the nodes, and their logs."""

import signal
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from simulator.maelstrom.config import Config
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Output, Problem, Provenance, Send
from simulator.programs.command import Command
from simulator.programs.directories import NodeDirectories
from simulator.programs.node_process import NodeProcess, encode, start_failure
from simulator.programs.recorder import Recorder
from simulator.programs.stderr_lines import StderrLines


@dataclass(frozen=True)
class Logging:
    """`folder` gets a file for each node's standard error. `write` gets the lines of whatever else is switched on.

    `files` gets what the nodes wrote in their directories.
    """

    folder: Path | None = None
    write: Callable[[str], None] = print
    stderr: bool = False
    sends: bool = False
    receives: bool = False
    files: Path | None = None


class Host:
    """The base of a `Programs` that runs `command`."""

    def __init__(self, command: Command, config: Config, recorder: Recorder, logging: Logging) -> None:
        self.command, self.config, self.recorder, self._logging = command, config, recorder, logging
        self.directories = NodeDirectories(command, config.nodes)
        self.logs = [StderrLines(node, config, logging.folder, logging.write if logging.stderr else None) for node in config.nodes]
        self.processes: dict[int, NodeProcess] = {}
        self.provenance = Provenance()

    def launch(self, node: int) -> Problem | None:
        """Start the node's process, or return why that failed."""
        name = self.config.nodes[node]
        try:
            launch = self.directories.launch(name)
            self.logs[node].directory = launch.cwd
            self.processes[node] = NodeProcess(name, self.command, self.config, self.logs[node], launch)
        except OSError as error:
            return start_failure(name, error)
        return None

    def kill(self, node: int) -> None:
        """Kill the node's process, if it has one."""
        if process := self.processes.pop(node, None):
            self.check_starvation(process)
            process.kill()

    def check_starvation(self, process: NodeProcess) -> None:
        """Note in `provenance` if the process has waited for a core for long."""
        if self.provenance.starved is None and (wait := process.core_wait()).is_long:
            self.provenance = self.provenance._replace(starved=wait)

    def close(self) -> None:
        """Kill all processes. A second Ctrl-C waits for that."""
        before = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
        try:
            for node in [*self.processes]:
                self.kill(node)
            for log in self.logs:
                log.close()
            self.directories.remove(self._logging.files)
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, before)

    def log_received(self, message: Message) -> None:
        """For --log-net-recv."""
        if self._logging.receives:
            self._logging.write(f"recv {encode(message).decode()}")

    def log_sent(self, outputs: list[Output]) -> None:
        """For --log-net-send."""
        if self._logging.sends:
            for output in outputs:
                if isinstance(output, Send):
                    self._logging.write(f"send {encode(output).decode()}")
