"""A setting that has no effect produces a warning, and one that has an effect does not."""

import pytest

from simulator.parts.balancing.strategies import strategies
from simulator.scenarios.document import parse
from simulator.scenarios.warnings import setup_warnings
from simulator.systems.load_balancer.config import ignored

WEIGHTS = {"servers": [{"count": 1, "weight": 4}, {"count": 2, "weight": 1}]}
UNWEIGHTED = {
    "random",
    "round_robin",
    "least_connections",
    "least_response_time",
    "peak_ewma",
    "prequal",
    "first",
    "join_idle_queue",
    "sticky_cookie",
    "client_side_weighted_round_robin",
}


def warned(config):
    document = parse({"format": "distviz-scenario/1", "system": "load_balancer", "config": config})
    return [warning.template for warning in setup_warnings(document)]


def test_exactly_the_unweighted_strategies_warn_about_weights():
    assert {name for name in strategies() if warned(WEIGHTS | {"strategy": {"name": name}})} == UNWEIGHTED


@pytest.mark.parametrize(
    ("config", "expected"),
    [
        ({}, []),
        ({"strategy": {"name": "round_robin"}, "servers": [{"count": 1, "speed": 2}, {"count": 2}]}, []),
        ({"slow_start": {"window_ms": 1000}}, [ignored.SLOW_START]),
        ({"slow_start": {"window_ms": 1000}, "equal_weights": True}, []),
        ({"slow_start": {"window_ms": 1000}, "strategy": {"name": "maglev"}}, [ignored.SLOW_START]),
        ({"zones": {"count": 2, "routing": "local"}, "strategy": {"name": "ring_hash"}}, [ignored.ZONES]),
        ({"retries": {"retries": 1, "retrier": "client", "target": "same"}}, [ignored.TARGET]),
        ({"servers": [{"count": 2, "max_fails": 0}]}, [ignored.PASSIVE]),
        ({"queue": {"timeout_ms": 10}}, [ignored.QUEUE]),
        ({"health": {"on": True, "fast_interval_ms": 100}}, [ignored.INTERVALS]),
    ],
)
def test_other_ignored_settings(config, expected):
    assert warned(config) == expected
