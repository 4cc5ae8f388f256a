"""Evaluating samples in batches, or skipping them without a trace, changes no result."""

import numpy as np
import pytest

from simulator.engine.clock import MS, S
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.stage import codec
from simulator.systems.architecture import invariants
from simulator.systems.architecture.kernel.layout import TRACKED_REQUESTS
from simulator.systems.architecture.results.backlog import current_backlog
from simulator.systems.architecture.results.queues import pending
from simulator.systems.architecture.tracing import segment_writer
from tests.builtin import builtin
from tests.systems.architecture.diagrams import ROUGH, built, chain, clients, go, service, shop

pytestmark = pytest.mark.slow

SMALL = {"parts": [clients(50), service("app")], "links": chain(["clients", "app"])}


def document_of(config, duration_s):
    return parse({"format": "distviz-scenario/1", "system": "architecture", "duration_s": duration_s, "config": config})


def batched(document, journal=()):
    playing = play.prepare(document, journal=journal)
    playing.batched = True
    return playing


def results(playing, first):
    return [codec.pack(segment) for segment in playing.segments(first, lambda: None)], playing.summary(), playing.timeline()


def batch_ends(playing):
    return [segment.number for segment in playing.segments() if segment.until_ns == playing.now_ns]


def test_batched_segments_equal_single_ones_under_random_faults():
    document = document_of(shop() | {"nemesis": ROUGH}, 2.03)
    payloads, *others = results(play.prepare(document), 0)
    assert results(batched(document), 19) == (payloads[19:], *others)


@pytest.mark.proof
@pytest.mark.soak_except("architecture-outbox")
@pytest.mark.parametrize("key", [key for key, document in builtin().items() if document.system == "architecture"][::4])
def test_batched_segments_equal_single_ones_in_built_in_scenarios(key):
    assert results(batched(builtin()[key]), 0) == results(play.prepare(builtin()[key]), 0)


def test_first_segments_are_not_held_back():
    assert batch_ends(batched(document_of(SMALL, 2.03))) == [0, 1, 17, 33, 40]


@pytest.mark.parametrize("limit", ["BATCH_CALLS", "BATCH_BYTES"])
def test_large_windows_are_not_held_back(monkeypatch, limit):
    monkeypatch.setattr(segment_writer, limit, 1)
    assert batch_ends(batched(document_of(SMALL, 21))) == list(range(42))


def test_segments_before_a_refused_action_are_yielded():
    document, numbers = document_of(SMALL, 10), []
    playing = batched(document, [play.act(document, {"at_ns": 550 * MS, "kind": "restart", "target": "app-0", "params": {}})])
    with pytest.raises(Mistake):
        numbers.extend(segment.number for segment in playing.segments())
    assert numbers == [0, 1, 2, 3, 4]


@pytest.mark.parametrize("config", [SMALL, shop() | {"nemesis": ROUGH}], ids=["without a queue", "shop"])
def test_gauge_columns_equal_the_state_at_each_sample(config):
    run, rows = built(config, seconds=100), []
    for number in range(1, 101):
        run.advance(number * run.cut.sample_ns)
        nodes, recent = run.state.nodes, run.recording.recent
        messages = [nodes["dead_letters"].sum(), pending(nodes).sum()] if recent.has_queue else [np.nan, np.nan]
        rows.append([current_backlog(run.state).length.sum(), 100 * recent.findings(1)[0].highest, *messages])
    samples = run.tables()["samples"]
    np.testing.assert_array_equal([samples[name] for name in run.facts.reporting.gauges], np.array(rows, "f4").T)


def paying_twice(rate_per_s):
    """Every request pays twice, and half of them get a refund."""
    pay, refund = ({"do": "call", "part": "bank", "endpoint": name} for name in ("pay", "refund"))
    bank = {"kind": "service", "name": "bank", "remembers": False, "endpoints": [{"name": "pay", "deed": "paid", "steps": []}]}
    bank["endpoints"].append({"name": "refund", "undoes": "paid", "steps": []})
    app = {"kind": "service", "name": "app", "endpoints": [{"steps": [pay, pay, {"do": "call", "part": "flaky"}, refund]}]}
    parts = [clients(rate_per_s), app, bank, service("flaky", errors=0.5)]
    return {"parts": parts, "links": chain(["clients", "app", "bank"]) + chain(["app", "flaky"])}


def test_duplicate_counter_equals_a_recount_after_histories_are_reused():
    state = go(built(paying_twice(TRACKED_REQUESTS), seconds=2, keep=False), 2).state
    recount = np.maximum(state.side_effects["applied"] - state.side_effects["undone"] - 1, 0).sum(axis=1)
    assert state.duplicates.tolist() == recount.tolist() == [pytest.approx(TRACKED_REQUESTS / 2, rel=0.05)]


def test_violations_are_collected_at_the_same_times_without_a_trace(monkeypatch):
    times, collect = {True: [], False: []}, invariants.collect_violations
    monkeypatch.setattr(invariants, "collect_violations", lambda run: times[run.keep].append(int(run.cells.now)) or collect(run))
    for keep in times:
        built(paying_twice(10), keep=keep).advance(3 * S)
    assert times[True] == times[False] and len(times[True]) > 10
