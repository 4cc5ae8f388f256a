"""The compiler's types and values, and the code of the function that is being compiled."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

import numpy as np

from simulator.parts.jit.wasm import encoding as op


class UnsupportedError(Exception):
    """A kernel uses something that this compiler cannot translate."""


class Scalar(Enum):
    """Types of numbers. Mixing two gives the one with the higher value."""

    BOOL, UINT, INT, FLOAT = range(4)


BOOL, UINT, INT, FLOAT = Scalar.BOOL, Scalar.UINT, Scalar.INT, Scalar.FLOAT


@dataclass(frozen=True)
class Array:
    """An array in C order, held as its address and its shape. Without dimensions it is a reference to a record or a number."""

    dtype: np.dtype[np.generic]
    ndim: int


@dataclass(frozen=True, eq=False)
class StateType:
    """A State, held as the address of its address table. arrays: the type of each, and its first entry. size: the entries of all.

    in_globals: the entry point has copied the entries to global variables. The host then knows that writing to an array does not change
    them, and need not repeat their loads and index checks.
    """

    arrays: dict[str, tuple[Array, int]]
    size: int
    in_globals: bool = False


Type = Scalar | Array | StateType | tuple["Type", ...]


class Value(NamedTuple):
    """A typed value. parts: for each of its `kinds`, code without side effects that pushes it onto the stack."""

    type: Type
    parts: tuple[bytes, ...]
    offset: int = 0  # of a reference to a field: its position in the record that `parts` points to

    @property
    def code(self) -> bytes:
        """Pushes all parts."""
        return b"".join(self.parts)


NOTHING = Value((), ())
_TRUTH = {op.i32(0): False, op.i64(0): False, op.i32(1): True, op.i64(1): True}
_CASTS = {
    BOOL: {UINT: op.I64_EXTEND_U, INT: op.I64_EXTEND_U, FLOAT: op.F64_CONVERT_I32},
    UINT: {BOOL: op.i64(0) + op.I64_NE, INT: b"", FLOAT: op.F64_CONVERT_U},
    INT: {BOOL: op.i64(0) + op.I64_NE, UINT: b"", FLOAT: op.F64_CONVERT_S},
    FLOAT: {BOOL: op.f64(0) + op.F64_NE, UINT: op.I64_TRUNC_U, INT: op.I64_TRUNC_S},
}


def kinds(of: Type) -> bytes:
    """The WebAssembly types that hold a value."""
    if isinstance(of, tuple):
        return b"".join(map(kinds, of))
    if isinstance(of, Array):
        return bytes([op.I64] * (1 + of.ndim))
    return bytes([op.I32 if of is BOOL else op.F64 if of is FLOAT else op.I64])


def constant(value: object) -> Value:
    """A number, a tuple of numbers, or None."""
    if isinstance(value, bool):
        return Value(BOOL, (op.i32(value),))
    if isinstance(value, (int, np.integer)):
        return Value(UINT if isinstance(value, np.uint64) or value >= 1 << 63 else INT, (op.i64(int(value)),))
    if isinstance(value, float):
        return Value(FLOAT, (op.f64(value),))
    if isinstance(value, tuple) or value is None:
        return packed([constant(item) for item in value or ()])
    raise UnsupportedError(f"the constant {value!r}")


def known_truth(value: Value) -> bool | None:
    """The truth of a constant flag, such as a rule of lean.py. None for other values."""
    return _TRUTH.get(value.code) if isinstance(value.type, Scalar) else None


def packed(items: Sequence[Value]) -> Value:
    """A tuple of values."""
    return Value(tuple(item.type for item in items), tuple(part for item in items for part in item.parts))


def unpacked(value: Value) -> list[Value]:
    """The items of a tuple."""
    if not isinstance(value.type, tuple):
        raise UnsupportedError(f"unpacking {value.type}")
    parts = iter(value.parts)
    return [Value(item, tuple(next(parts) for _kind in kinds(item))) for item in value.type]


def common(first: Type, second: Type) -> Type:
    """The type that holds values of both."""
    if isinstance(first, Scalar) and isinstance(second, Scalar):
        return Scalar(max(first.value, second.value))
    if isinstance(first, tuple) and isinstance(second, tuple) and len(first) == len(second):
        return tuple(map(common, first, second))
    if first != second:
        raise UnsupportedError(f"mixing {first} and {second}")
    return first


def cast(value: Value, to: Type) -> Value:
    """Convert a value."""
    if value.type == to:
        return value
    if isinstance(to, tuple):
        return packed([cast(item, item_type) for item, item_type in zip(unpacked(value), to, strict=True)])
    if not (isinstance(value.type, Scalar) and isinstance(to, Scalar)):
        raise UnsupportedError(f"converting {value.type} to {to}")
    return Value(to, (value.code + _CASTS[value.type][to],))


class Body:
    """The locals and the code of one function. compile_call(body, function, arguments) appends a call."""

    def __init__(self, target: op.Target, compile_call: Callable[["Body", object, Sequence[Value]], Value]) -> None:
        self.target, self._compile_call = target, compile_call
        self.locals, self.code = bytearray(), bytearray()  # the parameters are the first locals

    def variable(self, of: Type) -> Value:
        """New locals for a value."""
        first = len(self.locals)
        self.locals += kinds(of)
        return Value(of, tuple(op.LOCAL_GET + op.unsigned(index) for index in range(first, len(self.locals))))

    def emit(self, *code: bytes) -> None:
        """Append instructions."""
        self.code += b"".join(code)

    def assign(self, variable: Value, *code: bytes) -> Value:
        """Run `code` and store what it pushes in `variable`, which is returned."""
        self.emit(*code, *(op.LOCAL_SET + part.removeprefix(op.LOCAL_GET) for part in reversed(variable.parts)))
        return variable

    def evaluate(self, of: Type, *code: bytes) -> Value:
        """Run `code` at this point, so that later writes to memory or to variables do not change its result."""
        return self.assign(self.variable(of), *code)

    def call(self, function: object, *arguments: Value) -> Value:
        """Call a function that is written in Python."""
        return self._compile_call(self, function, arguments)

    def trap_if(self, *condition: bytes) -> None:
        """Stop the kernel if the code pushes true."""
        self.emit(*condition, op.IF, op.UNREACHABLE, op.END)

    def finish(self, parameters: int, results: bytes) -> op.Function:
        """The function whose parameters are the first so many locals."""
        return op.Function(bytes(self.locals[:parameters]), results, bytes(self.locals[parameters:]), bytes(self.code))

    def choose(self, condition: Value, then: Callable[[], Value], otherwise: Callable[[], Value]) -> Value:
        """A conditional expression. Only the code of the chosen side runs."""
        if (truth := known_truth(condition)) is not None:
            return then() if truth else otherwise()
        with self.aside() as first_code:
            first = then()
        with self.aside() as second_code:
            second = otherwise()
        if {first.type, second.type} == {INT, UINT}:
            raise UnsupportedError("a choice between a signed and an unsigned integer, which Numba rounds to a float")
        result = self.variable(common(first.type, second.type))
        if not first_code and not second_code and isinstance(result.type, Scalar):  # a mispredicted branch costs more than both sides
            return self.assign(result, cast(first, result.type).code, cast(second, result.type).code, cast(condition, BOOL).code, op.SELECT)
        self.assign(result, cast(condition, BOOL).code, op.IF, bytes(first_code), cast(first, result.type).code)
        self.assign(result, op.ELSE, bytes(second_code), cast(second, result.type).code)
        self.emit(op.END)
        return result

    @contextmanager
    def aside(self) -> Iterator[bytearray]:
        """Collect the code that is emitted meanwhile, instead of appending it."""
        outer, self.code = self.code, bytearray()
        yield self.code
        self.code = outer
