"""Runs compiled modules under wasmtime, on the NumPy arrays of this process.

Wasmtime lets its host supply a module's memory. Ours is the address space of the process from `ORIGIN` on, as under Pyodide. So no array
is copied, there is no limit of 4 GB, and a State is the same for every backend. This is no sandbox: like Numba's output, the modules are
trusted code, and the compiler checks their indexes. Users' programs (simulator/programs/wasi) never run on this engine.
"""

import atexit
import ctypes
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import cache
from struct import Struct
from threading import Lock
from typing import TypeVar
from weakref import WeakSet

import wasmtime
from wasmtime import _ffi  # the package has no public names for these parts of the C API

from simulator.parts.jit.interface import Method
from simulator.parts.jit.wasm import cache as disk_cache
from simulator.parts.jit.wasm.encoding import ORIGIN, PAGE_BYTES, PAGES

MEMORY_BYTES = PAGES * PAGE_BYTES

_POINTER = ctypes.c_void_p
_call_holding_gil = ctypes.PYFUNCTYPE(_POINTER, _POINTER, _POINTER, _POINTER, ctypes.c_size_t, _POINTER)(
    ("wasmtime_func_call_unchecked", _ffi.dll)
)
"""`Func.__call__` costs as much as fifty requests. It also releases the GIL, which takes milliseconds to get back from a busy thread."""


Handle = TypeVar("Handle", wasmtime.Engine, wasmtime.Module, wasmtime.Store)
_handles: WeakSet[wasmtime.Engine | wasmtime.Module | wasmtime.Store] = WeakSet()


def compile_module(code: bytes | str) -> wasmtime.Module:
    """Compile binary or textual WebAssembly for this processor."""
    return _track(wasmtime.Module(_create_engine(), code))


def load_module(key: str, generate: Callable[[], bytes]) -> wasmtime.Module:
    """The module in the disk cache, or else the compiled result of `generate`, which is then stored."""
    if stored := disk_cache.read(key):
        with suppress(wasmtime.WasmtimeError):  # it is for another processor or version of wasmtime
            return _track(wasmtime.Module.deserialize(_create_engine(), stored))
    module = compile_module(generate())
    disk_cache.write(key, bytes(module.serialize()))
    return module


class Instance:
    """A kernel's module, linked with what implements its methods. Nothing outlives a call, so runs and threads can share it.

    failure: creates the exception that a call raises when compiled code fails a check.
    """

    def __init__(self, module: wasmtime.Module, failure: Callable[[], Exception]) -> None:
        self._failure = failure
        self._lock = Lock()  # a Store allows one call at a time, and a strategy that prints releases the GIL
        self._store = store = _track(wasmtime.Store(_create_engine()))
        self._memory = wasmtime.Instance(store, _compile_memory(), []).exports(store)["memory"]
        self._table = wasmtime.Table(store, wasmtime.TableType(wasmtime.ValType.funcref(), wasmtime.Limits(0, None)), None)
        self._exports = self._instantiate(module)

    def link(self, module: wasmtime.Module, names: Iterable[str]) -> tuple[int, ...]:
        """Add these exports of a module to the table, and return their entries for the address table."""
        exports = self._instantiate(module)
        return tuple(self._table.grow(self._store, 1, exports[name]) for name in names)

    def link_native(self, method: Method, callback: int, environment: int) -> int:
        """The same for a native `wasmtime_func_unchecked_callback_t`, which gets `environment` as its first argument."""
        parameters = [wasmtime.ValType.i64() for _ in range(1 + method.takes)]
        signature = wasmtime.FuncType(parameters, [wasmtime.ValType.i64()] if method.has_result else [])
        function = _ffi.wasmtime_func_t()
        pointer = _ffi.wasmtime_func_unchecked_callback_t(callback)
        no_finalizer = ctypes.CFUNCTYPE(None, _POINTER)()
        _ffi.wasmtime_func_new_unchecked(self._store._context(), signature.ptr(), pointer, environment, no_finalizer, function)
        return self._table.grow(self._store, 1, wasmtime.Func._from_raw(function))

    def entry_point(self, name: str, formats: str) -> Callable[..., int]:
        """An exported function. formats: of its arguments, for `struct`."""
        context = ctypes.cast(self._store._context(), _POINTER).value
        function = ctypes.addressof(self._exports[name]._func)
        # A frame has 16 bytes for wasmtime's argument and result, 8 for the pointer to a trap, and then the kernel's arguments.
        layout, outcome = Struct(f"<d16x{formats}"), Struct("<i12xQ")
        new_frame = ctypes.c_char * layout.size

        def call(*arguments: float) -> int:
            frame = new_frame()
            address = ctypes.addressof(frame)
            layout.pack_into(frame, 0, address + 24, *arguments)
            with self._lock:
                error = _call_holding_gil(context, function, address, 1, address + 16)
            status, trap = outcome.unpack_from(frame)
            if error or trap:
                _free(error, trap)
                raise self._failure()
            return int(status)

        return call

    def _instantiate(self, module: wasmtime.Module) -> dict[str, wasmtime.Func]:
        exports = wasmtime.Instance(self._store, module, [self._memory, self._table]).exports(self._store)
        return {name: export for name, export in exports.items() if isinstance(export, wasmtime.Func)}


def _track(handle: Handle) -> Handle:
    _handles.add(handle)
    return handle


@atexit.register
def _abandon_handles() -> None:
    """Cached objects may outlive wasmtime's own modules at exit, and their destructors would then print errors."""
    for handle in list(_handles):
        handle._consume()


def _free(error: int | None, trap: int) -> None:
    if error:
        _ffi.wasmtime_error_delete(ctypes.cast(error, ctypes.POINTER(_ffi.wasmtime_error_t)))
    if trap:
        _ffi.wasm_trap_delete(ctypes.cast(trap, ctypes.POINTER(_ffi.wasm_trap_t)))


@_ffi.wasmtime_memory_get_callback_t
def _locate_memory(_environment: int, size: "ctypes._Pointer[ctypes.c_size_t]", capacity: "ctypes._Pointer[ctypes.c_size_t]") -> int:
    size[0] = capacity[0] = MEMORY_BYTES
    return ORIGIN


@_ffi.wasmtime_memory_grow_callback_t
def _grow_memory(_environment: int, _size: int) -> int:
    """Required, but never called: the memory starts at its maximum."""
    return 0


@_ffi.wasmtime_new_memory_callback_t
def _create_memory(_environment: int, _request: object, memory: "ctypes._Pointer[_ffi.wasmtime_linear_memory]") -> int:
    memory[0] = _ffi.wasmtime_linear_memory(None, _locate_memory, _grow_memory)
    return 0


@cache
def _create_engine() -> wasmtime.Engine:
    config = wasmtime.Config()
    config.parallel_compilation = False  # a process with threads cannot fork
    config.macos_use_mach_ports = False  # they need a thread too
    config.native_unwind_info = False
    config.wasm_memory64 = True
    config.memory_init_cow = False
    config.memory_may_move = False
    config.memory_reservation = MEMORY_BYTES  # nothing is mapped; it makes the bound a constant in compiled code
    _ffi.wasmtime_config_cranelift_flag_set(config.ptr(), b"enable_heap_access_spectre_mitigation", b"false")  # no address is out of bounds
    _ffi.wasmtime_config_host_memory_creator_set(config.ptr(), _ffi.wasmtime_memory_creator(None, _create_memory))
    return _track(wasmtime.Engine(config))


@cache
def _compile_memory() -> wasmtime.Module:
    return compile_module(f'(module (memory (export "memory") i64 {PAGES} {PAGES}))')
