"""The position of a consumer group in a partition that no consumer owns."""

from types import SimpleNamespace

import pytest

from simulator.systems.replicated_log.groups.positions import Position, position


@pytest.mark.parametrize(("committed", "reset", "offset"), [(3, 7, 3), (0, 7, 0), (None, 7, 7), (None, None, 0)])
def test_position_without_an_owner_is_the_committed_offset_else_the_last_reset_else_zero(committed, reset, offset):
    member = SimpleNamespace(engine_state="up", positions={}, resets={} if reset is None else {"p0": reset})
    broker = SimpleNamespace(engine_state="up", groups={"g": None}, offsets={"g": {} if committed is None else {"p0": committed}})
    assert position([member], [broker], "g", "p0") == Position(offset, offset)
