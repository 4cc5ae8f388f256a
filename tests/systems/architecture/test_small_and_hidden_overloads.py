"""Overloads at low request rates, or next to something that looks worse, get the same verdicts as obvious ones."""

import pytest

from tests.systems.architecture.diagrams import at_rate, built, clients, constant, go, link, service
from tests.systems.architecture.overloads import CALL_DB, in_a_row, store, summary

pytestmark = pytest.mark.slow

REPORT = service("report", constant(3000), cores=1)


@pytest.mark.parametrize("seconds", [40, 60])
@pytest.mark.parametrize("beside", [False, True], ids=["alone", "beside a busy group"])
def test_threefold_overload_is_detected_at_one_request_per_second(seconds, beside):
    config = in_a_row(clients(1), REPORT)
    if beside:
        config["parts"] += [clients(50, name="many", asks=[{"part": "app"}]), service("app", at_rate(1000))]
    found = summary(config, seconds=seconds)
    assert (found["served"], found["bottleneck"]) == (False, "report")


@pytest.mark.proof
def test_a_small_overload_is_unstable_and_a_small_load_below_capacity_is_served():
    def verdicts(rate_per_s, key):
        config = in_a_row(clients(rate_per_s), REPORT)
        return [go(built(config, seed=seed, seconds=60, keep=False), 60).summary()[key] for seed in range(20)]

    assert verdicts(1.5, "stable").count(False) >= 18
    assert all(verdicts(0.25, "served"))


@pytest.mark.parametrize(("needed", "bottleneck"), [(False, "db"), (True, "ads")])
def test_refusals_of_an_optional_call_are_not_the_bottleneck(needed, bottleneck):
    app = {"kind": "service", "name": "app", "endpoints": [{"steps": [{"do": "call", "part": "ads", "needed": needed}, CALL_DB]}]}
    ads = service("ads", constant(50), cores=1, threads=1, backlog=2)
    found = summary({"parts": [clients(100), app, ads, store(100, cores=4, connections=2)]}, seconds=40)
    assert (found["bottleneck"], found["failure_origins"][0]["component"]) == (bottleneck, bottleneck)


@pytest.mark.parametrize("seconds", [39.5, 40.5])
def test_a_single_flight_cache_is_not_blamed_for_its_slow_database(seconds):
    cache = {"kind": "cache", "target": "db", "shared": True, "hit_share": None, "ttl_s": 1}
    found = summary(
        {
            "parts": [clients(200, things=1), cache, store(1, read=constant(1000))],
            "links": [link("clients", "cache", timeout_ms=300), link("cache", "db", timeout_ms=None)],
        },
        seconds=seconds,
    )
    assert (found["served"], found["bottleneck"], found["bottleneck_details"]["resource"]) == (False, "db", "slow")


@pytest.mark.parametrize("asks", [[], [{"part": "slow"}]])
def test_unused_link_is_reported(asks):
    found = summary({"parts": [clients(10, asks=asks), service("fast"), service("slow")], "links": [link("clients", "slow")]}, seconds=1)
    assert found.get("unused_link", "").startswith("The link from clients to slow has no effect") == (not asks)
