"""How much work requests were: known from the log, or estimated from how long they took."""

import random

import numpy as np
import pytest

from simulator.importers.logs.work import work_of
from tests.importers.logs.played import MS, played


def dealt(truth, seed=1):
    """A twin that is no queue: the same durations, whoever else is under way."""
    return np.random.default_rng(seed).permutation(truth.duration) // MS * MS


def off(found, truth) -> float:
    """The mean work over the true one."""
    return float(found.demand_ns.mean() / truth.work.mean())


@pytest.mark.proof
@pytest.mark.parametrize(("strategy", "servers", "load"), [
    ("power_of_two", 15, 0.66), ("round_robin", 15, 0.66), ("random", 40, 0.85), ("least_connections", 40, 0.85)])
def test_todays_servers_tell_work_from_waiting(strategy, servers, load):
    truth = played(strategy, servers, load, seed=5)
    found = work_of(truth.log(), servers)
    assert off(found, truth) == pytest.approx(1, abs=0.05)
    assert (found.source, found.calibration.trusted, found.calibration.servers) == ("fitted", True, servers)
    assert found.calibration.replay_mean == pytest.approx(truth.duration.mean(), rel=0.02)


def test_work_is_found_where_nobody_knows_the_servers():
    truth = played("power_of_two", 15, 0.66, seed=3, count=12_000)
    found = work_of(truth.log())
    assert (found.source, found.calibration.given) == ("quiet", False)
    assert off(found, truth) == pytest.approx(1, abs=0.1) and truth.duration.mean() > 1.4 * truth.work.mean()


def test_what_hardly_waits_is_replayed_as_it_was():
    truth = played("least_connections", 40, 0.3, seed=1)
    found = work_of(truth.log())
    assert (found.source, found.calibration) == ("response", None)
    assert (found.demand_ns == truth.duration // MS * MS).all()


@pytest.mark.proof
def test_a_log_that_does_not_behave_like_servers_is_not_trusted():
    truth = played("power_of_two", 15, 0.8, seed=2)
    assert work_of(truth.log(), 15).calibration.trusted
    assert not work_of(truth.log(duration_ns=dealt(truth)), 15).calibration.trusted


@pytest.mark.parametrize("column", ["demand_ns", "upstream_ns"])
def test_what_the_log_says_of_the_work_comes_first(column):
    truth = played("power_of_two", 15, 0.66, seed=4, count=3000)
    found = work_of(truth.log(**{column: truth.work}))
    assert (found.source, off(found, truth)) == (column.removesuffix("_ns").replace("demand", "column"), 1)


def test_time_behind_a_proxy_that_holds_waiting_is_told_apart_by_todays_servers():
    truth = played("power_of_two", 15, 0.8, seed=6)
    log = truth.log(upstream_ns=truth.duration)
    assert work_of(log).source == "upstream"
    assert off(work_of(log, 15), truth) == pytest.approx(1, abs=0.05)


@pytest.mark.proof
def test_each_endpoint_has_its_own_work():
    truth = played("power_of_two", 15, 0.66, seed=7, count=12_000)
    slow = truth.work > np.median(truth.work)
    found = work_of(truth.log(endpoint=slow.astype(np.int32), endpoints=["GET /quick", "GET /slow"]), 15)
    for kind in (slow, ~slow):
        assert found.demand_ns[kind].mean() == pytest.approx(truth.work[kind].mean(), rel=0.25)


def test_few_requests_are_taken_as_they_are():
    truth = played("power_of_two", 15, 0.66, seed=8, count=100)
    assert work_of(truth.log()).source == "few"


@pytest.mark.proof
@pytest.mark.parametrize("first", range(1, 1001, 25))
def test_a_thousand_logs_of_servers_are_trusted_and_their_twins_are_not(first):
    """The log does not name the strategy, so the mean work is only within a factor of 1.5: these seeds give 0.75 to 1.33."""
    for seed in range(first, first + 25):
        draw = random.Random(seed)
        servers, strategy = draw.choice((4, 8, 15, 30)), draw.choice(("power_of_two", "round_robin", "least_connections"))
        truth = played(strategy, servers, draw.uniform(0.4, 0.8), seed)
        found = work_of(truth.log(), servers)
        assert found.calibration.trusted and 0.67 < off(found, truth) < 1.5, (seed, strategy, servers, off(found, truth))
        if seed % 5 == 0:
            busy = played("power_of_two", 8, 0.85, seed, count=6000)
            assert not work_of(busy.log(duration_ns=dealt(busy, seed)), 8).calibration.trusted, (seed, "the twin")
