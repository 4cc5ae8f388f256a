"""The effect of an action: runs with and without it over the same time span, for every kind of system."""

import numpy as np
import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.measure import OF_SYSTEM, Measure, compared
from simulator.engine.system import registered
from simulator.scenarios.action_effect import SAMPLES, Aftermath, _recovery, measure_effect
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from tests.builtin import builtin, systems

TRAFFIC = parse(
    {
        "format": "distviz-scenario/1",
        "system": "load_balancer",
        "duration_s": 30,
        "seed": 4,
        "warm_up_s": 5,
        "config": {
            "arrivals": {"law": "poisson", "rate_per_s": 100},
            "service": {"law": "exponential", "mean_ms": 20},
            "servers": [{"count": 4}],
            "strategy": {"name": "round_robin"},
        },
    }
)
PROTOCOL = parse({"format": "distviz-scenario/1", "system": "multi_paxos", "duration_s": 10, "seed": 4, "config": {}})


def rows(document, journal) -> dict[str, tuple]:
    """{measure: (value without the last action, value with it)}."""
    found = measure_effect(document, document.seed, journal, {})
    return {row["key"]: (row["before"], row["after"]) for row in compared(document.facts.measures, found["before"], found["after"])}


@pytest.mark.proof
def test_effect_equals_difference_between_full_runs():
    crash = Action(10 * S, "crash", "server-1", {})
    whole = parse(TRAFFIC.document() | {"warm_up_s": 0})
    parent, branch = simulate(whole), simulate(whole, journal=[crash])
    found = rows(TRAFFIC, [crash])
    assert branch["failed"] > parent["failed"] == 0
    assert found["failed"] == (0, branch["failed"])
    assert found["ok"][1] - found["ok"][0] == branch["ok"] - parent["ok"]
    assert found["latency_ms.p99"][1] > found["latency_ms.p99"][0]


@pytest.mark.proof
def test_only_the_time_after_the_action_counts():
    """Failures long before the action are not counted, with or without it."""
    storm = [Action(1 * S, "crash", "server-0", {}), Action(2 * S, "restart", "server-0", {})]
    late = Action(20 * S, "crash", "server-1", {})
    assert rows(TRAFFIC, [*storm, late])["failed"][0] == 0
    assert simulate(parse(TRAFFIC.document() | {"warm_up_s": 0}), journal=storm)["failed"] > 0


@pytest.mark.proof
def test_effect_on_protocol_uses_protocol_metrics():
    leader = Action(4 * S, "crash", "server-0", {})
    found, again = rows(PROTOCOL, [leader]), rows(PROTOCOL, [leader])
    parent, branch = simulate(PROTOCOL), simulate(PROTOCOL, journal=[leader])
    assert found == again
    assert found["operations.ok"][1] - found["operations.ok"][0] == branch["operations"]["ok"] - parent["operations"]["ok"]
    assert found["metrics.slots"][1] < found["metrics.slots"][0] < next(row["value"] for row in parent["metrics"] if row["key"] == "slots")
    assert found["silence_s"][1] > found["silence_s"][0]


@pytest.mark.proof_rows("architecture", "edge", "raft", "sharded_files")
@pytest.mark.parametrize("key", sorted(systems()))
def test_every_system_reports_its_measures(key):
    facts = registered()[key]
    told = set()
    for document in builtin().values():
        if document.system == key and facts.kernel == "actors":
            short = parse(document.document() | {"duration_s": 0.01, "warm_up_s": 0, "actions": []})
            told |= {OF_SYSTEM + row["key"] for row in simulate(short)["metrics"]}
    assert len(facts.measures) >= 8
    assert {measure.at for measure in facts.measures if measure.at.startswith(OF_SYSTEM)} <= told
    assert facts.kernel == "traffic" or told, "each has numbers of its own"


def future(waiting=5, failing=0, **more) -> Aftermath:
    """Constant samples, except where `more` overrides "waits" or "fails" with {sample index: value}."""
    looks = [np.full(SAMPLES, value) for value in (waiting, failing)]
    for column, name in zip(looks, ("waits", "fails"), strict=True):
        for place, value in more.get(name, {}).items():
            column[place] = value
    return Aftermath({}, *looks)


@pytest.mark.parametrize(
    ("after", "said"),
    [
        (future(), (False, None)),
        (future(waits={10: 9}), (False, None)),
        (future(waits=dict.fromkeys(range(10, 20), 50)), (True, 21 * S)),
        (future(fails={0: 3, 7: 1}), (True, 9 * S)),
        (future(waits=dict.fromkeys(range(10, SAMPLES), 50)), (True, None)),
        (future(fails={SAMPLES - 1: 1}), (True, None)),
    ],
)
def test_recovery_is_when_backlog_and_failures_return_to_baseline(after, said):
    assert _recovery(future(), after, S) == said


def test_measure_present_on_one_side_is_still_reported():
    measures = (Measure("a", "A", "ms", -1), Measure("b", "B"), Measure("metrics.c", better=1))
    found = compared(measures, {"a": 1, "metrics": [{"key": "c", "title": "C", "unit": "", "value": 2}]}, {"a": None})
    assert [(row["title"], row["better"], row["before"], row["after"]) for row in found] == [("A", -1, 1, None), ("C", 1, 2, None)]
