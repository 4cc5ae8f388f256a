"""Vectorised draws from a random stream: the same values that chance.py produces one at a time."""

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import GOLDEN, UNIT


def bits(stream: int, first: int, count: int) -> NDArray[np.uint64]:
    """`count` draws of 64 bits, starting at index `first`, from the stream with this key."""
    return _bits(stream, np.arange(first + 1, first + count + 1, dtype=np.uint64))


def uniforms(stream: int, count: int) -> NDArray[np.float64]:
    """The first `count` draws, each between 0 and 1."""
    return _between(bits(stream, 0, count))


def uniforms_at(stream: int, places: NDArray[np.int64]) -> NDArray[np.float64]:
    """The draws with these numbers, each between 0 and 1."""
    return _between(_bits(stream, places.astype(np.uint64) + np.uint64(1)))


def _bits(stream: int, numbers: NDArray[np.uint64]) -> NDArray[np.uint64]:
    """The draws with these 1-based indices."""
    with np.errstate(over="ignore"):
        z = numbers * np.uint64(GOLDEN) + np.uint64(stream)
        z = (z ^ (z >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
        z = (z ^ (z >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
        return z ^ (z >> np.uint64(31))


def _between(drawn: NDArray[np.uint64]) -> NDArray[np.float64]:
    return ((drawn >> np.uint64(11)).astype(np.float64) + 0.5) * UNIT
