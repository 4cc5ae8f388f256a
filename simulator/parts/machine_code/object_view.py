"""A State as interpreted code sees it: a record is an object, an array of numbers a buffer.

Python reads an attribute of an object in a twentieth of the time that a field of a numpy record takes it. Numbers stay where they are.
A record is read when the kernel wants it, and written back when somebody looks at its array; nobody but a Mirrored State knows of that.
"""

import builtins
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from operator import attrgetter
from struct import Struct
from struct import error as OutOfRange
from types import CodeType, FunctionType
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.machine_code.records import MATCH, MESSAGE

LETTERS = {"i": "q", "u": "Q", "f": "d"}
MASK, HALF = (1 << 64) - 1, 1 << 63


class Records(dict[int, Any]):
    """Those records of an array that the kernel has used since somebody last looked at it, as objects."""

    def __init__(self, array: NDArray[Any]) -> None:
        self._bytes = buffer(array).cast("B") if array.size else memoryview(b"")
        self._length, self._kind = len(array), kind(array.dtype)

    def __len__(self) -> int:
        return self._length

    def __missing__(self, index: int) -> Any:
        assert 0 <= index < self._length, "there is such a record"
        record = self[index] = self._kind.read(self._kind.struct.unpack_from(self._bytes, index * self._kind.struct.size))
        return record

    def settle(self) -> None:
        """Write all back, and forget them."""
        pack, size, values = self._kind.struct.pack_into, self._kind.struct.size, self._kind.values
        for index, record in self.items():
            try:
                pack(self._bytes, index * size, *values(record))
            except OutOfRange:  # sums that may overflow on their way, see kernel/counters.py
                pack(self._bytes, index * size, *map(wrapped, values(record)))
        self.clear()


class Kind(NamedTuple):
    """How the records of an array are read and written."""

    struct: Struct
    read: Callable[[tuple[Any, ...]], Any]
    values: Callable[[Any], tuple[Any, ...]]


_kinds: dict[np.dtype[Any], Kind] = {}


def kind(record: np.dtype[Any]) -> Kind:
    """The Kind of a record (records.py), whose fields are whole numbers and floats of 64 bits."""
    if record not in _kinds:
        names, letters = record.names or (), [LETTERS[record[name].kind] for name in record.names or ()]
        struct = Struct("=" + "".join(letters))
        assert struct.size == record.itemsize, "nothing stands between the fields"
        made = type("Record", (), {"__slots__": names})
        fields = ", ".join(f"record.{name}" for name in names)
        source = f"def read(values):\n    record = new(made)\n    {fields}, = values\n    return record"
        code = next(part for part in compile(source, __name__, "exec").co_consts if isinstance(part, CodeType))
        get = attrgetter(*names)  # of a single name it returns the bare value
        values = get if len(names) > 1 else lambda one: (get(one),)
        _kinds[record] = Kind(struct, FunctionType(code, {"new": made.__new__, "made": made}), values)
    return _kinds[record]


def wrapped(value: Any) -> Any:
    """A whole number as 64 bits hold it."""
    return (value + HALF & MASK) - HALF if isinstance(value, int) and not -HALF <= value < 2 * HALF else value


class Rows(dict[int, Any]):
    """The rows of an array of two dimensions or more, made when they are first wanted."""

    def __init__(self, array: NDArray[Any]) -> None:
        self._array, self.shape = array, array.shape
        self.whole = None if array.dtype.names else buffer(array)

    def __len__(self) -> int:
        return self.shape[0]

    def __missing__(self, index: int) -> Any:
        assert 0 <= index < self.shape[0], "there is such a row"
        row = self[index] = view(self._array[index])
        return row

    def settle(self) -> None:
        """Write the records back that stand in the rows."""
        if self._array.dtype.names:
            for row in self.values():
                row.settle()


class Match(NamedTuple):
    """A node of the tournament of departures."""

    time: int
    sequence: int
    slot: int


class Message(NamedTuple):
    """A node of the heap of what is to happen."""

    time: int
    sequence: int
    what: int
    kind: int


class Listed(list[Any]):
    """The whole of an array whose records never change but are replaced: where it is full, what stands in it begins to count."""

    def __init__(self, array: NDArray[Any], record: type[Any]) -> None:
        super().__init__()
        self._array, self.record, self.known = array, record, False

    def __len__(self) -> int:
        return len(self._array)

    def read(self, used: int) -> None:
        """Read the first `used` records, which somebody may have changed."""
        self[:], self.known = map(self.record._make, self._array[:used].tolist()), True

    def settle(self) -> None:
        """Write all back, and forget them."""
        if self.known:
            whole = list(self)
            self._array[:len(whole)], self.known = whole, False


def view(array: NDArray[Any]) -> Any:
    """An array as interpreted code sees it."""
    if array.ndim > 1:
        return Rows(array)
    if array.dtype in LISTED:
        return Listed(array, LISTED[array.dtype])
    return Records(array) if array.dtype.names else buffer(array)


def buffer(array: Any) -> memoryview:
    """The memory of an array of numbers, which gives Python's own."""
    return memoryview(array)


def only_indexes(function: Any) -> bool:
    """Whether a function, with all that it calls, asks nothing of its arrays that a buffer cannot do, and faster."""
    if not isinstance(function, FunctionType):
        return callable(function) or isinstance(function, (int, float, tuple))
    known = vars(builtins) | function.__globals__
    return all(only_indexes(known.get(name)) for name in function.__code__.co_names)


LISTED: dict[np.dtype[Any], type[Any]] = {MATCH: Match, MESSAGE: Message}


class Mirror:
    """Keeps alike a State and the view of it, which the functions of the kernel call `s`. That has `functions` beside the arrays.

    held: arrays of which Python keeps single records while it has the kernel do something: they are written back after each call. Those of
    all other arrays are written back when somebody looks at them.
    """

    def __init__(self, state: Any, held: tuple[str, ...], functions: tuple[str, ...]) -> None:
        self.view = _view_type((*state._fields, *functions))()
        self._fields, self._held = state._fields, held
        self._listed = [name for name, array in state._asdict().items() if array.dtype in LISTED and array.ndim == 1]
        self._seen: Mirrored | None = None
        self._arrays: dict[str, NDArray[Any]] = {}

    def look(self, state: "Mirrored") -> Any:
        """The view of `state`, which may have other arrays than at the last call."""
        if self._seen is not state:
            for name, array in zip(self._fields, tuple.__iter__(state), strict=True):
                if self._arrays.get(name) is not array:
                    self._arrays[name] = array
                    setattr(self.view, name, view(array))
            self._seen = state
        for name in self._listed:
            listed = getattr(self.view, name)
            if not listed.known:
                listed.read(self.view.cells[0].on_the_way if listed.record is Message else len(listed))
        return self.view

    def settle(self, name: str) -> None:
        """Somebody looks at an array, and may change it."""
        if name in self._arrays:
            getattr(self.view, name).settle()

    def rest(self) -> None:
        """The kernel has done what it was asked for."""
        for name in self._held:
            getattr(self.view, name).settle()


@cache
def _view_type(names: tuple[str, ...]) -> type[Any]:
    return type("View", (), {"__slots__": names})


class Mirrored(tuple[NDArray[Any], ...]):
    """A State whose arrays are right whenever somebody looks at them, though the kernel works on a Mirror."""

    mirror: Mirror


def mirrored(state: Any, held: tuple[str, ...], functions: Iterable[str]) -> Any:
    """`state` as a Mirrored one. The first record of its `cells` says as `on_the_way` how many events are in its heap, if it has one."""
    records = tuple(name for name, array in state._asdict().items() if array.dtype.names and name not in held)
    kind: Any = type(state)
    made = _mirrored_type(kind, records)(*state)
    made.mirror = Mirror(state, held, tuple(functions))
    return made


@cache
def _mirrored_type(state: Any, records: tuple[str, ...]) -> Any:
    def replaced(self: Any, /, **others: Any) -> Any:
        made = state._replace(self, **others)
        made.mirror = self.mirror
        return made

    def each(self: Any) -> Iterator[NDArray[Any]]:
        return (getattr(self, name) for name in state._fields)

    looked_at = {name: _looked_at(name, state._fields.index(name)) for name in records}
    return type("MirroredState", (state, Mirrored), {"_replace": replaced, "__iter__": each, **looked_at})


def _looked_at(name: str, place: int) -> property:
    def look(state: Mirrored) -> NDArray[Any]:
        state.mirror.settle(name)
        return tuple.__getitem__(state, place)

    return property(look)
