"""Loads a kernel under wasmtime. Kernels are cached on disk; a strategy compiles in milliseconds."""

from collections.abc import Sequence
from functools import cache, lru_cache, partial
from hashlib import sha256
from pathlib import Path

import wasmtime

from simulator.engine.runtime import compiled
from simulator.engine.words import N_
from simulator.parts.backends.definition import Backend, CompiledKernel, KernelDefinition, StrategyError
from simulator.parts.backends.wasm_calls import bind_entry_points
from simulator.parts.backends.wasm_modules import generate_kernel, generate_strategy
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.fingerprints import fingerprint
from simulator.parts.jit.lean import Rules
from simulator.parts.jit.wasm.encoding import WASMTIME
from simulator.parts.jit.wasm.wasmtime_host import Instance, compile_module, load_module

FAILURE = N_(
    "An index is out of range or an exception was raised in compiled code (strategy: {names}). "
    "Use distviz check-system or DISTVIZ_BACKEND=python to find the line."
)
ROOT = Path(__file__).parents[2]


def load(kernel: KernelDefinition, rules: Rules, strategies: Sequence[Strategy]) -> CompiledKernel:
    """Load the kernel from the cache, or compile it."""
    failure = partial(compiled.BackendError, FAILURE, {"names": ", ".join(strategy.name for strategy in strategies)})
    instance = Instance(_load_module(kernel, rules), failure)
    methods = {strategy: _link_strategy(instance, kernel, strategy) for strategy in strategies}
    return CompiledKernel(Backend.WASM, bind_entry_points(kernel, instance.entry_point), methods)


@lru_cache(maxsize=128)
def compile_strategy(kernel: KernelDefinition, strategy: Strategy) -> wasmtime.Module:
    """Raises StrategyError for one that needs Numba."""
    try:
        return compile_module(generate_strategy(WASMTIME, kernel, strategy))
    except wasmtime.WasmtimeError as error:  # such as a built-in function with too many arguments
        raise StrategyError(strategy.name) from error


def _link_strategy(instance: Instance, kernel: KernelDefinition, strategy: Strategy) -> tuple[int, ...]:
    try:
        return instance.link(compile_strategy(kernel, strategy), kernel.methods)
    except StrategyError:
        if not compiled.POSSIBLE:
            raise
    from simulator.parts.backends import numba_kernel
    from simulator.parts.jit.numba_bridge import compile_callback

    functions = zip(kernel.methods.values(), numba_kernel.compile_strategy(kernel, strategy), strict=True)
    return tuple(instance.link_native(method, compile_callback(method), address) for method, address in functions)


@cache
def _load_module(kernel: KernelDefinition, rules: Rules) -> wasmtime.Module:
    return load_module(_compute_key(kernel, rules), lambda: generate_kernel(WASMTIME, kernel, rules))


def _compute_key(kernel: KernelDefinition, rules: Rules) -> str:
    """The compiler takes statements from the files and constants from the loaded modules, so the key covers both."""
    code = [fingerprint(entry_point.function) for entry_point in kernel.entry_points.values()]
    layout = [(name, array.dtype.descr, array.ndim) for name, array in kernel.example_state()._asdict().items()]
    digest = sha256(repr([code, layout, rules]).encode())
    for folder in (ROOT / "parts", ROOT / "systems" / kernel.system):
        for path in sorted(folder.rglob("*.py")):
            digest.update(path.read_bytes())
    return digest.hexdigest()
