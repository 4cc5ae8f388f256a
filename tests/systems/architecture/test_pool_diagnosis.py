"""What the summary, the verdicts and a probe report about connection pools, against queueing theory."""

import json
from math import factorial

import pytest

from simulator.engine.clock import S
from simulator.engine.replication import Order
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.probe import Probe
from simulator.systems.architecture.results.backlog import current_backlog, unfinished
from tests.systems.architecture.concurrency import calls_in_progress
from tests.systems.architecture.diagrams import at_rate, built, clients, constant, go, link, service
from tests.systems.architecture.thread_pools import burst, component, endpoint

pytestmark = pytest.mark.slow


def shop(rate_per_s, size, instances=1, threads=None, cores=16, connections=None, **pool):
    """A query takes 100 ms on average, so a connection carries 10 a second."""
    parts = [
        clients(rate_per_s),
        service("orders", constant(0.1), "db", instances=instances, threads=threads),
        {"kind": "store", "name": "db", "cores": cores, "read": at_rate(10), "connections": connections},
    ]
    return {"parts": parts, "links": [link("clients", "orders"), link("orders", "db", pool_size=size, **pool)]}


def after(config, seconds=20):
    return go(built(config, seconds=seconds, keep=False), seconds)


POOL = "The connection pool from orders to db is saturated; "
LIMIT = "db is out of connections: the pools want 40, and max_connections is 20. "
CASES = {
    "light load": (shop(4, 2), "orders", "connection_pool", "No component is saturated. The connection pool from orders to db would"),
    "full pool": (shop(40, 2), "orders", "connection_pool", POOL + "{queued} requests are queued for it."),
    "behind threads": (shop(40, 2, threads=8), "orders", "connection_pool", POOL + "{queued} requests are queued for it."),
    "timeouts": (shop(40, 2, pool_timeout_ms=100), "orders", "connection_pool", POOL + "{failed} % of its calls get no connection"),
    "busier database": (shop(40, 4, cores=2), "db", "cores", "db is saturated; as a result, {queued} requests are queued at orders for a"),
    "too many pools": (shop(20, 10, 4, connections=20), "db", "max_connections", LIMIT + "{queued} requests are queued at orders."),
    "and timeouts": (shop(20, 10, 4, connections=20, pool_timeout_ms=50), "db", "max_connections", LIMIT + "{failed} % of the calls from"),
    "too few left": (shop(75, 10, 3, connections=21), "db", "max_connections", "db is out of connections: the pools want 30, and"),
}


@pytest.mark.parametrize("case", CASES)
def test_bottleneck_and_its_sentence(case):
    config, name, resource, sentence = CASES[case]
    summary = after(config).summary()
    details, operations = summary["bottleneck_details"], summary["operations"]
    assert (details["component"], details["resource"]) == (name, resource)
    assert details["target"] == ("db" if resource == "connection_pool" else None)
    assert summary["served"] == (case == "light load") and "failures" not in summary
    assert summary["stable"] == (case in ("light load", "timeouts", "and timeouts"))
    assert summary["stable"] or operations["open"] - 21 <= details["queued"] <= operations["open"]
    failed = round(100 * operations["fail"] / (operations["ok"] + operations["fail"]))
    found = summary["bottleneck_sentence"]
    assert any(found.startswith(sentence.format(queued=details["queued"], failed=share)) for share in (failed - 1, failed, failed + 1))
    origins = [{"component": "db", "reason": "pool_timeout", "count": operations["fail"]}]
    assert summary["failure_origins"] == (origins if operations["fail"] else [])


def test_idle_pool_that_leaves_no_connection_for_another_caller():
    config = shop(1, 10, connections=10)
    config["parts"] += [clients(20, name="analysts", asks=[{"part": "reports"}]), service("reports", constant(1), "db")]
    summary = after(config, 5).summary()
    assert summary["bottleneck_sentence"].startswith("db is out of connections: the pools want 10, and max_connections is 10. db rejects")


@pytest.mark.proof
def test_summary_matches_erlang_c():
    run, size, load = after(shop(20, 3), 3000), 3, 2.0
    full = load**size / factorial(size) / (1 - load / size)
    waits = full / (full + sum(load**busy / factorial(busy) for busy in range(size)))
    (pool,) = run.summary()["connection_pools"]
    assert (pool["source"], pool["target"], pool["size"], pool["open"], pool["timeouts"]) == ("orders", "db", 3, 3, 0)
    assert (pool["utilisation"], pool["waits"] / pool["acquired"]) == pytest.approx((load / size, waits), rel=0.05)
    assert (pool["mean_queued"], pool["mean_wait_ms"]) == pytest.approx((2 * waits, 100 * waits), rel=0.15)
    means = calls_in_progress(run)
    assert (means.links["orders", "db"], means.components["db"]) == pytest.approx((load, load), rel=0.03)
    assert means.components["orders"] == pytest.approx(load + pool["mean_queued"], rel=0.03)


@pytest.mark.proof
def test_probe_names_the_link_and_counts_its_queue():
    config, order = Config.model_validate_json(json.dumps(shop(40, 2))), Order(20 * S, 0, 40)
    measured, sample = Probe(config, 1, order).measure(), Probe(config, 1, order).sample(20)
    assert (measured.limiter.component, measured.limiter.target, measured.limiter.resource) == ("orders", "db", "connection_pool")
    assert (measured.pools["orders", "db"].utilisation, measured.pools["orders", "db"].used) == pytest.approx((1, 2), rel=0.02)
    assert sample.queued == pytest.approx(sample.sent - sample.ok - 2, abs=1)


def test_diagram_without_pools_reports_nothing_about_them():
    summary = after(shop(5, None), 2).summary()
    assert "connection_pools" not in summary and "target" not in summary["bottleneck_details"]


def test_queue_at_a_paused_instance_is_counted_once():
    run = go(after(shop(40, 1), 2), 2)
    before = current_backlog(run.state)
    assert before.connections.sum() == before.total.sum() == run.cells.in_system - 1 > 30
    assert current_backlog(go(run, 2, (2, "pause", "orders-0")).state).length.sum() == run.cells.in_system


@pytest.mark.parametrize("timeout_ms", [None, 30_000])
def test_requests_hang_at_an_instance_without_connections_unless_they_time_out(timeout_ms):
    run = after(shop(20, 10, 2, connections=10, pool_timeout_ms=timeout_ms), 3)
    queued = run.state.connection_pools["queued"].tolist()
    assert queued[0] == 0 < queued[1] and len(unfinished(run.state).hanging) == (0 if timeout_ms else queued[1])


def callbacks(users, size, back, threads=None):
    """a.get calls b.get, which calls a.back."""
    parts = [
        *burst(users),
        component("a", endpoint("get", 5, "b", "get"), back, threads=threads),
        component("b", endpoint("get", 7, "a", "back"), endpoint("leaf", 1)),
    ]
    links = [link(part["name"], "a") for part in burst(users)]
    return {"parts": parts, "links": [*links, link("a", "b", pool_size=size, pool_timeout_ms=None), link("b", "a")]}


@pytest.mark.parametrize("size", [2, 3])
def test_pool_deadlocks_if_a_callback_needs_one_of_its_connections(size):
    summary = after(callbacks(2, size, endpoint("back", 3, "b", "leaf")), 1.9).summary()
    assert summary["operations"]["ok"] == (0 if size == 2 else 2)
    assert summary["bottleneck_sentence"].startswith("Connection pool deadlock at a: its connections to b all wait") == (size == 2)


def test_threads_that_wait_for_a_connection_are_part_of_a_thread_pool_deadlock():
    summary = after(callbacks(8, 2, endpoint("back", 3), threads=8), 1.9).summary()
    assert summary["bottleneck_sentence"].startswith("Thread pool deadlock at a") and summary["overdue"] == 8
