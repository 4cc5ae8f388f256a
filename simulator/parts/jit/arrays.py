"""Array operations that kernels cannot write as slices, because Numba would allocate a copy."""

from collections.abc import MutableSequence

from simulator.parts.jit.inner import plain


@plain
def move(numbers: MutableSequence[int], to: int, start: int, count: int) -> None:
    """Copy `count` numbers within an array, also if both ranges overlap. In WebAssembly this is one instruction."""
    if to < start:
        for i in range(count):
            numbers[to + i] = numbers[start + i]
    else:
        for i in range(count - 1, -1, -1):
            numbers[to + i] = numbers[start + i]
