"""Connections, memory, disks and leaders behave as configured, and the kernel has enough capacity for the largest step."""

import pytest

from simulator.engine.action import ActionRefused
from tests.proof import seeds, soak_seeds
from tests.systems.architecture.diagrams import ROUGH, built, chain, clients, constant, fortress, go, service


def done(run, part):
    return [int(run.state.nodes["responses"][node.index]) for node in run.cluster.of(part)]


def balanced(connection_s):
    parts = [clients(100, people=2), {"kind": "balancer", "target": "app", "connection_s": connection_s}, service("app", instances=4)]
    return built({"parts": parts}, seconds=10, keep=False)


@pytest.mark.parametrize(("connection_s", "used"), [(None, 4), (60, 2), (6, 4)])
def test_layer_4_uses_only_as_many_instances_as_there_are_connections(connection_s, used):
    assert sum(count > 0 for count in done(go(balanced(connection_s), 10), "app")) == used


def test_connection_moves_off_a_crashed_instance_permanently():
    run = go(balanced(60), 2)
    before = done(run, "app")[0]
    go(run, 10, (2, "crash", "app-0"), (4, "restart", "app-0"))
    assert done(run, "app")[0] == before > 0 == run.summary()["operations"]["fail"]


def test_memory_limit_rejection_rate_matches_erlang_b():
    parts = [clients(100), service("app", constant(100), cores=100, memory_mb=512, call_mb=50)]
    ended = go(built({"parts": parts}, seconds=600, keep=False), 600).summary()["operations"]
    assert ended["fail"] / (ended["ok"] + ended["fail"]) == pytest.approx(0.2146, rel=0.03)


def writing(rate_per_s, **store):
    return {
        "parts": [clients(rate_per_s, asks=[{"part": "store", "endpoint": "write"}]), {"kind": "store", "write": constant(0.001), **store}]
    }


@pytest.mark.proof_rows("2000-15")
@pytest.mark.parametrize(("rate_per_s", "mean_ms"), [(1, 10), (2000, 15)])
def test_write_waits_for_the_current_flush_and_its_own(rate_per_s, mean_ms):
    run = go(built(writing(rate_per_s, flush_ms=10), keep=False), 60)
    assert run.summary()["latency_ms"]["mean"] == pytest.approx(mean_ms, rel=0.02)


def test_leadership_transfer_loses_no_write():
    run = go(built(writing(100, instances=3, lag=constant(5000))), 2, (2, "hand_over", ""))
    before, (old, new, other) = done(run, "store"), run.state.versions[1:].tolist()
    assert old == new != other
    assert [now > was for now, was in zip(done(go(run, 4), "store"), before, strict=True)] == [False, True, False]


def test_leadership_transfer_needs_a_replica():
    with pytest.raises(ActionRefused, match="No database has a replica that can be promoted"):
        go(built(writing(1)), 2, (1, "hand_over", ""))


@pytest.mark.proof
def test_write_reaches_hundreds_of_replicas():
    run = go(built(writing(100, instances=300, lag=constant(1000)), seconds=4), 4, (2, "rate", "", {"factor": 0.0}))
    assert run.state.versions[1].any() and (run.state.versions[1:] == run.state.versions[1]).all()


@pytest.mark.proof
@pytest.mark.parametrize("cut", [[], [(1.9, "cut", "app-0->clients-0")]])
def test_tens_of_thousands_of_calls_can_expire_at_once(cut):
    config = {
        "parts": [clients(30_000, patience_ms=100), service("app", constant(2000))],
        "links": chain(["clients", "app"], delay={"law": "constant", "delay_ms": 1}),
    }
    run = go(built(config, seconds=3), 3, (1, "rate", "", {"factor": 0.0}), *cut)
    assert done(run, "app") == [run.state.clients["sent"][0]]
    assert run.cells["free_rows"] == len(run.state.tasks)


@pytest.mark.parametrize("tried", [*seeds(5, 12), *soak_seeds(1000, pieces=5)])
def test_invariants_hold_and_no_stream_leaks_under_faults(tried):
    for seed in tried:
        quiet = [(5, kind, "", {"factor": 0.0}) for kind in ("rate", "attack")]
        run = go(built(fortress() | {"nemesis": ROUGH | {"until_share": 0.25}}, seed, 20, keep=False), 20, *quiet)
        assert (run.cluster.telling.breaches, run.state.connections["streams"].any()) == ({}, False), seed


@pytest.mark.proof
def test_single_flight_waiters_fail_once_when_the_cache_crashes():
    parts = [clients(500, things=1), {"kind": "cache", "target": "origin", "shared": True}, service("origin", constant(200))]
    run = go(built({"parts": parts}, seconds=5), 5, (0.1, "crash", "cache-0"), (0.2, "restart", "cache-0"), (2, "rate", "", {"factor": 0}))
    assert (run.cells["free_rows"], run.cells["unaccounted"]) == (len(run.state.tasks), 0)
    assert done(run, "cache") == done(run, "clients")


@pytest.mark.proof
def test_late_response_goes_to_the_calling_instance():
    parts = [clients(20, patience_ms=50), service("front", None, "back"), service("back", constant(300), cores=100)]
    messages = go(built({"parts": parts}, seconds=5), 5).tables()["messages"]
    assert set(messages["dst"][messages["src"] == 2].tolist()) == {1}
