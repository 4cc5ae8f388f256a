"""Connections that are kept over several steps: cases worked out by hand, and a recount under faults."""

import pytest

from tests.systems.architecture.connection_pools import READ, shop
from tests.systems.architecture.deterministic import call, pause
from tests.systems.architecture.diagrams import ROUGH, built, go


def transaction(held_steps, *between):
    return [READ | {"held_steps": held_steps}, *between, READ, pause(200)]


@pytest.mark.parametrize(("held_steps", "held_ms"), [(0, 200), (1, 250), (2, 250), (3, 450), (40, 450)])
def test_throughput_is_the_inverse_of_the_time_for_which_the_connection_is_held(held_steps, held_ms):
    config = shop(*transaction(held_steps, pause(50)), rate=1000 / held_ms * 0.98)
    run = go(built(config, keep=False), 100)
    pool = run.state.connection_pools[0]
    assert (pool.busy_area + pool.busy * run.now_ns) / run.now_ns == pytest.approx(0.98, abs=0.01) and run.cells.unaccounted == 0


def test_a_transaction_is_not_interleaved_with_others():
    config = shop({"do": "together", "branches": [transaction(2, pause(50))] * 2})
    run = go(built(config), 1.9)
    assert run.summary()["latency_ms"]["max"] == pytest.approx(2 * 250 + 200)


def test_without_a_pool_it_changes_nothing():
    runs = [go(built(shop(*transaction(steps, pause(50)), pool={"pool_size": None})), 5) for steps in (0, 2)]
    assert runs[0].trace.digest() == runs[1].trace.digest()


def test_a_branch_that_needs_a_second_connection_deadlocks():
    config = shop(READ | {"held_steps": 1}, {"do": "together", "branches": [[READ], [pause(1)]]}, pool={"pool_timeout_ms": None})
    config["parts"][0]["patience_ms"] = None
    assert go(built(config), 10).summary()["bottleneck_details"]["resource"] == "deadlock"


def parallel(*branches):
    return {"do": "together", "branches": list(branches)}


def test_a_saga_uses_the_connection_and_leaves_it_kept():
    run = go(built(shop(READ | {"held_steps": 2}, {"do": "saga", "steps": [{"part": "db"}]}, pause(500))), 1.5)
    assert run.state.connection_pools["busy"].tolist() == [1]


def test_a_failure_in_an_inner_branch_ends_the_transaction_around_it():
    config = shop(parallel([READ | {"held_steps": 1}, parallel([call("broken")], [pause(50)])], [pause(1)]))
    config["parts"].append({"kind": "service", "name": "broken", "endpoints": [{"errors": 1.0, "steps": [pause(1)]}]})
    pool = go(built(config), 3.9).state.connection_pools[0]
    assert (pool.acquired, pool.busy) == (3, 0)


def test_the_branches_of_a_quorum_read_return_their_connections():
    config = shop(READ | {"held_steps": 1}, pause(10), pool={"pool_size": 6}, database={"instances": 3})
    pool = go(built(config | {"threats": {"lying": {"store": "db", "asked": 3}}}), 3.9).state.connection_pools[0]
    assert (pool.acquired, pool.busy) == (9, 0)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_no_connection_leaks_under_faults(seed):
    work = {"do": "work", "time": {"law": "exponential", "mean_ms": 40}}
    steps = [*transaction(2, work), {"do": "together", "branches": [transaction(2, work), transaction(3, pause(30))]}]
    pool = {"pool_size": 3, "pool_timeout_ms": 150, "timeout_ms": 120, "tries": 2}
    config = shop(*steps, rate=6, pool=pool, service={"instances": 2, "cores": 1}, clients={"patience_ms": 1100}) | {"nemesis": ROUGH}
    run, kept = built(config, seed, 30), 0
    for tenth in range(1, 301):
        tasks = go(run, tenth / 10).state.tasks
        live = tasks[tasks["id"] >= 0]
        kept += (live["kept_pool"] >= 0).sum()
        assert run.state.connection_pools["busy"].sum() == live["holds_connection"].sum() + (live["kept_pool"] >= 0).sum()
    assert kept > 20 and run.summary()["operations"]["ok"] < run.state.clients["sent"][0] - 10
