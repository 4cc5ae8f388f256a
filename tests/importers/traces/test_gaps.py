"""Gaps between exports and stray traces do not lower the request rate. Pauses that belong to the traffic do."""

import numpy as np
import pytest

from simulator.importers.traces.gaps import gaps_between
from tests.importers.traces.documents import rate
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.importers.traces.written import Piece, graph

pytestmark = pytest.mark.slow

HOUR, DAY = 3600, 86_400


def poisson(count, per_s=20, start_s=0, seed=1):
    return start_s + np.cumsum(np.random.default_rng(seed).exponential(1 / per_s, count))


def groups(number, count, every_s, per_s=20):
    return np.concatenate([poisson(count, per_s, group * every_s, group) for group in range(number)])


def imported(times_s):
    starts = [round(time * 1e6) for time in times_s]
    document = scenario_of_traces(graph(*(Piece("shop", "GET /", at, at + 900, "server") for at in starts)), "shop")
    return rate(document), document["text"]["en"]


@pytest.mark.parametrize(
    ("times_s", "gaps"),
    [
        ([-DAY, *poisson(600)], 1),
        ([*poisson(600), 200], 1),
        ([-DAY, -HOUR, -200, *poisson(600), 70, 400, 9 * DAY], 6),
        ([*poisson(15, 1 / HOUR, -30 * HOUR), *poisson(600)], 15),
        (groups(2, 200, HOUR), 1),
        (groups(2, 200, 60), 1),
        (groups(7, 100, DAY), 6),
        ([-DAY, *np.arange(9) / 20], 1),
        ([-DAY, *np.floor(poisson(900))], 1),
    ],
)
def test_gaps_are_left_out_and_reported(times_s, gaps):
    per_s, text = imported(times_s)
    assert per_s == pytest.approx(20, rel=0.1) and f"(gaps: {gaps}," in text


@pytest.mark.parametrize(
    ("times_s", "is_bursty"),
    [
        (poisson(600), False),
        (poisson(200, 0.01), False),
        (np.arange(50) * 300, False),
        (groups(30, 20, 10, 400), True),
        (groups(4, 100, 60), True),
        (groups(24, 30, HOUR), True),
        (groups(6, 40, HOUR, 400), True),
        (groups(2, 200, 30), True),
        ([*poisson(100, 0.02), *poisson(500, 20, 2000)], True),
    ],
)
def test_traffic_keeps_its_mean_rate_and_bursts_are_reported(times_s, is_bursty):
    per_s, text = imported(times_s)
    assert per_s == pytest.approx((len(times_s) - 1) / np.ptp(times_s), rel=1e-4)
    assert "leaves out gaps" not in text and ("in bursts" in text) == is_bursty


def test_a_stray_trace_is_left_out_of_bursty_traffic():
    bursts = groups(30, 20, 10, 400)
    per_s, text = imported([-DAY, *bursts])
    assert per_s == pytest.approx(599 / np.ptp(bursts), rel=1e-3) and "(gaps: 1, in total 86,400 s)" in text and "in bursts" in text


@pytest.mark.parametrize("count", [10, 30, 600])
@pytest.mark.parametrize(
    ("draw", "most"), [(lambda random, count: random.exponential(60, count), 1), (lambda random, count: random.lognormal(2, 1, count), 10)]
)
def test_random_gaps_are_rarely_left_out(count, draw, most):
    random = np.random.default_rng(5)
    assert sum(bool(gaps_between((np.cumsum(draw(random, count)) * 1e9).astype(np.int64)).excluded) for _file in range(1000)) <= most
