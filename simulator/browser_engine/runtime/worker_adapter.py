"""The Python half of static/distviz/engine/worker.js. It runs in Pyodide, as the top-level module `worker_adapter`."""

import gc
import random
import sys
from collections.abc import Callable
from importlib import import_module, invalidate_caches

_absent: set[str] = set()
_connected: list[str] = []


class PackageMissing(BaseException):
    """Raised by the placeholder of a system that has not been installed. It is no error, so error handlers must not catch it."""


def set_absent(*packages: str) -> None:
    """Name the optional packages that are not in the file system."""
    _absent.clear()
    _absent.update(packages)
    invalidate_caches()


def load(module: str) -> bool | str:
    """Import a module, and those that its `PRELOAD` names. The result is as for `call`."""
    was_enabled = gc.isenabled()
    gc.disable()  # imports make many objects and little garbage
    try:
        return _or_missing(lambda: [import_module(name) for name in (module, *getattr(import_module(module), "PRELOAD", ()))])
    finally:
        if not _connected:  # later, this would also keep the runs in memory for ever
            gc.freeze()
        if was_enabled:
            gc.enable()


def connect(entry: str, send: Callable[[str, object], object]) -> None:
    """Give the entry module its `post`."""
    from pyodide.ffi import to_js

    _connected.append(entry)
    random.seed()  # a snapshot contains the generator's state
    sys.modules[entry].connect(lambda text, data=None: send(text, None if data is None else to_js(data)))


def call(entry: str, function: str, *arguments: str) -> bool | str:
    """The result of an entry module's function as a boolean, or the name of the optional package that it needs first."""
    return _or_missing(lambda: getattr(sys.modules[entry], function)(*arguments))


def _or_missing(function: Callable[[], object]) -> bool | str:
    try:
        return bool(function())
    except (ModuleNotFoundError, PackageMissing) as error:
        package = str(error.name if isinstance(error, ModuleNotFoundError) else error).partition(".")[0]
        if package not in _absent:
            raise
        return package
