"""Simulated time: whole nanoseconds from 0, as an int.

A Run lasts at most 90 simulated days, so that a JavaScript number holds any time exactly.
"""

from collections.abc import Callable

US = 1_000
MS = 1_000_000
S = 1_000_000_000

MAX_NS = 90 * 24 * 3600 * S
"""The longest Run, in nanoseconds (below 2**53)."""

NEVER = 2**63 - 1
"""Later than any event: the time of what is not scheduled."""


class _Converted(dict):
    """Amounts of a unit -> nanoseconds. Handlers convert the same few options again and again, and this is twice as fast as lru_cache."""

    def __init__(self, unit_ns: int):
        super().__init__()
        self._unit_ns = unit_ns

    def __missing__(self, amount: float) -> int:
        if len(self) >= 4096:
            self.clear()
        found = self[amount] = round(amount * self._unit_ns)
        return found


ns_from_ms: Callable[[float], int] = _Converted(MS).__getitem__
"""Whole nanoseconds nearest to so many milliseconds (ties to even, as `round` does)."""

ns_from_s: Callable[[float], int] = _Converted(S).__getitem__
"""Whole nanoseconds nearest to so many seconds."""


def text_s(at_ns: int) -> str:
    """`at_ns` as a person reads it, in seconds: 4_210_000_000 -> '4.21 s'."""
    whole, rest = divmod(at_ns, S)
    fraction = f"{rest:09d}".rstrip("0")
    return f"{whole}.{fraction} s" if fraction else f"{whole} s"
