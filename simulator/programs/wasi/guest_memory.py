"""Bounds-checked access to a module's memory."""

import struct
from collections.abc import Callable

from simulator.programs.wasi.abi import CallError, Errno

MAX_VECTORS = 1024


class GuestMemory:
    """`view` returns the whole memory, which can grow between calls."""

    def __init__(self, view: Callable[[], memoryview]) -> None:
        self._view = view

    def span(self, at: int, size: int) -> memoryview:
        """A writable part, valid until the call returns."""
        part = self._view()[at : at + size]
        if len(part) != size:
            raise CallError(Errno.FAULT)
        return part

    def write(self, at: int, data: bytes) -> None:
        """Store `data`."""
        self.span(at, len(data))[:] = data

    def pack(self, at: int, layout: str, *values: int) -> None:
        """Store integers in a layout of `struct`."""
        self.write(at, struct.pack(f"<{layout}", *values))

    def vectors(self, at: int, count: int) -> list[memoryview]:
        """The buffers of an array of iovecs."""
        if count > MAX_VECTORS:
            raise CallError(Errno.INVAL)
        return [self.span(*vector) for vector in struct.iter_unpack("<II", self.span(at, 8 * count))]
