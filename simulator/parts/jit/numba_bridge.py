"""Lets a WebAssembly kernel call a function that Numba has compiled, without passing through Python.

A strategy that only Numba understands then needs seconds of compilation, instead of the minutes for a whole kernel.
"""

import ctypes
from functools import cache

from llvmlite import ir
from numba import types
from numba.core.compiler_lock import global_compiler_lock
from numba.core.registry import cpu_target
from wasmtime import _ffi

from simulator.parts.jit.interface import Method

WORD = ir.IntType(64)
WORDS_PER_VALUE = 2
"""The size of a `wasmtime_val_raw_t`."""


@cache
def compile_callback(method: Method) -> int:
    """The address of a `wasmtime_func_unchecked_callback_t`. It calls the Numba function whose address is its environment."""
    context = cpu_target.target_context
    name = f"wasm_callback_{method.takes}_{method.has_result}_{method.owner}"
    module = context.create_module(name)
    callback = ir.Function(module, ir.FunctionType(WORD, [WORD, WORD, WORD.as_pointer(), WORD]), name)
    environment, _caller, values, _count = callback.args
    builder = ir.IRBuilder(callback.append_basic_block())

    returns = types.int64 if method.has_result else types.void
    parameters = [types.int64] * (1 + method.takes)
    arguments = [builder.load(builder.gep(values, [WORD(WORDS_PER_VALUE * index)])) for index in range(len(parameters))]
    function = builder.inttoptr(environment, context.call_conv.get_function_type(returns, parameters).as_pointer())
    status, result = context.call_conv.call_function(builder, function, returns, parameters, arguments)
    with builder.if_then(status.is_error, likely=False):
        builder.ret(_create_trap(builder, values))
    if method.has_result:
        builder.store(result, values)
    builder.ret(WORD(0))

    with global_compiler_lock:
        library = context.codegen().create_library(name)
        library.add_ir_module(module)
        return int(library.get_pointer_to_function(name))


def _create_trap(builder: ir.IRBuilder, any_pointer: ir.Value) -> ir.Value:
    """Call `wasmtime_trap_new` with an empty message."""
    address = ctypes.cast(_ffi.dll.wasmtime_trap_new, ctypes.c_void_p).value
    function = builder.inttoptr(WORD(address), ir.FunctionType(WORD, [any_pointer.type, WORD]).as_pointer())
    return builder.call(function, [any_pointer, WORD(0)])
