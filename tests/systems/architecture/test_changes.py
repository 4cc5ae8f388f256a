"""The effect of a fault on each request type of an architecture, compared with the same period without it."""

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.measure import compared
from simulator.scenarios.action_effect import measure_effect
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from tests.systems.architecture.diagrams import chain, clients, constant


def lookup(**more):
    """Cached pages, and orders that are never cached."""

    def asked(name, part):
        return {"name": name, "steps": [{"do": "call", "part": part, "endpoint": "read"}]}

    parts = [
        clients(40, name="readers", things=50, asks=[{"part": "site", "endpoint": name} for name in ("page", "order")]),
        {"kind": "service", "name": "site", "endpoints": [asked("page", "memory"), asked("order", "orders")]},
        {"kind": "cache", "name": "memory", "target": "pages", "ttl_s": None, "work": constant(1), "passed_over": False},
        *[{"kind": "store", "name": name, "read": constant(20)} for name in ("pages", "orders")],
    ]
    links = [*chain(["readers", "site", "memory", "pages"]), *chain(["site", "orders"])]
    return parse(
        {
            "format": "distviz-scenario/1",
            "system": "architecture",
            "title": "Drawn",
            "duration_s": 40,
            "seed": 3,
            "config": {"parts": parts, "links": links},
            **more,
        }
    )


def test_cache_crash_fails_only_requests_that_use_the_cache():
    crash = Action(20 * S, "crash", "memory-0", {})
    found = measure_effect(lookup(), 3, [crash], {})
    (page, order), (page_without, order_without) = found["after"]["requests"], found["before"]["requests"]
    assert (page["name"], order["name"]) == ("site.page", "site.order")
    assert page["ok"] == page_without["fail"] == 0
    assert page["fail"] == page_without["ok"] > 300
    assert order == order_without
    assert order["latency_ms"]["p50"] == pytest.approx(20, rel=0.01)
    assert (found["disturbed"], found["recovered_ns"]) == (True, None)


def test_cache_flush_raises_latency_until_it_refills():
    found = measure_effect(lookup(), 3, [Action(20 * S, "flush", "", {})], {})
    (page, _order), (page_without, _same) = found["after"]["requests"], found["before"]["requests"]
    assert page["ok"] == page_without["ok"]
    assert page["latency_ms"]["mean"] > 1.5 * page_without["latency_ms"]["mean"]
    rows = {
        row["key"]: (row["before"], row["after"]) for row in compared(lookup().facts.reporting.measures, found["before"], found["after"])
    }
    assert rows["metrics.hits"][1] < rows["metrics.hits"][0] == 1
    assert rows["latency_ms.p99"][1] >= rows["latency_ms.p99"][0]


@pytest.mark.proof
def test_extra_failures_match_full_run_difference():
    crash = Action(20 * S, "crash", "orders-0", {})
    parent, branch = simulate(lookup()), simulate(lookup(), journal=[crash])
    found = measure_effect(lookup(), 3, [crash], {})
    costs = [side["operations"]["fail"] for side in (found["before"], found["after"])]
    assert costs == [0, branch["operations"]["fail"] - parent["operations"]["fail"]]
