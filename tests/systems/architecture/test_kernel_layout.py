"""The rules that keep the kernel's compiled code and its call log consistent with its source."""

from pkgutil import iter_modules

from simulator.systems.architecture.kernel.compilation import KERNEL

from simulator.systems.architecture import kernel
from simulator.systems.architecture.kernel.layout import LogColumn
from simulator.systems.architecture.kernel.records import Task

NOT_COMPILED = {"compilation", "interpretation", "webassembly"}
ONLY_RECORDS = {"records", "feature_records"}  # their layouts enter the cache key through the type of the State


def test_every_compiled_module_is_part_of_the_cache_key():
    modules = {
        f"{kernel.__name__}.{module.name}" for module in iter_modules(kernel.__path__) if module.name not in NOT_COMPILED | ONLY_RECORDS
    }
    assert modules - {module.__name__ for module in KERNEL} == set()


def test_every_column_of_the_call_log_is_a_field_of_a_task():
    assert {column.name.lower() for column in LogColumn} <= set(Task.dtype.names)
