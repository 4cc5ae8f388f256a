"""The parts of WebAssembly's binary format that kernels need: https://webassembly.github.io/spec/core/binary/."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from struct import pack
from typing import NamedTuple

I32, I64, F64 = 0x7F, 0x7E, 0x7C
UNREACHABLE, BLOCK, LOOP, IF, ELSE, END = b"\x00", b"\x02\x40", b"\x03\x40", b"\x04\x40", b"\x05", b"\x0b"
BR, BR_IF, RETURN, CALL, CALL_INDIRECT = b"\x0c", b"\x0d", b"\x0f", b"\x10", b"\x11"
SELECT, LOCAL_GET, LOCAL_SET = b"\x1b", b"\x20", b"\x21"
GLOBAL_GET, GLOBAL_SET = b"\x23", b"\x24"
I32_EQZ, I64_NE, F64_NE = b"\x45", b"\x52", b"\x62"
I64_ADD, I64_SUB, I64_MUL, I64_DIV_S = b"\x7c", b"\x7d", b"\x7e", b"\x7f"
I64_AND, I64_SHR_S, I64_GE_U = b"\x83", b"\x87", b"\x5a"
F64_NEG, F64_FLOOR, F64_SQRT = b"\x9a", b"\x9c", b"\x9f"
I32_WRAP, I64_EXTEND_U, I64_EXTEND32_S, I64_TRUNC_S, I64_TRUNC_U = b"\xa7", b"\xad", b"\xc4", b"\xfc\x06", b"\xfc\x07"
F64_CONVERT_I32, F64_CONVERT_S, F64_CONVERT_U = b"\xb8", b"\xb9", b"\xba"
I64_REINTERPRET, F64_REINTERPRET, MEMORY_COPY = b"\xbd", b"\xbf", b"\xfc\x0a\x00\x00"
LOAD = {I64: b"\x29\x03", F64: b"\x2b\x03"}
STORE = {I64: b"\x37\x03", F64: b"\x39\x03"}
"""With an alignment of 8 bytes. The offset follows."""


class Function(NamedTuple):
    """A function of a module. The first three fields have one byte for each value's type."""

    parameters: bytes
    results: bytes
    locals: bytes
    code: bytes


@cache
def unsigned(number: int) -> bytes:
    """Unsigned LEB128."""
    return bytes([number]) if number < 0x80 else bytes([number & 0x7F | 0x80]) + unsigned(number >> 7)


def read_unsigned(encoded: bytes) -> int:
    """The inverse of `unsigned`."""
    return encoded[0] if len(encoded) == 1 else encoded[0] & 0x7F | read_unsigned(encoded[1:]) << 7


def signed(number: int) -> bytes:
    """Signed LEB128."""
    return bytes([number & 0x7F]) if -0x40 <= number < 0x40 else bytes([number & 0x7F | 0x80]) + signed(number >> 7)


def i32(number: int) -> bytes:
    """The instruction i32.const."""
    return b"\x41" + signed(number)


def i64(number: int) -> bytes:
    """The instruction i64.const, for a signed or unsigned number."""
    return b"\x42" + signed(number - (1 << 64) if number >= 1 << 63 else number)


def f64(number: float) -> bytes:
    """The instruction f64.const."""
    return b"\x44" + pack("<d", number)


class Target(NamedTuple):
    """How a host's memory is addressed."""

    limits: bytes  # of the imported memory
    relocate: bytes  # converts an address of the process to one in the memory
    narrow: bytes  # converts such an address, or a size, to the width of the memory's instructions


ORIGIN = 4096
"""The address at which the memory begins under wasmtime, which does not accept 0. No process has data below it."""
PAGE_BYTES = 1 << 16
PAGES = (1 << 57) // PAGE_BYTES
"""Its size there: the largest address space of x86-64 and ARM64."""
PYODIDE = Target(b"\x00\x00", b"", I32_WRAP)
WASMTIME = Target(b"\x05" + unsigned(PAGES) + unsigned(PAGES), i64(-ORIGIN) + I64_ADD, b"")


def module(
    target: Target, indirect: Sequence[tuple[bytes, bytes]], global_count: int, functions: Sequence[Function], exports: Mapping[str, int]
) -> bytes:
    """A module that imports `env.memory` and `env.table`. indirect: the parameters and results of its first types, for indirect calls."""
    signatures = [*indirect, *((function.parameters, function.results) for function in functions)]
    types = [b"\x60" + _sized(parameters) + _sized(results) for parameters, results in signatures]
    memory = _sized(b"env") + _sized(b"memory") + b"\x02" + target.limits
    table = _sized(b"env") + _sized(b"table") + b"\x01\x70\x00\x00"
    indexes = [unsigned(index) for index in range(len(indirect), len(types))]
    variables = [bytes([I64]) + b"\x01" + i64(0) + END] * global_count
    names = [_sized(name.encode()) + b"\x00" + unsigned(index) for name, index in exports.items()]
    bodies = [_sized(_vector(bytes([1, kind]) for kind in function.locals) + function.code + END) for function in functions]
    sections = {1: types, 2: [memory, table], 3: indexes, 6: variables, 7: names, 10: bodies}
    return b"\0asm\x01\0\0\0" + b"".join(bytes([number]) + _sized(_vector(items)) for number, items in sections.items())


def _sized(content: bytes) -> bytes:
    return unsigned(len(content)) + content


def _vector(items: Iterable[bytes]) -> bytes:
    listed = list(items)
    return unsigned(len(listed)) + b"".join(listed)
