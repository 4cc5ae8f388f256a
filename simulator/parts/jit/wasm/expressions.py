"""Compiles expressions, in Python's order of evaluation."""

import ast
import builtins
from collections import ChainMap
from collections.abc import Callable, Sequence
from functools import partial, reduce
from types import FunctionType

from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm import memory, support
from simulator.parts.jit.wasm.operators import BUILT_IN, binary, unary
from simulator.parts.jit.wasm.values import (
    BOOL,
    INT,
    UINT,
    Body,
    StateType,
    UnsupportedError,
    Value,
    cast,
    constant,
    known_truth,
    packed,
    unpacked,
)

CallMethod = Callable[[Body, Value, str, Sequence[Value]], Value]
"""Compiles `s.name(*arguments)`."""
_END_OF_SLICE = (1 << 63) - 1


class Expressions:
    """The expressions of one function. variables: its local names that have been assigned so far.

    is_kernel: it is no strategy. An index that is a sum is then an offset into a table, and a negative one is out of range.
    """

    def __init__(self, function: FunctionType, body: Body, call_method: CallMethod, is_kernel: bool) -> None:
        cells = zip(function.__code__.co_freevars, function.__closure__ or (), strict=True)
        self._globals = ChainMap({name: cell.cell_contents for name, cell in cells}, function.__globals__, vars(builtins))
        self._locals, self._body, self._call_method = function.__code__.co_varnames, body, call_method
        self._is_kernel = is_kernel
        self.variables: dict[str, Value] = {}

    def value(self, node: ast.expr) -> Value:
        """Compile an expression."""
        if (known := self._global(node)) is not None:
            return constant(known)
        match node:
            case ast.Constant(literal):
                result = constant(literal)
            case ast.Name(name) if name in self.variables:
                result = self.variables[name]
            case ast.Attribute() | ast.Subscript():
                result = memory.load(self._body, self.reference(node))
            case ast.Tuple(items):
                result = packed([self.value(item) for item in items])
            case ast.Call(function, arguments, []):
                result = self._call(function, [self.value(argument) for argument in arguments])
            case _:
                result = self._operation(node)
        return result

    def condition(self, node: ast.expr) -> bytes:
        """Compile an expression, and return the code that pushes its truth value."""
        return cast(self.value(node), BOOL).code

    def jump_if(self, truth: bool, node: ast.expr, depth: int) -> bool | None:
        """Compile a condition that leaves the block at `depth` if it has this truth value.

        Returns the truth value if it is constant; the code then never jumps there. Each operand of `and` and `or` jumps by itself,
        because the host would not notice that a computed truth value is only tested again.
        """
        if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
            opposite = self.jump_if(not truth, node.operand, depth)
            return None if opposite is None else not opposite
        if isinstance(node, ast.BoolOp):
            return self._jump_by_operands(truth, node, depth)
        value = self.value(node)
        if known_truth(value) is None:
            self._body.emit(cast(value, BOOL).code, b"" if truth else op.I32_EQZ, op.BR_IF, op.unsigned(depth))
        return known_truth(value)

    def reference(self, node: ast.Attribute | ast.Subscript) -> Value:
        """Compile an attribute or a subscript without reading the number that it may name."""
        owner = self.value(node.value)
        if isinstance(node, ast.Attribute):
            return memory.attribute(self._body, owner, node.attr)
        if isinstance(owner.type, tuple):
            if isinstance(node.slice, ast.Constant) and isinstance(node.slice.value, int):
                return unpacked(owner)[node.slice.value]
            position = memory.check_index(self._body, self.value(node.slice), constant(len(owner.type)))
            return self._item(unpacked(owner), position)
        indexes = node.slice.elts if isinstance(node.slice, ast.Tuple) else [node.slice]
        return memory.subscript(self._body, owner, [self._index(index) for index in indexes])

    def _global(self, node: ast.expr) -> object:
        """The value of a global name or of its attribute; None for any other expression."""
        if isinstance(node, ast.Attribute):
            owner = self._global(node.value)
            return None if owner is None else getattr(owner, node.attr)
        return self._globals.get(node.id) if isinstance(node, ast.Name) and node.id not in self._locals else None

    def _operation(self, node: ast.expr) -> Value:
        match node:
            case ast.BinOp(left, operator, right):
                return binary(self._body, operator, self.value(left), self.value(right))
            case ast.UnaryOp(sign, operand):
                return unary(self._body, sign, self.value(operand))
            case ast.BoolOp(connective, operands):
                return self._short_circuit(isinstance(connective, ast.And), operands)
            case ast.Compare(left, operators, operands):
                return self._compare(self.value(left), operators, operands)
            case ast.IfExp(test, then, otherwise):
                return self._body.choose(self.value(test), partial(self.value, then), partial(self.value, otherwise))
        raise UnsupportedError(f"the expression {ast.unparse(node)}")

    def _index(self, node: ast.expr) -> Value | memory.Slice:
        if isinstance(node, ast.Slice) and node.step is None:
            return memory.Slice(self.value(node.lower or ast.Constant(0)), self.value(node.upper or ast.Constant(_END_OF_SLICE)))
        index = self.value(node)
        is_offset = self._is_kernel and isinstance(node, ast.BinOp) and isinstance(node.op, ast.Add) and index.type is INT
        return cast(index, UINT) if is_offset else index  # allowing for a negative index would double the cost of an access

    def _item(self, items: Sequence[Value], position: Value) -> Value:
        if len(items) == 1:
            return items[0]
        is_last = binary(self._body, ast.Eq(), position, constant(len(items) - 1))
        return self._body.choose(is_last, lambda: items[-1], partial(self._item, items[:-1], position))

    def _jump_by_operands(self, truth: bool, node: ast.BoolOp, depth: int) -> bool | None:
        decisive = isinstance(node.op, ast.Or)  # one operand with this truth value decides
        target = depth + 1 if decisive == truth else 0
        is_constant, result = True, not decisive
        self._body.emit(op.BLOCK)
        for operand in node.values:
            known = self.jump_if(decisive, operand, target)
            is_constant &= known is not None
            if known == decisive:
                result = decisive
                break
        if result == truth and not is_constant:
            self._body.emit(op.BR, op.unsigned(depth + 1))
        self._body.emit(op.END)
        return result if is_constant else None

    def _short_circuit(self, is_and: bool, operands: Sequence[ast.expr]) -> Value:
        first = self.value(operands[0])
        if len(operands) == 1:
            return first
        rest = partial(self._short_circuit, is_and, operands[1:])
        return self._body.choose(first, rest, lambda: first) if is_and else self._body.choose(first, lambda: first, rest)

    def _compare(self, left: Value, operators: Sequence[ast.cmpop], operands: Sequence[ast.expr]) -> Value:
        body, right = self._body, self.value(operands[0])
        if isinstance(operators[0], (ast.In, ast.NotIn)):
            found = reduce(partial(binary, body, ast.BitOr()), [binary(body, ast.Eq(), left, item) for item in unpacked(right)])
            result = found if isinstance(operators[0], ast.In) else unary(body, ast.Not(), found)
        else:
            result = binary(body, operators[0], left, right)
        if len(operators) == 1:
            return result
        return body.choose(result, partial(self._compare, right, operators[1:], operands[1:]), lambda: result)

    def _call(self, node: ast.expr, arguments: Sequence[Value]) -> Value:
        if (function := self._global(node)) is not None:
            return BUILT_IN[function](self._body, *arguments) if function in BUILT_IN else self._body.call(function, *arguments)
        if isinstance(node, ast.Attribute):
            owner = self.value(node.value)
            if isinstance(owner.type, StateType):
                return self._call_method(self._body, owner, node.attr, arguments)
            if node.attr == "sum":
                return self._body.call(support.total, owner, *arguments)
        raise UnsupportedError(f"calling {ast.unparse(node)}")
