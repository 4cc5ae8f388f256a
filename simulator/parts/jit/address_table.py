"""The table through which compiled code finds the arrays of a State, and functions such as a strategy's."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit.tables import Ints


def addresses(state: NamedTuple, functions: tuple[int, ...]) -> Ints:
    """The address table: the address and shape of each array, then the addresses of the functions, grouped by owner."""
    return np.array([*(entry for array in state for entry in _describe(array)), *functions], np.int64)


def update_addresses(table: Ints, before: NamedTuple, state: NamedTuple) -> Ints:
    """The address table of `state`, from that of a State with which it shares most arrays. Asking NumPy for an address is slow."""
    table, place = table.copy(), 0
    for old, array in zip(before, state, strict=True):
        end = place + 1 + array.ndim
        if array is not old:
            table[place:end] = _describe(array)
        place = end
    return table


def taking_state(entry: Callable[..., int], state: NamedTuple, functions: tuple[int, ...]) -> Callable[..., int]:
    """Wrap an entry point whose first argument is the address of the table, so that it takes the State."""
    last_state, table = state, addresses(state, functions)
    address = table.ctypes.data

    def run(state: NamedTuple, *arguments: float) -> int:
        nonlocal last_state, table, address
        if last_state is not state:  # some arrays have grown
            last_state, table = state, addresses(state, functions)
            address = table.ctypes.data
        return entry(address, *arguments)

    return run


def _describe(array: NDArray[np.generic]) -> tuple[int, ...]:
    assert array.flags.c_contiguous, "compiled code expects C order"
    assert array.itemsize % 8 == 0, "every number has 64 bits, also in the browser, where NumPy's default integer has 32"
    return array.ctypes.data, *array.shape
