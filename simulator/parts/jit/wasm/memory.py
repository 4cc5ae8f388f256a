"""Access to arrays, records and the State. Indexing gives a reference, which `load` and `store` then use."""

import ast
from collections.abc import Sequence
from typing import NamedTuple

from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm import support
from simulator.parts.jit.wasm.operators import binary
from simulator.parts.jit.wasm.values import (
    FLOAT,
    INT,
    UINT,
    Array,
    Body,
    StateType,
    Type,
    UnsupportedError,
    Value,
    cast,
    constant,
    kinds,
    packed,
)

WORD = 8
_SCALARS = {"<i8": INT, "<u8": UINT, "<f8": FLOAT}


class Slice(NamedTuple):
    """The bounds of a slice."""

    start: Value
    stop: Value


def state_type(state: NamedTuple) -> StateType:
    """The type of a State, with the offsets of address_table.py."""
    arrays, size = {}, 0
    for name, array in state._asdict().items():
        arrays[name] = Array(array.dtype, array.ndim), size
        size += 1 + array.ndim
    return StateType(arrays, size)


def words(body: Body, address: bytes, first: int, of: Type) -> Value:
    """The value that Python has put at one of its addresses, in the 64-bit words from number `first` on.

    They are read where the value is used, so they must not change until then.
    """
    if isinstance(of, tuple):
        return packed([words(body, address, first + len(kinds(of[:position])), item) for position, item in enumerate(of)])
    start = address + body.target.relocate + body.target.narrow
    parts = [start + op.LOAD[kind] + op.unsigned(WORD * number) for number, kind in enumerate(kinds(of), first)]
    if isinstance(of, Array):
        parts[0] += body.target.relocate
    return Value(of, tuple(parts))


def copy_to_globals(body: Body, table: bytes, state: StateType) -> None:
    """Set the global variables to the entries of an address table."""
    for array, first in state.arrays.values():
        for number, part in enumerate(words(body, table, first, array).parts, first):
            body.emit(part, op.GLOBAL_SET, op.unsigned(number))


def attribute(body: Body, owner: Value, name: str) -> Value:
    """An array of the State, the shape of an array, or a reference to a record's field."""
    match owner.type:
        case StateType(arrays, in_globals=True) if name in arrays:
            array, first = arrays[name]
            return Value(array, tuple(op.GLOBAL_GET + op.unsigned(first + number) for number in range(1 + array.ndim)))
        case StateType(arrays) if name in arrays:
            return words(body, owner.code, arrays[name][1], arrays[name][0])
        case Array(dtype, 0) if dtype.fields and name in dtype.fields:
            field = dtype.fields[name]
            return Value(Array(field[0], 0), owner.parts, owner.offset + field[1])
        case Array(_, ndim) if name == "shape":
            return Value((INT,) * ndim, owner.parts[1:])
    raise UnsupportedError(f"the attribute {name}")


def subscript(body: Body, array: Value, indexes: Sequence[Value | Slice]) -> Value:
    """A part of an array, or a reference to one element."""
    if not isinstance(array.type, Array) or len(indexes) > array.type.ndim:
        raise UnsupportedError(f"{len(indexes)} indexes into {array.type}")
    address, *shape = (Value(INT, (part,)) for part in array.parts)
    sliced: list[Value] = []
    for index in indexes:
        length = shape.pop(0)
        stride = Value(INT, (op.i64(array.type.dtype.itemsize) + b"".join(size.code + op.I64_MUL for size in shape),))
        if sliced:  # with more than one row, the result would not be contiguous
            body.call(support.require, binary(body, ast.LtE(), sliced[-1], constant(1)))
        if isinstance(index, Slice):
            start, stop = (body.call(support.bound, cast(end, INT), length) for end in index)
            address = body.evaluate(INT, address.code, start.code, stride.code, op.I64_MUL, op.I64_ADD)
            sliced.append(body.call(support.larger, binary(body, ast.Sub(), stop, start), constant(0)))
        elif index != constant(0) or not array.type.dtype.names:  # `s.cells[0]` is everywhere, and strategies get no records
            position = check_index(body, index, length)
            address = body.evaluate(INT, address.code, position.code, stride.code, op.I64_MUL, op.I64_ADD)
    return Value(Array(array.type.dtype, len(sliced) + len(shape)), tuple(part.code for part in (address, *sliced, *shape)))


def check_index(body: Body, index: Value, length: Value) -> Value:
    """The index counted from the start. One that is out of range traps, because Python's own objects are in the same memory."""
    if index.type is FLOAT:
        raise UnsupportedError("a float as an index")
    position = body.evaluate(INT, cast(index, INT).code)
    if index.type is INT:
        all_ones_if_negative = position.code + op.i64(63) + op.I64_SHR_S
        body.assign(position, position.code, length.code, all_ones_if_negative, op.I64_AND, op.I64_ADD)
    body.trap_if(position.code, length.code, op.I64_GE_U)
    return position


def load(body: Body, value: Value) -> Value:
    """The number that a reference points to. Any other value is returned as it is."""
    if isinstance(value.type, Array) and not value.type.ndim and not value.type.dtype.names:
        scalar = _scalar(value.type)
        return body.evaluate(scalar, value.code, body.target.narrow, op.LOAD[kinds(scalar)[0]], op.unsigned(value.offset))
    return value


def store(body: Body, reference: Value, value: Value) -> None:
    """Write a number, or copy a record."""
    if not isinstance(reference.type, Array) or reference.type.ndim:
        raise UnsupportedError(f"assigning to {reference.type}")
    body.emit(reference.code, body.target.narrow)
    if reference.type.dtype.names:
        size = op.i64(reference.type.dtype.itemsize) + body.target.narrow
        body.emit(cast(value, reference.type).code, body.target.narrow, size, op.MEMORY_COPY)
    else:
        scalar = _scalar(reference.type)
        body.emit(cast(value, scalar).code, op.STORE[kinds(scalar)[0]], op.unsigned(reference.offset))


def _scalar(reference: Array) -> Type:
    if reference.dtype.str not in _SCALARS:
        raise UnsupportedError(f"numbers of type {reference.dtype}")
    return _SCALARS[reference.dtype.str]
