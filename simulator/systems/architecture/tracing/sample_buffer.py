"""Copies the kernel's counters at each sample, and stacks the copies so that a whole segment is evaluated with a few array operations."""

from operator import attrgetter
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.kernel.enums import Stage
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.results.backlog import Backlog

COPIED = (
    "cells",
    "nodes",
    "components",
    "links",
    "breakers",
    "connection_pools",
    "clients",
    "pools",
    "caches",
    "outcomes",
    "warm_up_outcomes",
    "critical_path",
    "failure_origins",
    "threats",
    "duplicates",
)
_copied_arrays = attrgetter(*COPIED)
_COLD_START = Stage.COLD_START.value


class Samples(NamedTuple):
    """Consecutive samples. The first axis of every array is the sample, and the first sample is the last one of the previous batch.

    state: its arrays in COPIED are stacked. `cells` has the shape [1, sample, 1], so that `cells[name][0]` broadcasts against the others.
    """

    t_ns: Ints
    state: State
    logged: Ints  # rows that have been written to the call log since time 0
    queued: Ints  # [sample, node]: Backlog.length
    queued_for_thread: Ints  # [sample, node]
    starting: Ints  # [sample, node]: environments whose cold start a call waits for
    attack_open: Ints  # [sample, link]: unfinished attempts of hostile clients
    attack_retries_open: Ints  # [sample, link]: the retries among them
    attack_threads: Ints  # [sample, node]: threads or connections that they hold
    duplicates: Ints  # [sample, side effect]: State.duplicates


class SampleBuffer:
    """The samples since the last `take`. It starts with one of `from_ns`."""

    def __init__(self, state: State, backlog: Backlog, from_ns: int = 0) -> None:
        self._is_hostile = state.clients["hostile"] > 0
        self._no_starts = np.zeros(len(state.nodes), np.int64)
        self._no_attack = None if self._is_hostile.any() else _attack_traffic(state, self._is_hostile)
        self._memory = [array.reshape(-1).view(np.uint8).data for array in _copied_arrays(state)]  # these arrays never grow
        self._copies: list[bytes] = []
        self._rows: list[tuple[int | Ints, ...]] = []
        self.add(from_ns, state, backlog, 0)

    def add(self, t_ns: int, state: State, backlog: Backlog, logged: int) -> None:
        """Take a sample. This runs up to 2,000 times a run, so it only copies."""
        _copied_arrays(state)  # an interpreted kernel writes its records back when their array is accessed
        self._copies.append(b"".join(self._memory))
        starting = _starting(state) if len(state.pools) else None
        self._rows.append(
            (
                t_ns,
                logged,
                backlog.length,
                backlog.threads,
                self._no_starts if starting is None else starting,
                *(self._no_attack or _attack_traffic(state, self._is_hostile)),
            )
        )

    def take(self, state: State) -> Samples:
        """The samples so far, of which the last also begins the next batch."""
        copies, rows = self._copies, self._rows
        self._copies, self._rows = copies[-1:], rows[-1:]
        memory, offset, stacked = b"".join(copies), 0, {}
        for name, array in zip(COPIED, _copied_arrays(state), strict=True):
            stacked[name] = _stacked(array, memory, offset, len(copies))
            offset += array.nbytes
        stacked["cells"] = stacked["cells"][None]
        t_ns, *others = (np.array(column, np.int64) for column in zip(*rows, strict=True))
        return Samples(t_ns, State(**state._asdict() | stacked), *others, stacked["duplicates"])


def _stacked(array: NDArray[np.generic], memory: bytes, offset: int, count: int) -> NDArray[np.generic]:
    """The copies of an array in `count` samples, each of which has it at this offset."""
    if not array.size:
        return np.zeros((count, *array.shape), array.dtype)
    return np.ndarray((count, *array.shape), array.dtype, memory, offset, (len(memory) // count, *array.strides))


def _starting(state: State) -> Ints | None:
    """[node]: the environments that calls wait for; None if there are none. Several calls may wait for the same one."""
    tasks = state.tasks[: state.cells["used_rows"][0]]
    rows = (tasks["stage"] == _COLD_START).nonzero()[0]
    if not len(rows):
        return None
    count = len(state.nodes)
    return np.bincount(np.unique(tasks["environment"][rows] * count + tasks["node"][rows]) % count, minlength=count)


def _attack_traffic(state: State, is_hostile: Bools) -> tuple[Ints, Ints, Ints]:
    """The three `attack_` fields of Samples now."""
    tasks = state.tasks[: state.cells["used_rows"][0]]
    rows = (tasks["id"] >= 0).nonzero()[0]
    rows = rows[is_hostile[tasks["request"][rows] % max(1, len(is_hostile))] & (tasks["frame"][rows] == rows)]
    calls = rows[(tasks["link"][rows] >= 0) & (tasks["call_message"][rows] >= 0)]
    links = tasks["link"][calls]
    return (
        np.bincount(links, minlength=len(state.links)),
        np.bincount(links[tasks["attempt"][calls] > 0], minlength=len(state.links)),
        np.bincount(tasks["node"][rows[tasks["holds_thread"][rows] > 0]], minlength=len(state.nodes)),
    )
