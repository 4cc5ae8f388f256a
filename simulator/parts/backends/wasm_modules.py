"""Generates one WebAssembly module for a kernel and one for each strategy, so that a new strategy does not recompile the kernel."""

from simulator.parts.backends.definition import KernelDefinition, StrategyError
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.lean import Rules
from simulator.parts.jit.wasm.compiler import Compiler
from simulator.parts.jit.wasm.encoding import Target


def generate_kernel(target: Target, kernel: KernelDefinition, rules: Rules = ()) -> bytes:
    """A module that exports the entry points."""
    compiler = Compiler(target, kernel.example_state(), kernel.methods, rules)
    for name, entry_point in kernel.entry_points.items():
        compiler.add_entry_point(name, entry_point)
    return compiler.binary()


def generate_strategy(target: Target, kernel: KernelDefinition, strategy: Strategy) -> bytes:
    """A module that exports the methods."""
    compiler = Compiler(target, kernel.example_state(), kernel.methods)
    try:
        for name in kernel.methods:
            compiler.add_method(name, kernel.adapt(getattr(strategy, name), name))
    except Exception as error:  # besides unsupported code, a strategy may be recursive or call a function with the wrong arguments
        raise StrategyError(strategy.name) from error
    return compiler.binary()
