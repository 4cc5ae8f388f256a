"""Entry points of the compiled kernel. Without Numba the kernel runs as WebAssembly in the browser, and elsewhere in plain Python."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from simulator.engine.runtime import compiled
from simulator.parts.jit.address_table import addresses

CompiledKernel = tuple[Callable[..., Any], tuple[int, ...], Callable[..., Any] | None]
"""The event loop, the addresses of the strategy's functions, and `compiled_note_condition` if the strategy needs it."""

if compiled.POSSIBLE or TYPE_CHECKING:
    from simulator.systems.load_balancer.kernel.compilation import compiled_measure, has_event_loop, load_kernel
else:
    from simulator.systems.load_balancer.kernel.webassembly import load_kernel

    compiled_measure = has_event_loop = None  # unused without Numba

__all__ = ["CompiledKernel", "addresses", "compiled_measure", "has_event_loop", "load_kernel"]
