"""Service times of requests: taken from the log, or estimated from response times."""

import random

import numpy as np
import pytest

from simulator.importers.logs.work import work_of
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.demand import Shape
from tests.importers.logs.played import MS, played
from tests.proof import fixed_soak_seeds, proof_seeds

pytestmark = pytest.mark.slow

ONE_WORKER = CurrentSetup(workers=1)


def dealt(truth, seed=1):
    """A negative control: the same durations, shuffled so that they do not depend on concurrent requests as they would in a queue."""
    return np.random.default_rng(seed).permutation(truth.duration) // MS * MS


def off(found, truth) -> float:
    """The ratio of the estimated mean service time to the true one."""
    return float(found.demand_ns.mean() / truth.work.mean())


@pytest.mark.proof
@pytest.mark.parametrize(
    ("strategy", "servers", "load"),
    [("power_of_two", 15, 0.66), ("round_robin", 15, 0.66), ("random", 40, 0.85), ("least_connections", 40, 0.85)],
)
def test_service_time_is_fitted_from_server_count(strategy, servers, load):
    truth = played(strategy, servers, load, seed=5)
    found = work_of(truth.log(), servers)
    assert off(found, truth) == pytest.approx(1, abs=0.05)
    assert (found.source, found.calibration.usable, found.calibration.servers) == ("fitted", True, servers)
    assert found.calibration.replay_mean == pytest.approx(truth.duration.mean(), rel=0.05)


@pytest.mark.proof
def test_service_time_estimate_without_server_count():
    truth = played("power_of_two", 15, 0.66, seed=3, count=12_000)
    found = work_of(truth.log())
    assert (found.source, found.calibration.given) == ("quiet", False)
    assert off(found, truth) == pytest.approx(1, abs=0.1) and truth.duration.mean() > 1.4 * truth.work.mean()


@pytest.mark.proof
def test_lightly_loaded_log_uses_response_times():
    truth = played("least_connections", 40, 0.3, seed=1)
    found = work_of(truth.log())
    assert (found.source, found.calibration) == ("response", None)
    assert (found.demand_ns == truth.duration // MS * MS).all()


@pytest.mark.proof
def test_calibration_is_untrusted_for_shuffled_durations():
    truth = played("power_of_two", 15, 0.8, seed=2)
    assert work_of(truth.log(), 15).calibration.trusted
    assert not work_of(truth.log(duration_ns=dealt(truth)), 15, ONE_WORKER).calibration.trusted


@pytest.mark.parametrize("column", ["demand_ns", "upstream_ns"])
def test_logged_service_time_takes_precedence(column):
    truth = played("power_of_two", 15, 0.66, seed=4, count=3000)
    found = work_of(truth.log(**{column: truth.work}))
    assert (found.source, off(found, truth)) == (column.removesuffix("_ns").replace("demand", "column"), 1)


@pytest.mark.proof
def test_queueing_is_removed_from_upstream_time_without_server_count():
    truth = played("power_of_two", 15, 0.8, seed=6)
    assert off(work_of(truth.log(upstream_ns=truth.duration)), truth) == pytest.approx(1, abs=0.15)


@pytest.mark.proof
def test_server_count_removes_queueing_from_upstream_time():
    truth = played("power_of_two", 15, 0.8, seed=6)
    log = truth.log(upstream_ns=truth.duration)
    assert off(work_of(log, 15), truth) == pytest.approx(1, abs=0.05)


@pytest.mark.proof
def test_service_time_is_per_endpoint():
    truth = played("power_of_two", 15, 0.66, seed=7, count=12_000)
    slow = truth.work > np.median(truth.work)
    found = work_of(truth.log(endpoint=slow.astype(np.int32), endpoints=["GET /quick", "GET /slow"]), 15)
    for kind in (slow, ~slow):
        assert found.demand_ns[kind].mean() == pytest.approx(truth.work[kind].mean(), rel=0.25)


def test_short_log_is_not_calibrated():
    truth = played("power_of_two", 15, 0.66, seed=8, count=100)
    assert work_of(truth.log()).source == "few"


@pytest.mark.parametrize("tried", [*proof_seeds(5), *fixed_soak_seeds(1000, pieces=40)])
def test_simulated_logs_are_usable_unless_shuffled(tried):
    """The log does not name the strategy, so the mean service time is only within a factor of 1.5: these seeds give 0.75 to 1.33."""
    for seed in tried:
        draw = random.Random(seed)
        servers, strategy = draw.choice((4, 8, 15, 30)), draw.choice(("power_of_two", "round_robin", "least_connections"))
        truth = played(strategy, servers, draw.uniform(0.4, 0.8), seed)
        found = work_of(truth.log(), servers)
        assert found.calibration.usable and 0.67 < off(found, truth) < 1.5, (seed, strategy, servers, off(found, truth))
        if seed % 5 == 0:
            busy = played("power_of_two", 8, 0.85, seed, count=6000)
            assert not work_of(busy.log(duration_ns=dealt(busy, seed)), 8, ONE_WORKER).calibration.trusted, (seed, "the twin")


def test_demand_is_matched_by_quantile_within_each_concurrency_class():
    """The same demands take five times as long under load, so equal ranks must get equal demands."""
    demands = np.linspace(10.0, 20.0, 400)
    concurrency, response = np.repeat([0, 4], 400), np.concatenate([demands, 5 * demands])
    assert Shape(concurrency, response).work(concurrency, response) == pytest.approx(np.tile(demands, 2), rel=0.01)
