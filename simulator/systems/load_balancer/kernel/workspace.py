"""Keeps the arrays of a State in one block of memory that consecutive replications reuse.

Thousands of replications differ only in seed and load, and allocating fifty arrays costs as much as simulating a thousand requests.
"""

from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit import address_table
from simulator.parts.load.histogram import bucket_of
from simulator.systems.load_balancer.layout import State

ALIGNMENT = 64


class Workspace:
    """A State that can be reset to its initial values. The histograms are handled separately because they are large and sparse."""

    def __init__(self, key: dict[str, object], state: State) -> None:
        self.key, self.free = key, False
        sparse = [name in ("histogram", "kind_latency") for name in state._fields]
        sizes = [0 if is_sparse else -(-array.nbytes // ALIGNMENT) * ALIGNMENT for array, is_sparse in zip(state, sparse, strict=True)]
        self._memory = np.zeros(sum(sizes), np.uint8)
        placed = []
        for array, end, size, is_sparse in zip(state, np.cumsum(sizes).tolist(), sizes, sparse, strict=True):
            if not is_sparse:
                placed.append(np.ndarray(array.shape, array.dtype, self._memory, end - size))
                placed[-1][...] = array
            else:
                placed.append(array)
        self.state = State(*placed)
        self._initial = self._memory.copy()
        self._addresses: tuple[tuple[int, ...], NDArray[np.int64]] | None = None

    def reset(self) -> State:
        """Restore and return the initial State."""
        cells = self.state.cells[0]
        if cells["latency_min"] <= cells["latency_max"]:  # at least one latency was recorded, possibly 0
            used = slice(bucket_of(int(cells["latency_min"])), bucket_of(int(cells["latency_max"])) + 1)
            self.state.histogram[used] = self.state.kind_latency[:, used] = 0
        self._memory[:] = self._initial
        return self.state

    def addresses(self, state: State, functions: tuple[int, ...]) -> NDArray[np.int64]:
        """address_table.addresses for a State that was made from its own. Those of its own arrays are cached, because they never move."""
        if self._addresses is None or self._addresses[0] != functions:
            self._addresses = functions, address_table.addresses(self.state, functions)
        table = self._addresses[1]
        return table if state is self.state else address_table.update_addresses(table, self.state, state)


_latest: list[Workspace] = []


def borrowed(key: dict[str, object], make: Callable[[], State]) -> State:
    """The State that make() returns, which must depend only on `key`. Reuses the latest such State if it has been released."""
    latest = _latest[0] if _latest else None
    if latest and latest.free and latest.key == key:
        latest.free, latest.key = False, key  # the next key usually holds the same objects, which compare faster
        return latest.reset()
    _latest[:] = [Workspace(key, make())]
    return _latest[0].state


def release(state: State) -> None:
    """Mark a borrowed State as reusable. The caller must not access it afterwards."""
    if _latest and _latest[0].state.cells is state.cells:
        _latest[0].free = True


def addresses(state: State, functions: tuple[int, ...]) -> NDArray[np.int64]:
    """address_table.addresses for any State."""
    if _latest and _latest[0].state.cells is state.cells:
        return _latest[0].addresses(state, functions)
    return address_table.addresses(state, functions)
