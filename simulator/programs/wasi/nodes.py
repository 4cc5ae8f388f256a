"""The nodes of one run of a module, and their disks."""

from collections.abc import Sequence

from simulator.maelstrom.config import Config
from simulator.programs.command import Command
from simulator.programs.stderr_lines import StderrLines
from simulator.programs.wasi.clock import EPOCH_NS
from simulator.programs.wasi.files import FileSystem
from simulator.programs.wasi.node import ModuleNode


class ModuleNodes:
    """`running` has the nodes that are up or paused, by index."""

    def __init__(self, command: Command, config: Config, logs: Sequence[StderrLines]) -> None:
        self._command, self._config, self._logs = command, config, logs
        self._disks = [FileSystem(EPOCH_NS) for _node in config.nodes]
        self._starts, self._peak_bytes = [0] * len(config.nodes), 0
        self.running: dict[int, ModuleNode] = {}

    def start(self, node: int) -> None:
        """Start a new instance."""
        self.kill(node)
        self.running[node] = ModuleNode(node, self._starts[node], self._command, self._config, self._logs[node], self._disks[node])
        self._starts[node] += 1

    def kill(self, node: int) -> None:
        """Kill the node's instance, if it has one."""
        if running := self.running.pop(node, None):
            running.kill()

    def close(self) -> None:
        """Kill all instances, and drop their files."""
        for node, disk in enumerate(self._disks):
            self.kill(node)
            disk.close()

    def peak_mb(self) -> float:
        """The most memory that the modules and their files have taken at any call of this."""
        size = sum(node.memory_bytes for node in self.running.values()) + sum(disk.used_bytes for disk in self._disks)
        self._peak_bytes = max(self._peak_bytes, size)
        return self._peak_bytes / 2**20
