"""Lets commands and the Python API compile a kernel with Numba for large work, and deployments compile all kernels beforehand."""

import logging
import sys
from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import TYPE_CHECKING

from simulator.engine.runtime import compiled

if TYPE_CHECKING:
    from simulator.parts.backends.definition import KernelDefinition

log = logging.getLogger(__name__)

NOTICE = "Compiling a faster kernel for this much work, which takes between 10 seconds and two minutes. It is cached for later runs."


def compile_on_demand() -> AbstractContextManager[None]:
    """Runs that are prepared in this block may wait for Numba if they then finish sooner.

    That is reported once on standard error, in a terminal or a notebook.
    """
    return compiled.allow_compiling(_reporter())


def list_kernels() -> list["KernelDefinition"]:
    """The kernels of all systems. This imports NumPy, which a protocol's run does without."""
    from simulator.systems.architecture import compiled_kernel as architecture
    from simulator.systems.load_balancer.kernel import compiled_kernel as load_balancer

    return [load_balancer.KERNEL, architecture.KERNEL]


def compile_kernels(numba: bool) -> None:
    """Fill the disk cache of WebAssembly, and with `numba` also that of Numba where it is installed, which takes minutes."""
    from simulator.parts.backends import wasm_kernel

    for kernel in list_kernels():
        for rules in kernel.variants:
            wasm_kernel.load(kernel, rules, ())
        if numba and compiled.POSSIBLE:
            _compile_with_numba(kernel)


def _compile_with_numba(kernel: "KernelDefinition") -> None:
    from simulator.parts.backends import numba_kernel
    from simulator.parts.backends.definition import StrategyError
    from simulator.parts.balancing.strategies import strategies

    for rules in kernel.variants:
        numba_kernel.load(kernel, rules, ())
    for strategy in strategies().values():
        try:
            numba_kernel.compile_strategy(kernel, strategy)
        except StrategyError:  # a custom strategy must not stop a deployment
            log.warning("Numba cannot compile the strategy %s", strategy.name)


def _reporter() -> Callable[[], None]:
    terminal = sys.stderr is not None and sys.stderr.isatty()
    pending = [f"\r{NOTICE}"] if terminal else [NOTICE] if "ipykernel" in sys.modules else []  # \r: overwrite a progress bar

    def report() -> None:
        if pending:
            print(pending.pop(), file=sys.stderr, flush=True)

    return report
