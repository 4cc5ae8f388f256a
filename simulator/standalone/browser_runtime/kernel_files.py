"""The generated modules that hold the kernels as WebAssembly. parts/jit/wasm/loading.py imports them."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

from simulator.standalone.browser_runtime import cache


def kernel_files(sources: Mapping[str, bytes]) -> dict[str, bytes]:
    """The modules by path. sources: distviz's files by path, for the cache key."""
    builders, files = [Path(__file__).read_bytes(), Path(__file__).with_name("kernels.py").read_bytes()], {}
    for system in ("architecture", "load_balancer"):
        used = [source for path, source in sources.items() if path.startswith(("engine/", "parts/", "judges/", f"systems/{system}/"))]
        files[f"systems/{system}/kernel/wasm_binary.py"] = cache.cached(cache.key_of(system, *builders, *used), partial(_module, system))
    return files


def _module(system: str) -> bytes:
    from simulator.standalone.browser_runtime import kernels  # loads Numba

    return f"FIELDS = {tuple(getattr(kernels, system)())!r}\n".encode()
