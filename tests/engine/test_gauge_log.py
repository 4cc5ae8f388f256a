"""At any time, the gauge table matches the gauge values of a second run stopped at that time."""

import random
from math import nan

import pytest

from simulator.engine import cluster
from simulator.engine.clock import MS, S
from simulator.engine.protocol import Protocol
from simulator.engine.simulation import Plan, record
from simulator.engine.tracing import gauge_log
from simulator.scenarios import library, play
from simulator.stage.codec import pack
from tests.engine.test_actors import ROUGH
from tests.tools.changed_system import changed_system
from tests.tools.toys import TOY, start

pytestmark = pytest.mark.slow

PLAN = Plan(200 * MS, 50 * MS, 10 * MS)
GAUGES = {
    "passed": ("Passed", "", lambda world: sum(peer.passed for peer in world.of("peer"))),
    "up": ("Up", "", lambda world: sum(peer.state == "up" for peer in world.of("peer"))),
    "age": ("Age", "s", lambda world: (world.now_ns - world.nodes["peer-0"].back) / S),
    "never": ("Never", "", lambda world: None),
    "mean": ("Mean", "", lambda world: 1 / sum(peer.kept is not None for peer in world.of("peer"))),
}
UNTRACED = ("readings_queued",)
"""Gauges that an event can change without changing a field. They follow at the next reading, the next sample at the latest."""


def toy(seed=1):
    return Protocol(changed_system(TOY, gauges=GAUGES), start(seed, PLAN, **ROUGH).config, seed, PLAN, {"toy": True})


def logged(segments, t_ns):
    """{gauge: value} by the rows up to t_ns."""
    tables = next(segment for segment in reversed(segments) if segment.from_ns <= t_ns).tables
    rows = zip(*[tables["gauges"][name] for name in ("at_ns", "gauge", "value", "per_s")], strict=True)
    names = tables["meta"]["gauges"]["names"]
    return {names[gauge]: value + per_s * (t_ns - at_ns) / S for at_ns, gauge, value, per_s in rows if at_ns <= t_ns}


def measured(run, **instead):
    values = {name: gauge(run.cluster) for name, (_title, _unit, gauge) in run.facts.reporting.gauges.items()} | instead
    return pytest.approx({name: nan if value is None else value for name, value in values.items()}, nan_ok=True, abs=1e-6)


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_logged_gauges_match_live_values_under_faults(seed):
    segments, stopped = list(record(toy(seed), [], PLAN)), toy(seed)
    changes = [row["at_ns"] for segment in segments for name in ("health", "changes") for row in segment.tables[name]]
    assert any(segment.tables["health"] for segment in segments)
    moments = {*changes, *[at_ns - 1 for at_ns in changes], *random.Random(seed).sample(range(PLAN.duration_ns), 50)}
    for t_ns in sorted(moment for moment in moments if moment >= min(changes)):
        stopped.advance(t_ns)
        assert logged(segments, t_ns) == measured(stopped), t_ns


@pytest.mark.parametrize("name", ["sent", "lost", "in_flight", "failed", "p99_ms"])
def test_gauge_does_not_overwrite_engine_column_of_same_name(name):
    namesake = Protocol(changed_system(TOY, gauges={name: ("Seven", "", lambda world: 7)}), toy().config, 1, PLAN, {"toy": True})
    for plain, named in zip(record(toy(), [], PLAN), record(namesake, [], PLAN), strict=True):
        samples = named.tables["samples"]
        assert set(samples[name]) == {7}
        assert samples[f"engine.{name}"].tobytes() == plain.tables["samples"][name].tobytes()


def test_undefined_gauge_is_nan_and_age_gauge_needs_few_rows():
    first = next(record(toy(), [], PLAN))
    assert logged([first], 0)["mean"] == pytest.approx(nan, nan_ok=True)
    rows = list(first.tables["gauges"]["gauge"])
    assert rows.count(list(GAUGES).index("never")) == 1 and rows.count(list(GAUGES).index("age")) <= 1 + len(first.tables["health"])


def test_segment_bytes_do_not_depend_on_first_recorded_segment():
    whole = [pack(segment) for segment in record(toy(), [], PLAN, lived=None)]
    assert [pack(segment) for segment in record(toy(), [], PLAN, first=2)] == whole[2:]


def test_window_over_budget_is_flagged_and_keeps_samples(monkeypatch):
    monkeypatch.setattr(gauge_log, "READINGS_PER_WINDOW", 5)
    run, plain = toy(), start(1, PLAN, **ROUGH)
    segments = list(record(run, [], PLAN))
    tables = segments[1].tables
    assert segments[1].from_ns < tables["meta"]["gauges"]["exact_until_ns"] < segments[1].until_ns
    assert [logged(segments[:2], t_ns)["passed"] for t_ns in tables["samples"]["t_ns"]] == list(tables["samples"]["passed"])
    plain.advance(PLAN.duration_ns)
    assert run.summary()["digest"] == plain.summary()["digest"]


@pytest.mark.quick_rows("paxos-duel", "raft-figure-8", "mapreduce-lost-output")
@pytest.mark.soak_except("record-append", "log-last-replica", "paxos-duel", "raft-figure-8", "mapreduce-lost-output")
@pytest.mark.parametrize(
    "key",
    [
        "paxos-duel",
        "multi-paxos-leader-crash",
        "raft-figure-8",
        "commit-crash-all-voted-yes",
        "store-failover",
        "hdfs-lost-rack",
        "record-append",
        "log-last-replica",
        "mapreduce-lost-output",
        "edge-everyday",
        "federated-server-dies",
    ],
)
def test_builtin_system_gauges_are_exact_between_samples(key):
    scenario = library.builtin()[key]
    segments, playing = list(play.prepare(scenario).segments()), play.prepare(scenario)
    stopped, actions = playing._simulation, sorted(playing.actions, key=lambda action: action.at_ns)
    for t_ns in sorted({*[action.at_ns for action in actions], *random.Random(1).sample(range(1, scenario.duration_ns), 300)}):
        stopped.advance(t_ns)
        while actions and actions[0].at_ns == t_ns:
            stopped.apply(actions.pop(0))
            stopped.advance(t_ns)
        found = logged(segments, t_ns)
        assert found == measured(stopped, **{name: found[name] for name in UNTRACED if name in found}), t_ns


def test_pending_timer_does_not_cause_a_row_scan_per_instant(monkeypatch):
    monkeypatch.setattr(cluster, "BURST", 16)
    run, scans = toy(), []
    run.cluster.later(10 * S, lambda: None)
    monkeypatch.setattr(run.cluster, "settle", lambda settle=run.cluster.settle: scans.append(settle()))
    for _segment in record(run, [], PLAN):
        pass
    assert 5 < len(scans) < run.cluster.next_event / 8
