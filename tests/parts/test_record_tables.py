"""Records declared as classes, and enumerations in kernels."""

from enum import IntEnum
from types import ModuleType

import pytest
from numba import njit, types

from simulator.parts.jit.compilation import _contents
from simulator.parts.jit.interpretation import Program
from simulator.parts.jit.tables import KernelEnum, Record, StreamKey, new_grid, new_table, table_of


class Phase(KernelEnum):
    IDLE = 0
    BUSY = 7


class Worker(Record):
    phase: Phase = Phase.BUSY
    owner: int = -1
    paused: bool = False
    speed: float = 1.5
    key: StreamKey = 0


def is_busy(phase):
    return phase == Phase.BUSY


def test_the_dtype_has_the_declared_fields_in_their_order():
    assert Worker.dtype.descr == [("phase", "<i8"), ("owner", "<i8"), ("paused", "<i8"), ("speed", "<f8"), ("key", "<u8")]


def test_new_records_have_the_declared_defaults():
    assert new_table(Worker, 1).tolist() == [(7, -1, 0, 1.5, 0)]
    assert new_grid(Worker, 2, 3)["owner"].tolist() == [[-1] * 3] * 2


def test_fields_of_a_record_in_a_table_are_attributes():
    table = table_of(Worker, [Worker(), Worker(paused=True, key=2**64 - 1)])
    table[0].owner = 3
    assert table.tolist() == [(7, 3, 0, 1.5, 0), (7, -1, 1, 1.5, 2**64 - 1)]
    with pytest.raises(AttributeError):
        table[0].onwer = 3


def test_undeclared_field_is_rejected():
    with pytest.raises(AssertionError, match="only declared fields"):
        Worker(onwer=3)


def test_field_shadowed_by_numpy_is_rejected():
    with pytest.raises(AssertionError, match="would hide the field"):
        type("Heap", (Record,), {"__annotations__": {"size": int}, "size": 0})


def test_enum_members_are_literals_in_interpreted_code():
    translated = Program({}, {}).translated(is_busy)
    assert (translated(7), translated(0), translated.__code__.co_names) == (True, False, ())


def test_enum_members_are_integers_in_compiled_code():
    busy = njit(lambda: Phase.BUSY)
    assert (busy(), busy.nopython_signatures[0].return_type) == (7, types.int64)


def test_enum_values_are_part_of_cache_key():
    def contents(busy):
        module = ModuleType("enums")
        module.Phase = IntEnum("Phase", {"IDLE": 0, "BUSY": busy})
        return _contents(module)

    assert contents(1) == contents(1) != contents(2)
