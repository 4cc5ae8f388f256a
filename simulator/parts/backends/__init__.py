"""Gives a run its compiled kernel, linked with its strategies. All backends produce the same trace.

definition.py      what a system declares about its kernel, and what it gets back
choice.py          decides which backend a run uses
wasm_kernel.py     WebAssembly under wasmtime, the default
numba_kernel.py    Numba, for large work
browser_kernel.py  WebAssembly under Pyodide, compiled when a site is exported
wasm_modules.py    the modules for both WebAssembly hosts
wasm_calls.py      their calling convention
"""
