"""Writes a table as an Apache Parquet file."""

import io
from collections.abc import Iterable, Mapping, Sequence
from types import NoneType
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from arro3.core import Array

Row = Mapping[str, object]


def parquet(rows: Iterable[Row], like: Row | None = None) -> bytes:
    """`rows` with the same keys, as a file. A column holds Booleans, integers, numbers or texts, and None is null.

    like: a row that defines the columns if there is no row, because some readers refuse a table without columns.
    """
    from arro3.core import Table  # only a job that exports needs the library
    from arro3.io import write_parquet

    columns: dict[str, list[object]] = {}
    for row in rows:
        for name, value in row.items():
            columns.setdefault(name, []).append(value)
    arrays = {name: _to_array(columns.pop(name)) for name in list(columns)}  # each list is freed once it is converted
    empty = {name: _to_array([value]).slice(0, 0) for name, value in (like or {}).items()}
    file = io.BytesIO()
    write_parquet(Table.from_pydict(arrays or empty), file)  # type: ignore[arg-type]  # its stub wants an invariant dict
    return file.getvalue()


def _to_array(values: Sequence[object]) -> "Array":
    from arro3.core import Array, DataType

    types = set(map(type, values)) - {NoneType}
    if types == {bool}:
        return Array(values, DataType.bool())
    if types == {int}:
        return Array(values, DataType.int64())
    if types <= {int, float}:
        return Array(values, DataType.float64())
    return Array([None if value is None else str(value) for value in values], DataType.string())
