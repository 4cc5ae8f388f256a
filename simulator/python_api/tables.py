"""Tables of results. They are plain Python, and convert to pandas or Polars where those are installed."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from importlib import import_module
from typing import TYPE_CHECKING, overload

from simulator.rendering.pages import render

if TYPE_CHECKING:
    import pandas
    import polars

SHOWN_ROWS = 30
SHOWN_CHARACTERS = 300
_SCALARS = (str, int, float, bool)


class Table:
    """Named columns of equal length. An unknown value is None. `table["name"]` is a column, `table[0]` a row."""

    def __init__(self, columns: Mapping[str, Iterable[object]]) -> None:
        self._columns = {name: list(values) for name, values in columns.items()}
        assert len({len(values) for values in self._columns.values()}) <= 1, "columns differ in length"

    @classmethod
    def from_rows(cls, rows: Iterable[Mapping[str, object]], columns: Sequence[str] = ()) -> "Table":
        """A table with `columns`, followed by every other key of `rows`."""
        listed = list(rows)
        names = dict.fromkeys([*columns, *(name for row in listed for name in row)])
        return cls({name: [row.get(name) for row in listed] for name in names})

    @classmethod
    def from_blocks(cls, blocks: Iterable[Mapping[str, Sequence[object]]]) -> "Table":
        """The concatenation of blocks of columns. A column that a block lacks is None there."""
        columns: dict[str, list[object]] = {}
        length = 0
        for block in blocks:
            for name, values in block.items():
                columns.setdefault(name, [None] * length if name not in columns else []).extend(values)
            length = max(map(len, columns.values()), default=0)
            for column in columns.values():
                column.extend([None] * (length - len(column)))
        return cls(columns)

    @property
    def columns(self) -> list[str]:
        """The column names."""
        return list(self._columns)

    @property
    def rows(self) -> list[dict[str, object]]:
        """All rows, as dictionaries."""
        return list(self)

    def to_pandas(self) -> "pandas.DataFrame":
        """A pandas DataFrame. Integer columns with unknown values become Int64, so that times in ns stay exact."""
        _require("pandas")
        import pandas

        def dtype(values: list[object]) -> str | None:
            types = set(map(type, values))
            exact = types == {int, type(None)} and all(value.bit_length() < 64 for value in values if isinstance(value, int))
            return "Int64" if exact else "float64" if types == {type(None)} else None

        return pandas.DataFrame({name: pandas.Series(values, dtype=dtype(values)) for name, values in self._columns.items()})

    def to_polars(self) -> "polars.DataFrame":
        """A Polars DataFrame. A column of lists, objects or mixed types holds their JSON text."""
        _require("polars")
        import polars

        return polars.DataFrame({name: _of_one_type(values) for name, values in self._columns.items()})

    def __len__(self) -> int:
        return len(next(iter(self._columns.values()), ()))

    def __iter__(self) -> Iterator[dict[str, object]]:
        return (dict(zip(self._columns, values, strict=True)) for values in zip(*self._columns.values(), strict=True))

    @overload
    def __getitem__(self, key: str) -> list[object]: ...
    @overload
    def __getitem__(self, key: int) -> dict[str, object]: ...
    @overload
    def __getitem__(self, key: slice) -> "Table": ...
    def __getitem__(self, key: str | int | slice) -> "list[object] | dict[str, object] | Table":
        if isinstance(key, slice):
            return Table({name: values[key] for name, values in self._columns.items()})
        if not isinstance(key, str):
            return {name: values[key] for name, values in self._columns.items()}
        if key not in self._columns:
            raise KeyError(f"There is no column {key}. The columns are: {', '.join(self._columns)}.")
        return list(self._columns[key])

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Table) and self._columns == other._columns

    __hash__ = None  # type: ignore[assignment]

    def __repr__(self) -> str:
        cells = [self.columns, *self._shown()]
        widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
        pads = [str.rjust if numeric else str.ljust for numeric in self._numeric()]
        lines = ("  ".join(pad(cell, width) for cell, width, pad in zip(row, widths, pads, strict=True)).rstrip() for row in cells)
        return "\n".join([*lines, *self._footer()])

    def _repr_html_(self) -> str:
        template = "python_api/templates/table.html.jinja"
        return render(template, columns=self.columns, rows=self._shown(), numeric=self._numeric(), footer=self._footer())

    def _shown(self) -> list[list[str]]:
        return [[_cell(value) for value in row.values()] for row in self[:SHOWN_ROWS]]

    def _numeric(self) -> list[bool]:
        return [all(value is None or type(value) in (int, float) for value in values[:SHOWN_ROWS]) for values in self._columns.values()]

    def _footer(self) -> list[str]:
        return ["(no rows)"] if not self else [f"(the first {SHOWN_ROWS} of {len(self):,} rows)"] if len(self) > SHOWN_ROWS else []


def flattened(row: Mapping[str, object], prefix: str = "") -> dict[str, object]:
    """`row` with nested objects spread over dotted keys."""
    flat: dict[str, object] = {}
    for name, value in row.items():
        flat |= flattened(value, f"{prefix}{name}.") if isinstance(value, dict) else {prefix + name: value}
    return flat


def printable(text: str) -> str:
    """`text` with control characters replaced by spaces, so that a name from a file cannot control a terminal."""
    return text if text.isprintable() else "".join(character if character.isprintable() else " " for character in text)


def _cell(value: object) -> str:
    if isinstance(value, float):
        return f"{value:.0f}" if 1e5 <= abs(value) < 1e15 else f"{value:.5g}"
    text = "-" if value is None else str(value)
    return printable(text if len(text) <= SHOWN_CHARACTERS else f"{text[: SHOWN_CHARACTERS - 3]}...")


def _of_one_type(values: list[object]) -> list[object]:
    types = set(map(type, values)) - {type(None)}
    if types == {int, float}:
        return [float(value) if isinstance(value, int) else value for value in values]
    if all(issubclass(kind, str) for kind in types) or (len(types) == 1 and types <= set(_SCALARS)):
        return values
    return [None if value is None else json.dumps(value, ensure_ascii=False) for value in values]


def _require(library: str) -> None:
    try:
        import_module(library)
    except ModuleNotFoundError as error:
        if error.name != library:
            raise
        raise ModuleNotFoundError(f"to_{library}() needs {library}. Install it with: pip install {library}", name=library) from None
