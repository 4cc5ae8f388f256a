"""The nodes of one run of a module, and their disks."""

import os
from collections.abc import Sequence
from contextlib import suppress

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
        self._is_batch = _set_batch_scheduling(True)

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
        if self._is_batch:
            self._is_batch = not _set_batch_scheduling(False)

    def peak_mb(self) -> float:
        """The most memory that the modules and their files have taken at any call of this."""
        size = sum(node.memory_bytes for node in self.running.values()) + sum(disk.used_bytes for disk in self._disks)
        self._peak_bytes = max(self._peak_bytes, size)
        return self._peak_bytes / 2**20


def _set_batch_scheduling(wanted: bool) -> bool:
    """On Linux, for this thread and those that it starts. Returns whether the policy changed.

    By default, a woken thread preempts the one that woke it, only to wait for the GIL. That more than doubles the context switches.
    """
    with suppress(AttributeError, OSError):
        old, new = (os.SCHED_OTHER, os.SCHED_BATCH) if wanted else (os.SCHED_BATCH, os.SCHED_OTHER)
        if os.sched_getscheduler(0) == old:
            os.sched_setscheduler(0, new, os.sched_param(0))
            return True
    return False
