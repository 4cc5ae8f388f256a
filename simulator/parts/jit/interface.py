"""The calls between Python, a kernel and its strategies, in terms that every compiler understands."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np


class Parameter(NamedTuple):
    """A number, or an array in C order with `ndim` dimensions."""

    dtype: type[np.int64] | type[np.float64]
    ndim: int = 0


INT, INT_VECTOR, INT_MATRIX = Parameter(np.int64), Parameter(np.int64, 1), Parameter(np.int64, 2)
FLOAT, FLOAT_VECTOR = Parameter(np.float64), Parameter(np.float64, 1)


class EntryPoint(NamedTuple):
    """A kernel function that Python calls, with the address of a State's address table and then `parameters`."""

    function: Callable[..., object]
    parameters: tuple[Parameter, ...]
    has_result: bool = False  # a status code


class Method(NamedTuple):
    """A function that the kernel calls through the address table, as in `s.pick(...)`."""

    takes: int  # the number of its arguments, all integers
    has_result: bool = False  # an integer
    owner: int | None = None  # if there are several implementations: the position of the argument that selects one
