"""Copies of the kernel's counters at several moments, stacked so that one array operation evaluates all of them."""

from collections.abc import Sequence
from operator import attrgetter

import numpy as np
from numpy.typing import NDArray

from simulator.systems.architecture.kernel.layout import State


class StateCopies:
    """Copies of the named arrays, which include `cells` and never grow."""

    def __init__(self, state: State, names: Sequence[str]) -> None:
        self._names, self._arrays = names, attrgetter(*names)
        self._memory = [array.reshape(-1).view(np.uint8).data for array in self._arrays(state) if array.size]
        self._copy_bytes = sum(map(len, self._memory))
        self._buffer = _allocate(self._copy_bytes)
        self.size_bytes = 0  # of the copies, which are at the start of the buffer

    def add(self, state: State) -> None:
        """Copy the arrays as they are now."""
        self._arrays(state)  # an interpreted kernel writes its records back when their array is accessed
        if self.size_bytes == len(self._buffer):
            self._replace_buffer(2 * self.size_bytes, self.size_bytes)
        buffer, end = self._buffer, self.size_bytes
        for memory in self._memory:
            start, end = end, end + len(memory)
            buffer[start:end] = memory
        self.size_bytes = end

    def take(self, state: State, keep_last: bool = False) -> State:
        """Remove the copies, and return `state` with them stacked along a new first axis.

        `cells` has the shape [1, copy, 1], so that `cells[name][0]` broadcasts against the others.
        """
        offset, stacked = 0, {}
        for name, array in zip(self._names, self._arrays(state), strict=True):
            stacked[name] = self._stacked(array, offset)
            offset += array.nbytes
        stacked["cells"] = stacked["cells"][None]
        self._replace_buffer(len(self._buffer), self._copy_bytes if keep_last else 0)
        return State(**state._asdict() | stacked)

    def select(self, stacked: State, index: int) -> State:
        """A result of `take` with only one of its copies, in the usual shapes."""
        arrays = zip(self._names, self._arrays(stacked), strict=True)
        return stacked._replace(**{name: array[0, index] if name == "cells" else array[index] for name, array in arrays})

    def _replace_buffer(self, capacity_bytes: int, kept_bytes: int) -> None:
        """Move the last copies into a new buffer. The results of `take` are views of the old one."""
        buffer = _allocate(capacity_bytes)
        buffer[:kept_bytes] = self._buffer[self.size_bytes - kept_bytes : self.size_bytes]
        self._buffer, self.size_bytes = buffer, kept_bytes

    def _stacked(self, array: NDArray[np.generic], offset: int) -> NDArray[np.generic]:
        shape = (self.size_bytes // self._copy_bytes, *array.shape)
        if not array.size:
            return np.zeros(shape, array.dtype)
        return np.ndarray(shape, array.dtype, self._buffer, offset, (self._copy_bytes, *array.strides))


def _allocate(size_bytes: int) -> memoryview:
    """Unlike a bytearray, it is not cleared."""
    return np.empty(size_bytes, np.uint8).data
