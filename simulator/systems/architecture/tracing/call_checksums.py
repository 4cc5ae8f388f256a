"""Reduces each logged call to 64 bits for the digest. SHA-256 over whole rows took a quarter of a run.

A checksum is the sum of a row's columns, each multiplied by its own odd constant, modulo 2^64 (multilinear hashing). A change to one
column always changes it. It tells runs apart, but would not stop someone who constructs a collision.
"""

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import bits
from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.kernel.layout import LogColumn

FACTORS = np.array([bits(0, column) | 1 for column in range(len(LogColumn))], np.uint64)


def checksums(calls: Ints) -> NDArray[np.uint64]:
    """One for each row of the call log."""
    sums: NDArray[np.uint64] = np.einsum("ij,j->i", calls.view(np.uint64), FACTORS)
    return sums
