"""Infrastructure for simulation kernels that Numba compiles, and that run in plain Python until they are compiled.

A kernel is a set of functions over a State, which is a named tuple of NumPy arrays. By convention the functions call the State `s`.

    tables.py, records.py     record types, arrays of records, and enumerations
    marks.py, inner.py        decorators for kernel functions
    compilation.py            compiles entry points and caches them on disk
    state_view.py             the State as compiled code accesses it
    address_table.py          the addresses of its arrays
    enum_folding.py           compiles members of enumerations as integers
    lean.py                   specializes a kernel for options that are constant during a run
    interpretation.py         runs the same source in plain Python
    object_view.py            the State as interpreted code accesses it
    wasm/                     compiles the same source to WebAssembly, for the browser
    priority_queues.py        event queues
    random_numbers.py         compiled versions of the engine's random number functions
"""
