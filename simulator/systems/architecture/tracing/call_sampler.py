"""Selects the calls that a segment shows: those of every request, or of every second, fourth, ... request of each client.

Sampling by the number of a request instead of its index at its client would skip whole clients.
"""

import numpy as np

from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.kernel.layout import LogColumn

NO_CALLS = np.zeros((0, len(LogColumn)), np.int64)


class CallSampler:
    """The calls of one window. The stride can only grow, so the kernel leaves out most calls.

    stride: every `stride`th request of each client is kept. seen: messages before sampling.
    """

    def __init__(self) -> None:
        self.stride, self.seen = 1, 0
        self._last_index = 0
        self._indexes = self._messages = np.zeros(0, np.int64)  # of the calls that are kept
        self._batches: list[tuple[Ints, Ints]] = []  # (rows, their indexes), with the stride at the time

    def count(self, messages: int, last_index: int) -> None:
        """Count calls, whether or not they will be added: their messages, and the highest index of one that went over a link."""
        self.seen += messages
        self._last_index = max(self._last_index, last_index)

    def add(self, calls: Ints, indexes: Ints, messages: Ints, at_most: int | None) -> None:
        """Add counted rows of the call log, with their ExtractColumn.INDEX_AT_CLIENT and MESSAGES. at_most: messages to keep; None: all."""
        self._indexes, self._messages = np.concatenate([self._indexes, indexes]), np.concatenate([self._messages, messages])
        while at_most is not None and self.stride <= self._last_index and self._messages @ self._is_kept(self._indexes) > at_most:
            self.stride *= 2
        kept = self._is_kept(self._indexes)
        self._indexes, self._messages = self._indexes[kept], self._messages[kept]
        added = kept[len(kept) - len(calls) :]
        self._batches.append((calls.compress(added, axis=0), indexes[added]))

    def calls(self) -> Ints:
        """The rows that are kept, in the order in which they were added."""
        return np.concatenate([NO_CALLS, *(calls.compress(self._is_kept(indexes), axis=0) for calls, indexes in self._batches)])

    def _is_kept(self, indexes: Ints) -> Bools:
        is_kept: Bools = indexes & (self.stride - 1) == 0
        return is_kept
