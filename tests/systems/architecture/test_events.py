"""A queue delivers events as AWS Lambda does: it retries after errors and throttling, and finally produces a dead letter."""

from itertools import pairwise

import pytest

from tests.systems.architecture.diagrams import answered, built, clients, constant, go, link, service


def events(rate_per_s, errors=0.0, arrivals="poisson", queue=None, **function):
    """Clients in front of an event queue, whose function calls a service with the given error rate."""
    drawn = clients(rate_per_s)
    drawn["arrivals"]["law"] = arrivals
    return {
        "parts": [
            drawn,
            {"kind": "queue", "target": "function", "events": True, **(queue or {})},
            {"kind": "function", "steps": [{"do": "call", "part": "app"}]} | function,
            service("app", constant(100), errors=errors, cores=1000),
        ],
        "links": [link("clients", "queue"), link("function", "app")],
    }


def dead(run):
    return next(row["value"] for row in run.summary()["metrics"] if row["key"] == "queue_dead")


def attempts(run):
    """The times at which the function was called, in whole seconds."""
    messages = run.tables()["messages"]
    function = next(node.index for node in run.cluster.ordered if node.id == "function-0")
    return [
        round(at / 1e9)
        for at, kind, dst in zip(messages["sent_ns"], messages["kind"], messages["dst"], strict=True)
        if kind == 0 and dst == function
    ]


@pytest.mark.proof
def test_failed_event_is_retried_after_1_and_2_minutes_then_dead_lettered():
    run = go(built(events(1, 1.0, "deterministic"), seconds=400), 400, (1.5, "rate", "", {"factor": 0.0}))  # after the first request
    assert attempts(run) == [1, 61, 181] and dead(run) == 1
    assert next(node["fields"]["dead_letters"] for node in run.keyframe()["nodes"] if node["id"] == "queue-0") == 1


@pytest.mark.proof
def test_dead_letter_rate_is_error_rate_cubed():
    run = go(built(events(20, 0.5), seconds=2000, keep=False), 2000, (1500, "rate", "", {"factor": 0.0}))
    assert dead(run) / run.summary()["operations"]["ok"] == pytest.approx(1 / 8, rel=0.05)


def test_throttled_event_is_retried_with_backoff_for_six_hours():
    """Another call arrives slightly earlier and occupies the only environment."""
    config = events(1, 0.0, "deterministic", limit=1, steps=[{"do": "pause", "time": constant(80_000_000)}])
    holder = clients(1, name="holder", asks=[{"part": "function"}])
    holder["arrivals"]["law"] = "deterministic"
    config["parts"].append(holder)
    config["links"].append(link("holder", "function"))
    run = go(built(config, seconds=22_000), 22_000, (1.5, "rate", "", {"factor": 0.0}))  # after one request of each client
    _held, *found = attempts(run)
    assert found[:10] == [1, 2, 4, 8, 16, 32, 64, 128, 256, 512]
    assert {after - before for before, after in pairwise(found[9:])} == {300}
    assert dead(run) == 1 and 21_300 < found[-1] <= 21_601


def test_event_queue_absorbs_a_burst_despite_throttling():
    run = go(built(events(100, limit=5), seconds=600, keep=False), 600, (10, "rate", "", {"factor": 0.0}))
    assert run.state.pools["refused"][0] > 0 == dead(run)
    assert run.state.pools["warm"][0] + run.state.pools["cold"][0] == run.summary()["operations"]["ok"]


@pytest.mark.parametrize(("faulty", "broken"), [("none", []), ("forgets_what_it_did", ["once"])])
def test_duplicate_event_is_charged_twice_without_idempotency(faulty, broken):
    config = events(100, queue={"twice_share": 0.1}) | {"faulty": faulty}
    config["parts"][-1]["endpoints"][0]["deed"] = "payment"
    run = go(built(config, seconds=110, keep=False), 110, (100, "rate", "", {"factor": 0.0}))
    assert answered(run, "app") / run.summary()["operations"]["ok"] == pytest.approx(1.1, abs=0.01)
    assert (list(run.cluster.telling.breaches), dead(run)) == (broken, 0)
