"""Runs the kernel as WebAssembly in the browser. standalone/browser_runtime/kernels.py compiles it."""

from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.address_table import taking_state
from simulator.parts.jit.wasm.loading import kernel_for
from simulator.systems.architecture.kernel.layout import RunKernel, State


def compiled_run(state: State, strategies: list[Strategy]) -> RunKernel | None:
    """`loop.run` for links with these strategies. None outside the browser, and with a custom strategy."""
    kernel = kernel_for(f"{__package__}.wasm_binary", state)
    if kernel is None or any(strategy.pick.__module__ not in kernel.methods for strategy in strategies):
        return None
    functions = tuple(number for strategy in strategies for number in kernel.methods[strategy.pick.__module__])
    return taking_state(kernel.entry_point("run", "qqqqd"), state, functions)
