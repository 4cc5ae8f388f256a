"""Compiles the entry points of a kernel, and all that they call, into one WebAssembly module."""

import ast
from collections.abc import Mapping, Sequence
from functools import cache
from inspect import getsource
from textwrap import dedent
from types import CodeType, FunctionType
from typing import NamedTuple

from simulator.parts.jit.random_numbers import COMPILED_VERSIONS
from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm import memory
from simulator.parts.jit.wasm.expressions import Expressions
from simulator.parts.jit.wasm.loading import Binary, layout_of
from simulator.parts.jit.wasm.statements import RESULT, Statements, WidenedError
from simulator.parts.jit.wasm.values import INT, Body, Callee, Type, UnsupportedError, Value, cast, kinds, packed, unpacked


class Compiler:
    """A module for States like `state`. Add the methods first, and then the entry points.

    owner: if the address table has several sets of methods, the position of the argument that selects one.
    """

    def __init__(self, state: NamedTuple, owner: int | None = None) -> None:
        self._state, self._layout, self._owner = memory.state_type(state), layout_of(state), owner
        self._functions: list[op.Function] = []
        self._compiled: dict[tuple[FunctionType, tuple[Type, ...]], Callee] = {}
        self._prototypes: dict[str, Callee] = {}  # one implementation of each method, for its type
        self._methods: dict[str, tuple[int, ...]] = {}
        self._exports: dict[str, int] = {}

    def add_methods(self, key: str, methods: Mapping[str, FunctionType]) -> None:
        """Add one set of the functions that the kernel calls as `s.name(...)`, such as a strategy's. They take the State and integers."""
        callees = {name: self._specialize(body, (self._state, *[INT] * (body.__code__.co_argcount - 1))) for name, body in methods.items()}
        for name, callee in callees.items():
            if kinds(callee.returns) != kinds(self._prototypes.setdefault(name, callee).returns):
                raise UnsupportedError(f"{key}: {name} returns {callee.returns}")
        self._methods[key] = tuple(callees[name].number for name in self._prototypes)

    def add_entry_point(self, name: str, function: object, *parameters: Type) -> None:
        """Export a function of the State and `parameters` that returns a status or nothing.

        The export takes the address of its arguments, because JavaScript's numbers do not hold 64 bits.
        """
        body = Body(self._specialize)
        body.locals.append(op.I32)
        arguments = memory.words(op.LOCAL_GET + op.unsigned(0) + op.I64_EXTEND_U, 0, (self._state, *parameters))
        status = body.call(function, *unpacked(arguments))
        body.emit(cast(status, INT).code + op.I32_WRAP if status.parts else op.i32(0))
        self._exports[name] = self._add(body, 1, bytes([op.I32]))

    def binary(self) -> Binary:
        """The finished module."""
        return Binary(op.module(self._functions, self._exports), self._layout, self._methods)

    def _add(self, body: Body, parameters: int, results: bytes) -> int:
        self._functions.append(op.Function(bytes(body.locals[:parameters]), results, bytes(body.locals[parameters:]), bytes(body.code)))
        return len(self._functions) - 1

    def _specialize(self, called: object, parameters: tuple[Type, ...]) -> Callee:
        function = COMPILED_VERSIONS.get(called) or getattr(called, "py_func", called)
        if not isinstance(function, FunctionType) or function.__code__.co_argcount != len(parameters):
            raise UnsupportedError(f"calling {called!r} with {len(parameters)} arguments")
        types: dict[str, Type] = {}
        while (function, parameters) not in self._compiled:
            try:
                self._compiled[function, parameters] = self._compile(function, parameters, types)
            except WidenedError:
                continue
        return self._compiled[function, parameters]

    def _compile(self, function: FunctionType, parameters: tuple[Type, ...], types: dict[str, Type]) -> Callee:
        body, code = Body(self._specialize), function.__code__
        statements = Statements(body, Expressions(function, body, self._call_method), types)
        for name, argument in zip(code.co_varnames, unpacked(body.variable(parameters)), strict=False):
            statements.assign(ast.Name(name), argument)
        try:
            statements.block(_statements(code))
        except UnsupportedError as error:
            error.add_note(f"in {function.__module__}.{function.__name__}, line {code.co_firstlineno + statements.line - 1}")
            raise
        returns = types.get(RESULT, ())
        if kinds(returns):
            body.emit(op.UNREACHABLE)
        return Callee(self._add(body, len(kinds(parameters)), kinds(returns)), returns)

    def _call_method(self, body: Body, state: Value, name: str, arguments: Sequence[Value]) -> Value:
        integers, prototype, table = [cast(argument, INT) for argument in arguments], self._prototypes[name], state.code
        if self._owner is not None:
            table += integers[self._owner].code + op.i64(memory.WORD * len(self._prototypes)) + op.I64_MUL + op.I64_ADD
        number = memory.words(table, self._state.size + list(self._prototypes).index(name), INT)
        call = op.CALL_INDIRECT + op.unsigned(prototype.number) + op.unsigned(0)
        return body.evaluate(prototype.returns, state.code, packed(integers).code, number.code, op.I32_WRAP, call)


@cache
def _statements(code: CodeType) -> list[ast.stmt]:
    definition = ast.parse(dedent(getsource(code))).body[0]
    assert isinstance(definition, ast.FunctionDef)
    return definition.body
