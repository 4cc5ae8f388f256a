"""A run is stable if no queue keeps growing, and served if its requests also succeed."""

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.importers.logs.replay import scenario as replay
from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer import queues, sample_rows
from simulator.systems.load_balancer.recorder import Recorder
from tests.proof import fixed_soak_seeds, proof_seeds, seeds
from tests.quick import outcome
from tests.systems.truth import config, scenario

SERVERS = 8
LONG = config(40.0, [{"count": 8, "slots": 64}], "least_connections", {"law": "exponential", "mean_ms": 5000})
"""Requests of 5 s keep a third of the slots busy; no request is ever queued."""


def replayed(load: float, seed: int, **more) -> dict:
    """The summary of replaying one minute of recorded requests at `load` times the servers' capacity."""
    draw = np.random.default_rng(seed)
    arrival = np.sort(draw.integers(0, 60 * S, 5000))
    demand = draw.exponential(1.0, 5000)
    recording = Recording("log", arrival - arrival[0], (demand * (load * SERVERS * 60 * S / demand.sum())).astype(np.int64))
    document = replay(recording, SERVERS)
    document["config"] |= more
    playing = prepare(parse(document), seed, inputs={recording.key: recording}, keep=False)
    playing.rush()
    return playing.summary()


def test_run_rejecting_most_requests_is_stable_but_not_served():
    summary = outcome(scenario(config(40.0, [{"count": 10, "queue_limit": 3}]), 60))
    assert (summary["stable"], summary["served"]) == (True, False) and "failed; the limit is" in summary["service"]


@pytest.mark.parametrize("tried", seeds(3, 20))
def test_long_requests_without_queueing_are_served(tried):
    for seed in tried:
        summary = outcome(scenario(LONG, 60), seed)
        assert (summary["stable"], summary["served"]) == (True, True), (seed, summary["stability"], summary["service"])


def test_counting_in_service_as_queued_is_caught(monkeypatch):
    take_rows = Recorder.take_rows

    def take_with_busy(recorder, times, rows, state):
        rows[:, sample_rows.BACKLOG] += rows[:, sample_rows.BUSY]
        take_rows(recorder, times, rows, state)

    monkeypatch.setattr(queues, "of_levels", lambda levels, state: levels)
    monkeypatch.setattr(Recorder, "take_rows", take_with_busy)
    assert any(not outcome(scenario(LONG, 60), seed)["stable"] for seed in range(1, 4))


@pytest.mark.parametrize("tried", [*proof_seeds(3), *fixed_soak_seeds(60)])
@pytest.mark.parametrize(
    "more",
    [
        {},
        {"strategy": {"name": "round_robin"}},
        {"timeout_ms": 60_000.0, "balancers": {"kind": {"name": "layer_7"}}},
    ],
    ids=["as it comes", "round robin", "behind a proxy"],
)
def test_replay_is_unstable_above_100_percent_load(more, tried):
    for seed in tried:
        over, under = replayed(1.03, seed, **more), replayed(0.9, seed, **more)
        assert (over["stable"], over["served"], over["latency_ms"]["p99"]) == (False, False, None) and "the recorded load is 103" in over[
            "stability"
        ]
        assert (under["stable"], under["served"]) == (True, True), (seed, under["stability"])


@pytest.mark.parametrize(
    ("more", "actions"),
    [
        ({"timeout_ms": 1.0, "service": {"law": "deterministic", "mean_ms": 50}}, []),
        ({}, [{"at_ns": 0, "kind": "crash", "target": f"server-{number}"} for number in range(2)]),
        ({"service": {"law": "deterministic", "mean_ms": 90_000}}, []),
    ],
    ids=["everybody gives up", "every server is down", "no answer comes in time"],
)
def test_run_without_successful_requests_is_not_served(more, actions):
    summary = outcome(scenario(config(5.0, [{"count": 2}]) | more, 10, 0, actions))
    assert summary["ok"] == 0 and summary["served"] is False and "no request succeeded" in summary["service"]


def test_slo_is_checked_and_error_budget_burn_is_reported():
    document = scenario(config(5.0, [{"count": 10}], "least_connections"), 60)
    kept, missed = (
        outcome(parse(document.document() | {"objective": {"percentile": 0.9, "below_ms": limit}}))["objective"] for limit in (10_000, 500)
    )
    assert kept["met"] and kept["late_budget"] < 1 and not missed["met"] and "the target is 90 %" in missed["sentence"]
    used = missed["spent"]["late"]
    assert used == sorted(used) and used[-1] == pytest.approx(missed["late_budget"], rel=0.05)
    assert outcome(document)["objective"] is None
