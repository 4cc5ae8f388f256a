"""Entry points of the compiled kernel. Without Numba they are stubs, and the kernel runs in plain Python."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from simulator.engine.runtime import compiled

CompiledKernel = tuple[Callable[..., Any], tuple[int, ...], Callable[..., Any] | None]
"""The event loop, the addresses of the strategy's functions, and `compiled_note_condition` if the strategy needs it."""

if compiled.POSSIBLE or TYPE_CHECKING:
    from simulator.parts.jit.state_view import addresses
    from simulator.systems.load_balancer.kernel.compilation import compiled_measure, has_event_loop, load_kernel
else:
    addresses = compiled_measure = has_event_loop = None  # unused without Numba

    def load_kernel(_strategy: Any, _state: Any) -> None:
        """Return None: there is no compiled kernel without Numba."""


__all__ = ["CompiledKernel", "addresses", "compiled_measure", "has_event_loop", "load_kernel"]
