"""Traces become a scenario that runs and has about the same latency."""

import json
from io import BytesIO

import numpy as np
import pytest
from hypothesis import given, settings

from simulator.importers.traces import call_graph, read_traces
from simulator.importers.traces.distributions import distribution
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from tests.importers.logs.reading import shared
from tests.importers.traces.documents import numbers, parts
from tests.importers.traces.generated import requests
from tests.importers.traces.public_samples import SAMPLES
from tests.importers.traces.uncalibrated import calibration, scenario_of_traces
from tests.importers.traces.written import Piece, graph

pytestmark = pytest.mark.slow


@pytest.mark.proof
def test_queueing_delay_is_not_counted_as_service_time():
    chance, at, free, roots = np.random.default_rng(2), 0, 0, []
    for gap, work in chance.exponential([10_000, 5000], (5000, 2)).astype(int).tolist():  # one core at 50% utilisation
        at += gap
        free = max(at, free) + work + 1
        roots.append(Piece("shop", "GET /", at, free, "server"))
    found = graph(*roots)
    drawn = parts(scenario_of_traces(found, "queue"))["shop"]
    assert drawn["cores"] <= 2 and drawn["endpoints"][0]["steps"][0]["time"]["mean_ms"] < 9
    measured, simulated = calibration(found, seconds=600)
    assert simulated["p50"] == pytest.approx(measured["p50"], rel=0.25)


@pytest.mark.parametrize("name", SAMPLES)
def test_each_sample_becomes_a_scenario_that_runs(name):
    found = call_graph(read_traces(BytesIO(shared(f"samples/traces/{name}"))).spans)
    document = scenario_of_traces(found, name)
    assert parse(document).told("en")["title"].startswith(name)
    summary = numbers(document, max(5, 3 / parts(document)["clients"]["arrivals"]["rate_per_s"]))
    assert summary["operations"]["ok"] > 0 and summary["operations"]["fail"] == 0


def test_slow_service_affects_only_its_callers():
    cart = [Piece("cart", "GET /cart", at, at + 5000, "server") for at in range(0, 2_000_000, 100_000)]
    found = graph(
        *cart,
        *[
            Piece(
                "shop",
                "GET /orders",
                at,
                at + 30_400,
                "server",
                children=[
                    Piece(
                        "shop",
                        "look",
                        at + 5000,
                        at + 25_400,
                        "client",
                        children=[Piece("stock", "look", at + 5200, at + 25_200, "server")],
                    )
                ],
            )
            for at in range(0, 2_000_000, 100_000)
        ],
    )
    document = scenario_of_traces(found, "shop")
    drawn = [part | ({"speed": 0.5} if part["name"] == "stock" else {}) for part in document["config"]["parts"]]
    slower = with_config(parse(document), {"parts": drawn}).document()
    before, after = (
        {request["name"]: request["latency_ms"]["p50"] for request in numbers(variant, 20)["requests"]} for variant in (document, slower)
    )
    assert after["shop.GET /orders"] - before["shop.GET /orders"] == pytest.approx(20, rel=0.15)
    assert after["cart.GET /cart"] == pytest.approx(before["cart.GET /cart"], rel=0.01)


def test_uninstrumented_peer_becomes_database_cache_or_queue():
    from tests.importers.traces.written import numbered, read, zipkin

    tags = {
        "SELECT orders": {"db.system": "postgresql"},
        "INSERT orders": {"db.system": "postgresql"},
        "HGET": {"db.system": "redis"},
        "orders publish": {"messaging.system": "kafka"},
    }
    text = json.loads(
        zipkin(
            numbered(
                Piece(
                    "Shop-API",
                    "GET /orders",
                    0,
                    1000,
                    "server",
                    children=[
                        Piece("Shop-API", "HGET", 50, 100, "client"),
                        Piece("Shop-API", "SELECT orders", 100, 400, "client"),
                        Piece("Shop-API", "INSERT orders", 500, 700, "client"),
                        Piece(
                            "Shop-API", "orders publish", 700, 800, "producer", children=[Piece("mail", "receive", 750, 990, "consumer")]
                        ),
                    ],
                )
            )
        )
    )
    for span in text[0]:
        span["tags"] = tags.get(span["name"], {})
    document = scenario_of_traces(call_graph(read(json.dumps(text)).spans), "shop")
    found = parts(document)
    assert {name: part["kind"] for name, part in found.items()} == {
        "clients": "clients",
        "Shop-API": "service",
        "mail": "service",
        "postgresql": "store",
        "redis": "cache",
        "kafka": "queue",
    }
    assert found["redis"]["target"] == "postgresql" and (found["kafka"]["target"], found["kafka"]["endpoint"]) == ("mail", "receive")
    calls = [(step["part"], step["endpoint"]) for step in found["Shop-API"]["endpoints"][0]["steps"] if step["do"] == "call"]
    assert calls == [("redis", "read"), ("postgresql", "read"), ("postgresql", "write"), ("kafka", "put")]
    assert {part["name"]: part["answered"] > 0 for part in numbers(document)["parts"]} == dict.fromkeys(found, True)


def test_a_service_that_is_called_back_is_one_component():
    again = Piece("shop", "price", 300, 400, "server")
    found = graph(
        Piece(
            "shop",
            "GET /",
            0,
            1000,
            "server",
            children=[Piece("cart", "list", 100, 900, "server", children=[again, Piece("cart", "list", 500, 800, "server")])],
        )
    )
    document = scenario_of_traces(found, "shop")
    assert set(parts(document)) == {"clients", "shop", "cart"}
    summary = numbers(document)
    assert summary["operations"]["fail"] == 0 and summary["latency_ms"]["max"] == pytest.approx(1)


def test_a_recursive_call_becomes_a_delay_that_is_explained():
    document = scenario_of_traces(
        graph(
            Piece(
                "shop",
                "GET /",
                0,
                1000,
                "server",
                children=[Piece("cart", "list", 100, 900, "server", children=[Piece("shop", "GET /", 300, 700, "server")])],
            )
        ),
        "shop",
    )
    assert all("shop GET /" in text for text in document["text"].values())
    assert numbers(document)["latency_ms"]["max"] == pytest.approx(1)


def test_many_endpoints_and_calls_fit_in_a_diagram():
    calls = [Piece("stock", f"look {chr(97 + at % 26)}{chr(97 + at // 26)}", 10 * at, 10 * at + 9, "server") for at in range(90)]
    wide = [Piece("mail", f"send {chr(97 + at)}", 900, 1000, "server") for at in range(20)]
    document = scenario_of_traces(graph(Piece("shop", "GET /", 0, 1000, "server", children=calls + wide)), "shop")
    summary = numbers(document, 2)
    answered = {part["name"]: part["answered"] for part in summary["parts"]}
    assert set(answered) == {"clients", "shop", "stock", "mail"}
    assert answered["stock"] == pytest.approx(90 * summary["operations"]["ok"], rel=0.02)


@pytest.mark.proof
@settings(max_examples=30, deadline=None)
@given(requests())
def test_any_trace_gives_a_valid_scenario(root):
    parse(scenario_of_traces(graph(root), "x"))


def test_too_many_components_are_rejected_with_a_message():
    many = Piece("shop", "GET /", 0, 1000, "server", children=[Piece(f"part {at}", "x", 0, 9, "server") for at in range(120)])
    with pytest.raises(Mistake, match="The traces contain 121 components, but a diagram is limited to 99"):
        scenario_of_traces(graph(many), "shop")


@pytest.mark.parametrize(
    ("times", "wanted"),
    [
        ([5, 5, 5], {"law": "deterministic", "mean_ms": 5}),
        ([1e-6], None),
        ([], None),
        ([0, 4, 0.5], {"law": "empirical", "mean_ms": 1.5, "samples": "0 4 0.5"}),
    ],
)
def test_a_distribution_keeps_its_samples_in_order(times, wanted):
    assert distribution([time * 1e6 for time in times]) == wanted
