"""A run that resumes from a checkpoint equals one from the beginning."""

import pickle
from dataclasses import astuple, replace

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.systems.load_balancer import checkpoints, totals
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.observation import observe

POOL = {
    "servers": [{"count": 20, "slots": 2}],
    "arrivals": {"law": "poisson", "rate_per_s": 700},
    "service": {"law": "exponential", "mean_ms": 50},
}
SETUPS = {
    "proxy": {"strategy": {"name": "weighted_least_connections"}, "passive": {"on": True}, "retries": {"try_timeout_ms": 300}},
    "table": {"strategy": {"name": "ring_hash"}, "health": {"on": True}},
    "autoscaler": {"scaling": {"maximum": 40, "every_s": 1, "start_s": 1.5, "target": 0.5}},
}
CALM = Order(5 * S, 500 * MS, 10, late_ns=100 * MS, calm_ns=2 * S)
FAULTS = ("crash", "pause")


@pytest.fixture
def starts(monkeypatch):
    """The seeds of the runs that began at time 0."""
    seeds, start = [], totals._start_run
    monkeypatch.setattr(checkpoints, "_checkpoints", [])
    monkeypatch.setattr(checkpoints, "MIN_REQUESTS", 100)
    monkeypatch.setattr(totals, "_start_run", lambda config, seed, *rest: seeds.append(seed) or start(config, seed, *rest))
    return seeds


def measure(setup="proxy", fault="crash", at_ns=2100 * MS, seed=1, **changes):
    order = replace(CALM, actions=(Action(at_ns, fault, "server-3", {}),), **changes)
    return astuple(observe(Config.model_validate(POOL | SETUPS[setup]), seed, order, [3]))


def are_equal(first, second):
    return pickle.dumps(first) == pickle.dumps(second)


@pytest.mark.parametrize("setup", SETUPS)
def test_the_tests_of_a_row_share_their_start_and_keep_their_results(setup, starts):
    resumed = [measure(setup, fault) for fault in (*FAULTS, *FAULTS)]
    assert starts == [1]
    whole = [measure(setup, fault, calm_ns=0) for fault in FAULTS]
    assert all(map(are_equal, resumed, whole * 2)) and not are_equal(*whole)


@pytest.mark.parametrize("other", [{"seed": 2}, {"setup": "table"}, {"late_ns": S}, {"warm_ns": 0}, {"samples": 5}, {"at_ns": S}], ids=str)
def test_a_run_that_differs_before_the_checkpoint_does_not_use_it(other, starts):
    measure()
    assert are_equal(measure(**other), measure(**other, calm_ns=0))
    assert len(starts) == 3


def test_a_copy_shares_only_what_cannot_change(starts):
    measure("autoscaler")
    run = checkpoints._checkpoints[0].run
    twin = checkpoints._copy(run)
    shared = {name for name, value in vars(run).items() if value is getattr(twin, name) and not callable(value)}
    objects = {name for name in shared if not isinstance(getattr(run, name), int | float | str | tuple | None)}
    assert objects == {"config", "cut", "strategy", "_addresses"}


def test_the_oldest_checkpoints_make_room(starts, monkeypatch):
    measure(seed=1)
    monkeypatch.setattr(checkpoints, "MAX_BYTES", 2.5 * checkpoints._count_bytes(checkpoints._checkpoints[0].run))
    for seed in (2, 3, 2, 3, 1):
        measure(seed=seed)
    assert starts == [1, 2, 3, 1]
