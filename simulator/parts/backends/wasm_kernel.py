"""Loads a kernel under wasmtime. Kernels and built-in strategies are cached on disk."""

from collections.abc import Sequence
from functools import cache, lru_cache, partial
from hashlib import sha256
from pathlib import Path

import wasmtime

from simulator.engine.runtime import compiled
from simulator.engine.words import N_
from simulator.parts.backends.definition import Backend, CompiledKernel, KernelDefinition, StrategyError
from simulator.parts.backends.wasm_calls import bind_entry_points
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.fingerprints import fingerprint
from simulator.parts.jit.lean import Rules
from simulator.parts.jit.wasm import cache as disk_cache
from simulator.parts.jit.wasm.encoding import WASMTIME
from simulator.parts.jit.wasm.wasmtime_host import Instance, compile_module, load_module

FAILURE = N_(
    "An index is out of range or an exception was raised in compiled code (strategy: {names}). "
    "Use distviz check-system or DISTVIZ_BACKEND=python to find the line."
)
ROOT = Path(__file__).parents[2]
BUILT_IN = "simulator.parts.balancing.strategies."


def load(kernel: KernelDefinition, rules: Rules, strategies: Sequence[Strategy]) -> CompiledKernel:
    """Load the kernel from the cache, or compile it."""
    failure = partial(compiled.BackendError, FAILURE, {"names": ", ".join(strategy.name for strategy in strategies)})
    instance = Instance(_load_module(kernel, rules), failure)
    methods = {strategy: _link_strategy(instance, kernel, strategy) for strategy in strategies}
    return CompiledKernel(Backend.WASM, bind_entry_points(kernel, instance.entry_point), methods)


def is_cached(kernel: KernelDefinition, rules: Rules) -> bool:
    """Whether the disk cache has the kernel for these rules."""
    return disk_cache.has(_compute_key(kernel, rules))


@lru_cache(maxsize=128)
def compile_strategy(kernel: KernelDefinition, strategy: Strategy) -> wasmtime.Module:
    """Raises StrategyError for one that needs Numba."""
    generate = partial(_generate_strategy, kernel, strategy)
    try:
        if strategy.pick.__module__.startswith(BUILT_IN):  # the key covers only our own files
            return load_module(_compute_key(kernel, fingerprint(*(getattr(strategy, name) for name in kernel.methods))), generate)
        return compile_module(generate())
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


@lru_cache(maxsize=32)
def _load_module(kernel: KernelDefinition, rules: Rules) -> wasmtime.Module:
    return load_module(_compute_key(kernel, rules), partial(_generate_kernel, kernel, rules))


def _generate_kernel(kernel: KernelDefinition, rules: Rules) -> bytes:
    from simulator.parts.backends import wasm_modules  # most processes find everything in the cache, and need no compiler

    return wasm_modules.generate_kernel(WASMTIME, kernel, rules)


def _generate_strategy(kernel: KernelDefinition, strategy: Strategy) -> bytes:
    from simulator.parts.backends import wasm_modules

    return wasm_modules.generate_strategy(WASMTIME, kernel, strategy)


def _compute_key(kernel: KernelDefinition, module: Rules | str) -> str:
    """module: the rules of a kernel, or the fingerprint of a strategy."""
    return sha256(repr([_hash_sources(kernel), module]).encode()).hexdigest()


@cache
def _hash_sources(kernel: KernelDefinition) -> str:
    """The compiler takes statements from the files and constants from the loaded modules, so the key covers both."""
    code = [fingerprint(entry_point.function) for entry_point in kernel.entry_points.values()]
    layout = [(name, array.dtype.descr, array.ndim) for name, array in kernel.example_state()._asdict().items()]
    digest = sha256(repr([code, layout]).encode())
    for folder in (ROOT / "parts", ROOT / "systems" / kernel.system):
        for path in sorted(folder.rglob("*.py")):
            digest.update(path.read_bytes())
    return digest.hexdigest()
