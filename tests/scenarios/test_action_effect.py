"""The effect of an action: runs with and without it over the same time span, for every kind of system."""

import random

import numpy as np
import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.measure import OF_SYSTEM, Measure, compared
from simulator.engine.system import registered
from simulator.scenarios.action_effect import SAMPLES, Aftermath, _recovery, _rises, measure_effect, stored_recovery
from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare, simulate
from tests.builtin import builtin, systems

pytestmark = pytest.mark.slow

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
    return {
        row["key"]: (row["before"], row["after"]) for row in compared(document.facts.reporting.measures, found["before"], found["after"])
    }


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
    assert len(facts.reporting.measures) >= 8
    assert {measure.at for measure in facts.reporting.measures if measure.at.startswith(OF_SYSTEM)} <= told
    assert facts.kernel == "traffic" or told, "each has numbers of its own"


def future(waiting=5, failing=0, growing=False, late_successes=100, **more) -> Aftermath:
    """Constant samples, except where `more` overrides "waits" or "fails" with {sample index: value}."""
    looks = [np.full(SAMPLES, value) for value in (waiting, failing)]
    for column, name in zip(looks, ("waits", "fails"), strict=True):
        for place, value in more.get(name, {}).items():
            column[place] = value
    return Aftermath({}, *looks, growing, late_successes)


@pytest.mark.parametrize(
    ("after", "said"),
    [
        (future(), (False, None)),
        (future(waits={10: 9}), (False, None)),
        (future(waits=dict.fromkeys(range(10, 20), 50)), (True, 21 * S)),
        (future(fails={0: 3, 7: 1}), (True, 9 * S)),
        (future(waits=dict.fromkeys(range(10, SAMPLES), 50)), (True, None)),
        (future(fails={SAMPLES - 1: 1}), (True, None)),
        (future(waits={10: 50, 200: 30}), (True, 202 * S)),  # a second, lower peak
        (future(fails=dict.fromkeys(range(0, SAMPLES - 5, 20), 1)), (True, None)),  # the run ends between two timeouts
        (future(fails={0: 3}, late_successes=0), (True, None)),
        (future(growing=True), (True, None)),
    ],
)
def test_recovery_is_when_backlog_and_failures_return_to_baseline(after, said):
    found = _recovery(future(), after, S)
    assert (found["disturbed"], found["recovered_ns"]) == said


def test_queue_that_also_grows_without_the_action_has_not_recovered():
    found = _recovery(future(growing=True), future(fails={0: 3}, growing=True), S)
    assert found == {"disturbed": True, "recovered_ns": None, "growing": {"before": True, "after": True}, "peaks": None}


def test_stored_effect_of_an_earlier_release_has_no_recovery_time_if_a_queue_grew():
    stored = {"disturbed": True, "recovered_ns": 709, "before": {"stable": False}, "after": {"stable": False}}
    assert stored_recovery(stored) == {"disturbed": True, "recovered_ns": None, "growing": {"before": True, "after": True}, "peaks": None}
    assert stored_recovery(stored | {"after": {"stable": True}})["recovered_ns"] == 709


@pytest.mark.parametrize(
    ("key", "values", "rises"), [("lag", (0, 50, 90), True), ("lag", (0, 90, 50), False), ("read", (0, 50, 90), False)]
)
def test_consumer_lag_is_a_queue(key, values, rises):
    assert _rises([{"metrics": [{"key": key, "title": "", "unit": "", "value": value}]} for value in values]) == rises


def resampled(document, journal, at_ns) -> list[tuple[int, int, int]]:
    """(time since the action, requests in flight, failures since the previous sample) of a run of its own."""
    run, found = prepare(document, document.seed, journal, {}, keep=False), []
    run.live(at_ns)
    for number in range(1, SAMPLES + 1):
        failed, after_ns = run.measuring.open_and_failed()[1], (document.duration_ns - at_ns) * number // SAMPLES
        run.live(at_ns + after_ns)
        found.append((after_ns, run.measuring.open_and_failed()[0], run.measuring.open_and_failed()[1] - failed))
    return found


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("slow", [[], [{"count": 1, "speed": 0.2}]], ids=["stable", "one slow server"])
def test_recovery_after_a_random_fault_matches_a_recount(seed, slow):
    rng = random.Random(seed)
    config = TRAFFIC.config | {"servers": [{"count": 4}, *slow]}
    document = parse(TRAFFIC.document() | {"seed": seed, "warm_up_s": 0, "config": config})
    at_ns, server = rng.randrange(5 * S, 28 * S), f"server-{rng.randrange(4)}"
    journal = [Action(at_ns, "crash", server, {})]
    found = measure_effect(document, seed, journal, {})
    assert found["growing"] == {"before": bool(slow), "after": bool(slow)}
    assert (found["disturbed"], found["recovered_ns"] is None) == (True, bool(slow))
    if not slow:
        baseline = resampled(document, [], at_ns)
        later = [sample for sample in resampled(document, journal, at_ns) if sample[0] >= found["recovered_ns"] - 1]
        assert found["peaks"] == {"before": max(sample[1] for sample in baseline), "after": max(sample[1] for sample in later)}
        assert max(sample[2] for sample in later) <= max(sample[2] for sample in baseline)


def test_measure_present_on_one_side_is_still_reported():
    measures = (Measure("a", "A", "ms", -1), Measure("b", "B"), Measure("metrics.c", better=1))
    found = compared(measures, {"a": 1, "metrics": [{"key": "c", "title": "C", "unit": "", "value": 2}]}, {"a": None})
    assert [(row["title"], row["better"], row["before"], row["after"]) for row in found] == [("A", -1, 1, None), ("C", 1, 2, None)]
