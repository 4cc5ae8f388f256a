"""The memory through which the WebAssembly and Python halves of WASI communicate. The user's module cannot address it."""

from ctypes import Structure, c_int64, c_ubyte, c_uint32, c_uint64

BUFFER_BYTES = 1 << 16
NEVER = 1 << 62
WAIT, CATCH_UP = 100, 101
"""Values of `call`, besides the indexes of abi.CALLS: the module is idle, or its clock has reached `horizon_ns`."""
TICK_NS = 127
"""Reading the clock takes this long. It exceeds the number of nodes (see clock.py), and is prime so that the last digits vary."""


class Mailbox(Structure):
    """Passing arguments here is several times faster than having `wasmtime` convert them."""

    _fields_ = (
        ("now_ns", c_int64),  # the monotonic clock
        ("wall_offset_ns", c_int64),
        ("horizon_ns", c_int64),
        ("deadline_ns", c_int64),  # of a wait, or NEVER
        ("random", c_uint64),
        ("arguments", c_int64 * 9),
        ("call", c_uint32),
        ("result", c_uint32),
        ("stop", c_uint32),  # makes the module trap when its call returns
        ("pages", c_uint32),  # the size of the module's memory
        ("nonblocking", c_uint32),  # of standard input
        ("stdin_at", c_uint32),
        ("stdin_left", c_uint32),
        ("stdout_size", c_uint32),
        ("stderr_size", c_uint32),
        ("stdin", c_ubyte * BUFFER_BYTES),
        ("stdout", c_ubyte * BUFFER_BYTES),
        ("stderr", c_ubyte * BUFFER_BYTES),
    )
