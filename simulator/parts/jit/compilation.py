"""Compiles the entry points of kernels once, and caches them on disk for later processes.

Numba invalidates its cache when the file of a compiled function changes, but not when the files of its callees do. Here the code and the
constants of all callees are part of the cache key.
"""

from collections.abc import Callable, Hashable, Iterable
from enum import EnumType
from functools import cache
from hashlib import sha256
from pickle import UnpicklingError
from types import FunctionType, ModuleType
from typing import Any, NamedTuple, Protocol, cast

import numpy as np
from numba.core.caching import FunctionCache, IndexDataCacheFile
from numba.core.codegen import Codegen, JITCodeLibrary
from numba.core.funcdesc import FunctionDescriptor
from numba.core.registry import cpu_target
from numba.core.typing import Signature

from simulator.engine.runtime import compiled
from simulator.parts.jit import enum_folding, inner, numba_extensions  # noqa: F401  (enum_folding registers itself with Numba)
from simulator.parts.jit.fingerprints import describe_code, fingerprint


class Unit(NamedTuple):
    """A compilation unit: a function that is compiled in one piece with all its callees."""

    function: Callable[..., object]
    signature: Signature
    modules: tuple[ModuleType, ...]  # further modules that affect the compiled code, such as that of `transform`
    transform: Callable[..., Callable[..., object]] | None = None  # if set, transform(function, variant) is compiled in its place
    variant: Hashable = ()


class _CompileResult(Protocol):
    """The fields of Numba's CompileResult that are used here. It is a named tuple whose fields mypy cannot see."""

    entry_point: Callable[..., object]
    library: JITCodeLibrary
    fndesc: FunctionDescriptor


def entry_point(unit: Unit) -> Callable[..., Any]:
    """The compiled function, callable from Python with the arguments of the unit's signature."""
    return compile_unit(unit).entry_point


def address(unit: Unit) -> int:
    """The address of the compiled function, for compiled callers (state_view.py)."""
    result = compile_unit(unit)
    return int(result.library.get_pointer_to_function(result.fndesc.llvm_func_name))


def are_cached(units: Iterable[Unit]) -> bool:
    """Whether all units are in the disk cache."""
    return all(map(_is_cached, units))


_seen: set[Unit] = set()


def _is_cached(unit: Unit) -> bool:
    """Reads an index of a few hundred bytes on every call, until the unit is found."""
    if unit not in _seen and _Cache(unit).holds(unit.signature):
        _seen.add(unit)
    return unit in _seen


@cache
def compile_unit(unit: Unit) -> _CompileResult:
    """Load a unit from the cache, or compile it."""
    disk_cache = _Cache(unit)
    result: _CompileResult | None = disk_cache.load_overload(unit.signature, cpu_target.target_context)
    if result is None:
        function = numba_extensions.njit(**inner.OPTIONS)(_transform(unit))
        numba_extensions.register_jitable_functions()
        function.compile(unit.signature)
        result = cast(_CompileResult, function.get_compile_result(unit.signature))
        disk_cache.save_overload(unit.signature, result)
        compiled.names.append(result.fndesc.qualname)
    return result


def _transform(unit: Unit) -> Callable[..., object]:
    if unit.transform is None:
        return unit.function
    function = unit.transform(unit.function, unit.variant)
    # `address` looks a function up by name. Numba's own suffix is a counter, which repeats in code that other processes have cached.
    function.__qualname__ += f"_{fingerprint(unit.function)[:12]}"
    return function


class _Cache(FunctionCache):
    """Numba's disk cache, with the unit's callees, modules and variant added to the key."""

    def __init__(self, unit: Unit) -> None:
        super().__init__(unit.function)
        self._unit = unit
        locator = self._impl.locator
        self._cache_file = _CacheFile(locator.get_cache_path(), self._impl.filename_base, locator.get_source_stamp())

    def holds(self, signature: Signature) -> bool:
        """Whether load_overload() would find an entry."""
        return self._index_key(signature, cpu_target.target_context.codegen()) in self._cache_file._load_index()

    def _index_key(self, signature: Signature, codegen: Codegen) -> tuple[Hashable, ...]:
        unit = self._unit
        return *super()._index_key(signature, codegen), fingerprint(unit.function), _fingerprint(unit.modules), repr(unit.variant)


class _CacheFile(IndexDataCacheFile):
    """An index written before an upgrade may name classes that have moved. It then counts as empty, and everything is recompiled."""

    def _load_index(self) -> dict[Hashable, str]:
        try:
            index: dict[Hashable, str] = super()._load_index()
        except (ImportError, AttributeError, EOFError, UnpicklingError):
            return {}
        return index


@cache
def _fingerprint(modules: tuple[ModuleType, ...]) -> str:
    contents = [(module.__name__, _contents(module)) for module in modules]  # compiled code contains the names of the modules it calls
    return sha256(repr([contents, inner.OPTIONS]).encode()).hexdigest()


def _contents(module: ModuleType) -> list[tuple[str, object]]:
    """The constants, enumerations and functions of a module, in a form that is the same in every process."""
    values = {name: getattr(value, "py_func", value) for name, value in sorted(vars(module).items()) if name[:2] != "__"}
    return [
        *((name, repr(value)) for name, value in values.items() if isinstance(value, (int, float, str, tuple, np.generic))),
        *((name, repr(value.__members__)) for name, value in values.items() if isinstance(value, EnumType)),
        *((name, describe_code(value.__code__)) for name, value in values.items() if isinstance(value, FunctionType)),
    ]
