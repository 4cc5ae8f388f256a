"""Calls back into the same component: when its thread pool deadlocks, and what the diagnosis says."""

import pytest

from tests.systems.architecture.diagrams import built, clients, go, link
from tests.systems.architecture.differential import exact_differences
from tests.systems.architecture.thread_pools import burst, component, endpoint


def callback(load, threads, timeout_ms=None, back=None, **more):
    """a.get calls b.get, which calls a.back."""
    parts = [
        *load,
        component("a", endpoint("get", 5, "b", "get"), back or endpoint("back", 3), threads=threads, **more),
        component("b", endpoint("get", 7, "a", "back")),
    ]
    ends = [*((part.get("name", "clients"), "a") for part in load), ("a", "b"), ("b", "a")]
    return {"parts": parts, "links": [link(*pair, timeout_ms=timeout_ms) for pair in ends]}


def cause(summary):
    return summary["bottleneck"], summary["bottleneck_details"]["resource"]


@pytest.mark.proof
@pytest.mark.soak_except("0-5", "1-5")
@pytest.mark.parametrize("threads", [1, 2, 5, 8])
@pytest.mark.parametrize("spare", [-3, -1, 0, 1, 2])
def test_burst_deadlocks_exactly_if_it_takes_every_thread(threads, spare):
    users = max(1, threads - spare)
    config = callback(burst(users), threads)
    summary = go(built(config, seconds=2), 1.9).summary()
    deadlocks = users >= threads
    assert summary["operations"]["ok"] == (0 if deadlocks else users)
    assert (cause(summary) == ("a", "deadlock")) == deadlocks != summary["served"]
    assert exact_differences(config, 1.9) == {}


def test_callbacks_that_queue_for_the_last_thread_are_no_deadlock():
    summary = go(built(callback(burst(7), 8, back=endpoint("back", 500))), 2).summary()
    assert summary["parts"][-2]["longest_queue"] >= 6 and cause(summary)[1] != "deadlock"


@pytest.mark.parametrize(("timeout_ms", "patience_ms", "instances"), [(None, None, 1), (1000, None, 1), (None, 800, 1), (300, 2000, 3)])
def test_deadlock_after_a_stall_is_named_whatever_the_timeouts(timeout_ms, patience_ms, instances):
    run = go(built(callback([clients(100, patience_ms=patience_ms)], 8, timeout_ms, instances=instances)), 2)
    assert run.summary()["served"]
    go(run, 5, (2, "pause", "b-0"), (4, "resume", "b-0"))
    for second in range(8, 16):
        summary = go(run, second).summary()
        assert cause(summary) == ("a", "deadlock") and not summary["served"], second
    assert summary["bottleneck_sentence"].startswith("Thread pool deadlock at a: its threads all wait for calls that need one of its")


def test_restart_clears_the_deadlock():
    run = go(built(callback([clients(100)], 8)), 6, (2, "pause", "b-0"), (3, "resume", "b-0"))
    before = run.summary()["operations"]["ok"]
    summary = go(run, 12, (6, "crash", "a-0"), (6.1, "restart", "a-0")).summary()
    assert summary["operations"]["ok"] > before + 450 and summary["operations"]["open"] < 8 and cause(summary)[1] != "deadlock"


@pytest.mark.proof
def test_pool_that_only_waits_for_a_deadlock_is_not_named():
    config = callback([clients(100)], 1)
    config["parts"].insert(1, component("front", endpoint("get", 1, "a", "get"), threads=4))
    config["links"] += [link("clients", "front"), link("front", "a")]
    summary = go(built(config, seconds=10), 10).summary()
    assert cause(summary) == ("a", "deadlock") and summary["bottleneck_details"]["queued_at"] == "front"
    assert "deadlock at a" in summary["stability"]


def test_direct_call_to_the_same_service_deadlocks():
    parts = [*burst(2), component("a", endpoint("get", 5, "a", "back"), endpoint("back", 3), threads=2)]
    assert cause(go(built({"parts": parts}), 1.5).summary()) == ("a", "deadlock")


def test_two_pools_deadlock_each_other():
    parts = [*burst(2, "a"), *burst(2, "b")]
    parts += [component(name, endpoint("get", 5, other, "leaf"), endpoint("leaf", 1), threads=2) for name, other in ("ab", "ba")]
    assert cause(go(built({"parts": parts}), 1.5).summary()) in (("a", "deadlock"), ("b", "deadlock"))


@pytest.mark.proof
def test_slow_callback_is_blamed_on_its_own_component():
    config = callback([clients(50, patience_ms=200)], None, back=endpoint("back", 500))
    assert cause(go(built(config, seconds=10), 10).summary()) == ("a", "slow")


@pytest.mark.proof
def test_saturated_cores_behind_a_callback_are_named():
    config = callback([clients(100)], None, back=endpoint("back", 15, do="work"))
    assert cause(go(built(config, seconds=10), 10).summary()) == ("a", "cores")
