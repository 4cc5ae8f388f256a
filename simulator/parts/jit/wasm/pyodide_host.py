"""Runs compiled modules in the browser, on the memory of Pyodide."""

from collections.abc import Callable, Iterable
from importlib import import_module
from struct import Struct

import numpy as np


class Instance:
    """A kernel's module, linked with the modules that implement its methods."""

    def __init__(self, code: bytes) -> None:
        self._api = import_module("js").WebAssembly
        self._to_js = import_module("pyodide.ffi").to_js
        self._table = self._api.Table.new(element="anyfunc", initial=0)
        self._exports = self._instantiate(code)

    def link(self, code: bytes, names: Iterable[str]) -> tuple[int, ...]:
        """Add these exports of a module to the table, and return their entries for the address table."""
        exports = self._instantiate(code)
        return tuple(self._table.grow(1, getattr(exports, name)) for name in names)

    def entry_point(self, name: str, formats: str) -> Callable[..., int]:
        """An exported function. formats: of its arguments, for `struct`."""
        function, pack, words = getattr(self._exports, name), Struct(f"<{formats}").pack_into, np.zeros(len(formats), np.int64)
        buffer, address = words.data, words.ctypes.data

        def call(*arguments: float) -> int:
            pack(buffer, 0, *arguments)
            return int(function(address))

        return call

    def _instantiate(self, code: bytes) -> object:
        imports = {"env": {"memory": import_module("pyodide_js")._module.memory, "table": self._table}}
        module = self._api.Module.new(self._to_js(code))
        return self._api.Instance.new(module, self._to_js(imports)).exports
