"""Arithmetic on arrays that gives the same bits on every machine.

Training feeds each result into the next step, so a last bit that differs grows until a digit is recognised otherwise; rounding the
results would only make that rarer. Three things differ between machines, and none of them is used here:

- A product of float matrices goes to BLAS, which adds in an order and with fused instructions that depend on the processor. Pixels are
  whole numbers: with the other factor in fixed point, a product is one of int64, and exact in any order.
- `sum` leaves the order of its additions open. `accumulate` has to add from first to last.
- numpy's `exp` and `log` are other code for each instruction set. Those of engine/chance.py are plain arithmetic.

What remains is +, -, *, / and the square root of single elements, which IEEE 754 defines to the last bit. numpy does not promise that
a Generator draws the same in its next version, so chance comes from the engine's streams.
"""

from math import frexp, ldexp, sqrt

import numpy as np
from numpy.typing import NDArray

from simulator.engine import chance, draws

Floats = NDArray[np.float64]
Ints = NDArray[np.int64]

_STEPS = 4096
"""The table of e^-x has so many entries for each unit of x."""
_FAR = 31.0
"""e^-x is taken to fall no further from here on: it is 3e-14."""
_TABLE = np.multiply.outer([chance.exp(-whole) for whole in range(32)], [chance.exp(-step / _STEPS) for step in range(_STEPS)]).ravel()
_FACTORS = tuple(np.array(float(factor)) for factor in (_FAR, _STEPS, 1, 1 / _STEPS, 1 / (2 * _STEPS * _STEPS)))
"""As arrays, which numpy need not convert at every step of training."""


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
    """The power of two by which numbers up to `largest` are multiplied to fill so many bits."""
    return ldexp(1.0, bits - frexp(max(largest, 1.0))[1])


def decay(x: Floats) -> Floats:
    """e^-x for x >= 0, from a table and three terms of the series for what lies between its entries. The error is below 3e-12."""
    far, steps, constant, linear, square = _FACTORS
    place = np.minimum(x, far) * steps
    entry = np.floor(place)
    rest = place - entry
    return _TABLE.take(entry.astype(np.int64)) * (constant - rest * (linear - rest * square))


def shuffled(stream: int, count: int, times: int = 1) -> Ints:
    """The numbers below `count` in a random order, one row for each of so many `times`."""
    return np.argsort(draws.bits(stream, 0, times * count).reshape(times, count), kind="stable")


def normal(stream: chance.Stream) -> float:
    """A draw of the standard normal law, by Marsaglia's polar method."""
    while True:
        u, v = 2 * stream.uniform() - 1, 2 * stream.uniform() - 1
        square = u * u + v * v
        if 0 < square < 1:
            return u * sqrt(-2 * chance.log(square) / square)


def normals(stream: chance.Stream, count: int) -> Floats:
    """So many draws of the standard normal law."""
    return np.array([normal(stream) for _ in range(count)])
