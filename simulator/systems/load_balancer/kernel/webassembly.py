"""Runs the kernel as WebAssembly in the browser. standalone/browser_runtime/kernels.py compiles it."""

from collections.abc import Callable

from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.tables import Ints
from simulator.parts.jit.wasm.loading import kernel_for
from simulator.systems.load_balancer.layout import State


def load_kernel(strategy: Strategy, state: State) -> tuple[Callable[..., int], tuple[int, ...], Callable[..., int] | None] | None:
    """A CompiledKernel. None outside the browser, and with a custom strategy."""
    kernel = kernel_for(f"{__package__}.wasm_binary", state)
    if kernel is None or strategy.pick.__module__ not in kernel.methods:
        return None
    entry = kernel.entry_point("run", "q" * 9)

    def run(table: int, stops: Ints, levels: Ints, victims: Ints, wake: int) -> int:
        stops, victims = stops.astype("i8", copy=False), victims.astype("i8", copy=False)  # NumPy's indices have 32 bits here
        return entry(table, *_words(stops), *_words(levels), *_words(victims), wake)

    return run, kernel.methods[strategy.pick.__module__], kernel.entry_point("note_condition", "qqqq") if strategy.truthful else None


def _words(array: Ints) -> tuple[int, ...]:
    return array.ctypes.data if array.size else 0, *array.shape
