"""Records declared as classes, NumPy arrays of them, and enumerations for their fields.

A record class has one annotated field a line. It is both the source of the array's dtype and the static type of its elements, so mypy
checks `s.tasks[row].deadline`. Elements are not instances of the class at run time: they are Numba records in compiled code, objects with
slots in interpreted code (object_view.py), and `numpy.record` elsewhere. Only construction with `table_of` uses real instances.

Every field has 64 bits. `int`, `bool` and enumeration fields are stored as int64 and read back as integers: compare with `==`, not `is`.
"""

from collections.abc import Iterable, Iterator
from enum import IntEnum
from operator import attrgetter
from typing import Annotated, ClassVar, Protocol, TypeVar, cast, dataclass_transform, overload

import numpy as np
from numpy.typing import ArrayLike, NDArray

Ints = NDArray[np.int64]
Floats = NDArray[np.float64]
Bools = NDArray[np.bool_]
StreamKey = Annotated[int, "uint64"]
"""The key of a random stream (engine/chance.py). It is stored unsigned."""


class KernelEnum(IntEnum):
    """Base class of a kernel's enumerations. Compiled and interpreted code both replace `Enumeration.MEMBER` by its integer value."""


@dataclass_transform(kw_only_default=True)
class Record:
    """Base class of records. Each field needs a default, which is its value in a new table."""

    dtype: ClassVar[np.dtype[np.void]]  # derived from the fields, in the order of their declaration

    def __init_subclass__(cls) -> None:
        fields = [(name, _format(annotation)) for name, annotation in cls.__annotations__.items()]
        assert not any(hasattr(np.record, name) for name, _code in fields), "an attribute of numpy.record would hide the field"
        cls.dtype = np.dtype((np.record, np.dtype(fields, align=True)))

    def __init__(self, **fields: float) -> None:
        assert fields.keys() <= type(self).__annotations__.keys(), "only declared fields can be set"
        vars(self).update(fields)


R = TypeVar("R", bound=Record)


class Table(Protocol[R]):
    """The static type of a one-dimensional array of records. An index gives a record, and a field name gives a column.

    Columns are typed as integers, which nearly all are. Outside a kernel, reading a field of a single record takes microseconds, so
    frequently called code reads columns.
    """

    def __len__(self) -> int: ...

    def __iter__(self) -> Iterator[R]: ...

    def __array__(self) -> NDArray[np.void]: ...

    @overload
    def __getitem__(self, index: int | np.uint64, /) -> R: ...

    @overload
    def __getitem__(self, field: str, /) -> Ints: ...

    @overload
    def __getitem__(self, rows: slice | Ints | Bools, /) -> "Table[R]": ...

    @overload
    def __setitem__(self, index: int, record: R, /) -> None: ...

    @overload
    def __setitem__(self, field: str, values: ArrayLike, /) -> None: ...


class Grid(Protocol[R]):
    """The static type of a two-dimensional array of records."""

    @property
    def shape(self) -> tuple[int, int]:
        """(rows, columns)."""

    @overload
    def __getitem__(self, index: tuple[int, int], /) -> R: ...

    @overload
    def __getitem__(self, row: int, /) -> Table[R]: ...

    @overload
    def __getitem__(self, field: str, /) -> Ints: ...

    def __setitem__(self, field: str, values: ArrayLike, /) -> None: ...


def _format(annotation: object) -> str:
    if annotation == StreamKey:
        return "<u8"
    assert isinstance(annotation, type) and issubclass(annotation, (int, float)), "a field is a number"
    return "<f8" if annotation is float else "<i8"


def new_table(record: type[R], length: int) -> Table[R]:
    """An array of records with their default values."""
    return cast(Table[R], _with_defaults(record, (length,)))


def new_grid(record: type[R], rows: int, columns: int) -> Grid[R]:
    """A two-dimensional array of records with their default values."""
    return cast(Grid[R], _with_defaults(record, (rows, columns)))


def _with_defaults(record: type[Record], shape: tuple[int, ...]) -> NDArray[np.void]:
    array = np.zeros(shape, record.dtype)
    for name in record.__annotations__:
        if default := getattr(record, name):
            array[name] = default
    return array


def table_of(record: type[R], rows: Iterable[R]) -> Table[R]:
    """An array with the values of these instances."""
    values = attrgetter(*record.__annotations__)
    return cast(Table[R], np.array([values(row) for row in rows], record.dtype))
