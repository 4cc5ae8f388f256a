"""Compact encoding of integer columns, so that ten million requests fit into one database row."""

import numpy as np

from simulator.scenarios.recordings.columns import Column, slices

UNITS = (1_000_000_000, 1_000_000, 1_000)
_TYPES = (np.uint8, np.uint16, np.uint32)


def packed(column: Column, rising: bool = False) -> tuple[Column, list[int]]:
    """The compact column and [minimum, unit, delta-encoded, first value] for `unpacked`. `rising` means that the column never decreases."""
    values = np.diff(column, prepend=column[:1]) if rising else column.astype(np.int64)
    lowest = int(values.min())
    values -= lowest
    unit = next(
        (unit for unit in UNITS if not np.any(values[:1000] % unit) and not any(np.any(chunk % unit) for chunk in slices(values))), 1
    )
    values //= unit
    most = int(values.max())
    kind = next((kind for kind in _TYPES if most <= np.iinfo(kind).max), np.int64)
    first = int(column[0]) if rising else 0
    return values.astype(kind), [lowest, unit, int(rising), first]


def unpacked(values: Column, layout: list[int]) -> Column:
    """The inverse of `packed`, as int64."""
    lowest, unit, rising, first = layout
    column = values.astype(np.int64)
    column *= unit
    column += lowest
    return np.cumsum(column, out=column) + first if rising else column
