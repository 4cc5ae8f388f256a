"""The table through which compiled code finds the arrays of a State, and functions such as a strategy's."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from simulator.parts.jit.tables import Ints


def addresses(state: NamedTuple, functions: tuple[int, ...]) -> Ints:
    """The address table: the address and shape of each array, then the addresses of the functions, grouped by owner."""
    entries: list[int] = []
    for array in state:
        assert array.flags.c_contiguous, "compiled code expects C order"
        assert array.itemsize % 8 == 0, "every number has 64 bits, also in the browser, where NumPy's default integer has 32"
        entries += (array.ctypes.data, *array.shape)
    return np.array([*entries, *functions], np.int64)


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
