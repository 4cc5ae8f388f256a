"""“One down” takes the server whose loss hurts most, and a sizing states its load."""

import pytest

import distviz
from simulator.scenarios.document import FORMAT
from simulator.studies.question import what_if
from simulator.studies.question.trials import Lab, situation
from tests.reports.compared import balancer
from tests.systems.architecture.diagrams import at_rate, clients, service

pytestmark = pytest.mark.slow

SMALL, LARGE = {"count": 3}, {"count": 1, "slots": 4}
ROUTED = [{"name": "api", "share": 9, "group": 1}, {"name": "static", "share": 1, "group": 2}]


def pool(**config) -> dict:
    raw = balancer()
    return raw | {"config": raw["config"] | config}


@pytest.mark.parametrize(
    ("config", "count", "lost"),
    [
        ({"servers": [SMALL, LARGE]}, 1, [3]),
        ({"servers": [SMALL, {"count": 1, "speed": 2}]}, 2, [3, 0]),
        ({"servers": [SMALL, LARGE | {"backup": True}]}, 1, [0]),
        ({"servers": [SMALL, SMALL]}, 2, [0, 1]),
        ({"servers": [SMALL, LARGE | {"count": 2}], "classes": ROUTED}, 1, [0]),
    ],
)
def test_a_sizing_loses_the_worst_servers_of_any_group(config, count, lost):
    document = distviz.load_scenario(pool(**config)).document
    actions = document.facts.experiments.lose_servers(document.options, "servers.0.count", count)
    assert [action["target"] for action in actions] == [f"server-{server}" for server in lost]


def test_the_small_servers_must_carry_the_load_alone_and_the_report_states_it():
    sizing = {"servers": "servers.0.count", "low": 2, "high": 9, "below_ms": 1500, "lost": 1}
    found = distviz.experiment(pool(servers=[SMALL, LARGE], strategy={"name": "least_connections"}), sizing=sizing, seeds=5, jobs=1)
    assert found.report.findings[0].evidence["servers"] >= 5  # 42 requests a second keep 4.2 busy
    (load,) = (text for text in found.report.assumptions if "per second" in text)
    assert any(str(rate) in load for rate in (41, 42, 43))


def test_a_what_if_loses_the_instance_that_carries_the_load():
    slow = {"at_ns": 0, "kind": "slower", "target": "shop-0", "params": {"factor": 20}}
    shop = service("shop", at_rate(100), instances=2)
    front = {"kind": "balancer", "name": "front", "strategy": {"name": "least_connections"}, "target": "shop"}
    diagram = {"format": FORMAT, "system": "architecture", "duration_s": 20, "config": {"parts": [clients(30), front, shop]}}
    document = distviz.load_scenario(diagram | {"actions": [slow], "objective": {"below_ms": 2000}}).document
    answer = what_if.down(Lab(document, {}), situation(document, document.deeds()), "shop")
    assert answer["notes"][-1].template == what_if.ONE_DOWN[False]
