"""Operations for which WebAssembly has no instruction. They are compiled like a kernel's own functions, once for each type."""

from collections.abc import Sequence
from math import inf, nan

import numpy as np

HALF = 0.5


def quotient(dividend: int, divisor: int) -> int:
    """Division that rounds towards zero. The compiler replaces it by the instruction."""
    raise NotImplementedError


def floor_divide(dividend: int, divisor: int) -> int:
    """The operator //. Division by zero gives 0, as in Numba's error model "numpy"."""
    if divisor == 0:
        return 0
    result = quotient(dividend, divisor)
    return result - (result * divisor != dividend and (dividend < 0) != (divisor < 0))


def modulo(dividend: int, divisor: int) -> int:
    """The operator %."""
    return dividend - dividend // divisor * divisor if divisor else 0


def fmod(dividend: float, divisor: float) -> float:
    """math.fmod, by binary long division, in which every step is exact."""
    left, part = abs(dividend), abs(divisor)
    if not (left < inf and part > 0):
        return nan
    while 2 * part <= left:
        part *= 2
    while left >= abs(divisor):
        if left >= part:
            left -= part
        part /= 2
    return -left if dividend < 0 else left


def float_floor_divide(dividend: float, divisor: float) -> float:
    """The operator // for floats, as CPython computes it. Division by zero is as in Numba."""
    if divisor == 0:
        return dividend / divisor
    remainder = fmod(dividend, divisor)
    nearly = (dividend - remainder) / divisor - (remainder != 0 and (remainder < 0) != (divisor < 0))
    return float(np.floor(nearly) + (nearly - np.floor(nearly) > HALF))


def float_modulo(dividend: float, divisor: float) -> float:
    """The operator % for floats."""
    remainder = fmod(dividend, divisor)
    return remainder + divisor if remainder != 0 and (remainder < 0) != (divisor < 0) else remainder


def power(base: float, exponent: int) -> float:
    """The operator **, by repeated squaring."""
    result, left = 1.0, abs(exponent)
    while left:
        if left & 1:
            result *= base
        base, left = base * base, left >> 1
    return result if exponent >= 0 else 1.0 / result


def ldexp(fraction: float, exponent: int) -> float:
    """math.ldexp for a fraction near 1. With two factors, only the last multiplication rounds."""
    return fraction * 2.0 ** (exponent >> 1) * 2.0 ** (exponent - (exponent >> 1))


def smaller(first: float, second: float) -> float:
    """The built-in min."""
    return second if second < first else first


def larger(first: float, second: float) -> float:
    """The built-in max."""
    return second if second > first else first


def absolute(number: float) -> float:
    """The built-in abs."""
    return number if number > 0 else 0 - number


def total(numbers: Sequence[int]) -> int:
    """The method `sum` of an array of integers."""
    result = 0
    for index in range(len(numbers)):
        result += numbers[index]
    return result


def bound(index: int, length: int) -> int:
    """The start or end of a slice."""
    return max(index + length, 0) if index < 0 else min(index, length)


def require(condition: bool) -> None:
    """Trap unless the condition holds."""
    assert condition


def require_ranges(first: int, second: int, count: int, length: int) -> None:
    """Trap unless an array of this length has `count` elements from both positions on."""
    require(0 <= count <= length and min(first, second) >= 0 and max(first, second) <= length - count)
