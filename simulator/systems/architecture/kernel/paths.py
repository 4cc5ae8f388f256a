"""The critical path of each task so far: what it, and the calls and branches that it waited for, spent time on.

A path is a linked list of rows of `path_entries`, so a caller takes over the path of its call in constant time, however many components
the diagram has. A column of `critical_path` may occur in several entries, until the list is long enough for merging them to pay.
"""

from simulator.parts.jit.inner import inline, plain
from simulator.systems.architecture.kernel.enums import TIME_USES, TimeUse
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@inline
def clear_path(s: View, c: Cells, task: Task) -> None:
    """Return the entries of a task's path to the free list."""
    if task.path_length > 0:
        s.path_entries[task.path_last].next = c.free_entry
        c.free_entry = task.path_first
        c.free_entries += task.path_length
        task.path_length = 0


@inline
def add_time(s: View, c: Cells, task: Task, component: int, use: TimeUse, ns: int) -> None:
    """Add time spent at a component to a task's path."""
    if ns != 0:
        at = _take_entry(s, c, component * TIME_USES + use, ns)
        _prepend(s, task, at, at, 1)
        _limit_length(s, c, task)


@inline
def take_over_path(s: View, c: Cells, task: Task, awaited: Task) -> None:
    """Move the path of an awaited task to the task that waited for it."""
    if awaited.path_length > 0:
        _prepend(s, task, awaited.path_first, awaited.path_last, awaited.path_length)
        awaited.path_length = 0
        _limit_length(s, c, task)


@inline
def add_to_totals(s: View, task: Task) -> int:
    """Add a task's path to `critical_path`, and return its total time."""
    at, total = task.path_first, 0
    for _entry in range(task.path_length):
        entry = s.path_entries[at]
        s.critical_path[entry.column] += entry.ns
        total += entry.ns
        at = entry.next
    return total


@plain
def sum_time(s: View, task: Task, component: int, use: TimeUse) -> int:
    """The time on a task's path for one use at a component."""
    at, total = task.path_first, 0
    for _entry in range(task.path_length):
        entry = s.path_entries[at]
        if entry.column == component * TIME_USES + use:
            total += entry.ns
        at = entry.next
    return total


@inline
def _take_entry(s: View, c: Cells, column: int, ns: int) -> int:
    at = c.free_entry
    entry = s.path_entries[at]
    c.free_entry = entry.next
    c.free_entries -= 1
    entry.column, entry.ns = column, ns
    return at


@inline
def _prepend(s: View, task: Task, first: int, last: int, length: int) -> None:
    s.path_entries[last].next = task.path_first
    if task.path_length == 0:
        task.path_last = last
    task.path_first = first
    task.path_length += length


@inline
def _limit_length(s: View, c: Cells, task: Task) -> None:
    """Loops, retries and time slices would otherwise add entries without end."""
    if task.path_length > 2 * len(s.path_sums):
        _merge_entries(s, c, task)


@plain
def _merge_entries(s: View, c: Cells, task: Task) -> None:
    """Replace a task's path by an equal one with at most one entry for each column."""
    at = task.path_first
    for _entry in range(task.path_length):
        entry = s.path_entries[at]
        s.path_sums[entry.column] += entry.ns
        at = entry.next
    clear_path(s, c, task)
    for column in range(len(s.path_sums)):
        if s.path_sums[column] != 0:
            at = _take_entry(s, c, column, s.path_sums[column])
            _prepend(s, task, at, at, 1)
            s.path_sums[column] = 0
