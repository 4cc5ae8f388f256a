"""Random choices for a hunt, which are the same on every machine."""

from collections.abc import Iterable, Sequence
from typing import TypeVar

from simulator.engine.chance import Stream, exp, log

T = TypeVar("T")


class Draws:
    """The random stream `name` of a seed."""

    def __init__(self, seed: int, name: str) -> None:
        self._random = Stream(seed, name)

    def one_of(self, values: Sequence[T]) -> T:
        """Each is equally likely."""
        return values[self._random.below(len(values))]

    def happens(self, probability: float) -> bool:
        """True with that probability."""
        return bool(self._random.uniform() < probability)

    def around(self, mean: float) -> int:
        """Uniform from 1 to twice the mean."""
        return 1 + int(2 * mean * self._random.uniform())

    def between(self, low: float, high: float) -> float:
        """Log-uniform, to two significant digits."""
        return float(f"{low * exp(self._random.uniform() * log(high / low)):.2g}")

    def shuffled(self, names: Iterable[str]) -> list[str]:
        """In random order."""
        return sorted(names, key=lambda _name: self._random.uniform())
