"""Grows the kernel's arrays when `loop.run` reports that one is full."""

import numpy as np

from simulator.parts.jit.tables import R, Table, new_table
from simulator.systems.architecture.kernel.feature_records import PathEntry, Timeout
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.kernel.records import Event, Task
from simulator.systems.architecture.translation.call_log import with_longer_log


def with_more_tasks(state: State) -> State:
    """The state with twice as many task rows, and a heap and a call log to match."""
    size, cells = len(state.tasks), state.cells[0]
    tasks = _doubled(state.tasks, Task)
    _link_free_rows(tasks, size, cells.free_row)
    cells.free_row = size
    cells.free_rows += size
    if cells.logs_calls:
        state = with_longer_log(state, size)
    return with_larger_heap(state._replace(tasks=tasks))


def with_larger_heap(state: State) -> State:
    """The state with room for twice as many events."""
    return state._replace(heap=_doubled(state.heap, Event))


def with_more_timeouts(state: State) -> State:
    """The state with room for twice as many timeouts."""
    return state._replace(timeouts=_doubled(state.timeouts, Timeout))


def with_more_path_entries(state: State) -> State:
    """The state with room for twice as many entries of critical paths."""
    size, cells = len(state.path_entries), state.cells[0]
    entries = _doubled(state.path_entries, PathEntry)
    _link_free_rows(entries, size, cells.free_entry)
    cells.free_entry = size
    cells.free_entries += size
    return state._replace(path_entries=entries)


def free_rows(record: type[R], count: int) -> Table[R]:
    """A table whose rows are all in its free list, in order."""
    rows = new_table(record, count)
    _link_free_rows(rows, 0, -1)
    return rows


def _link_free_rows(table: Table[R], first: int, following: int) -> None:
    """Link each row from `first` on to the next, and the last to `following`."""
    table["next"][first:] = np.arange(first + 1, len(table) + 1)
    table["next"][-1] = following


def _doubled(table: Table[R], record: type[R]) -> Table[R]:
    """A copy with twice as many rows. NumPy would copy the records field by field, and touch the new ones."""
    doubled = new_table(record, 2 * len(table))
    np.asarray(doubled[: len(table)]).view(np.uint8)[:] = np.asarray(table).view(np.uint8)
    return doubled
