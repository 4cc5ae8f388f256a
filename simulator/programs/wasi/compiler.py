"""Wasmtime's settings. As a script, this compiles the module on standard input to standard output, with the strategy in its argument.

Parallel compilation leaves threads behind, and a process with threads cannot fork a hunt's workers. So it gets a process of its own.
"""

import sys

import wasmtime
from wasmtime import _ffi  # the package has no public name for two settings of the C API

CRANELIFT, WINCH = 1, 2
"""Wasmtime's compilers. Cranelift takes about six times as long, and its code for Go runs in two thirds of the time."""
STACK_BYTES = 32 << 20
"""Go's calls nest on this stack as well as on the goroutine's."""


def new_engine(strategy: int, parallel: bool = False) -> wasmtime.Engine:
    """An engine that starts no threads, unless it is `parallel`."""
    config = wasmtime.Config()
    config.parallel_compilation = parallel
    config.epoch_interruption = True
    config.macos_use_mach_ports = False  # they need a thread, and do not survive a fork
    config.native_unwind_info = False
    config.max_wasm_stack = STACK_BYTES
    _ffi.wasmtime_config_async_stack_size_set(config.ptr(), 2 * STACK_BYTES)  # unused, but must be the larger one
    _ffi.wasmtime_config_strategy_set(config.ptr(), strategy)
    return wasmtime.Engine(config)


if __name__ == "__main__":
    try:
        sys.stdout.buffer.write(wasmtime.Module(new_engine(int(sys.argv[1]), parallel=True), sys.stdin.buffer.read()).serialize())
    except wasmtime.WasmtimeError as error:
        sys.exit(str(error))
