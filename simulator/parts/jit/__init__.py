"""Infrastructure for simulation kernels that run as WebAssembly, compiled by Numba, or in plain Python. ../backends chooses which.

A kernel is a set of functions over a State, which is a named tuple of NumPy arrays. By convention the functions call the State `s`.

    tables.py, records.py     record types, arrays of records, and enumerations
    marks.py, inner.py        decorators for kernel functions
    interface.py              the types of entry points, and of calls to strategies
    fingerprints.py           cache keys
    compilation.py            compiles entry points with Numba and caches them on disk
    numba_extensions.py       the meaning of the decorators in Numba
    numba_bridge.py           calls from WebAssembly to Numba's code
    state_view.py             the State as compiled code accesses it
    address_table.py          the addresses of its arrays
    enum_folding.py           compiles members of enumerations as integers
    lean.py                   specializes a kernel for options that are constant during a run
    interpretation.py         runs the same source in plain Python
    object_view.py            the State as interpreted code accesses it
    wasm/                     compiles the same source to WebAssembly, and runs it
    arrays.py                 moves within an array
    priority_queues.py        event queues
    random_numbers.py         compiled versions of the engine's random number functions
"""
