"""Decorators for inner kernel functions, which only compiled code calls: `@plain`, and `@inline` to force inlining."""

from collections.abc import Callable
from types import FunctionType

from simulator.parts.jit.marks import Decorator, mark

OPTIONS: dict[str, object] = {"_nrt": False, "error_model": "numpy"}
"""No reference counting (kernels allocate nothing) and no checks for division by zero (it does not occur)."""
INNER = OPTIONS | {"no_cpython_wrapper": True, "no_cfunc_wrapper": True}
"""No wrapper for calls from Python: it unboxes every array, and would take longer to compile than the function itself."""
inline: Decorator = mark(forceinline=True)
plain: Decorator = mark(forceinline=False)

JITABLE: dict[Callable[..., object], bool] = {}
"""The undecorated functions that compiled code may call, and whether to force their inlining."""


def make_jitable(function: Callable[..., object], forceinline: bool = False) -> None:
    """Let compiled code call an undecorated function."""
    JITABLE.setdefault(function, forceinline)


def python_function(function: object) -> FunctionType:
    """The Python function behind a kernel function, decorated or not, for code that inspects or rewrites it."""
    undecorated = getattr(function, "py_func", function)
    assert isinstance(undecorated, FunctionType), "kernels consist of module-level functions and closures"
    return undecorated
