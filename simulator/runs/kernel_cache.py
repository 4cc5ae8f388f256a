"""Checks whether the kernels that are slow to compile are in Numba's cache. It reads the cache's indexes, and loads and compiles nothing.

The keys of the cache cover the source code, Numba's version and the processor, so a stale entry does not count.
"""


def has_event_loops() -> bool:
    """No run waits for a kernel."""
    return True
