"""Teaches Numba the marks of inner.py and the functions of random_numbers.py. Importing this module registers them.

By default Numba optimizes each function and generates machine code for it and all its callees, again for every caller. Here an inner
function stays unoptimized LLVM IR and is optimized once, as part of the entry point that Python calls.
"""

from collections.abc import Callable, Sequence
from functools import cache
from types import SimpleNamespace

import numba
from llvmlite import ir
from numba import extending, types
from numba.core.codegen import JITCodeLibrary
from numba.core.compiler import Compiler
from numba.core.cpu import CPUContext
from numba.core.dispatcher import Dispatcher
from numba.core.typing import Signature

from simulator.parts.jit import inner, marks, random_numbers

Function = Callable[..., object]

# Numba's stubs lack the private options that are set here.
njit: Callable[..., Callable[[Function], Dispatcher]] = numba.njit
_register_jitable: Callable[..., Callable[[Function], object]] = extending.register_jitable
_overload: Callable[..., Callable[[Function], object]] = extending.overload


def register_jitable_functions() -> None:
    """Register the functions that `make_jitable` has collected so far."""
    for function, forceinline in list(inner.JITABLE.items()):
        _register(function, forceinline)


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
    def __init__(self, typingctx: object, targetctx: CPUContext, _library: object, *others: object) -> None:
        super().__init__(typingctx, targetctx, _UnoptimizedLibrary(targetctx.codegen(), "part"), *others)


_OPTIONS = inner.INNER | {"pipeline_class": _InnerPipeline}


@cache
def _register(function: Function, forceinline: bool) -> None:
    _register_jitable(forceinline=forceinline, **_OPTIONS)(function)


@cache
def _create_dispatcher(marked: marks.Dispatcher[..., object]) -> Dispatcher:
    """The cache also keeps the dispatcher alive: its Numba type has only a weak reference to it."""
    return njit(forceinline=marked.forceinline, **_OPTIONS)(marked.py_func)


@extending.typeof_impl.register(marks.Dispatcher)
def _infer_type(marked: marks.Dispatcher[..., object], _context: object) -> types.Type:
    return types.Dispatcher(_create_dispatcher(marked))


def _register_bitcast(function: Function, source: types.Type, target: types.Type) -> None:
    def lower(context: CPUContext, builder: ir.IRBuilder, _call: Signature, arguments: Sequence[ir.Value]) -> ir.Value:
        return builder.bitcast(arguments[0], context.get_value_type(target))

    extending.type_callable(function)(lambda _context: lambda _number: target(source))
    extending.lower_builtin(function, source)(lower)


def _register_replacement(original: object, replacement: object) -> None:
    _overload(original, jit_options=_OPTIONS | {"forceinline": True}, strict=False)(lambda *_arguments: replacement)


_register_bitcast(random_numbers.int_from_float, types.float64, types.int64)
_register_bitcast(random_numbers.float_from_int, types.int64, types.float64)
for _original, _replacement in random_numbers.COMPILED_VERSIONS.items():
    _register_replacement(_original, _replacement)
