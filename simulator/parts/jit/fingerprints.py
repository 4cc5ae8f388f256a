"""The cache key of compiled code: a hash of functions and of all the functions and constants that they use.

It reads the loaded code instead of the files, so a comment changes nothing, and a process that outlives an upgrade keeps its own key.
"""

from collections.abc import Iterator
from enum import EnumType
from functools import cache
from hashlib import sha256
from types import CodeType, FunctionType, ModuleType

import numpy as np

from simulator.parts.jit.random_numbers import COMPILED_VERSIONS


@cache
def fingerprint(*functions: object) -> str:
    """The same in every process, until something changes that a compiler would read."""
    digest = sha256()
    pending = list(functions)
    seen: set[FunctionType] = set()
    while pending:
        marked = pending.pop()
        value = getattr(marked, "py_func", marked)
        if isinstance(value, FunctionType):
            value = COMPILED_VERSIONS.get(value, value)
        digest.update(repr((_describe(value), getattr(marked, "forceinline", None))).encode())
        if isinstance(value, FunctionType) and value not in seen:
            seen.add(value)
            digest.update(repr(describe_code(value.__code__)).encode())
            pending += _find_dependencies(value)
    return digest.hexdigest()


def describe_code(code: CodeType) -> list[object]:
    """Bytecode without its file name and line numbers."""
    constants = [describe_code(constant) if isinstance(constant, CodeType) else repr(constant) for constant in code.co_consts]
    return [code.co_code, code.co_names, code.co_varnames, constants]


def _describe(value: object) -> object:
    if isinstance(value, (int, float, str, tuple, np.generic)):
        return value
    if isinstance(value, np.ndarray):
        return value.tolist()
    if isinstance(value, EnumType):
        return value.__members__
    return getattr(value, "__module__", None), getattr(value, "__name__", None)


def _find_dependencies(function: FunctionType) -> Iterator[object]:
    """The values of its global names, also as attributes of modules. Bytecode lists both kinds together, so a few may be unused."""
    names = function.__code__.co_names
    yield function.__defaults__
    yield from (cell.cell_contents for cell in function.__closure__ or ())
    for value in map(function.__globals__.get, names):
        if isinstance(value, ModuleType) and value is not np:  # NumPy gains attributes as its parts are imported
            yield from (vars(value)[name] for name in names if name in vars(value))
        elif value is not None:
            yield value
