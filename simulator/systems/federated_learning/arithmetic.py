"""Array arithmetic that is bit-identical on every machine.

Training feeds each result into the next step, so a difference in the last bit grows until a digit is classified differently; rounding
would only make that rarer. Three operations vary between machines, and none of them is used here:

- Float matrix products use BLAS, whose summation order and fused instructions depend on the processor. Pixels are integers, so with
  the other factor in fixed point the product is in int64 and exact in any order.
- `sum` does not specify its order of additions. `accumulate` must add from first to last.
- NumPy's `exp` and `log` differ by instruction set. Those in engine/chance.py use basic arithmetic only.

That leaves element-wise +, -, *, / and the square root, which IEEE 754 defines exactly. NumPy does not guarantee a Generator's output
across versions, so random numbers come from the engine's streams.
"""

from math import frexp, ldexp, sqrt

import numpy as np
from numpy.typing import NDArray

from simulator.engine import chance, draws

Floats = NDArray[np.float64]
Ints = NDArray[np.int64]

_STEPS = 4096
"""Entries in the table of e^-x per unit of x."""
_FAR = 31.0
"""Larger arguments are clamped to this value, where e^-x is 3e-14."""
_TABLE = np.multiply.outer([chance.exp(-whole) for whole in range(32)], [chance.exp(-step / _STEPS) for step in range(_STEPS)]).ravel()
_FACTORS = tuple(np.array(float(factor)) for factor in (_FAR, _STEPS, 1, 1 / _STEPS, 1 / (2 * _STEPS * _STEPS)))
"""Stored as arrays so that NumPy does not convert them at every training step."""


def total(values: Floats, axis: int = 0) -> Floats:
    """The sum along `axis`, from first to last."""
    return np.add.accumulate(values, axis).take(-1, axis)


def length(vector: Floats) -> float:
    """The Euclidean norm."""
    return sqrt(total(vector * vector))


def lengths(rows: Floats) -> Floats:
    """The Euclidean norm of each row."""
    return np.sqrt(total(rows * rows, 1))


def fixed_point(largest: float, bits: int) -> float:
    """The power of two that scales numbers up to `largest` to fit in `bits` bits."""
    return ldexp(1.0, bits - frexp(max(largest, 1.0))[1])


def decay(x: Floats) -> Floats:
    """e^-x for x >= 0, from a table and three Taylor terms for the remainder. The error is below 3e-12."""
    far, steps, constant, linear, square = _FACTORS
    place = np.minimum(x, far) * steps
    entry = np.floor(place)
    rest = place - entry
    return _TABLE.take(entry.astype(np.int64)) * (constant - rest * (linear - rest * square))


def shuffled(stream: int, count: int, times: int = 1) -> Ints:
    """`times` random permutations of range(count), one per row."""
    return np.argsort(draws.bits(stream, 0, times * count).reshape(times, count), kind="stable")


def normal(stream: chance.Stream) -> float:
    """A standard normal sample, by Marsaglia's polar method."""
    while True:
        u, v = 2 * stream.uniform() - 1, 2 * stream.uniform() - 1
        square = u * u + v * v
        if 0 < square < 1:
            return u * sqrt(-2 * chance.log(square) / square)


def normals(stream: chance.Stream, count: int) -> Floats:
    """`count` standard normal samples."""
    return np.array([normal(stream) for _ in range(count)])
