"""Divides a node's limits among its module's memories and tables, because Wasmtime applies a limit to each of them."""

from functools import cache
from typing import NamedTuple

import wasmtime

from simulator.programs.wasi.sections import MEMORY_SECTION, TABLE_SECTION, find_section

MAX_MEMORY_BYTES = 1 << 32
MAX_TABLE_ELEMENTS = 1_000_000
"""Of all tables together: 8 MB."""


class Allocations(NamedTuple):
    """How many memories and tables a module has. A garbage-collected heap counts as a memory."""

    memories: int
    tables: int

    def bytes_per_memory(self, memory_mb: int) -> int:
        """The limit of each memory."""
        return min(memory_mb * 2**20 // self.memories, MAX_MEMORY_BYTES)

    def elements_per_table(self) -> int:
        """The limit of each table."""
        return MAX_TABLE_ELEMENTS // max(1, self.tables)


def count_allocations(module: bytes) -> Allocations:
    """`module` must be valid, and import only functions."""
    memories, tables = find_section(module, MEMORY_SECTION).entries, find_section(module, TABLE_SECTION).entries
    return Allocations(memories + _has_heap(module), tables)


def _has_heap(module: bytes) -> bool:
    try:
        wasmtime.Module.validate(_engine_without_heap(), module)
    except wasmtime.WasmtimeError:
        return True
    return False


@cache
def _engine_without_heap() -> wasmtime.Engine:
    config = wasmtime.Config()
    config.parallel_compilation = config.macos_use_mach_ports = False  # see compiler.py
    config.gc_support = config.wasm_exceptions = False  # exceptions are on that heap too
    return wasmtime.Engine(config)
