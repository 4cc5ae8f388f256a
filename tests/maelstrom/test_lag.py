"""The host measures its lag, and a verdict that the lag could have decided is withheld."""

import pytest

import distviz
from simulator.engine.clock import MS, S
from simulator.maelstrom.config import Config
from simulator.maelstrom.latency_targets import lag_warning, latency_verdict
from simulator.maelstrom.outputs import Lag
from simulator.programs import real_time
from simulator.programs.lag import LagMeter
from simulator.programs.replay import replay
from simulator.programs.runner import run_test
from tests.maelstrom.hosting import program, trial
from tests.maelstrom.recorded_runs import forged

pytestmark = pytest.mark.slow

CONFIG = Config.model_validate({"nodes": tuple(f"n{number}" for number in range(25)), "network": {"latency_ms": 100}})
SMALL, LARGE = Lag(0.3, 1.0, 4.0), Lag(5.0, 20.0, 90.0)


@pytest.mark.parametrize(
    ("value_ms", "lag", "is_maximum", "verdict"),
    [
        (590, SMALL, True, "yes"),
        (590, LARGE, True, "unknown"),
        (500, LARGE, True, "yes"),
        (640, SMALL, True, "no"),
        (640, LARGE, True, "unknown"),
        (1400, LARGE, True, "no"),
        (610, SMALL, False, "no"),
        (610, LARGE, False, "unknown"),
        (600, None, True, "no"),
        (599, None, True, "yes"),
        (None, None, True, "unknown"),
    ],
)
def test_target_of_600_ms(value_ms, lag, is_maximum, verdict):
    assert latency_verdict("latency", value_ms, 600, CONFIG, lag, is_maximum).verdict == verdict


def test_large_lag_is_a_warning_without_a_target():
    assert [len([*lag_warning({"1": 640}, CONFIG, lag)]) for lag in (None, SMALL, LARGE)] == [0, 0, 1]


def test_a_high_lag_gets_one_warning_although_it_also_matters_for_the_stable_latency():
    run = distviz.simulate(forged("real_time", lag=Lag(150.0, 400.0, 2000.0)))
    assert [*lag_warning(run.summary["output"]["stable_latency_ms"], run.scenario.document.options, Lag(150.0, 400.0, 2000.0))]
    assert [warning[:31] for warning in run.report.warnings] == ["The host lagged by up to 2000 m"]


def test_meter():
    meter = LagMeter()
    for lag_ms in [1] * 98 + [10, 42]:
        meter.delivered(lag_ms * MS)
    meter.stalled(70 * MS)
    assert meter.result() == Lag(1.5, 10.0, 70.0)


def test_stalled_host_reports_it_and_causes_no_timeout(tmp_path, monkeypatch):
    clock, stall_ns = real_time.monotonic_ns, [0]
    monkeypatch.setattr(real_time, "monotonic_ns", lambda: clock() + stall_ns[0])

    class Stall:
        def recorded(self, line):
            stall_ns[0] = 30 * S if stall_ns[0] or b"echo_ok" in line else 0

        def progress(self, *_arguments):
            return ()

    # Fewer than coverage.MIN_REQUESTED operations, so that those which the stall displaces cause no second warning.
    test = trial(program(tmp_path), time_limit_s=1.8, rate_per_s=5, availability=1)
    results = replay(run_test(test, Stall()), False).results
    assert results["host_lag_ms"]["max"] >= 29_000 and results["operations"]["ok_fraction"] == 1
    assert ["The host lagged" in warning["template"] for warning in results["warnings"]] == [True]
