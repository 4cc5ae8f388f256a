"""Copies the kernel's counters at each sample, and stacks the copies so that a whole segment is evaluated with a few array operations."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.kernel.enums import Stage
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.results.backlog import Backlog
from simulator.systems.architecture.tracing.state_copies import StateCopies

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
_COLD_START = Stage.COLD_START.value


class Samples(NamedTuple):
    """Consecutive samples. The first axis of every array is the sample, and the first sample is the last one of the previous batch.

    state: its arrays in COPIED are stacked (state_copies.py).
    """

    t_ns: Ints
    state: State
    queued: Ints  # [sample, node]: Backlog.length
    queued_for_thread: Ints  # [sample, node]
    starting: Ints  # [sample, node]: environments whose cold start a call waits for
    attack_open: Ints  # [sample, link]: unfinished attempts of hostile clients
    attack_retries_open: Ints  # [sample, link]: the retries among them
    attack_threads: Ints  # [sample, node]: threads or connections that they hold


class SampleBuffer:
    """The samples since the last `take`. It starts with one of `from_ns`."""

    def __init__(self, state: State, backlog: Backlog, from_ns: int = 0) -> None:
        self._is_hostile = state.clients["hostile"] > 0
        self._has_attack = bool(self._is_hostile.any())
        self.copies = StateCopies(state, COPIED)
        self._rows: list[tuple[int | Ints | None, ...]] = []
        self._last_backlog: Backlog | None = None
        self._task_counts: tuple[Ints | None, ...] = ()
        self.add(from_ns, state, backlog)

    def add(self, t_ns: int, state: State, backlog: Backlog) -> None:
        """Take a sample. This runs up to 2,000 times a run, so it only copies."""
        self.copies.add(state)
        if backlog is not self._last_backlog:  # the run reuses its backlog until an event or an action changes the tasks
            starting = _starting(state) if len(state.pools) else None
            attack = _attack_traffic(state, self._is_hostile) if self._has_attack else (None, None, None)
            self._last_backlog, self._task_counts = backlog, (starting, *attack)
        self._rows.append((t_ns, backlog.length, backlog.threads, *self._task_counts))

    def take(self, state: State) -> Samples:
        """The samples so far, of which the last also begins the next batch."""
        t_ns, queued, queued_for_thread, starting, attempts, retries, threads = zip(*self._rows, strict=True)
        self._rows = self._rows[-1:]
        stacked, nodes, links = self.copies.take(state, keep_last=True), len(state.nodes), len(state.links)
        return Samples(
            t_ns=np.array(t_ns, np.int64),
            state=stacked,
            queued=np.array(queued, np.int64),
            queued_for_thread=np.array(queued_for_thread, np.int64),
            starting=_table(starting, nodes),
            attack_open=_table(attempts, links),
            attack_retries_open=_table(retries, links),
            attack_threads=_table(threads, nodes),
        )


def _table(rows: Sequence[Ints | None], width: int) -> Ints:
    """[row, column], with zeros for None."""
    table = np.zeros((len(rows), width), np.int64)
    for index, row in enumerate(rows):
        if row is not None:
            table[index] = row
    return table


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
