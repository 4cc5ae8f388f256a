"""Compiles kernels to WebAssembly for the browser, where Numba does not exist and plain Python is too slow.

The input is the source that Numba compiles, and arithmetic follows Numba: integers have 64 bits and wrap around. The compiler runs when a
site is exported. Its output works on the NumPy arrays in Pyodide's memory, and checks every index. It does not optimize; the browser does.

    compiler.py      a module: entry points, and one function for each combination of argument types
    statements.py    the statements of a function
    expressions.py   names, calls and conditional expressions
    operators.py     arithmetic, comparisons and built-in functions
    memory.py        arrays, records and the State
    support.py       operations that WebAssembly lacks, written in Python
    values.py        types, values and the code of a function
    encoding.py      the binary format
    loading.py       calls a compiled kernel under Pyodide; the only module that runs there
"""
