"""The latency histogram's bucket function for compiled code. histogram.bucket_of is the plain Python equivalent."""

import numpy as np

from simulator.parts.jit.inner import inline
from simulator.parts.jit.random_numbers import int_from_float
from simulator.parts.load.histogram import SUB_BUCKETS

LOWEST = 1023 * SUB_BUCKETS  # the biased exponent of 1.0


@inline
def bucket_of(ns: int) -> np.uint64:
    """The histogram bucket of a latency. There are 512 equal buckets between consecutive powers of two."""
    return np.uint64(max(0, (int_from_float(np.float64(ns)) >> 43) - LOWEST))
