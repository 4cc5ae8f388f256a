"""Replications: samples that the kernel takes by itself are those that it takes one by one."""

import numpy as np
import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.engine.simulation import Plan
from simulator.judges.objective import Objective
from simulator.importers.logs import Recording
from simulator.systems.load_balancer import build
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.replicate import replicate
from simulator.systems.load_balancer.simulation import LoadBalancer

pytestmark = pytest.mark.slow

CONFIGS = {
    "plain": {},
    "pool and heap must grow": {"arrivals": {"law": "poisson", "rate_per_s": 4000}, "retries": {"retries": 2, "try_timeout_ms": 20}},
    "health checks": {"health": {"on": True, "interval_ms": 200}},
    "stops of their own": {"servers": [{"count": 4, "stops": {"every_s": 1.0}}]},
}


def config(changes: dict) -> Config:
    return Config.model_validate({"arrivals": {"law": "poisson", "rate_per_s": 300}, "service": {"law": "exponential", "mean_ms": 10},
                                  "servers": [{"count": 4}]} | changes)


def built(changes: dict):
    return build(config(changes), 5, Plan(10 * S, 10 * S, 100 * MS), {}, {"warm_up_ns": 1050 * MS}, False)


@pytest.mark.proof_rows("pool and heap must grow")
@pytest.mark.parametrize("changes", CONFIGS.values(), ids=CONFIGS)
def test_many_samples_at_a_call_are_the_samples_one_by_one(changes):
    stops = sorted({*range(100 * MS, 10 * S + 1, 100 * MS), 1050 * MS})
    together, single = built(changes), built(changes)
    found = together.advance_each(stops, lambda: None)
    expected = []
    for stop in stops:
        single.advance(stop)
        expected.append(int(single.cells["in_system"]))
    assert found == expected and max(found) > 0
    assert together.recorder.times == single.recorder.times and len(single.recorder.times) == 100
    assert np.array_equal(together.recorder.waiting(0, 4), single.recorder.waiting(0, 4))
    assert np.array_equal(together.recorder.areas, single.recorder.areas)
    assert together.summary() == single.summary() and together.keyframe() == single.keyframe()


def test_it_calls_the_kernel_less_than_once_for_five_samples():
    run = built({})
    calls, kernel = [], run._to_each
    run._to_each = lambda *arguments: (calls.append(1), kernel(*arguments))
    run.advance_each(list(range(100 * MS, 10 * S + 1, 100 * MS)), lambda: None)
    assert len(calls) < 20


def test_actions_happen_between_the_samples_at_their_time():
    crash = Action(2050 * MS, "crash", "server-0", {})
    found = replicate(config({}), 5, Order(10 * S, 1 * S, 100, (crash,)))
    run = built({})
    run.advance(crash.at_ns)
    run.apply(crash)
    run.advance(10 * S)
    assert found.levels[-1] == run.cells["in_system"] and found.scalars["events"] == run.events


def told(found) -> str:
    """All that a Replication says."""
    return repr((found.scalars, found.outcomes, found.extras, found.stable, found.values, found.latencies.tolist(), found.times_ns.tolist(),
                 found.levels.tolist()))


@pytest.mark.parametrize("warm_ns", [0, 20 * MS, 1 * S, 1050 * MS], ids=["from the start", "before the first sample", "at a sample", "between two"])
@pytest.mark.parametrize("samples", [50, 128, 300])
def test_a_replication_in_one_go_measures_what_it_does_step_by_step(warm_ns, samples, monkeypatch):
    order = Order(5 * S, warm_ns, samples)
    at_once = replicate(config({}), 3, order)
    monkeypatch.setattr(LoadBalancer, "undisturbed", False)
    assert told(at_once) == told(replicate(config({}), 3, order))


def test_who_asks_for_levels_alone_gets_the_same_levels():
    whole, levels = (replicate(config({}), 3, Order(5 * S, 0, 1000, levels_only=only)) for only in (False, True))
    assert np.array_equal(whole.levels, levels.levels) and np.array_equal(whole.times_ns, levels.times_ns) and whole.levels.max() > 0


@pytest.mark.quick_rows("plain", "health checks", "stops of their own")
@pytest.mark.parametrize("changes", CONFIGS.values(), ids=CONFIGS)
def test_a_replication_leaves_no_trace_in_the_next(changes):
    def measured(of: Config, seed: int) -> str:
        return told(replicate(of, seed, Order(5 * S, 1 * S, 50, ())))

    one, other = config(changes), config({"servers": [{"count": 7}]})
    first = [measured(config(changes), seed) for seed in (1, 2)]  # a Config of its own each time: nothing is used again
    assert [measured(one, 1), measured(one, 2), measured(one, 1), measured(other, 1), measured(one, 2)] == [
        first[0], first[1], first[0], measured(config({"servers": [{"count": 7}]}), 1), first[1]]


def test_another_load_is_no_trace_either():
    def measured(rate: int, mean_ms: int) -> str:
        asked = config({"arrivals": {"law": "poisson", "rate_per_s": rate}, "service": {"law": "exponential", "mean_ms": mean_ms}})
        return told(replicate(asked, 1, Order(5 * S, 1 * S, 50)))

    first = measured(300, 10)
    assert measured(600, 10) != first and measured(300, 5) != first and measured(300, 10) == first


def test_each_order_has_its_own_objective():
    asked = config({})
    kept = [replicate(asked, 1, Order(5 * S, 1 * S, 50, objective=objective)).scalars.get("timely")
            for objective in (Objective(below_ms=10.0), None, Objective(below_ms=100.0))]
    assert kept[1] is None and 0 < kept[0] < kept[2]


@pytest.mark.parametrize("rate", [300, 395, 399])
def test_the_judge_says_the_same_where_it_is_asked_only_about_queues_that_may_grow(rate, monkeypatch):
    asked = config({"arrivals": {"law": "poisson", "rate_per_s": rate}, "strategy": {"name": "random"}})
    at_once = [told(replicate(asked, seed, Order(10 * S, 1 * S, 128))) for seed in range(8)]
    monkeypatch.setattr(LoadBalancer, "undisturbed", False)
    assert at_once == [told(replicate(asked, seed, Order(10 * S, 1 * S, 128))) for seed in range(8)]


def test_answers_that_take_no_time_leave_no_trace_either():
    log = Recording("", np.arange(50) * 10 * MS, np.zeros(50, np.int64))
    asked = config({"arrivals": {"law": "recorded", "recording": log.key}, "service": {"law": "recorded"}})
    counts = [int(replicate(asked, seed, Order(S, 0, 50, inputs={log.key: log})).latencies[:, 1].sum()) for seed in (1, 2, 3)]
    assert counts == [50, 50, 50]
