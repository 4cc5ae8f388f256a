"""Cancelled timeouts cost no entry of the heap and no event, and the others expire on time."""

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from tests.systems.load_balancer.twins import balancer, compare

LOAD = {"arrivals": {"law": "poisson", "rate_per_s": 400}, "service": {"law": "exponential", "mean_ms": 5}, "servers": [{"count": 4}]}


def use_route(timeout_ms, try_timeout_ms):
    route = {"timeout_ms": timeout_ms, "retries": {"retries": 1, "try_timeout_ms": try_timeout_ms}}
    return {"routes": [route], "classes": [{"name": "main", "share": 1}, {"name": "other", "share": 1, "route": 1}]}


@pytest.mark.parametrize(
    "timers",
    [{"retries": {"try_timeout_ms": 2000}}, {"hedging": {"after_ms": 2000}}, use_route(2500, 2000)],
    ids=["attempt", "hedge", "route"],
)
def test_timeouts_that_never_expire_leave_the_heap_small_and_are_no_events(timers):
    plain, timed = balancer(LOAD, 5 * S), balancer(LOAD | timers, 5 * S)
    plain.advance(5 * S)
    timed.advance(5 * S)
    assert timed.events == plain.events > 3000
    assert 0 < timed.cells["on_the_way"] < 80


@pytest.mark.parametrize("seed", range(3))
def test_short_and_long_timeouts_that_share_rows_expire_as_in_the_reference_implementation(seed):
    options = LOAD | use_route(25, 8) | {"retries": {"retries": 1, "try_timeout_ms": 200}}
    assert compare(options, seed, [Action(S // 2, "pause", "server-1", {})], 2 * S) > 700
