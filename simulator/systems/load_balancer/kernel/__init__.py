"""The traffic kernel: request processing as functions over arrays, compiled by Numba."""
