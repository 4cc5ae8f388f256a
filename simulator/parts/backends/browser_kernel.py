"""Loads a kernel under Pyodide, from the modules that browser_engine/runtime/kernel_files.py has put into the site."""

from collections.abc import Sequence
from functools import cache
from importlib import import_module

from simulator.parts.backends.definition import Backend, CompiledKernel, KernelDefinition
from simulator.parts.backends.wasm_calls import bind_entry_points
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.wasm.pyodide_host import Instance


def load(kernel: KernelDefinition, strategies: Sequence[Strategy]) -> CompiledKernel | None:
    """The full kernel. None with a custom strategy."""
    modules = import_module(f"simulator.systems.{kernel.system}.kernel.wasm_binary")
    if any(strategy.pick.__module__ not in modules.STRATEGIES for strategy in strategies):
        return None
    instance = _instantiate(modules.KERNEL)
    methods = {strategy: instance.link(modules.STRATEGIES[strategy.pick.__module__], kernel.methods) for strategy in strategies}
    return CompiledKernel(Backend.WASM, bind_entry_points(kernel, instance.entry_point), methods)


_instantiate = cache(Instance)
