"""`simulator.runs.warm`, which the Makefiles of earlier releases called to compile the kernels."""

import time

from simulator.scenarios.kernels import compile_kernels


def warm() -> float:
    """Compile all kernels, also with Numba. Returns the seconds that it took."""
    began = time.monotonic()
    compile_kernels(numba=True)
    return time.monotonic() - began


compile_all = warm
