"""Decorators for inner kernel functions, which only compiled code calls: `@plain`, and `@inline` to force inlining.

By default Numba optimizes each function and generates machine code for it and all its callees, again for every caller. Here an inner
function stays unoptimized LLVM IR and is optimized once, as part of the entry point that Python calls.
"""

from collections.abc import Callable
from functools import cache
from types import FunctionType, SimpleNamespace
from typing import TYPE_CHECKING

from simulator.parts.jit.marks import Compiler, Decorator, JITCodeLibrary, njit, register_jitable

if TYPE_CHECKING:
    from numba.core.cpu import CPUContext

OPTIONS: dict[str, object] = {"_nrt": False, "error_model": "numpy"}
"""No reference counting (kernels allocate nothing) and no checks for division by zero (it does not occur)."""


class _UnoptimizedLibrary(JITCodeLibrary):
    """The IR of a function that will be linked into another one."""

    @property
    def codegen(self) -> SimpleNamespace:
        """Numba would store the address of the function's Python objects in its machine code. Inner functions have neither."""
        return SimpleNamespace(set_env=lambda _name, _environment: None)

    def _optimize_final_module(self) -> None:
        pass

    def _finalize_final_module(self) -> None:
        self._finalize_dynamic_globals()
        self._finalized = True


class _InnerPipeline(Compiler):
    def __init__(self, typingctx: object, targetctx: "CPUContext", _library: object, *others: object) -> None:
        super().__init__(typingctx, targetctx, _UnoptimizedLibrary(targetctx.codegen(), "part"), *others)


INNER = OPTIONS | {"no_cpython_wrapper": True, "no_cfunc_wrapper": True, "pipeline_class": _InnerPipeline}
"""No wrapper for calls from Python: it unboxes every array, and would take longer to compile than the function itself."""
inline: Decorator = njit(forceinline=True, **INNER)
plain: Decorator = njit(**INNER)


@cache
def make_jitable(function: Callable[..., object], forceinline: bool = False) -> None:
    """Let compiled code call an undecorated function."""
    register_jitable(forceinline=forceinline, **INNER)(function)


def python_function(function: object) -> FunctionType:
    """The Python function behind a kernel function, decorated or not, for code that inspects or rewrites it."""
    undecorated = getattr(function, "py_func", function)
    assert isinstance(undecorated, FunctionType), "kernels consist of module-level functions and closures"
    return undecorated
