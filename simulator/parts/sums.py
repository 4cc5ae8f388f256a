"""Adds floats alike in every version of Python."""

from collections.abc import Iterable
from functools import reduce
from operator import add


def plain_sum(values: Iterable[float]) -> float:
    """The sum from left to right. Since Python 3.12, which includes the browser's, `sum` compensates for rounding."""
    start: float = 0
    return reduce(add, values, start)
