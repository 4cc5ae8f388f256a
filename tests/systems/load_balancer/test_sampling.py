"""The kernel's samples against a plain recount of the requests in its pool."""

from collections import Counter

import numpy as np
import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.engine.simulation import Plan
from simulator.systems.load_balancer import bulk_samples, sample_rows
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.layout import AT_SERVER, IN_SYSTEM, NOWHERE, PENDING, QUEUED
from simulator.systems.load_balancer.observation import SERIES, observe
from simulator.systems.load_balancer.simulation import LoadBalancer

LOAD = {"arrivals": {"law": "poisson", "rate_per_s": 90}, "service": {"law": "exponential", "mean_ms": 40}}
SETUPS = {
    "server queues": {"servers": [{"count": 3}]},
    "connection pools": {"servers": [{"count": 3}], "balancers": {"count": 2, "kind": {"name": "layer_7", "connections": 1}}},
    "proxy queue": {"servers": [{"count": 3, "max_connections": 1}, {"count": 1, "disabled": True}], "queue": {"on": True}},
}
STEP_NS, SAMPLES, WARM_NS, LATE_NS = S // 4, 16, S // 2, 150 * MS
SLOW = Action(S, "slow", "server-1", {"factor": 8})


def step_through(config):
    """Yields the run and its requests at each sample."""
    run = LoadBalancer(config, 1, Plan(SAMPLES * STEP_NS, SAMPLES * STEP_NS, STEP_NS), {}, {"warm_up_ns": WARM_NS}, keep=False)
    for sample in range(1, SAMPLES + 1):
        run.advance(sample * STEP_NS)
        yield run, [request for request in run.state.pool if request["stage"] != NOWHERE]
        if run.now_ns == SLOW.at_ns:
            run.apply(SLOW)


@pytest.mark.parametrize("setup", SETUPS)
def test_backlog_is_every_request_that_no_server_has_started(setup):
    most = 0
    for run, requests in step_through(Config.model_validate(LOAD | SETUPS[setup])):
        queued = [request for request in requests if request["stage"] in (AT_SERVER, PENDING, QUEUED) and request["start"] < 0]
        expected = Counter(int(request["server"]) for request in queued if request["stage"] != QUEUED)
        for turn in range(sum(request["stage"] == QUEUED for request in queued)):
            expected[2 - turn % 3] += 1
        (row,) = bulk_samples.take_now(run)
        assert Counter(dict(enumerate(row[sample_rows.BACKLOG].tolist()))) == expected
        assert row[sample_rows.AT_BALANCERS] == sum(request["stage"] != AT_SERVER for request in queued)
        most = max(most, len(queued))
    assert most > 20


@pytest.mark.parametrize("setup", SETUPS)
def test_late_request_counts_in_the_sample_after_its_limit(setup):
    config, counts, servers, in_service = Config.model_validate(LOAD | SETUPS[setup]), [], Counter(), 0
    for run, requests in step_through(config):
        counted = [request for request in requests if request["outcome"] == IN_SYSTEM and request["sent"] >= WARM_NS]
        late = [request for request in counted if LATE_NS < run.now_ns - request["sent"] <= LATE_NS + STEP_NS]
        counts.append(len(late))
        servers.update(int(request["server"]) for request in late)
        in_service += sum(0 <= request["start"] < run.now_ns - LATE_NS for request in late)
    found = observe(config, 1, Order(SAMPLES * STEP_NS, WARM_NS, SAMPLES, (SLOW,), {}, lambda: None, late_ns=LATE_NS), [1])
    assert found.samples[:, SERIES.index("late")].tolist() == counts and found.late_total == sum(counts) > 20
    assert found.late_by_server[:3].tolist() == [servers[0], servers[1], servers[2]]
    assert found.late_in_service == in_service
    assert np.array_equal(found.samples[:, :2].sum(axis=0), [found.attempts.sum(), found.attempts[1]])


def test_kernel_calls_do_not_grow_with_the_samples(monkeypatch):
    calls, run_kernel = Counter(), LoadBalancer._to_each
    monkeypatch.setattr(LoadBalancer, "_to_each", lambda run, *rest: calls.update([run.cut.sample_ns]) or run_kernel(run, *rest))
    for samples in (20, 100):
        observe(Config.model_validate(LOAD | SETUPS["proxy queue"]), 1, Order(4 * S, 0, samples, (SLOW,), {}, lambda: None, late_ns=S), [])
    few, many = calls.values()
    assert few == many
