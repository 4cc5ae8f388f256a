"""Traces whose imported diagram did not behave like the traced system."""

import pytest
from pytest import approx

import distviz
from tests.regressions import CASES

pytestmark = pytest.mark.slow

LATENCIES_MS = {
    "endpoint-asked-from-two-places.json": ("mean", 20),
    "last-call-does-the-work.json": ("p99", 13),
    "child-longer-than-parent.json": ("mean", 5),
    "zipkin-as-log.json": ("mean", 12),
}
COMPONENTS = {
    "same-network-time.json": {"clients", "shop", "orders"},
    "service-names-not-latin.json": {"clients", "网关", "订单服务", "库存服务"},
    "work-after-the-answer.json": {"clients", "shop"},
}


def read_traces(name):
    return distviz.read_traces(CASES / "imports" / name)


@pytest.mark.parametrize("name", LATENCIES_MS)
def test_simulated_latency_matches_the_traces(name):
    statistic, measured_ms = LATENCIES_MS[name]
    assert distviz.simulate(read_traces(name)).metric(f"latency_ms.{statistic}") == approx(measured_ms, rel=0.1)


@pytest.mark.parametrize("name", COMPONENTS)
def test_diagram_has_exactly_the_traced_components(name):
    assert {component["name"] for component in read_traces(name).to_dict()["config"]["parts"]} == COMPONENTS[name]


def test_tenfold_load_does_not_saturate_guessed_cores_and_the_guess_is_reported():
    scenario = read_traces("more-load.json")
    rate = "parts.0.arrivals.rate_per_s"
    run = distviz.simulate(scenario, {rate: 10 * scenario.options[rate]})
    assert run.metric("latency_ms.mean") == approx(11, rel=0.1)
    assert "guessed values: the cores of orders" in repr(run)


def test_service_at_half_speed_doubles_the_latency():
    run = distviz.simulate(read_traces("twice-as-slow.json"), actions=[(0, "slower", "orders-0", {"factor": 2})])
    assert run.metric("latency_ms.mean") == approx(160, rel=0.1)
