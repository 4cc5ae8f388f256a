"""Compiles a kernel with Numba. The event loop calls strategies by address, so it is compiled once for all of them."""

from collections.abc import Sequence
from functools import cache
from importlib import import_module

import numpy as np
from numba import from_dtype, types

from simulator.parts.backends.definition import Backend, CompiledKernel, KernelDefinition, StrategyError
from simulator.parts.balancing import compiled_strategies
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit import lean, numba_extensions, state_view
from simulator.parts.jit.compilation import Unit, are_cached, entry_point
from simulator.parts.jit.inner import python_function
from simulator.parts.jit.interface import Parameter
from simulator.parts.jit.state_view import Called, StateView

COMPILER_MODULES = (lean, numba_extensions, state_view)


def load(kernel: KernelDefinition, rules: lean.Rules, strategies: Sequence[Strategy]) -> CompiledKernel:
    """Load the kernel from the cache, or compile it."""
    methods = {strategy: compile_strategy(kernel, strategy) for strategy in strategies}  # first: they are quick, and may fail
    entry_points = {name: entry_point(_describe_unit(kernel, name, rules)) for name in kernel.entry_points}
    return CompiledKernel(Backend.NUMBA, entry_points, methods)


def is_cached(kernel: KernelDefinition, rules: lean.Rules, strategies: Sequence[Strategy]) -> bool:
    """Whether `load` has nothing to compile."""
    try:
        units = [_describe_unit(kernel, name, rules) for name in kernel.entry_points]
        for strategy in strategies:
            units += compiled_strategies.units(strategy, _create_view(kernel), _describe_calls(kernel))
        return are_cached(units)
    except RuntimeError:  # Numba finds no writable folder for its cache
        return False


def compile_strategy(kernel: KernelDefinition, strategy: Strategy) -> tuple[int, ...]:
    """The addresses of its methods."""
    try:
        return compiled_strategies.places(strategy, _create_view(kernel), _describe_calls(kernel))
    except Exception as error:  # Numba's errors have no common base class
        raise StrategyError(strategy.name) from error


def register_helpers() -> None:
    """Let Numba call the functions that strategies may import."""
    numba_extensions.register_jitable_functions()


def _describe_unit(kernel: KernelDefinition, name: str, rules: lean.Rules) -> Unit:
    function, parameters, has_result = kernel.entry_points[name]
    signature = _convert_result(has_result)(_create_view(kernel), *map(_convert_parameter, parameters))
    if rules and name == "run":
        return Unit(python_function(function), signature, COMPILER_MODULES, lean.specialize, rules)
    return Unit(python_function(function), signature, COMPILER_MODULES)


def _describe_calls(kernel: KernelDefinition) -> compiled_strategies.Calls:
    return compiled_strategies.Calls(kernel.adapt, (*COMPILER_MODULES, import_module(kernel.adapt.__module__)))


@cache
def _create_view(kernel: KernelDefinition) -> StateView:
    methods = {name: Called(_convert_result(method.has_result), method.takes, method.owner) for name, method in kernel.methods.items()}
    return StateView(kernel.example_state(), methods, kernel.direct_records)


def _convert_result(has_result: bool) -> types.Type:
    return types.int64 if has_result else types.void


def _convert_parameter(parameter: Parameter) -> types.Type:
    number: types.Type = from_dtype(np.dtype(parameter.dtype))
    return types.Array(number, parameter.ndim, "C") if parameter.ndim else number
