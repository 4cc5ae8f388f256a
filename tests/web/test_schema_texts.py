"""What pages derive from a system's schema: the bounds of an option, and the lanes that vary one."""

from simulator.web.runs.comparison_lanes import proposed
from simulator.web.sheet import bounds
from tests.runs.conftest import BUG, PROTOCOL


def test_bounds_keep_a_fraction_and_drop_a_zero_one():
    assert bounds({"minimum": 0.5, "maximum": 1000.0}) == "at least 0.5, at most 1,000"


def test_lanes_begin_with_the_scenarios_own_choice():
    schema = {"properties": {"faulty": {"enum": ["none", BUG["faulty"], "other"]}}}
    lanes = proposed(PROTOCOL | {"config": BUG}, {"schema": schema})
    assert [lane["config"]["faulty"] for lane in lanes] == [BUG["faulty"], "none", "other"]
