"""The machine code of the kernel. Where Numba cannot be installed there is none, and all runs in plain Python."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from simulator.engine import compiled

MachineCode = tuple[Callable[..., Any], tuple[int, ...], Callable[..., Any] | None]
"""compiled_run, compiled_strategy, and compiled_note_condition where the strategy asks for it."""

if compiled.POSSIBLE or TYPE_CHECKING:
    from simulator.parts.jit.state_view import addresses
    from simulator.systems.load_balancer.kernel.compilation import compiled_measure, machine_code
else:
    addresses = compiled_measure = None  # nobody asks for them without machine code

    def machine_code(_strategy: Any, _state: Any) -> None:
        """As compilation.machine_code."""

__all__ = ["MachineCode", "addresses", "compiled_measure", "machine_code"]
