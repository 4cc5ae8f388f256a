"""A message is copied only as far as it can change, so that constants and objects used as keys keep their identity."""

from array import array
from dataclasses import dataclass, make_dataclass

import numpy as np
import pytest

from simulator.engine.clock import MS
from simulator.engine.tracing.field_values import detached, is_filled_in, unsupported
from tests.engine.custom_nodes import Data, Lease, Phase, SlottedLease, Table, start


@dataclass(frozen=True)
class Value:
    name: object


@pytest.mark.parametrize("constant", [Value("noop"), Value((Phase.IDLE, b"x")), Data(Value(1))], ids=["flat", "nested", "tuple"])
def test_a_frozen_constant_keeps_its_identity_beside_what_is_copied(constant):
    message, shared = Data([constant, Lease()]), []
    received = detached(message, shared)
    assert received == message and received.body[0] is constant and received.body[1] is not message.body[1]
    assert detached(Data(constant)).body is constant and shared == []


def test_a_frozen_dataclass_with_a_dict_is_copied():
    table = Table({"a": 1})
    assert detached(Data(table)).body.rows is not table.rows


def test_a_dataclass_that_equals_only_itself_is_shared_and_reported():
    lease, shared = SlottedLease(), []
    assert detached(Data(Value(lease)), shared).body.name is lease
    assert shared == [lease]


def test_a_frozen_dataclass_that_equals_only_itself_is_reported_if_it_holds_a_dict():
    kind, shared = make_dataclass("Entry", ["body"], frozen=True, eq=False), []
    flat, nested = kind(1), kind({})
    assert detached(Data((flat, nested)), shared).body == (flat, nested) and shared == [nested]


def test_an_object_that_delegates_its_attributes_is_copied():
    methods = {"__getattr__": lambda wal, name: getattr(wal.rows, name), "__eq__": lambda wal, other: wal.rows == other.rows}
    sent = type("Wal", (), methods)()
    sent.rows = [1]
    received = detached(Data(sent)).body
    sent.append(2)
    assert received.rows == [1]


def test_a_dag_is_searched_by_its_vertices_and_not_by_its_paths():
    vertex = Data(())
    for _ in range(100):
        vertex = Data((vertex, vertex))
    kept = detached(Data([vertex])).body[0] is vertex  # not inside the assertion, which would print every path
    assert kept and unsupported(vertex, finite=True) is None


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ([["r", "x", None], ["w", "y", 1]], [["r", "x", [5]], ["w", "y", 1]], True),
        (Table({"x": None}), Table({"x": 0}), True),
        ([["r", "x", None], ["w", "y", 1]], [["r", "x", 5], ["w", "y", 2]], False),
        ([None], [1, 2], False),
        ([None], (1,), False),
        ({"x": None}, {"y": 1}, False),
        ({"x": 1}, {}, False),
    ],
)
def test_filling_in_replaces_nothing_but_none(before, after, expected):
    assert is_filled_in(before, after) is expected


def test_a_cycle_or_an_array_does_not_count_as_filled_in():
    first, second = [None], [None]
    first.append(first)
    second.append(second)
    assert not is_filled_in(first, second) and not is_filled_in([np.zeros(2)], [np.zeros(2)])


def test_an_operation_keeps_the_value_that_its_client_reuses():
    run = start(tick="batch = {'x': 1}; operation = self.invoke('write', None, batch); batch.clear(); self.complete(operation, 'ok')")
    run.advance(10 * MS)
    assert run.cluster.telling.operations[0].value == {"x": 1}


def test_a_constant_that_is_compared_only_with_none_is_copied():
    run = start(
        tick="self.DEFAULTS is not None and self.send(self.id, Data(self.DEFAULTS))",
        receive="m.body['touched'] = self.received = True",
        DEFAULTS={},
    )
    run.advance(20 * MS)
    assert [(node.received, node.DEFAULTS) for node in run.cluster.ordered] == [(True, {})] * 2


def test_an_array_of_the_standard_library_is_copied():
    numbers = array("i", [1])
    assert detached(Data(numbers)).body == numbers and detached(Data(numbers)).body is not numbers
