"""Grows the kernel's arrays when `loop.run` reports that one is full."""

import numpy as np

from simulator.parts.jit.tables import R, Table, concatenated, new_table
from simulator.systems.architecture.kernel.feature_records import PathEntry, Timeout
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.kernel.records import Event, Task


def with_more_tasks(state: State) -> State:
    """The state with twice as many task rows, and a heap and a call log to match."""
    size, cells = len(state.tasks), state.cells[0]
    tasks = concatenated(state.tasks, free_rows(Task, size, size))
    tasks[-1].next = cells.free_row
    cells.free_row = size
    cells.free_rows += size
    if cells.logs_calls:
        state = _with_longer_log(state, size)
    return with_larger_heap(state._replace(tasks=tasks))


def _with_longer_log(state: State, calls: int) -> State:
    return state._replace(
        call_checksums=np.pad(state.call_checksums, (0, calls)),
        call_log=np.pad(state.call_log, ((0, calls), (0, 0))),
        log_extract=np.pad(state.log_extract, ((0, 0), (0, calls))),
        latency_keys=np.pad(state.latency_keys, (0, 2 * calls)),
        request_latencies=np.pad(state.request_latencies, (0, calls)),
    )


def with_larger_heap(state: State) -> State:
    """The state with room for twice as many events."""
    return state._replace(heap=concatenated(state.heap, new_table(Event, len(state.heap))))


def with_more_timeouts(state: State) -> State:
    """The state with room for twice as many timeouts."""
    return state._replace(timeouts=concatenated(state.timeouts, new_table(Timeout, len(state.timeouts))))


def with_more_path_entries(state: State) -> State:
    """The state with room for twice as many entries of critical paths."""
    size, cells = len(state.path_entries), state.cells[0]
    entries = concatenated(state.path_entries, free_rows(PathEntry, size, size))
    entries[-1].next = cells.free_entry
    cells.free_entry = size
    cells.free_entries += size
    return state._replace(path_entries=entries)


def free_rows(record: type[R], first_row: int, count: int) -> Table[R]:
    """Free rows, numbered from `first_row`. Each links to the next, and the last to none."""
    rows = new_table(record, count)
    rows["next"] = np.arange(first_row + 1, first_row + count + 1)
    rows["next"][-1] = -1
    return rows
