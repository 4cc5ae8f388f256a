"""Makes the WebAssembly kernels ready while a worker starts, so that no job or lesson has to compile them."""

import multiprocessing
import sys


def preload_kernels() -> None:
    """Import their source, which forked jobs then share, and fill the disk cache. That takes about two seconds the first time."""
    from simulator.scenarios.kernels import compile_kernels, list_kernels

    if sys.platform != "linux":  # forking is unsafe on macOS, so there the first run compiles its kernel
        return
    list_kernels()
    # In a process of its own, because the compiler's memory would stay with the idle worker.
    compiler = multiprocessing.get_context("fork").Process(target=compile_kernels, kwargs={"numba": False})
    compiler.start()
    compiler.join()
