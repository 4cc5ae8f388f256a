"""Collects what kernel/call_log.py has logged."""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.kernel.layout import State

_COUNTERS = ("logged_calls", "logged_rows", "logged_latencies", "logged_requests", "logged_messages", "last_index")


class Log(NamedTuple):
    """The used parts of the arrays of the State, which the kernel will overwrite, and `logged_messages` and `last_index` of its Cells."""

    checksums: NDArray[np.uint64]
    rows: Ints
    extract: Ints
    latency_keys: Ints
    request_latencies: Ints
    messages: int
    last_index: int


def take_log(state: State) -> Log:
    """Empty the kernel's log."""
    cells = state.cells
    calls, rows, latencies, requests, messages, last_index = (cells[name].item() for name in _COUNTERS)
    for name in _COUNTERS:
        cells[name] = 0
    return Log(
        state.call_checksums[:calls],
        state.call_log[:rows],
        state.log_extract[:, :rows],
        state.latency_keys[:latencies],
        state.request_latencies[:requests],
        messages,
        last_index,
    )


class ArrayQueue:
    """A FIFO queue of integers."""

    def __init__(self) -> None:
        self._chunks = [np.zeros(0, np.int64)]

    def add(self, values: Ints) -> None:
        """Append a copy of these."""
        self._chunks.append(values.copy())

    def take(self, count: int) -> Ints:
        """Remove the first so many."""
        values = np.concatenate(self._chunks)
        assert count <= len(values), "the kernel logs what it counts"
        self._chunks = [values[count:]]
        return values[:count]
