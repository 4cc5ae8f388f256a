"""The change log: the servers whose load, weight or availability has changed since a strategy last looked.

With it a strategy updates an index instead of scanning all servers. The log is in `shared`. A caller of `pick` need not keep it: all
candidates then count as changed, as they do at first and when the log overflows. Noting a server that has not changed is harmless.
"""

from simulator.parts.balancing.signatures import Cells, Integers
from simulator.parts.balancing.strategies import SHARED_CELLS

IS_KEPT, END, FIRST_ENTRY = range(72, 75)
"""Cells of `shared`. IS_KEPT: 1 if the caller of `pick` notes every change. END: the cell after the last entry; 0 if all have changed."""


def note_change(shared: Cells, server: int) -> None:
    """Append a server to the log."""
    end = int(shared[END])
    if end == 0 or (end > FIRST_ENTRY and shared[end - 1] == server):
        return
    if end == SHARED_CELLS:
        shared[END] = 0.0
        return
    shared[end] = server
    shared[END] = end + 1


def note_all_changed(shared: Cells) -> None:
    """Give up the log until the next `clear_changes`."""
    shared[END] = 0.0


def have_all_changed(shared: Cells) -> bool:
    """Whether any server may have changed, also one that is no candidate and therefore not among the changes."""
    return shared[END] == 0.0


def count_changes(shared: Cells, count: int) -> int:
    """The number of changes, if there are `count` candidates."""
    return count if have_all_changed(shared) else int(shared[END]) - FIRST_ENTRY


def get_change(shared: Cells, servers: Integers, i: int) -> int:
    """The server of change number i. It can appear twice, and may be a candidate no longer."""
    return servers[i] if have_all_changed(shared) else int(shared[FIRST_ENTRY + i])


def clear_changes(shared: Cells) -> None:
    """The strategy has seen all changes."""
    shared[END] = FIRST_ENTRY * shared[IS_KEPT]
