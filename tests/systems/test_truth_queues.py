"""The load balancer against queueing theory.

Service mean 1 s. Each test prints estimate, interval and truth (`pytest -rP`); seeds are fixed.
"""

from math import exp

import numpy as np
import pytest

from simulator.judges.statistics import mean_interval
from simulator.scenarios.play import prepare
from tests.quick import outcome
from tests.systems.truth import (
    SEEDS, Truth, bounded_pareto, config, erlang_arrivals, erlang_b, erlang_c, hold, latency, mm1_quantile, mmc,
    passes, pollaczek_khinchine, rejected, replications, scenario, warm_up,
)

pytestmark = pytest.mark.slow

MEAN, P50, P99 = latency("mean"), latency("p50"), latency("p99")
ONE = [{"count": 1}]
DETERMINISTIC = {"law": "deterministic", "mean_ms": 1000}
ERLANG = {"law": "erlang", "mean_ms": 1000, "stages": 4}
HYPEREXPONENTIAL = {"law": "hyperexponential", "mean_ms": 1000, "scv": 4}
PARETO = {"law": "bounded_pareto", "minimum_ms": 500, "maximum_ms": 20000, "shape": 2.2}
PARETO_MEAN, PARETO_SQUARE = bounded_pareto(0.5, 20.0, 2.2)
JSQ = {"name": "least_connections", "tie": "random"}
TWO_DIFFERENT = {"name": "power_of_two", "choices": 2, "replacement": False}


def check(options, duration_s, *truths):
    """Pilot for the warm-up, then ten seeds, then the pass rule for every truth."""
    hold(list(truths), replications(options, duration_s, warm_up(options, duration_s)))


# One server


@pytest.mark.proof
@pytest.mark.soak_except("0.8-800000")
@pytest.mark.parametrize(("rho", "duration_s"), [(0.5, 400_000), pytest.param(0.8, 800_000, marks=pytest.mark.proof), pytest.param(0.9, 1_200_000, marks=pytest.mark.proof)])
def test_mm1(rho, duration_s):
    check(config(rho, ONE), duration_s,
          Truth("mean", MEAN, 1.0 / (1.0 - rho), 0.02),
          Truth("p50", P50, mm1_quantile(0.5, rho), 0.02),
          Truth("p99", P99, mm1_quantile(0.99, rho), 0.03))


@pytest.mark.proof
@pytest.mark.soak_except("deterministic")
@pytest.mark.parametrize(("service", "rate", "truth", "duration_s"), [
    pytest.param(DETERMINISTIC, 0.8, 3.0, 400_000, id="deterministic"),
    pytest.param(ERLANG, 0.8, pollaczek_khinchine(0.8, 1.0, 1.25), 400_000, id="erlang", marks=pytest.mark.proof),
    pytest.param(HYPEREXPONENTIAL, 0.8, 11.0, 1_000_000, id="hyperexponential", marks=pytest.mark.proof),
    pytest.param(PARETO, 0.6 / PARETO_MEAN, pollaczek_khinchine(0.6 / PARETO_MEAN, PARETO_MEAN, PARETO_SQUARE),
                 500_000, id="bounded_pareto", marks=pytest.mark.proof),
])
def test_mg1(service, rate, truth, duration_s):
    """Pollaczek and Khinchine's formula: only the mean and the mean square of the service law matter."""
    check(config(rate, ONE, service=service), duration_s, Truth("mean", MEAN, truth, 0.02))


@pytest.mark.proof
def test_timeouts_do_not_help_the_server():
    """The server is not told, so its queue is M/M/1 as ever, and P(timeout) = P(T > 10 s) = e^-2."""
    def given_up(summary):
        return summary["outcomes"]["timeout"] / summary["sent"]

    check(config(0.8, ONE, timeout_ms=10_000), 400_000, Truth("P(timeout)", given_up, exp(-2.0), 0.05))


@pytest.mark.proof
def test_a_queue_of_four_places():
    """M/M/1/5: the share that finds no place, and the time of those that do."""
    places = np.array([0.9**n for n in range(6)]) / sum(0.9**n for n in range(6))
    number, lost = float(places @ np.arange(6)), float(places[5])
    check(config(0.9, [{"count": 1, "queue_limit": 4}]), 150_000,
          Truth("blocking", rejected, lost, 0.02), Truth("mean", MEAN, number / (0.9 * (1.0 - lost)), 0.01))


# One queue, many slots


@pytest.mark.proof
@pytest.mark.soak_except("10-1.20459")
@pytest.mark.parametrize(("slots", "truth"), [(10, 1.20459), pytest.param(5, mmc(4.0, 5), marks=pytest.mark.proof)])
def test_mmc(slots, truth):
    assert truth == pytest.approx(mmc(0.8 * slots, slots), rel=1e-5)
    check(config(0.8 * slots, [{"count": 1, "slots": slots}]), 1_000_000 / slots, Truth("mean", MEAN, truth, 0.005))


@pytest.mark.soak
def test_the_share_that_waits_in_mmc():
    """From the requests a viewer sees: those whose service began later than they came."""
    options = config(8.0, [{"count": 1, "slots": 10}])

    def share(seed):
        waited, seen = 0, 0
        for segment in prepare(scenario(options, 20_000), seed).segments(first=2):
            requests = segment.tables["requests"]
            fresh = (requests["sent_ns"] > segment.from_ns) & ~np.isnan(requests["start"])
            waited += int((requests["start"][fresh] > requests["at_server"][fresh]).sum())
            seen += int(fresh.sum())
        return waited / seen

    interval, truth = mean_interval([share(seed) for seed in SEEDS]), Truth("P(wait)", share, 0.40918, 0.02)
    print(f"P(wait): {interval}, truth {truth.value}")
    assert erlang_c(8.0, 10) == pytest.approx(truth.value, abs=5e-6)
    assert passes(interval, truth)


@pytest.mark.proof
@pytest.mark.soak_except("hyperexponential")
@pytest.mark.parametrize("service", [
    pytest.param(None, marks=pytest.mark.proof), DETERMINISTIC, HYPEREXPONENTIAL,
], ids=["exponential", "deterministic", "hyperexponential"])
def test_erlang_b_does_not_depend_on_the_service_law(service):
    truth = 0.214582
    assert truth == pytest.approx(erlang_b(10.0, 10), abs=5e-7)
    options = config(10.0, [{"count": 1, "slots": 10, "queue_limit": 0}], service=service)
    check(options, 25_000, Truth("blocking", rejected, truth, 0.01))


# Strategies


@pytest.mark.proof
def test_round_robin_over_two_servers():
    assert erlang_arrivals(2, 0.8) == pytest.approx(3.84398, abs=1e-5)
    check(config(1.6, [{"count": 2}], "round_robin"), 300_000, Truth("mean", MEAN, 3.84398, 0.01))


@pytest.mark.proof
def test_random_splits_poisson_into_poisson():
    check(config(3.2, [{"count": 4}], "random"), 150_000,
          Truth("mean", MEAN, 5.0, 0.02), Truth("p99", P99, mm1_quantile(0.99, 0.8), 0.03))


@pytest.mark.soak
def test_two_different_choices_of_a_hundred():
    check(config(90.0, [{"count": 100}], TWO_DIFFERENT), 6_000, Truth("mean", MEAN, 2.646, 0.01))


@pytest.mark.proof
def test_two_different_choices_of_sixteen():
    check(config(14.4, [{"count": 16}], TWO_DIFFERENT), 40_000,
          Truth("mean", MEAN, 2.829, 0.02), Truth("p99", P99, 9.695, 0.02))


@pytest.mark.soak
def test_round_robin_over_sixteen_servers():
    assert erlang_arrivals(16, 0.9) == pytest.approx(5.480, abs=5e-4)
    check(config(14.4, [{"count": 16}], "round_robin"), 80_000,
          Truth("mean", MEAN, 5.480, 0.02), Truth("p99", P99, 25.23, 0.03))


@pytest.mark.soak
def test_the_shortest_of_sixteen_queues():
    """No formula is known; the values are from simulations, good to 2 % (the Markov chain gives 1.578 ± 0.003)."""
    check(config(14.4, [{"count": 16}], JSQ), 45_000,
          Truth("mean", MEAN, 1.589, 0.01, known=0.02), Truth("p99", P99, 6.67, 0.02, known=0.02))


@pytest.mark.parametrize(("strategy", "stable"), [
    ("random", False), ("round_robin", False), (TWO_DIFFERENT, True), ("peak_ewma", True), (JSQ, True),
], ids=["random", "round_robin", "power_of_two", "peak_ewma", "least_connections"])
def test_one_slow_server_of_ten_at_60_percent(strategy, stable):
    """5x slower: an equal share is nearly three times what it can serve."""
    options = config(0.6 * 9.2, [{"count": 9}, {"count": 1, "speed": 0.2}], strategy)
    for summary in replications(options, 2_000, 200, seeds=range(1, 5)):
        assert summary["stable"] is stable, summary["stability"]
        assert (summary["latency_ms"]["p99"] is not None) is stable
        assert stable or "server-9" in summary["stability"]


# Bookkeeping


@pytest.mark.quick_rows("round_robin", "peak_ewma")
@pytest.mark.parametrize("strategy", ["random", "round_robin", "least_connections", "power_of_two", "peak_ewma"])
def test_littles_law_by_area(strategy):
    """A window that starts and ends empty, with every mishap in it: L = lambda W up to rounding."""
    actions = [
        {"at_ns": at_s * 10**9, "kind": kind, "target": target, "params": params} for at_s, kind, target, params in [
            (100, "crash", "server-1", {}), (150, "restart", "server-1", {}), (200, "slow", "server-2", {"factor": 3.0}),
            (250, "pause", "server-3", {}), (260, "resume", "server-3", {}), (300, "drain", "server-0", {}),
            (320, "remove", "server-4", {}), (330, "add_server", "", {"speed": 2.0, "slots": 2}),
            (400, "rate", "", {"factor": 1.5}), (700, "rate", "", {"factor": 0.0}),
        ]]
    delay = {"law": "exponential", "minimum_ms": 5, "mean_ms": 10}
    options = config(3.0, [{"count": 5, "queue_limit": 20}], strategy, timeout_ms=8000, client_delay=delay, server_delay=delay)
    for seed in (1, 2):
        summary = outcome(scenario(options, 1_000, 0, actions), seed)
        assert summary["in_system"] == 0
        assert summary["sent"] == summary["ok"] + summary["failed"] > 1000
        assert summary["little"]["error"] < 1e-9, summary["little"]


@pytest.mark.proof
def test_a_freeze_is_measured_from_the_intended_send_time():
    """100 requests/s of 1 ms for 100 s, then a freeze of 100 s: nobody stops sending because nobody answers.

    The frozen servers have slots for all, so that after the thaw each request takes its 1 ms at once.
    """
    servers = 12
    freeze = [{"at_ns": at_s * 10**9, "kind": kind, "target": f"server-{n}"}
              for at_s, kind in ((100, "pause"), (200, "resume")) for n in range(servers)]
    silence = {"at_ns": 200 * 10**9 + 1, "kind": "rate", "params": {"factor": 0.0}}
    options = config(1, [{"count": servers, "slots": 1000}], "round_robin", {"law": "deterministic", "mean_ms": 1})
    options["arrivals"] = {"law": "deterministic", "rate_per_s": 100}
    document = scenario(options, 210, 0, [*freeze, silence])
    summary = outcome(document)
    measured = summary["latency_ms"]
    rows = [row for block in prepare(document).columns("requests") for row in zip(block["sent_ns"], block["done_ns"], strict=True)]
    seconds = np.sort([(done - sent) / 1e9 for sent, done in rows])
    assert seconds[15_000 - 1] == pytest.approx(50.0, abs=0.02), "p75"
    assert seconds[19_998 - 1] == pytest.approx(99.98, abs=0.01), "p99.99"
    print(f"n {measured['count']}, mean {measured['mean'] / 1000} s (25.003), p99 {measured['p99'] / 1000} s (98.0), "
          f"max {measured['max'] / 1000} s")
    assert summary["stable"], summary["stability"]
    assert measured["count"] == 20_000
    assert measured["mean"] / 1000 == pytest.approx(25.003, abs=0.001)
    assert measured["p50"] == pytest.approx(1.0, rel=0.002)
    assert measured["p99"] / 1000 == pytest.approx(98.0, rel=0.002)
    assert measured["p99_9"] / 1000 == pytest.approx(99.8, rel=0.002)
    assert measured["max"] / 1000 == pytest.approx(100.001, abs=1e-6)


# The rule itself


@pytest.mark.proof
def test_the_rule_refuses_a_wrong_kernel_and_a_wide_interval():
    """Broken twins: service 3 % too slow is found; two short runs are not enough to say anything."""
    slow = config(0.8, ONE, service={"law": "exponential", "mean_ms": 1030})
    truth = Truth("mean", MEAN, 5.0, 0.02)
    assert not passes(mean_interval([MEAN(summary) for summary in replications(slow, 200_000, 2_000)]), truth)
    short = mean_interval([MEAN(summary) for summary in replications(config(0.8, ONE), 300, 3, seeds=range(1, 4))])
    assert not passes(short, truth)
