"""The smallest count that is enough, by doubling and bisection."""

from collections.abc import Callable


def smallest(
    is_enough: Callable[[int], bool], start: int, low: int, high: int, is_hopeless: Callable[[int], bool] = lambda _count: False
) -> int | None:
    """The smallest count from `low` to `high` that is enough, or None. It stops doubling at a count that `is_hopeless`."""
    too_few, count = low - 1, min(high, max(low, start))
    while not is_enough(count):
        if count == high or is_hopeless(count):
            return None
        too_few, count = count, min(high, 2 * count)
    while count - too_few > 1:
        middle = (too_few + count) // 2
        too_few, count = (too_few, middle) if is_enough(middle) else (middle, count)
    return count
