"""The numbers that a person would write into a configuration."""

from collections.abc import Sequence
from math import floor, log10

MANTISSAS = (1, 1.5, 2, 3, 5, 10)


def round_up(value: float, mantissas: Sequence[float] = MANTISSAS) -> float:
    """The next of `mantissas` times a power of ten. It is an int if it is whole. value: above 0."""
    exponent = floor(log10(value))
    numbers = (float(f"{mantissa}e{exponent}") for mantissa in mantissas)
    number = next(number for number in numbers if number >= value * (1 - 1e-9))
    return int(number) if number.is_integer() else number


def round_count(value: float) -> int:
    """A round whole number of at least `value`, and at least 1."""
    number = round_up(max(value, 1))
    return 2 if number == 1.5 else int(number)
