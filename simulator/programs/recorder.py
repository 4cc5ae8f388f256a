"""Collects what the programs write, and enforces the limits on its amount."""

import sys
import zlib
from collections.abc import Callable, Sequence

from simulator.maelstrom.config import Config
from simulator.maelstrom.entries import entry_line
from simulator.maelstrom.outputs import Entry, Output, Problem
from simulator.maelstrom.problems import problem

MAX_OUTPUTS, MAX_STEP_OUTPUTS = 3_000_000, 100_000
MAX_MB, MAX_ENTRY_MB = 250, 32
"""Below the limits for reading a recording."""
MAX_HOST_MB = 3000
"""By how much the host's own memory may grow."""
BATCH_BYTES = 1 << 15


class Recorder:
    """`listener` gets each line of the recording. Without `keep`, only the limits are enforced."""

    def __init__(self, config: Config, keep: bool = True, listener: Callable[[bytes], None] | None = None) -> None:
        self._nodes, self._keep, self._listener = config.nodes, keep, listener
        self.count = self._outputs = self._bytes = 0
        self._stream, self._batch, self._packed = zlib.compressobj(1), bytearray(), bytearray()
        self._memory_before_mb = _peak_memory_mb()

    def add(self, when: int, node: int, outputs: Sequence[Output]) -> Entry:
        """Record an entry, and return it. At a limit, it has that problem instead of `outputs`."""
        entry = Entry(when, node, outputs)
        line = entry_line(entry)
        self._outputs += len(outputs)
        self._bytes += len(line)
        if limit := self._limit(len(line)):
            entry = Entry(when, node, [problem(limit[0], node=self._nodes[node], most=f"{limit[1]:,}")])
            line = entry_line(entry)
        self.count += 1
        if self._keep:
            self._batch += line
            if len(self._batch) > BATCH_BYTES:
                self._compress()
        if self._listener:
            self._listener(line)
        return entry

    def memory_problem(self, modules_mb: float = 0) -> Problem | None:
        """The problem, if the host has grown too much. `modules_mb` of its memory have limits of their own."""
        grown_mb = _peak_memory_mb() - self._memory_before_mb - modules_mb
        return problem("host_memory", most=f"{MAX_HOST_MB:,}") if grown_mb > MAX_HOST_MB else None

    def packed(self) -> bytes:
        """All entries, compressed. Nothing can be added afterwards."""
        self._compress()
        return bytes(self._packed + self._stream.flush())

    def _limit(self, line_bytes: int) -> tuple[str, int] | None:
        if self._outputs > MAX_OUTPUTS:
            return "message_limit", MAX_OUTPUTS
        if line_bytes > MAX_ENTRY_MB * 1_000_000:
            return "output_limit", MAX_ENTRY_MB
        return ("output_limit", MAX_MB) if self._bytes > MAX_MB * 1_000_000 else None

    def _compress(self) -> None:
        self._packed += self._stream.compress(self._batch)
        self._batch.clear()


def _peak_memory_mb() -> float:
    if sys.platform == "emscripten":  # the browser limits the memory
        return 0
    import resource

    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
