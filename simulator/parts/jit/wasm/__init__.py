"""Compiles kernels to WebAssembly, which takes a second or two where Numba takes minutes, and also runs in the browser.

The input is the source that Numba compiles, and arithmetic follows Numba: integers have 64 bits and wrap around. The output works on the
NumPy arrays in Python's memory, and checks their indexes. The compiler inlines and drops dead branches; the host optimizes the rest.

    compiler.py      a module: entry points, and one function for each combination of argument types
    sources.py       the syntax trees of functions
    inlining.py      a function as part of its caller
    statements.py    the statements of a function
    expressions.py   names, calls and conditional expressions
    operators.py     arithmetic, comparisons and built-in functions
    memory.py        arrays, records and the State
    support.py       operations that WebAssembly lacks, written in Python
    values.py        types, values and the code of a function
    encoding.py      the binary format

wasmtime_host.py runs the modules and keeps their native code in cache.py. pyodide_host.py runs them in the browser.
"""
