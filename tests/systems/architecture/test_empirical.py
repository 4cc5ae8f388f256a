"""Empirical times, call counts per sample, and asynchronous calls, against latencies that are worked out by hand."""

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from tests.systems.architecture.empirical import document, service, summary, times


def work(*samples, **more):
    return {"do": "work", "time": times(*samples, **more)}


@pytest.mark.parametrize("ask", [{}, {"samples": 2}])
def test_the_steps_of_a_call_use_the_same_sample(ask):
    latency = summary(service("shop", work(1, 9), {"do": "pause", "time": times(9, 1)}), ask=ask)["latency_ms"]
    assert (latency["mean"], latency["max"]) == pytest.approx((10, 10))


def test_a_request_type_uses_each_of_its_samples_equally_often():
    latency = summary(service("shop", work(500, 1, 2, 3, 14, 500)), ask={"first_sample": 1, "samples": 4})["latency_ms"]
    assert (latency["count"], latency["mean"], latency["max"]) == pytest.approx((100, 5, 14))


def test_the_mean_scales_the_samples():
    assert summary(service("shop", work(1, 3, mean_ms=20)), ask={"samples": 2})["latency_ms"]["max"] == pytest.approx(30)


@pytest.mark.parametrize("through", ["stock", "balancer"])
def test_counts_select_the_samples_of_the_callee_also_through_a_balancer(through):
    balancer = {"kind": "balancer", "name": "balancer", "target": "stock", "work": {"law": "deterministic", "mean_ms": 0.0001}}
    shop = service("shop", work(20, 11, 0, 15), {"do": "call", "part": through, "counts": "0 2 1 1", "first_sample": 1})
    found = summary(shop, balancer, service("stock", work(900, 4, 5, 20, 5)), ask={"samples": 4})
    assert (found["latency_ms"]["mean"], found["latency_ms"]["max"]) == pytest.approx((20, 20), abs=0.001)
    assert found["parts"][-1]["answered"] == 100


def test_an_asynchronous_call_is_made_but_neither_delays_nor_fails_its_caller():
    shop = service("shop", {"do": "call", "part": "mail", "wait": False, "counts": "0 3"}, work(2, 2), threads=1)
    found = summary(shop, service("mail", work(100, 100, 100)), ask={"samples": 2})
    assert found["latency_ms"]["max"] == pytest.approx(2) and [part["answered"] for part in found["parts"][1:]] == [100, 150]
    down = summary(shop, service("mail"), actions=[{"at_ns": 0, "kind": "crash", "target": "mail-0"}])
    assert down["operations"]["fail"] == 0 and down["parts"][2]["answered"] == 0


@pytest.mark.parametrize(
    "step",
    [
        *({"do": "work", "time": {"law": "empirical", "samples": text}} for text in ("", "0 0", "1 -1 5", "nan", "inf", "1,2")),
        *({"do": "call", "part": "stock", "counts": text} for text in ("1.5", "-1", "100001", "x", "nan")),
    ],
)
def test_invalid_samples_are_refused(step):
    with pytest.raises(Mistake, match="separated by spaces"):
        parse(document(service("shop", step), service("stock")))
