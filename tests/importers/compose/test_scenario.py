"""Compose files become a scenario that runs."""

from io import BytesIO

import pytest

from simulator.importers.compose import read_compose, scenario_of_compose
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import prepare
from tests.importers.compose.diagrams import SHOP
from tests.importers.logs.reading import shared

pytestmark = pytest.mark.slow


def scenario(text, name="shop.yml"):
    return scenario_of_compose(read_compose(BytesIO(text if isinstance(text, bytes) else text.encode())), name)


def parts(text):
    return {part["name"]: part for part in scenario(text)["config"]["parts"]}


def asked(part):
    return [step["part"] for step in part["endpoints"][0]["steps"] if step["do"] == "call"]


def numbers(document, seconds=5):
    playing = prepare(parse(document | {"duration_s": seconds}), keep=False)
    playing.rush()
    return playing.summary()


@pytest.mark.proof_rows("opentelemetry-demo-shop.yaml")
@pytest.mark.parametrize("name", ["hotel-reservation.yml", "opentelemetry-demo-shop.yaml", "social-network.yml", "voting-app.yml"])
def test_each_sample_becomes_a_scenario_that_runs(name):
    document = scenario(shared(f"samples/compose/{name}"), name)
    assert parse(document).told("zh-hans")["title"].startswith(name)
    operations = numbers(document)["operations"]
    assert operations["ok"] > 50 and operations["fail"] == 0


def test_component_sizes_come_from_the_file():
    found = parts(SHOP)
    assert set(found) == {"clients", "web", "stock", "gateway", "db", "cache", "queue"}
    assert {name: (found[name]["instances"], found[name]["cores"], found[name].get("speed", 1)) for name in ("web", "stock", "db")} == {
        "web": (3, 1, 0.5),
        "stock": (1, 2, 0.75),
        "db": (1, 2, 1),
    }
    assert (found["gateway"]["kind"], found["gateway"]["target"]) == ("balancer", "web")
    assert (found["cache"]["kind"], found["cache"]["target"]) == ("cache", "")
    assert found["web"]["endpoints"][0]["steps"][1:] == [{"do": "call", "part": "db", "cache": "cache"}]


def test_queue_consumers_are_inferred_from_names():
    found = parts("""
services:
  web: {build: ., environment: {BROKER: "amqp://jobs:5672", DB_URL: "postgres://db/x"}}
  mail-worker: {build: ., environment: {BROKER: "amqp://jobs:5672", DB_URL: "postgres://db/x"}}
  invoice-worker: {build: ., environment: {BROKER: "amqp://jobs:5672"}}
  jobs: {image: rabbitmq}
  db: {image: postgres}
""")
    assert [(name, [route["target"] for route in part["routes"]]) for name, part in found.items() if part["kind"] == "queue"] == [
        ("jobs", ["mail-worker", "invoice-worker"])
    ]
    assert asked(found["web"]) == ["jobs", "db"] and asked(found["mail-worker"]) == ["db"]
    assert [ask["part"] for ask in found["clients"]["asks"]] == ["web"]


def test_call_cycle_is_broken_and_reported():
    document = scenario("services: {a: {image: a, environment: ['B_URL=http://b']}, b: {image: b, environment: ['A_URL=http://a']}}")
    assert "b → a" in document["text"]["en"] and "b → a" in document["text"]["zh-hans"]
    assert numbers(document)["operations"]["ok"] > 50


def test_slow_database_affects_only_its_callers():
    document = scenario("services: {web: {image: a, links: [db]}, page: {image: b}, db: {image: mysql}}")
    read = {"read": {"law": "exponential", "mean_ms": 20}}
    slow = [part | (read if part["name"] == "db" else {}) for part in document["config"]["parts"]]
    before, after = (
        {request["name"]: request["latency_ms"]["mean"] for request in numbers(variant, 60)["requests"]}
        for variant in (document, document | {"config": {"parts": slow}})
    )
    assert after["web.get"] > before["web.get"] + 15 and after["page.get"] == pytest.approx(before["page.get"], rel=0.01)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("services: {db: {image: postgres}}", "defines no service that can handle"),
        (
            "services: {" + ", ".join(f"s{at}: {{image: a}}" for at in range(120)) + "}",
            "defines 120 services, but a diagram is limited to 99 components",
        ),
    ],
)
def test_file_without_valid_diagram_is_rejected(text, message):
    with pytest.raises(Mistake, match=message):
        scenario(text)
