"""The State as interpreted code accesses it: records are objects, and arrays of numbers are buffers.

Python reads an attribute of an object twenty times as fast as a field of a NumPy record. Numbers are accessed in place. A record is loaded
when the kernel first uses it, and written back when other code accesses its array. A Mirrored State hides this write-back cache.
"""

import builtins
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from operator import attrgetter
from struct import Struct
from struct import error as OutOfRange
from types import CodeType, FunctionType
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit.records import MATCH, MESSAGE

Array = NDArray[np.generic]
_STRUCT_FORMATS = {"i": "q", "u": "Q", "f": "d"}
_MASK, _HALF = (1 << 64) - 1, 1 << 63


class Codec(NamedTuple):
    """Converts the records of one dtype between bytes, tuples of values and objects."""

    struct: Struct
    to_object: Callable[[tuple[float, ...]], object]
    to_values: Callable[[object], tuple[float, ...]]


@cache
def codec_of(dtype: np.dtype[np.generic]) -> Codec:
    """The codec of a record dtype whose fields are 64-bit integers and floats."""
    names = dtype.names or ()
    struct = Struct("=" + "".join(_STRUCT_FORMATS[field[0].kind] for field in (dtype.fields or {}).values()))
    assert struct.size == dtype.itemsize, "there is no padding between the fields"
    record_class = type("Record", (), {"__slots__": names})
    fields = ", ".join(f"record.{name}" for name in names)
    source = f"def to_object(values):\n    record = new(record_class)\n    {fields}, = values\n    return record"
    code = next(constant for constant in compile(source, __name__, "exec").co_consts if isinstance(constant, CodeType))
    get: Callable[[object], Any] = attrgetter(*names)  # for a single name it returns the bare value
    to_values: Callable[[object], tuple[float, ...]] = get if len(names) > 1 else lambda record: (get(record),)
    return Codec(struct, FunctionType(code, {"new": object.__new__, "record_class": record_class}), to_values)


def _wrap_around(value: float, code: str) -> float:
    """The value of a field with a struct format code, with an integer reduced to 64 bits as overflow in compiled code leaves it."""
    if code == "d" or not isinstance(value, int):
        return value
    return value & _MASK if code == "Q" else (value + _HALF & _MASK) - _HALF


class Records(dict[int, object]):
    """The view of an array of records. It holds those that the kernel has used since the last write-back, as objects."""

    def __init__(self, array: Array) -> None:
        self._bytes = buffer(array).cast("B") if array.size else memoryview(b"")
        self._length, self._codec = len(array), codec_of(array.dtype)

    def __len__(self) -> int:
        return self._length

    def __missing__(self, index: int) -> object:
        assert 0 <= index < self._length, "the index is in range"
        record = self[index] = self._codec.to_object(self._codec.struct.unpack_from(self._bytes, index * self._codec.struct.size))
        return record

    def write_back(self) -> None:
        """Write all records back, and drop the objects."""
        pack, size, to_values = self._codec.struct.pack_into, self._codec.struct.size, self._codec.to_values
        for index, record in self.items():
            try:
                pack(self._bytes, index * size, *to_values(record))
            except OutOfRange:  # intermediate sums may overflow: see the load balancer's kernel/counters.py
                pack(self._bytes, index * size, *map(_wrap_around, to_values(record), self._codec.struct.format[1:]))
        self.clear()


class Rows(dict[int, "ArrayView"]):
    """The view of an array with two or more dimensions. The view of a row is created on first use."""

    def __init__(self, array: Array) -> None:
        self._array, self.shape = array, array.shape
        self.whole = None if array.dtype.names else buffer(array)

    def __len__(self) -> int:
        return int(self.shape[0])

    def __missing__(self, index: int) -> "ArrayView":
        assert 0 <= index < self.shape[0], "the index is in range"
        row = self[index] = view(self._array[index])
        return row

    def write_back(self) -> None:
        """Write back the records of all rows."""
        if self._array.dtype.names:
            for row in self.values():
                assert not isinstance(row, memoryview)
                row.write_back()


class TreeNode(NamedTuple):
    """A node of the tournament tree of departures: records.MATCH."""

    time: int
    sequence: int
    slot: int


class HeapNode(NamedTuple):
    """A node of the event heap: records.MESSAGE."""

    time: int
    sequence: int
    what: int
    kind: int


_NODE_CLASSES: dict[np.dtype[np.generic], type[TreeNode] | type[HeapNode]] = {MATCH: TreeNode, MESSAGE: HeapNode}


class NodeList(list[TreeNode | HeapNode]):
    """The view of a tree or heap, whose nodes are replaced but never modified. `len` gives the array's capacity, as in compiled code."""

    def __init__(self, array: Array, node_class: type[TreeNode] | type[HeapNode]) -> None:
        super().__init__()
        self._array, self.node_class, self.loaded = array, node_class, False

    def __len__(self) -> int:
        return len(self._array)

    def load(self, used: int) -> None:
        """Read the first `used` nodes, which other code may have changed."""
        self[:] = [self.node_class(*values) for values in self._array[:used].tolist()]
        self.loaded = True

    def write_back(self) -> None:
        """Write all nodes back. They have to be loaded again before the next use."""
        if self.loaded:
            nodes = list(self)
            self._array[: len(nodes)], self.loaded = nodes, False


ArrayView = Rows | NodeList | Records | memoryview


def view(array: Array) -> ArrayView:
    """The view of an array for interpreted code."""
    if array.ndim > 1:
        return Rows(array)
    if array.dtype in _NODE_CLASSES:
        return NodeList(array, _NODE_CLASSES[array.dtype])
    return Records(array) if array.dtype.names else buffer(array)


def buffer(array: Array) -> memoryview:
    """The memory of an array of numbers. Indexing it gives Python numbers, not NumPy scalars."""
    return array.data


def only_indexes(function: object) -> bool:
    """Whether a function and all its callees do nothing with their arrays that a buffer cannot do. Buffers are faster."""
    if not isinstance(function, FunctionType):
        return callable(function) or isinstance(function, (int, float, tuple))
    namespace = vars(builtins) | function.__globals__
    return all(only_indexes(namespace.get(name)) for name in function.__code__.co_names)


class Mirror:
    """Keeps a State consistent with its view, which is the `s` of the kernel's functions. The view also has slots for `functions`.

    held: arrays of which Python code keeps references to single records across kernel calls. They are written back after every call, and
    all other arrays when they are accessed. heap_sizes: for each heap, the field of `cells[0]` that holds its number of events.
    """

    def __init__(self, state: NamedTuple, held: tuple[str, ...], functions: tuple[str, ...], heap_sizes: Mapping[str, str]) -> None:
        self.view: Any = _view_class((*state._fields, *functions))()  # its attributes are the fields of the kernel's own State
        self._fields, self._held, self._heap_sizes = state._fields, held, heap_sizes
        self._node_lists = [name for name, array in state._asdict().items() if array.dtype in _NODE_CLASSES and array.ndim == 1]
        self._last_state: Mirrored | None = None
        self._arrays: dict[str, Array] = {}

    def before_call(self, state: "Mirrored") -> Any:
        """Prepare the view for a kernel call, and return it. `state` may have other arrays than at the previous call."""
        if self._last_state is not state:
            for name, array in zip(self._fields, tuple.__iter__(state), strict=True):
                if self._arrays.get(name) is not array:
                    self._arrays[name] = array
                    setattr(self.view, name, view(array))
            self._last_state = state
        for name in self._node_lists:
            nodes: NodeList = getattr(self.view, name)
            if not nodes.loaded:
                nodes.load(getattr(self.view.cells[0], self._heap_sizes[name]) if nodes.node_class is HeapNode else len(nodes))
        return self.view

    def write_back(self, name: str) -> None:
        """Write back an array that other code is about to read or change."""
        if name in self._arrays:
            getattr(self.view, name).write_back()

    def after_call(self) -> None:
        """Write back the held arrays after a kernel call."""
        for name in self._held:
            getattr(self.view, name).write_back()


@cache
def _view_class(names: tuple[str, ...]) -> type:
    return type("View", (), {"__slots__": names})


class Mirrored(tuple[Array, ...]):
    """A State whose arrays are up to date whenever they are accessed, although the kernel works on a Mirror."""

    mirror: Mirror


def mirrored(state: NamedTuple, held: tuple[str, ...], functions: Iterable[str], heap_sizes: Mapping[str, str]) -> Mirrored:
    """`state` as an instance of a subclass of both its own class and Mirrored. See Mirror for the arguments."""
    cached = tuple(name for name, array in state._asdict().items() if array.dtype.names and name not in held)
    result: Mirrored = _mirrored_class(type(state), cached)(*state)
    result.mirror = Mirror(state, held, tuple(functions), heap_sizes)
    return result


@cache
def _mirrored_class(state_class: Any, cached: tuple[str, ...]) -> type:
    def replace(self: Mirrored, /, **arrays: Array) -> Mirrored:
        result: Mirrored = state_class._replace(self, **arrays)
        result.mirror = self.mirror
        return result

    def iterate(self: Mirrored) -> Iterator[Array]:
        return (getattr(self, name) for name in state_class._fields)

    properties = {name: _write_back_property(name, state_class._fields.index(name)) for name in cached}
    return type("MirroredState", (state_class, Mirrored), {"_replace": replace, "__iter__": iterate, **properties})


def _write_back_property(name: str, index: int) -> property:
    def get(state: Mirrored) -> Array:
        state.mirror.write_back(name)
        return tuple.__getitem__(state, index)

    return property(get)
