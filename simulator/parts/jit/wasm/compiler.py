"""Compiles functions, and all that they call, into one WebAssembly module."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from types import FunctionType
from typing import NamedTuple

import numpy as np

from simulator.parts.jit.inner import JITABLE, python_function
from simulator.parts.jit.interface import EntryPoint, Method, Parameter
from simulator.parts.jit.lean import Rules, fold_rules
from simulator.parts.jit.marks import Dispatcher
from simulator.parts.jit.random_numbers import COMPILED_VERSIONS
from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm import memory
from simulator.parts.jit.wasm.expressions import Expressions
from simulator.parts.jit.wasm.inlining import Template, hoist_globals
from simulator.parts.jit.wasm.sources import Sources
from simulator.parts.jit.wasm.statements import RESULT, Statements, WidenedError
from simulator.parts.jit.wasm.values import FLOAT, INT, Array, Body, Type, UnsupportedError, Value, cast, kinds, packed, unpacked

MAX_INLINED_BYTES = 2500
MAX_FORCED_BYTES = 200_000
"""The limit for functions that are marked for inlining. Compilation time grows faster than the size of a function."""


@dataclass
class _Callee:
    """A compiled function. It is added to the module when the first call of it is not inlined."""

    function: op.Function
    returns: Type
    number: int | None = None
    template: Template | None = None


class Compiler:
    """A module for States like `state`. methods: what its code may call as `s.name(...)`. rules: see lean.py."""

    def __init__(self, target: op.Target, state: NamedTuple, methods: Mapping[str, Method], rules: Rules = ()) -> None:
        self._target, self._methods, self._rules = target, methods, rules
        self._state = memory.state_type(state)
        self._global_state = replace(self._state, in_globals=True)
        self._sources = Sources()
        self._is_strategy = False  # a strategy uses few of its many arguments, and inlining drops the others
        self._functions: list[op.Function] = []
        self._compiled: dict[tuple[FunctionType, tuple[Type, ...]], _Callee] = {}
        self._exports: dict[str, int] = {}

    def add_method(self, name: str, function: FunctionType) -> None:
        """Export an implementation of a method, which the host puts into the table of a kernel's module."""
        self._is_strategy = True
        parameters, returns = self._describe_method(name)
        body = Body(self._target, self._call)
        result = body.call(function, *unpacked(body.variable(parameters)))
        if returns:
            body.emit(cast(result, returns).code)
        self._exports[name] = self._add(body.finish(len(parameters), kinds(returns)))

    def add_entry_point(self, name: str, entry_point: EntryPoint) -> None:
        """Export an entry point. It takes the address of its arguments, because JavaScript's numbers do not hold 64 bits."""
        body = Body(self._target, self._call)
        address = cast(body.variable(FLOAT), INT)
        parameters = (self._global_state, *map(_convert_parameter, entry_point.parameters))
        arguments = unpacked(body.evaluate(parameters, memory.words(body, address.code, 0, parameters).code))
        memory.copy_to_globals(body, arguments[0].code, self._state)
        callee = self._specialize(python_function(entry_point.function), parameters)
        number = self._add(hoist_globals(callee.function))
        status = body.evaluate(callee.returns, packed(arguments).code, op.CALL, op.unsigned(number))
        body.emit(cast(status, INT).code + op.I32_WRAP if entry_point.has_result else op.i32(0))
        self._exports[name] = self._add(body.finish(1, bytes([op.I32])))

    def binary(self) -> bytes:
        """The finished module."""
        signatures = [(kinds(parameters), kinds(returns)) for parameters, returns in map(self._describe_method, self._methods)]
        return op.module(self._target, signatures, self._state.size, self._functions, self._exports)

    def _describe_method(self, name: str) -> tuple[tuple[Type, ...], Type]:
        method = self._methods[name]
        return (self._state, *[INT] * method.takes), INT if method.has_result else ()

    def _add(self, function: op.Function) -> int:
        self._functions.append(function)
        return len(self._functions) - 1

    def _call(self, body: Body, called: object, arguments: Sequence[Value]) -> Value:
        function = called.py_func if isinstance(called, Dispatcher) else COMPILED_VERSIONS.get(called, called)
        if not isinstance(function, FunctionType) or function.__code__.co_argcount != len(arguments):
            raise UnsupportedError(f"calling {called!r} with {len(arguments)} arguments")
        callee = self._specialize(function, tuple(argument.type for argument in arguments))
        is_marked = called.forceinline if isinstance(called, Dispatcher) else JITABLE.get(function, False)
        is_forced = is_marked or self._is_strategy
        if len(callee.function.code) <= (MAX_FORCED_BYTES if is_forced else MAX_INLINED_BYTES):
            callee.template = callee.template or Template(callee.function)
            return callee.template.expand(body, packed(arguments), callee.returns)
        if callee.number is None:
            callee.number = self._add(callee.function)
        return body.evaluate(callee.returns, packed(arguments).code, op.CALL, op.unsigned(callee.number))

    def _specialize(self, function: FunctionType, parameters: tuple[Type, ...]) -> _Callee:
        types: dict[str, Type] = {}
        while (function, parameters) not in self._compiled:
            try:
                self._compiled[function, parameters] = self._compile(function, parameters, types)
            except WidenedError:
                continue
        return self._compiled[function, parameters]

    def _compile(self, function: FunctionType, parameters: tuple[Type, ...], types: dict[str, Type]) -> _Callee:
        definition = self._sources.find_definition(function, verify=not function.__module__.startswith("simulator."))
        if self._rules:
            fold_rules(definition, function.__globals__, self._rules)
        body = Body(self._target, self._call)
        is_kernel = _is_kernel(function)
        statements = Statements(body, Expressions(function, body, self._call_method, is_kernel), types, is_kernel)
        for name, argument in zip(function.__code__.co_varnames, unpacked(body.variable(parameters)), strict=False):
            statements.declare_parameter(name, argument)
        try:
            statements.block(definition.body)
        except UnsupportedError as error:
            error.add_note(f"in {function.__module__}.{function.__name__}, line {statements.line}")
            raise
        returns = types.get(RESULT, ())
        if kinds(returns):
            body.emit(op.UNREACHABLE)
        return _Callee(body.finish(len(kinds(parameters)), kinds(returns)), returns)

    def _call_method(self, body: Body, state: Value, name: str, arguments: Sequence[Value]) -> Value:
        integers = [cast(argument, INT) for argument in arguments]
        position, owner = list(self._methods).index(name), self._methods[name].owner
        table = state.code
        if owner is not None:
            table += integers[owner].code + op.i64(memory.WORD * len(self._methods)) + op.I64_MUL + op.I64_ADD
        number = memory.words(body, table, self._state.size + position, INT)
        call = op.CALL_INDIRECT + op.unsigned(position) + op.unsigned(0)
        _parameters, returns = self._describe_method(name)
        return body.evaluate(returns, state.code, packed(integers).code, number.code, op.I32_WRAP, call)


def _is_kernel(function: FunctionType) -> bool:
    """Whether the compiler may take the shortcuts that tests show to be right for the kernels, but not for a user's strategy.

    Numba gives each assignment a type, and this compiler each variable. A strategy could lose the low bits of an integer that shares a
    variable with a float, so there the types must match. See `Expressions` for the other shortcut.
    """
    return function.__module__.startswith("simulator.") and ".strategies." not in function.__module__


def _convert_parameter(parameter: Parameter) -> Type:
    if parameter.ndim:
        return Array(np.dtype(parameter.dtype), parameter.ndim)
    return FLOAT if parameter.dtype is np.float64 else INT
