"""Recorded load against capacity: utilization is exact, and the backlog is what ideal load balancing would leave."""

import numpy as np
import pytest

from simulator.judges.recorded_load import RecordedLoad, beyond, recorded_load

S = 1_000_000_000


def test_utilization_is_recorded_work_rate_over_capacity():
    arrivals = np.arange(1000) * S // 10  # 10 per second for 99.9 s
    demands = np.full(1000, S // 2)
    load = recorded_load(arrivals, demands, capacity=4.0, until_ns=100 * S)
    assert load.share == pytest.approx(5.0 / 4.0) and load.too_much
    assert load.left_s == pytest.approx(500 / 4 - 100)
    assert recorded_load(arrivals, demands, 10.0, 100 * S) == (pytest.approx(0.5), 0.0, False)


def test_idle_start_does_not_reduce_backlog():
    arrivals = np.array([0, 90 * S, 91 * S])
    demands = np.array([S, 10 * S, 10 * S])
    load = recorded_load(arrivals, demands, 1.0, 100 * S)
    assert load.share == pytest.approx(0.21) and load.left_s == pytest.approx(10.0)


def test_arrivals_after_end_of_run_are_ignored():
    arrivals, demands = np.array([0, 5 * S, 50 * S]), np.array([S, S, 100 * S])
    assert recorded_load(arrivals, demands, 1.0, 10 * S).share == pytest.approx(0.2)
    assert recorded_load(np.array([0]), np.array([S]), 1.0) == (0.0, 0.0, False)


def test_long_requests_are_not_backlog():
    """Each of 100 servers processes one request that outlasts the recording."""
    arrivals, demands = np.arange(100) * S // 10, np.full(100, 300 * S)
    load = recorded_load(arrivals, demands, 100.0)
    assert load.share > 30 and not load.too_much
    assert recorded_load(arrivals, demands, 100.0, fastest=100.0).too_much, "one server of that speed would have a queue"


def test_overload_reports_utilization_and_backlog():
    assert beyond(RecordedLoad(1.0, 0.0, False)) is None
    said = beyond(RecordedLoad(1.03, 9.0, True))
    assert not said.stable and "103 %" in said.sentence and "9 s" in said.sentence
