"""One instance of a module, as a coroutine: it has a thread for its stack, but runs only while its caller waits."""

import ctypes
import threading
from collections.abc import Callable
from functools import cache
from time import process_time
from typing import cast

import wasmtime

from simulator.programs.wasi.compiler import STACK_BYTES
from simulator.programs.wasi.glue import PAGE_BYTES, back_source, front_source
from simulator.programs.wasi.mailbox import Mailbox
from simulator.programs.wasi.module import Module

CHECK_S, SHORTEST_CHECK_S = 0.05, 0.0005
PYTHON_STACK_BYTES = 8 << 20
MAX_FRAMES = 50


class Instance:
    """`prepare` is called once `box` exists, and `serve` for each call into Python, both on the module's thread.

    Once it `has_ended`, `error` is Wasmtime's message, if any, and `stack` has the functions that were running, innermost first.
    `limit_bytes` is that of each memory.
    """

    def __init__(self, module: Module, memory_mb: int, prepare: Callable[[], None], serve: Callable[[], None]) -> None:
        self._module, self._prepare, self._serve = module, prepare, serve
        self._store = wasmtime.Store(module.engine)
        self.limit_bytes = module.allocations.bytes_per_memory(memory_mb)
        self._store.set_limits(memory_size=self.limit_bytes, table_elements=module.allocations.elements_per_table())
        self.box, self._view = Mailbox(), memoryview(b"")
        self.has_started = self.has_ended = self.was_interrupted = self._is_running = self._is_closing = False
        self.error = ""
        self.stack: list[str] = []
        self._raised: BaseException | None = None
        self._resumed, self._suspended = threading.Lock(), threading.Lock()
        self._resumed.acquire()
        self._suspended.acquire()
        self._thread = threading.Thread(target=self._run, daemon=True)
        before = threading.stack_size(STACK_BYTES + PYTHON_STACK_BYTES)
        try:
            self._thread.start()
        finally:
            threading.stack_size(before)

    def resume(self, limit_s: float) -> None:
        """Run until the module suspends or ends. It is interrupted after `limit_s` of CPU time, so a busy machine does not matter."""
        self._store.set_epoch_deadline(1)
        self._is_running, check_s = True, CHECK_S if limit_s > 0 else SHORTEST_CHECK_S
        self._resumed.release()
        if not self._suspended.acquire(timeout=check_s):
            until_s = process_time() + limit_s
            while not self._suspended.acquire(timeout=check_s):
                if process_time() > until_s:
                    self._module.engine.increment_epoch()
        self._is_running = False
        if self._raised:
            raise self._raised

    def suspend(self) -> None:
        """From `serve`: make `resume` return, and wait for the next one."""
        if not self._is_closing:
            self._suspended.release()
            self._resumed.acquire()

    def memory(self) -> memoryview:
        """From `serve`: the module's memory."""
        if len(self._view) != (size := self.box.pages * PAGE_BYTES):
            self._view = memoryview((ctypes.c_ubyte * size).from_address(self._address(self._memory))).cast("B")
        return self._view

    def close(self) -> None:
        """End the thread and free the memory. After Ctrl-C the module may still be running."""
        self._is_closing = True
        while self._thread.is_alive():
            self.box.stop = True
            if self._is_running:
                self._module.engine.increment_epoch()
            if self._resumed.locked():
                self._resumed.release()
            self._thread.join(CHECK_S)
        self.box, self._view = Mailbox(), memoryview(b"")
        self._store.close()
        del self._prepare, self._serve  # they close a cycle, and the garbage collector is off during a test

    def _run(self) -> None:
        self._resumed.acquire()
        try:
            if not self._is_closing:
                self._instantiate()(self._store)
        except wasmtime.Trap as trap:
            if not self._is_closing:
                self.error, self.was_interrupted = trap.message, trap.trap_code == wasmtime.TrapCode.INTERRUPT
                self.stack = [frame.func_name or "" for frame in trap.frames[:MAX_FRAMES]]
        except wasmtime.WasmtimeError as error:
            self.error = str(error)
        except BaseException as error:
            self._raised = error
        self.has_ended = True
        if not self._is_closing:
            self._suspended.release()

    def _instantiate(self) -> wasmtime.Func:
        store, (front, back) = self._store, _glue(self._module.engine)
        calls = wasmtime.Instance(store, front, []).exports(store)
        exports = wasmtime.Instance(store, self._module.compiled, [calls[name] for name in self._module.imports]).exports(store)
        self._memory = cast(wasmtime.Memory, exports["memory"])
        python = wasmtime.Func(store, wasmtime.FuncType([], []), self._enter)
        mailbox = wasmtime.Instance(store, back, [self._memory, calls["table"], python]).exports(store)["mailbox"]
        self.box = Mailbox.from_address(self._address(cast(wasmtime.Memory, mailbox)))
        self.has_started = True
        self._prepare()
        return cast(wasmtime.Func, exports["_start"])

    def _enter(self) -> None:
        try:
            self._serve()
        except BaseException as error:  # `wasmtime` would keep it in a global that all threads share
            self._raised, self.box.stop = error, True

    def _address(self, memory: wasmtime.Memory) -> int:
        return ctypes.addressof(memory.data_ptr(self._store).contents)


@cache
def _glue(engine: wasmtime.Engine) -> tuple[wasmtime.Module, wasmtime.Module]:
    return wasmtime.Module(engine, front_source()), wasmtime.Module(engine, back_source())
