"""Samples that the kernel takes many at a time equal those that Python takes one by one."""

import random

import pytest

from simulator.engine.clock import S
from simulator.scenarios import play
from simulator.scenarios.action_effect import measure_effect
from simulator.scenarios.document import parse
from simulator.stage import codec
from simulator.systems.load_balancer import bulk_samples
from simulator.systems.load_balancer.simulation import LoadBalancer
from tests.builtin import builtin
from tests.systems.load_balancer.twins import STRATEGIES, drawn_options

pytestmark = pytest.mark.slow


def branch(document, kind, target):
    """The segments, summary, timeline and effect, as a worker computes them."""
    journal = [play.act(document, {"at_ns": S + 7_000_001, "kind": kind, "target": target, "params": {}})]
    playing = play.prepare(document, journal=journal)
    playing.batched = True
    payloads = [codec.pack(segment) for segment in playing.segments(lived=lambda: None)]
    return payloads, playing.summary(), playing.timeline(), measure_effect(document, document.seed, journal, {})


@pytest.mark.soak_except("0", "1", "2")
@pytest.mark.parametrize("seed", range(12))
def test_results_equal_those_of_single_samples(monkeypatch, seed):
    config = drawn_options(random.Random(seed), STRATEGIES[0])
    document = parse({"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 2.03, "warm_up_s": 0.33, "config": config})
    action = [("crash", "server-0"), ("pause", "server-0"), ("add_server", "")][seed % 3]
    together = branch(document, *action)
    monkeypatch.setattr(bulk_samples, "take_before", lambda _run, _end_ns: None)
    monkeypatch.delattr(LoadBalancer, "open_and_failed_at")
    assert branch(document, *action) == together


def test_branch_needs_far_fewer_kernel_calls_than_its_3600_samples(monkeypatch):
    calls, run_kernel = [], LoadBalancer._to_each
    monkeypatch.setattr(LoadBalancer, "_to_each", lambda *arguments: calls.append(1) or run_kernel(*arguments))
    branch(builtin()["one-slow-server"], "crash", "server-1")
    assert len(calls) < 500
