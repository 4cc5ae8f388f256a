"""The rate at which processing reduces the lag. Offset resets and retention reduce it too, but are not counted."""

from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.engine.clock import S

GroupPartition = tuple[str, str]
"""(group, partition)."""
WINDOW_S = 10
"""The rate is averaged over this many whole seconds."""


class Poll(NamedTuple):
    """A poll in progress: its start and end time, and the number of offsets per group and partition."""

    began_ns: int
    due_ns: int
    offsets: dict[GroupPartition, int]


@dataclass(slots=True)
class DrainRate:
    """A sliding window over the net progress of all groups.

    balance: lag removed by processing, minus lag added. polls: the polls in progress, by consumer.

    A poll counts in proportion to its elapsed time. Otherwise a consumer that is too slow would seem to catch up after each long poll.
    """

    balance: dict[GroupPartition, int] = field(default_factory=dict)
    polls: dict[str, Poll] = field(default_factory=dict)
    _second: int = 0
    _seconds: dict[int, dict[GroupPartition, float]] = field(default_factory=lambda: {0: {}})

    def advance(self, now_ns: int) -> None:
        """Sample the balance at each whole second up to now. Call it before `balance` or `polls` change."""
        second = now_ns // S
        if second > self._second:
            self._seconds = {past: self._at(past) for past in range(max(0, second - WINDOW_S), second + 1)}
            self._second = second

    def per_s(self, now_ns: int, window_s: int = WINDOW_S) -> dict[GroupPartition, float]:
        """The decrease of the lag in records per second; negative where it has grown."""
        second = now_ns // S
        span_s = min(second, window_s)
        before = self._at(second - span_s)
        return {key: (value - before.get(key, 0.0)) / span_s for key, value in self._at(second).items()} if span_s else {}

    def _at(self, second: int) -> dict[GroupPartition, float]:
        if second <= self._second:
            return self._seconds[second]
        found: dict[GroupPartition, float] = dict(self.balance)
        for poll in self.polls.values():
            share = min(1.0, (second * S - poll.began_ns) / (poll.due_ns - poll.began_ns))
            for key, offsets in poll.offsets.items():
                found[key] = found.get(key, 0.0) + share * offsets
        return found
