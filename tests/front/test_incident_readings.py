"""Instances that come and go, and circuit breakers, in the live figures and the status line."""

from collections import Counter

import pytest

from tests.front.readings import readings
from tests.front.status_cases import scenario
from tests.front.status_line import S, lines, load, recorded
from tests.systems.architecture.diagrams import clients, constant, link, service

pytestmark = pytest.mark.proof


def test_a_deploy_shows_its_phases_and_is_no_fault(page, site):
    web = service("web", constant(10), instances=2, price=1.0, rollout={"max_surge": 1, "startup_s": 4, "pre_stop_s": 2})
    document = scenario("architecture", 16, {"parts": [clients(50), web]})
    load(page, site, recorded(document | {"actions": [{"at_ns": 2 * S, "kind": "deploy", "target": "web-0", "params": {}}]}))
    moments = readings(page, [at * S for at in (1, 3, 7, 11, 15)])
    assert [Counter(instance["state"] for instance in now["components"]["web"]["instances"]) for now in moments] == [
        {"up": 2, "off": 2},
        {"up": 2, "starting": 1, "off": 1},
        {"up": 2, "starting": 1, "draining": 1},
        {"up": 2, "draining": 1, "off": 1},
        {"up": 2, "off": 2},
    ]
    assert [now["cost_per_h"] for now in moments] == [2, 3, 4, 3, 2]
    assert {(line["tone"], line["more"]) for line in lines(page, [at * S for at in (1, 3, 7, 11, 15)])} == {("ok", "")}


def test_a_breaker_shows_its_state_and_is_named_as_the_cause(page, site):
    breaker = {"window": 10, "open_s": 4, "half_open_calls": 5}
    config = {
        "parts": [clients(50), service("app", None, "api"), service("api", constant(500), cores=100)],
        "links": [link("app", "api", circuit_breaker=breaker)],
    }
    actions = [{"at_ns": at * S, "kind": kind, "target": "api-0", "params": {}} for at, kind in ((2, "crash"), (3, "restart"))]
    load(page, site, recorded(scenario("architecture", 10, config) | {"actions": actions}))
    moments = readings(page, [round(at * S) for at in (1, 5.5, 6.3, 9)])
    assert [[found["breaker"] for found in now["links"]] for now in moments] == [
        [None, "closed"],
        [None, "open"],
        [None, "half_open"],
        [None, "closed"],
    ]
    assert lines(page, [round(5.5 * S)])[0]["words"].endswith("The circuit breaker for api is open.")
    after_a_jump = """async (t_ns) => {
        const { readingsAt } = await import("/static/distviz/systems/architecture/readings.js");
        const { store } = window.desk.lanes[0];
        const number = store.shownAt(t_ns);
        const alone = { config: store.config, shownAt: () => number, segment: (at) => (at === number ? store.segment(at) : null) };
        return readingsAt(alone, store.segment(number).from_ns).links[1].breaker;
    }"""
    assert page.evaluate(after_a_jump, round(5.5 * S)) == "open"  # at the start of a segment, without the one before it


def pipeline(attack_per_s: int) -> dict:
    """api serves 250 requests/s and rejects the rest. Each leaves a message for a worker that handles 50 per second."""
    attacker = [clients(attack_per_s, name="bots", hostile=True)] if attack_per_s else []
    return scenario(
        "architecture",
        20,
        {
            "parts": [
                clients(300 - attack_per_s),
                *attacker,
                service("api", constant(4), "events", cores=1, threads=2, backlog=5),
                {"kind": "queue", "name": "events", "target": "worker", "at_once": 10},
                service("worker", constant(20), cores=1),
            ]
        },
    )


@pytest.mark.soak_except("200")
@pytest.mark.parametrize("attack_per_s", [0, 200])
def test_a_queue_drains_and_demands_at_the_rate_of_all_its_messages(page, site, attack_per_s):
    load(page, site, recorded(pipeline(attack_per_s)))
    [now] = readings(page, [15 * S])
    queue, bottleneck = now["components"]["events"], now["bottleneck"]
    assert queue["wait_ms"] == pytest.approx(20 * queue["queued"], rel=0.05)
    assert (bottleneck["component"], bottleneck["awaited"]) == ("worker", False)
    assert bottleneck["capacity"] == pytest.approx(50, rel=0.05) and 150 < bottleneck["demand"] < 350


def test_a_queue_at_one_instance_gives_neither_a_wait_nor_a_capacity(page, site):
    document = scenario("architecture", 10, {"parts": [clients(150), service("web", constant(10), instances=3, cores=1)]})
    steps = [(1, "crash", {}), (2, "restart", {}), (3, "slower", {"factor": 4})]
    actions = [{"at_ns": at * S, "kind": kind, "target": "web-1", "params": params} for at, kind, params in steps]
    load(page, site, recorded(document | {"actions": actions}))
    [now] = readings(page, [9 * S])
    assert now["components"]["web"]["queued"] > 20 and now["bottleneck"]["component"] == "web"
    assert now["components"]["web"]["wait_ms"] is None and now["bottleneck"]["capacity"] is None


def test_a_bottleneck_behind_a_queue_is_not_blamed_for_failed_requests(page, site):
    load(page, site, recorded(pipeline(0)))
    assert "s. api is rejecting calls; behind a queue, the bottleneck is worker: demand" in lines(page, [15 * S])[0]["words"]
