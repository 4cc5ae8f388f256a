"""Tracks when each slot of a server will finish its assigned work. New work goes to the slot that finishes first. Compiled by Numba."""

from typing import Protocol

import numpy as np

from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import plain
from simulator.parts.load import laws

LONGEST = int(laws.LONGEST)


class Slot(Protocol):
    """A slot, which is busy `until` this time in ns."""

    until: int


class Slots(Protocol):
    """The array of all servers' slots."""

    def __getitem__(self, index: np.uint64, /) -> Slot: ...


class Server(Protocol):
    """A server, which owns `slots` consecutive slots starting at index `first`."""

    first: int
    slots: int


@plain
def add_work(slots: Slots, node: Server, base: int, work: int) -> float:
    """Add `work` to the slot that finishes first, starting no earlier than `base`. Return the time at which the next slot is free."""
    chosen, least, second = node.first, NEVER, NEVER
    for i in range(node.first, node.first + node.slots):
        until = slots[np.uint64(i)].until
        if until < least:
            chosen, least, second = i, until, least
        else:
            second = min(second, until)
    until = min(max(base, least) + work, LONGEST)
    slots[np.uint64(chosen)].until = until
    return float(max(base, min(second, until)))


@plain
def remove_work(slots: Slots, node: Server, base: int, work: int) -> float:
    """Remove `work` from the slot that finishes last. Return the time at which the first slot is free."""
    chosen, latest, earliest = node.first, -1, NEVER
    for i in range(node.first, node.first + node.slots):
        until = slots[np.uint64(i)].until
        if until > latest:
            chosen, latest = i, until
    slots[np.uint64(chosen)].until = max(base, latest - work)
    for i in range(node.first, node.first + node.slots):
        earliest = min(earliest, slots[np.uint64(i)].until)
    return float(max(base, earliest))
