"""Questions start from the fault on screen, and their headlines say so."""

import re

import pytest

from simulator.engine.action import Action
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from simulator.studies.question.faults import episode
from simulator.studies.question.recovery_setup import on_screen
from tests.studies.questions import S, exponential, report, scenario, service, single, users


def act(at_s: float, kind: str, target: str = "", **params: float) -> dict:
    return {"at_ns": round(at_s * S), "kind": kind, "target": target, "params": params}


def tickets(*actions: dict) -> dict:
    """Two services with a database each. Without its cache, events-db gets 100 requests a second and can serve 83."""
    parts = [
        users(200, asks=[{"part": "gateway"}]),
        {"kind": "balancer", "name": "gateway", "routes": [{"target": "events"}, {"target": "seats"}]},
        service("events", 1, {"do": "call", "part": "events-db", "endpoint": "read", "cache": "cache"}),
        service("seats", 1, {"do": "call", "part": "seats-db", "endpoint": "read"}),
        {"kind": "cache", "name": "cache", "hit_share": 0.9},
        {"kind": "store", "name": "events-db", "cores": 1, "read": exponential(12), "connections": 20},
        {"kind": "store", "name": "seats-db", "cores": 1, "read": exponential(3)},
    ]
    return scenario(parts, actions=list(actions), duration_s=40)


def figure(pattern: str, text: str) -> float:
    return float(re.search(pattern, text)[1])


@pytest.mark.proof
def test_with_the_cache_down_no_answer_is_about_another_component():
    raw = tickets(act(10, "crash", "cache-0"))
    recovery, capacity = report(raw, "recovery", lengths_s=[20]), report(raw, "capacity")
    assert recovery.headline.startswith("With cache-0 down for 20 s at 200 req/s, ") and recovery.severity == "failure"
    assert "; once it is repaired, the system recovers within" in recovery.headline
    while_down = simulate(parse(raw | {"warm_up_s": 10}))["operations"]
    share = 100 * while_down["fail"] / (while_down["ok"] + while_down["fail"])
    assert figure(r"(\d+) % of requests fail for as long as it lasts", recovery.headline) == pytest.approx(share, abs=3)
    saturates = figure(r"With no faults, the system saturates at about (\d+) req/s, regardless of the SLO", recovery.findings[-1].title)
    within_slo = figure(r"With cache-0 down and the SLO \(.*\) as the limit, the system can take about (\d+) req/s", capacity.headline)
    assert saturates == pytest.approx(2 / 0.003, rel=0.05) and 100 < within_slo < 2 / 0.012


@pytest.mark.proof
def test_a_lasting_fault_stays_when_another_component_is_disturbed():
    found = report(tickets(act(10, "slower", "seats-db-0", factor=2)), "recovery", "events", lengths_s=[2])
    assert found.headline.startswith("With seats-db-0 2× slower, if events slows to ")
    assert figure(r"With seats-db-0 2× slower, the system saturates at about (\d+)", found.findings[-1].title) == pytest.approx(
        333, rel=0.05
    )


@pytest.mark.proof
@pytest.mark.parametrize(
    ("actions", "beginning"),
    [
        ([act(5, "crash", "api-0"), act(8, "restart", "api-0")], "With api-0 down for 3 s at 30 req/s, 100 % of requests fail for as"),
        ([act(5, "slower", "api-0", factor=2)], "With api-0 2× slower for 20 s at 30 req/s, no request fails while it lasts"),
        ([act(5, "cut", "users-0->api-0")], "With link users-0 → api-0 down for 20 s at 30 req/s, 100 % of requests fail"),
        ([act(5, "isolate", "api-0")], "With api-0 isolated for 20 s at 30 req/s, 100 % of requests fail"),
        ([act(5, "zone_fails", zone=1)], "With zone 1 down for 20 s at 30 req/s, 100 % of requests fail"),
        ([act(5, "rate", factor=2), act(6, "rate", factor=1)], "With 2× the load for 1 s at 30 req/s, no request fails while it lasts"),
        ([act(9, "rate", factor=2), act(5, "pause", "api-0")], "With api-0 paused for 20 s at 60 req/s and 2× the load throughout, "),
        ([act(5, "flush")], "With the caches flushed at 30 req/s, the system recovers"),
    ],
)
def test_each_kind_of_fault_is_the_disturbance_and_is_repaired(actions, beginning):
    headline = report(single(30, {"timeout_ms": 500}, actions=actions), "recovery").headline
    assert headline.startswith(beginning) and "the system recovers within" in headline


def test_a_repair_leaves_the_other_faults_in_force():
    shown = on_screen(parse(tickets(act(1, "cut", "seats-0->seats-db-0"), act(2, "crash", "cache-0"), act(3, "isolate", "events-0"))))
    assert [action.kind for action in shown.lasting] == ["cut", "crash"]
    assert episode(*shown, 5, 9) == [Action(5, "isolate", "events-0"), Action(9, "heal"), Action(9, "cut", "seats-0->seats-db-0")]
