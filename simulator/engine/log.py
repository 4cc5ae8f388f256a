"""A persistent log for a node's state: immutable like a tuple, but appending takes amortised constant time."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any, Generic, TypeVar, overload

if TYPE_CHECKING:
    import typing_extensions

    Entry = typing_extensions.TypeVar("Entry", default=Any)
else:
    Entry = TypeVar("Entry")


class Log(Generic[Entry]):
    """A view of `items[start:start + size]`. Logs that were appended from one another share `items`."""

    __slots__ = ("items", "size", "start")
    __hash__ = None  # type: ignore[assignment]

    def __init__(self, items: Iterable[Entry] = ()):
        self.items, self.start = list(items), 0
        self.size = len(self.items)

    def plus(self, entries: Iterable[Entry]) -> "Log[Entry]":
        """This log with `entries` at its end."""
        items, start, end = self.items, self.start, self.start + self.size
        if end < len(items) or start > self.size:  # another log has been appended here, or most of `items` is compacted
            items, start = items[start:end], 0
        items.extend(entries)
        return _view(items, start, len(items) - start)

    def part(self, first: int, end: int) -> "Log[Entry]":
        """The entries from index `first` up to `end`, as a log."""
        first, end = first if first < self.size else self.size, end if end < self.size else self.size
        return _view(self.items, self.start + first, end - first if end > first else 0)

    def begins_with(self, other: "Log[Entry]") -> bool:
        """Whether `other` is a prefix of this log."""
        return self.grew_from(other) or self[: other.size] == other[:]

    def grew_from(self, other: object) -> bool:
        """Whether `other` is known to be a prefix of this log without comparing entries."""
        return isinstance(other, Log) and self.items is other.items and self.start == other.start and self.size >= other.size

    def __len__(self) -> int:
        return self.size

    @overload
    def __getitem__(self, place: int) -> Entry: ...
    @overload
    def __getitem__(self, place: slice) -> tuple[Entry, ...]: ...
    def __getitem__(self, place: int | slice) -> Entry | tuple[Entry, ...]:
        """An entry, or a tuple of entries for a slice."""
        if type(place) is int and 0 <= place < self.size:
            return self.items[self.start + place]
        if isinstance(place, slice):
            first, end, step = place.indices(self.size)
            return tuple(self.items[self.start + first : self.start + (end if end > first else first) : step])
        if not -self.size <= place < self.size:
            raise IndexError(place)
        return self.items[self.start + (place if place >= 0 else self.size + place)]

    def __iter__(self) -> Iterator[Entry]:
        return iter(self.items[self.start : self.start + self.size])

    def __reversed__(self) -> Iterator[Entry]:
        return (self.items[place] for place in range(self.start + self.size - 1, self.start - 1, -1))

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Log):
            if self.size != other.size or (self.items is other.items and self.start == other.start):
                return self.size == other.size
            mine, theirs = self.items, other.items
            if self.size and mine[self.start : self.start + 1] != theirs[other.start : other.start + 1]:  # a window that has moved on
                return False
            return mine[self.start : self.start + self.size] == theirs[other.start : other.start + other.size]
        return self[:] == other if isinstance(other, tuple) else NotImplemented

    def __repr__(self) -> str:
        return repr(self[:])


def _view(items: list[Entry], start: int, size: int) -> Log[Entry]:
    log: Log[Entry] = object.__new__(Log)
    log.items, log.start, log.size = items, start, size
    return log
