"""Connection pools and a database's connection limit: cases worked out by hand, and a recount of the connections under faults."""

from collections import Counter

import pytest

from simulator.engine.clock import S
from simulator.scenarios.mistake import Mistake
from simulator.systems.architecture.kernel.enums import NodeState, Stage
from tests.proof import fixed_soak_seeds, seeds, soak_seeds
from tests.systems.architecture.connection_pools import READ, shop
from tests.systems.architecture.deterministic import app, call, db, pause
from tests.systems.architecture.diagrams import ROUGH, built, go, pooled
from tests.systems.architecture.minimal import STORE, read
from tests.systems.architecture.observed import observed
from tests.systems.architecture.random_diagrams import diagram_with_limits

pytestmark = pytest.mark.slow


def parallel(count):
    return {"do": "together", "branches": [[READ]] * count}


def queries(found):
    """(sent, done) in ms, and the outcome, of each attempt at the database."""
    return [(round(row.sent_ns / 1e6), round(row.done_ns / 1e6), row.outcome) for row in found.calls if row.endpoint == "db.read"]


def opened(run):
    return run.state.connection_pools["opened"].tolist()


@pytest.mark.parametrize(("size", "latency_ms"), [(1, 600), (2, 300), (4, 200), (6, 100)])
def test_parallel_calls_take_turns_on_the_connections(size, latency_ms):
    run = go(built(shop(parallel(6), pool={"pool_size": size})), 3.9)
    assert run.summary()["latency_ms"]["max"] == pytest.approx(latency_ms) and run.cells.unaccounted == 0


def test_each_instance_has_its_own_pool():
    found = [go(built(shop(rate=30, service={"instances": count}), keep=False), 10).summary()["operations"]["ok"] for count in (1, 2)]
    assert found == pytest.approx([100, 200], abs=2)


def test_the_link_timeout_starts_after_the_wait_for_a_connection():
    assert queries(observed(shop(parallel(3), pool={"timeout_ms": 101}), 1.9)) == [(ms, ms + 100, "ok") for ms in (1000, 1100, 1200)]


def test_an_acquisition_timeout_fails_the_attempt_without_a_call():
    found = observed(shop(parallel(2), pool={"pool_timeout_ms": 40}), 1.9)
    assert queries(found) == [(1040, 1040, "pool_timeout"), (1000, 1100, "ok")]
    assert found.summary["operations"]["fail"] == found.summary["parts"][2]["answered"] == 1


def test_a_retry_queues_again():
    found = observed(shop(parallel(2), pool={"pool_timeout_ms": 40, "tries": 3, "backoff_ms": 0}), 1.9)
    assert [attempt for attempt in queries(found) if attempt[2] != "pool_timeout"] == [(1000, 1100, "ok"), (1100, 1200, "ok")]
    assert found.metrics["retries"] == 2 and found.run.cells.unaccounted == 0


def test_a_backoff_holds_no_connection():
    retried = {"timeout_ms": 10, "tries": 2, "backoff_ms": 500, "grpc_jitter": True}
    assert [sent for sent, _done, _outcome in queries(observed(shop(parallel(2), pool=retried), 1.3))] == [1000, 1010]


@pytest.mark.parametrize(("propagates", "sent"), [(True, 2), (False, 5)])
def test_only_a_propagated_deadline_ends_the_wait(propagates, sent):
    found = observed(shop(parallel(5), clients={"patience_ms": 150, "propagates_deadline": propagates}), 1.9)
    assert len(queries(found)) == sent


def test_a_deadline_that_expires_in_the_queue_is_a_timeout_and_no_failed_attempt():
    """The first asynchronous call keeps the only connection, because it has no deadline. Six requests wait 50 ms each."""
    config = shop(call("db", wait=False), READ, rate=10, pool={"circuit_breaker": {"window": 2, "min_calls": 2}})
    config["parts"][0]["patience_ms"], config["parts"][2] = 50, db(10_000)
    found = observed(config, 0.69)
    assert found.summary["outcomes"] == {"timeout": 6} and queries(found) == []
    assert found.summary["failure_origins"] == [{"component": "app", "reason": "timeouts", "count": 6}]
    assert not found.run.state.breakers["recorded"].any() and not found.run.state.breakers["openings"].any()
    assert found.summary["connection_pools"][0]["timeouts"] == 0 and found.run.state.connection_pools["expired"].tolist() == [6]


def test_calls_that_expire_in_the_queue_count_for_the_mean_wait_and_the_diagnosis():
    summary = go(built(shop(parallel(5), clients={"patience_ms": 150})), 1.9).summary()
    assert summary["connection_pools"][0]["mean_wait_ms"] == pytest.approx((0 + 100 + 3 * 150) / 5)
    details = go(built(shop(rate=30, clients={"patience_ms": 500})), 10).summary()["bottleneck_details"]
    assert (details["component"], details["resource"], details["saturated"]) == ("app", "connection_pool", True)


def test_acquisition_timeouts_open_a_breaker_which_then_fails_calls_without_a_wait():
    breaker = {"circuit_breaker": {"window": 4, "min_calls": 4}, "pool_timeout_ms": 200}
    found = observed(shop(rate=10, pool=breaker), 3.05, (0, "pause", "db-0"))
    assert Counter(outcome for *_times, outcome in queries(found)) == {"pool_timeout": 5, "circuit_open": 24}
    assert found.run.state.connection_pools["queued"].tolist() == [0]


# The database's connection limit


@pytest.mark.parametrize(("lazy", "connections", "failed"), [(False, [4, 1, 0], 3), (True, [1, 1, 1], 0)])
def test_idle_connections_count_against_the_limit(lazy, connections, failed):
    pool = {"pool_size": 4, "pool_lazy": lazy, "pool_timeout_ms": 100}
    run = go(built(shop(pool=pool, service={"instances": 3}, database={"connections": 5})), 9.9)
    assert (opened(run), run.summary()["operations"]["fail"]) == (connections, failed)


def test_a_crash_hands_the_connections_to_an_instance_that_was_refused():
    run = built(shop(pool={"pool_size": 4}, service={"instances": 2}, database={"connections": 5}))
    assert opened(go(run, 1.5, (1.5, "crash", "app-0"))) == [0, 4]
    assert opened(go(run, 2.5, (2.5, "restart", "app-0"))) == [1, 4]


def test_a_paused_instance_keeps_its_connections():
    run = built(shop(pool={"pool_size": 4}, service={"instances": 2}, database={"connections": 5}))
    assert opened(go(run, 5, (0.5, "pause", "app-0"))) == [4, 1]


@pytest.mark.parametrize(("size", "answered"), [(1, 4), (3, 2), (5, 0)])
def test_callers_without_a_pool_get_the_connections_that_pools_leave(size, answered):
    config = shop(call("job"), pool={"pool_size": size}, database={"connections": 5})
    config["parts"][1]["endpoints"].append({"name": "unused", "steps": [READ]})
    config["parts"].append(app({"do": "together", "branches": [[READ | {"needed": False}]] * 6}, name="job"))
    outcomes = Counter(outcome for *_times, outcome in queries(observed(config, 1.9)))
    assert (outcomes["ok"], outcomes["rejected"]) == (answered, 6 - answered)


def test_a_pool_cannot_open_the_connections_that_other_callers_use():
    steps = {"do": "together", "branches": [[call("job")], [pause(50), parallel(3)]]}
    config = shop(steps, pool={"pool_size": 3, "pool_lazy": True}, database={"connections": 3})
    config["parts"].append(app(parallel(2), name="job"))
    assert [sent for sent, *_rest in queries(observed(config, 1.9))] == [1000, 1000, 1050, 1150, 1150]


@pytest.mark.parametrize("caller", [{"kind": "function"}, {"kind": "queue", "target": "store"}])
def test_a_pool_needs_a_long_lived_caller(caller):
    with pytest.raises(Mistake, match="cannot have a connection pool") as wrong:
        read(STORE, caller, links=[{"source": caller["kind"], "target": "store", "pool_size": 2}])
    assert wrong.value.field == "config.links.0.pool_size"


# Faults


def recount(run):
    """The pools' counters against the tasks that hold or wait for a connection."""
    state, held, queued = run.state, Counter(), Counter()
    tasks = state.tasks[(state.tasks["id"] >= 0) & (state.tasks["stage"] != Stage.IN_TRANSIT.value)]  # a replicated write has stale fields
    for counter, rows in ((held, tasks["holds_connection"] != 0), (queued, tasks["stage"] == Stage.QUEUED_FOR_CONNECTION.value)):
        counter.update(zip(state.ops["link"][tasks["pc"][rows]].tolist(), tasks["node"][rows].tolist(), strict=True))
    to_component = Counter()
    for pool in state.connection_pools:
        ends, node_state = (int(pool["link"]), int(pool["node"])), state.nodes["state"][pool["node"]]
        assert (pool["busy"], pool["queued"]) == (held.pop(ends, 0), queued.pop(ends, 0))
        assert 0 <= pool["busy"] <= pool["opened"] <= pool["limit"] * (node_state != NodeState.DOWN.value)
        assert not pool["queued"] or pool["busy"] == pool["opened"] or node_state == NodeState.PAUSED.value
        assert pool["busy_area"] + pool["busy"] * run.now_ns >= 0 <= pool["queue_area"] + pool["queued"] * run.now_ns
        to_component[int(state.links["target"][pool["link"]])] += int(pool["opened"])
    assert not held and not queued
    assert state.components["pooled"].tolist() == [to_component[number] for number in range(len(state.components))]
    limited = state.nodes[state.nodes["counts_pooled"] != 0]
    assert (limited["free_threads"] >= state.components["pooled"][limited["component"]]).all()


def recount_throughout(run, seconds, actions=()):
    for tick in range(1, 20 * seconds + 1):
        recount(go(run, tick / 20, *[action for action in actions if action[0] == tick / 20]))


@pytest.mark.parametrize("some", [*seeds(1, 2), *fixed_soak_seeds(12)])
def test_no_connection_leaks_in_faults_deploys_and_scaling(some):
    reached = Counter()
    for seed in some:
        run = built(pooled() | {"nemesis": ROUGH | {"until_share": 0.15}}, seed, 60, keep=False)
        load = [(1, "rate", "", {"factor": 3}), (6, "rate", "", {"factor": 0.3}), (14, "rate", "", {"factor": 0})]
        run.replica_sets["orders"].deploy(1.0)
        recount_throughout(run, 14, load)
        recount(go(run, 60))
        pools = run.state.connection_pools
        reached.update(timeouts=pools["timeouts"].sum(), refusals=pools["refusals"].sum(), scaled=run.replica_sets["frontend"].peak > 2)
        assert not pools["busy"].any() and not pools["queued"].any() and run.cells.in_system == 0
    assert all(reached.values())


@pytest.mark.parametrize("some", [*seeds(2, 4), *soak_seeds(40, pieces=2)])
def test_no_connection_leaks_in_a_random_diagram_under_faults(some):
    for seed in some:
        recount_throughout(built(diagram_with_limits(seed) | {"nemesis": ROUGH | {"rate_per_s": 3.0}}, seed, 8, keep=False), 4)


@pytest.mark.parametrize("some", seeds(4, 12, soak=40))
def test_critical_paths_add_up_to_the_latencies(some):
    for seed in some:
        run = built(diagram_with_limits(seed), seed, 2, keep=False)
        run.advance(2 * S)
        assert run.cells.unaccounted == 0, seed
