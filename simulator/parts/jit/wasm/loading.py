"""Loads and calls a compiled kernel under Pyodide."""

from collections.abc import Callable
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from struct import Struct
from typing import NamedTuple

import numpy as np


class Binary(NamedTuple):
    """A compiled kernel. layout: `layout_of` its State. methods: the address table's entries for each set of methods."""

    code: bytes
    layout: str
    methods: dict[str, tuple[int, ...]]


def layout_of(state: NamedTuple) -> str:
    """What can differ between the platform that compiles and the one that runs, where NumPy's default integer has 32 bits."""
    return " ".join(f"{array.dtype.str}*{array.ndim}" for array in state)


class Kernel:
    """An instance of a Binary that shares Python's memory."""

    def __init__(self, binary: Binary) -> None:
        js, to_js = import_module("js"), import_module("pyodide.ffi").to_js
        imports = to_js({"env": {"memory": import_module("pyodide_js")._module.memory}})
        self._exports = js.WebAssembly.Instance.new(js.WebAssembly.Module.new(to_js(binary.code)), imports).exports
        self.layout, self.methods = binary.layout, binary.methods

    def entry_point(self, name: str, formats: str) -> Callable[..., int]:
        """An exported function. formats: of its arguments, for `struct`. An array is passed as its address and its shape."""
        function, pack, words = getattr(self._exports, name), Struct(f"<{formats}").pack_into, np.zeros(len(formats), np.int64)
        buffer, address = words.data, words.ctypes.data

        def call(*arguments: float) -> int:
            pack(buffer, 0, *arguments)
            return int(function(address))

        return call


def kernel_for(module: str, state: NamedTuple) -> Kernel | None:
    """The kernel in a generated module, which has the FIELDS of a Binary. None outside the browser, where it does not exist."""
    kernel = _instance(module)
    assert kernel is None or kernel.layout == layout_of(state), "the arrays have the types for which the kernel was compiled"
    return kernel


@cache
def _instance(module: str) -> Kernel | None:
    return Kernel(Binary(*import_module(module).FIELDS)) if find_spec(module) else None
