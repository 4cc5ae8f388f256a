"""The call log is consistent with the kernel's records."""

from simulator.systems.architecture.kernel.layout import LogColumn
from simulator.systems.architecture.kernel.records import Task


def test_every_column_of_the_call_log_is_a_field_of_a_task():
    assert {column.name.lower() for column in LogColumn} <= set(Task.dtype.names)
