"""Growable integer columns. Each value is stored once, so that a long log needs little more memory than its columns."""

from collections.abc import Iterator
from typing import Any

import numpy as np
from numpy.typing import NDArray

Column = NDArray[Any]
"""Integers of any width: each column uses the smallest type that fits."""

_STEP = 1 << 20


class Columns(dict[str, Column]):
    """Equal-length columns by name."""

    def __init__(self) -> None:
        super().__init__()
        self.count = 0

    def add(self, more: dict[str, Column]) -> None:
        """Append rows. Every call must supply all columns."""
        first = next(iter(more.values()))
        after = self.count + len(first)
        for name, column in more.items():
            if name not in self:
                self[name] = np.empty(0, column.dtype)
            if len(self[name]) < after:
                self[name].resize(after + min(after, _STEP), refcheck=False)  # in place, if the allocator can
            self[name][self.count : after] = column
        self.count = after

    def end(self) -> None:
        """Trim the columns after the last row."""
        for column in self.values():
            column.resize(self.count, refcheck=False)

    def sort(self, name: str) -> None:
        """Sort all rows stably by one column.

        Logs are nearly sorted, so this works chunk by chunk and carries the few rows that belong later into the next chunk.
        """
        by = self[name]
        if not np.any(by[1:] < by[:-1]):
            return
        later = np.minimum.accumulate([int(chunk.min()) for chunk in slices(by)][::-1])[::-1]
        waiting, done = {other: column[:0] for other, column in self.items()}, 0
        for part, least in zip(parts(self.count), [*later[1:].tolist(), None], strict=True):
            rows = {other: np.concatenate((waiting[other], column[part])) for other, column in self.items()}
            order = np.argsort(rows[name], kind="stable")
            ready = len(order) if least is None else int(np.searchsorted(rows[name], least, "right", sorter=order))
            for other, column in self.items():
                column[done : done + ready] = rows[other][order[:ready]]
                waiting[other] = rows[other][order[ready:]]
            done += ready


def parts(count: int) -> Iterator[slice]:
    """Slices that split `count` rows into chunks small enough to process with little memory."""
    return (slice(start, min(start + _STEP, count)) for start in range(0, count, _STEP))


def slices(column: Column) -> Iterator[Column]:
    """Writable views of the column, one per chunk."""
    return (column[part] for part in parts(len(column)))


def numbered(column: Column) -> Column:
    """The dense rank of each value, as int32, which exceeds the row limit."""
    known = np.unique(np.concatenate([np.unique(chunk) for chunk in slices(column)]))
    numbers = np.empty(len(column), np.int32)
    for part in parts(len(column)):
        values, indices = np.unique(column[part], return_inverse=True)
        numbers[part] = np.searchsorted(known, values)[indices]
    return numbers
