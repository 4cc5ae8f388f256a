"""Arithmetic, comparisons and built-in functions, with Numba's rules for the types of their results."""

import ast
import math
from collections.abc import Callable
from functools import partial, reduce

import numpy as np

from simulator.parts.jit import arrays, random_numbers
from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm import support
from simulator.parts.jit.wasm.values import (
    BOOL,
    FLOAT,
    INT,
    NOTHING,
    UINT,
    Array,
    Body,
    Type,
    UnsupportedError,
    Value,
    cast,
    common,
    constant,
    known_truth,
)

_OPCODES: dict[type[ast.AST], dict[Type, int]] = {
    ast.Add: {INT: 0x7C, UINT: 0x7C, FLOAT: 0xA0},
    ast.Sub: {INT: 0x7D, UINT: 0x7D, FLOAT: 0xA1},
    ast.Mult: {INT: 0x7E, UINT: 0x7E, FLOAT: 0xA2},
    ast.Div: {FLOAT: 0xA3},
    ast.BitAnd: {INT: 0x83, UINT: 0x83, BOOL: 0x71},
    ast.BitOr: {INT: 0x84, UINT: 0x84, BOOL: 0x72},
    ast.BitXor: {INT: 0x85, UINT: 0x85, BOOL: 0x73},
    ast.LShift: {INT: 0x86, UINT: 0x86},
    ast.RShift: {INT: 0x87, UINT: 0x88},
    ast.Eq: {INT: 0x51, UINT: 0x51, FLOAT: 0x61},
    ast.NotEq: {INT: 0x52, UINT: 0x52, FLOAT: 0x62},
    ast.Lt: {INT: 0x53, UINT: 0x54, FLOAT: 0x63},
    ast.Gt: {INT: 0x55, UINT: 0x56, FLOAT: 0x64},
    ast.LtE: {INT: 0x57, UINT: 0x58, FLOAT: 0x65},
    ast.GtE: {INT: 0x59, UINT: 0x5A, FLOAT: 0x66},
}
_DIVISIONS: dict[tuple[type[ast.AST], Type], object] = {
    (ast.FloorDiv, INT): support.floor_divide,
    (ast.FloorDiv, FLOAT): support.float_floor_divide,
    (ast.Mod, INT): support.modulo,
    (ast.Mod, FLOAT): support.float_modulo,
}
_EXPONENTS = {op.i64(1 << exponent): exponent for exponent in range(63)}
"""By the code of a constant power of two."""


def binary(body: Body, operator: ast.operator | ast.cmpop, left: Value, right: Value) -> Value:
    """An arithmetic operation or a comparison."""
    opcodes, is_comparison = _OPCODES.get(type(operator), {}), isinstance(operator, ast.cmpop)
    if BOOL not in opcodes or left.type != right.type:
        left, right = (cast(value, INT) if value.type is BOOL else value for value in (left, right))
    operands = common(left.type, right.type)
    if isinstance(operator, ast.Div) or (is_comparison and {left.type, right.type} == {INT, UINT}):
        operands = FLOAT
    elif isinstance(operator, (ast.LShift, ast.RShift)):
        operands = left.type
    if operands in opcodes:
        code = cast(left, operands).code + cast(right, operands).code + bytes([opcodes[operands]])
        return Value(BOOL if is_comparison else operands, (code,))
    if operands is INT and isinstance(operator, ast.FloorDiv) and right.code in _EXPONENTS:
        return binary(body, ast.RShift(), cast(left, INT), constant(_EXPONENTS[right.code]))
    if division := _DIVISIONS.get((type(operator), operands)):
        return body.call(division, cast(left, operands), cast(right, operands))
    if isinstance(operator, ast.Pow) and (left.type, right.type) == (FLOAT, INT):
        return body.call(support.power, left, right)
    raise UnsupportedError(f"{type(operator).__name__} of {left.type} and {right.type}")


def unary(body: Body, operator: ast.unaryop, value: Value) -> Value:
    """The operators `not` and minus."""
    if isinstance(operator, ast.Not):
        truth = known_truth(value)
        return _instruction(BOOL, op.I32_EQZ, BOOL, body, value) if truth is None else constant(not truth)
    if not isinstance(operator, ast.USub):
        raise UnsupportedError(type(operator).__name__)
    if value.type is FLOAT:
        return _instruction(FLOAT, op.F64_NEG, FLOAT, body, value)
    return binary(body, ast.Sub(), cast(constant(0), value.type), value)


def _instruction(takes: Type, code: bytes, returns: Type, _body: Body, *arguments: Value) -> Value:
    return Value(returns, (b"".join(cast(argument, takes).code for argument in arguments) + code,))


def _length(_body: Body, value: Value) -> Value:
    if isinstance(value.type, Array) and value.type.ndim:
        return Value(INT, value.parts[1:2])
    if isinstance(value.type, tuple):
        return constant(len(value.type))
    raise UnsupportedError(f"the length of {value.type}")


def _extreme(function: object, body: Body, *values: Value) -> Value:
    if len(values) == 1:
        raise UnsupportedError("min or max of a sequence")
    return reduce(partial(body.call, function), values)


def _move(body: Body, array: Value, to: Value, start: Value, count: Value) -> Value:
    if not isinstance(array.type, Array) or array.type.ndim != 1:
        raise UnsupportedError(f"moving within {array.type}")
    body.call(support.require_ranges, to, start, count, _length(body, array))
    in_bytes = op.i64(array.type.dtype.itemsize) + op.I64_MUL
    for position in (to, start):
        body.emit(array.parts[0], cast(position, INT).code, in_bytes, op.I64_ADD, body.target.narrow)
    body.emit(cast(count, INT).code, in_bytes, body.target.narrow, op.MEMORY_COPY)
    return NOTHING


BUILT_IN: dict[object, Callable[..., Value]] = {
    len: _length,
    min: partial(_extreme, support.smaller),
    max: partial(_extreme, support.larger),
    abs: lambda body, value: value if value.type is UINT else body.call(support.absolute, value),
    bool: lambda _body, value: cast(value, BOOL),
    int: lambda _body, value: value if value.type is UINT else cast(value, INT),
    float: lambda _body, value: cast(value, FLOAT),
    np.int32: partial(_instruction, INT, op.I64_EXTEND32_S, INT),
    np.int64: lambda _body, value: cast(value, INT),
    np.uint64: lambda _body, value: cast(value, UINT),
    np.float64: lambda _body, value: cast(value, FLOAT),
    np.floor: lambda body, value: value if value.type in (INT, UINT) else _instruction(FLOAT, op.F64_FLOOR, FLOAT, body, value),
    math.floor: partial(_instruction, FLOAT, op.F64_FLOOR + op.I64_TRUNC_S, INT),
    math.sqrt: partial(_instruction, FLOAT, op.F64_SQRT, FLOAT),
    math.ldexp: lambda body, *values: body.call(support.ldexp, *values),
    random_numbers.int_from_float: partial(_instruction, FLOAT, op.I64_REINTERPRET, INT),
    random_numbers.float_from_int: partial(_instruction, INT, op.F64_REINTERPRET, FLOAT),
    arrays.move: _move,
    support.quotient: partial(_instruction, INT, op.I64_DIV_S, INT),
}
"""By function: what compiles a call of it, from the Body and the arguments."""
