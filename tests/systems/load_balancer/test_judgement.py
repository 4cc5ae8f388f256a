"""A run is stable where no queue keeps growing, and served where its requests are answered as well."""

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.importers.logs.replay import scenario as replay
from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer import queues
from tests.proof import seeds
from tests.quick import outcome
from tests.systems.truth import config, scenario

SERVERS = 8
LONG = config(40.0, [{"count": 8, "slots": 64}], "least_connections", {"law": "exponential", "mean_ms": 5000})
"""A third of the slots work on requests of 5 s; nobody ever waits."""


def replayed(load: float, seed: int, **more) -> dict:
    """The summary of a minute of recorded requests that ask for so much of what the servers can do."""
    draw = np.random.default_rng(seed)
    arrival = np.sort(draw.integers(0, 60 * S, 5000))
    demand = draw.exponential(1.0, 5000)
    recording = Recording("log", arrival - arrival[0], (demand * (load * SERVERS * 60 * S / demand.sum())).astype(np.int64))
    document = replay(recording, SERVERS)
    document["config"] |= more
    playing = prepare(parse(document), seed, inputs={recording.key: recording}, keep=False)
    playing.rush()
    return playing.summary()


def test_a_run_that_refuses_most_requests_has_short_queues_and_serves_nobody():
    summary = outcome(scenario(config(40.0, [{"count": 10, "queue_limit": 3}]), 60))
    assert (summary["stable"], summary["served"]) == (True, False) and "failed; the limit is" in summary["service"]


@pytest.mark.parametrize("tried", seeds(3, 100))
def test_long_answers_without_a_queue_are_served(tried):
    for seed in tried:
        summary = outcome(scenario(LONG, 60), seed)
        assert (summary["stable"], summary["served"]) == (True, True), (seed, summary["stability"], summary["service"])


def test_a_judge_that_took_work_for_waiting_would_fail_here(monkeypatch):
    monkeypatch.setattr(queues, "of_levels", lambda levels, state: levels)
    monkeypatch.setattr(queues, "at_servers", lambda state: state.nodes["queued"] + state.nodes["slots"] - state.nodes["free"])
    assert any(not outcome(scenario(LONG, 60), seed)["stable"] for seed in range(1, 4))


@pytest.mark.quick_rows("behind a proxy-3 seeds")
@pytest.mark.parametrize("tried", seeds(3, 60))
@pytest.mark.parametrize("more", [
    {}, {"strategy": {"name": "round_robin"}}, {"timeout_ms": 60_000.0, "balancers": {"kind": {"name": "layer_7"}}},
], ids=["as it comes", "round robin", "behind a proxy"])
def test_a_replay_is_beyond_the_servers_from_100_percent_on(more, tried):
    for seed in tried:
        over, under = replayed(1.03, seed, **more), replayed(0.9, seed, **more)
        assert (over["stable"], over["served"], over["latency_ms"]["p99"]) == (False, False,
                                                                               None) and "the recorded load is 103" in over["stability"]
        assert (under["stable"], under["served"]) == (True, True), (seed, under["stability"])


@pytest.mark.parametrize(("more", "actions"), [
    ({"timeout_ms": 1.0, "service": {"law": "deterministic", "mean_ms": 50}}, []),
    ({}, [{"at_ns": 0, "kind": "crash", "target": f"server-{number}"} for number in range(2)]),
    ({"service": {"law": "deterministic", "mean_ms": 90_000}}, []),
], ids=["everybody gives up", "every server is down", "no answer comes in time"])
def test_a_run_in_which_nobody_was_answered_is_not_served(more, actions):
    summary = outcome(scenario(config(5.0, [{"count": 2}]) | more, 10, 0, actions))
    assert summary["ok"] == 0 and summary["served"] is False and "no request succeeded" in summary["service"]


def test_an_objective_is_held_against_the_run_and_says_when_the_budget_went():
    document = scenario(config(5.0, [{"count": 10}], "least_connections"), 60)
    kept, missed = (outcome(parse(document.document() | {"objective": {"percentile": 0.9, "below_ms": limit}}))["objective"]
                    for limit in (10_000, 500))
    assert kept["met"] and kept["late_budget"] < 1 and not missed["met"] and "the target is 90 %" in missed["sentence"]
    used = missed["spent"]["late"]
    assert used == sorted(used) and used[-1] == pytest.approx(missed["late_budget"], rel=0.05)
    assert outcome(document)["objective"] is None
