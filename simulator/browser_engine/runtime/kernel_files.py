"""The generated modules that hold the kernels as WebAssembly. parts/backends/browser_kernel.py imports them."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

from simulator.browser_engine.runtime import cache
from simulator.parts.jit.wasm.encoding import PYODIDE
from simulator.scenarios.kernels import list_kernels


def kernel_files(sources: Mapping[str, bytes]) -> dict[str, bytes]:
    """The modules by path. sources: distviz's files by path, for the cache key."""
    files = {}
    for system in ("architecture", "load_balancer"):
        used = [source for path, source in sources.items() if path.startswith(("engine/", "parts/", "judges/", f"systems/{system}/"))]
        key = cache.key_of(system, Path(__file__).read_bytes(), *used)
        files[f"systems/{system}/kernel/wasm_binary.py"] = cache.cached(key, partial(_module, system))
    return files


def _module(system: str) -> bytes:
    from simulator.parts.backends.wasm_modules import generate_kernel, generate_strategy  # these import NumPy
    from simulator.parts.balancing import strategies

    kernel = next(kernel for kernel in list_kernels() if kernel.system == system)
    built_in = {
        strategy.pick.__module__: generate_strategy(PYODIDE, kernel, strategy)
        for strategy in strategies.strategies().values()
        if strategy.pick.__module__ == f"{strategies.__name__}.{strategy.name}"
    }
    return f"KERNEL = {generate_kernel(PYODIDE, kernel)!r}\nSTRATEGIES = {built_in!r}\n".encode()
