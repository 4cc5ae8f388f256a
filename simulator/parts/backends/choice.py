"""Decides which backend runs a kernel.

WebAssembly is the default, because it compiles in a second or two. Numba's code is faster, so it is used where the time that it saves
exceeds the time to get it: a second if it is in the cache, and up to minutes if it is not. The interpreter is the last resort.

WebAssembly is also faster if it is compiled for the flags of a run, such as whether there are health checks. There are too many
combinations to prepare, so one is compiled once a process has had enough work for it.
"""

import logging
import os
import sys
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache

from simulator.engine.runtime import compiled
from simulator.parts.backends.definition import Backend, CompiledKernel, KernelDefinition, StrategyError
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.lean import Rules

log = logging.getLogger(__name__)

VARIABLE = "DISTVIZ_BACKEND"
NUMBA_LOAD_S = 1.5
"""The time to import Numba and read a cached kernel."""
SPECIALIZED_WORK = 1_000_000
"""So many requests take about as long as compiling a kernel for their flags, which the disk cache then keeps."""
CACHED_KERNELS = 256

_saving_s: dict[KernelDefinition, float] = defaultdict(float)
"""The time that Numba saves, or would have saved, in all runs of this process. Many small runs repay loading it like one large run."""


@dataclass
class _Tally:
    """The work that this process has had for one combination of flags."""

    work: float


def load_kernel(
    kernel: KernelDefinition, rules: Rules, strategies: Iterable[Strategy], work: float, flags: Rules = ()
) -> CompiledKernel | None:
    """The compiled kernel for a run of so much `work`. None if the run has to be interpreted.

    rules: one of the kernel's variants. flags: these and any other rules that the run keeps constant.
    """
    distinct = tuple(dict.fromkeys(strategies))
    backend = choose_backend(kernel, rules, distinct, work)
    if backend == Backend.WASM and flags and _repays_specializing(kernel, flags, work):
        rules = flags
    return _load(backend, kernel, rules, distinct)


def choose_backend(kernel: KernelDefinition, rules: Rules, strategies: tuple[Strategy, ...], work: float) -> Backend:
    """The backend that the user has named, or else the one that finishes first."""
    if named := read_setting():
        return named
    if not compiled.POSSIBLE:
        return Backend.WASM
    cost, workload = kernel.variants[rules], compiled.current_workload()
    _saving_s[kernel] += work * cost.saved_s
    ahead_s = workload.runs * work * cost.saved_s
    if max(ahead_s, _saving_s[kernel]) > NUMBA_LOAD_S and _is_prepared(kernel, rules, strategies):
        return Backend.NUMBA
    if workload.on_compile and ahead_s > cost.compile_s:
        workload.on_compile()
        return Backend.NUMBA
    return Backend.WASM


def read_setting() -> Backend | None:
    """The backend that the environment names, if any."""
    name = os.environ.get(VARIABLE, "").strip().lower()
    if name in ("", "auto"):
        return None
    if name not in list(Backend):
        raise compiled.BackendError(VARIABLE + " must be auto, wasm, numba or python, not {name}.", {"name": name})
    return Backend(name)


def _repays_specializing(kernel: KernelDefinition, flags: Rules, work: float) -> bool:
    if sys.platform == "emscripten":  # a site has only the full kernel
        return False
    tally = _find_tally(kernel, flags)
    tally.work += work
    return tally.work >= SPECIALIZED_WORK


@lru_cache(CACHED_KERNELS)
def _find_tally(kernel: KernelDefinition, flags: Rules) -> _Tally:
    from simulator.parts.backends import wasm_kernel

    return _Tally(SPECIALIZED_WORK if wasm_kernel.is_cached(kernel, flags) else 0)


@lru_cache(CACHED_KERNELS)
def _is_prepared(kernel: KernelDefinition, rules: Rules, strategies: tuple[Strategy, ...]) -> bool:
    from simulator.parts.backends import numba_kernel

    return numba_kernel.is_cached(kernel, rules, strategies)


@lru_cache(CACHED_KERNELS)
def _load(backend: Backend, kernel: KernelDefinition, rules: Rules, strategies: tuple[Strategy, ...]) -> CompiledKernel | None:
    """A backend that is not installed, or cannot compile a strategy, passes the run on to the next slower one."""
    if backend == Backend.PYTHON:
        return None
    if sys.platform == "emscripten":
        from simulator.parts.backends import browser_kernel

        return browser_kernel.load(kernel, strategies)
    if compiled.POSSIBLE and (backend == Backend.NUMBA or "numba" in sys.modules):
        from simulator.parts.backends import numba_kernel

        numba_kernel.register_helpers()  # a strategy's own `@njit` functions may call them on any backend
        if backend == Backend.NUMBA:
            with suppress(StrategyError):
                return numba_kernel.load(kernel, rules, strategies)
    from simulator.parts.backends import wasm_kernel

    try:
        return wasm_kernel.load(kernel, rules, strategies)
    except StrategyError as error:
        log.warning("The strategy %s does not compile, so it runs in plain Python, which is much slower. See distviz check-system.", error)
        return None
