"""The summary and the gauges against a naive recount from the trace's messages and field changes."""

from collections import Counter
from itertools import pairwise

import pytest

from simulator.engine.nemesis import PALETTE
from simulator.scenarios.library import builtin
from simulator.systems.map_reduce import measures
from tests.proof import fixed_soak_seeds, seeds
from tests.systems.map_reduce.running import QUICK, document, rough
from tests.systems.trace_replay import Replay, S, replay

pytestmark = pytest.mark.slow

SCENARIOS = [key for key, scenario in builtin().items() if scenario.system == "map_reduce"]
FAULTS = tuple(fault for fault in PALETTE if fault != "slow_disk")
"""A message that is blocked on a slow disk is missing from the trace if its sender crashes first."""


def increases(run, role: str, field: str) -> float:
    """The total increase of a counter, which resets to 0 when its node restarts."""
    histories = [[value for _at, value in run.histories[node, field]] for node in run.of(role)]
    return sum(max(0, after - before) for values in histories for before, after in pairwise(values))


def outcomes(run) -> Counter:
    rows = {row["attempt"]: row["how"] for master in run.of("master") for _at, rows in run.histories[master, "ended"] for row in rows}
    return Counter(rows.values())


def recounted(run) -> dict:
    how, maps = outcomes(run), {m.body["attempt"] for m in run.sent("RunMap")}
    answered = [op["completed_ns"] - op["invoked_ns"] for op in run.operations if op["outcome"] == "ok"]
    return {
        "attempts": len(maps) + len({m.body["attempt"] for m in run.sent("RunReduce")}),
        "succeeded": how["done"],
        "killed": how["killed"],
        "failed": how["failed"],
        "lost": how["lost"],
        "copies": increases(run, "master", "copies"),
        "job_s": answered[-1] / S if answered else None,
        "copied_mb": pytest.approx(increases(run, "worker", "copied_mb"), abs=0.5),
    }


def assert_recount(run) -> None:
    wanted = recounted(run)
    assert {key: run.metrics[key] for key in wanted} == wanted
    for sample in run.samples[::7]:
        t = sample["t_ns"]
        if any(row["at_ns"] == t for row in run.story.actions):
            continue  # the sample comes before the action
        tasks = Counter(
            attempt.split(".")[0]
            for worker in run.of("worker")
            if run.at(t, worker, "state") in ("up", "paused")
            for attempt in run.at(t, worker, "running")
        )
        assert (sample["running"], sample["twice"]) == (tasks.total(), sum(count > 1 for count in tasks.values())), t
        active = [master for master in run.of("master") if run.at(t, master, "active") and run.at(t, master, "state") == "up"]
        if len(active) == 1 and run.at(t, active[0], "epoch") == max(run.at(t, master, "epoch") for master in run.of("master")):
            assert [sample[name] for name in ("maps_done", "reduces_done")] == [
                run.at(t, active[0], name) for name in ("maps_done", "reduces_done")
            ], t


@pytest.mark.proof_rows("mapreduce-skewed-key")
@pytest.mark.parametrize("key", SCENARIOS)
def test_scenario_recount(key):
    run = replay(key)
    assert_recount(run)
    outputs = {m.body["output"]["map"]: m for m in run.sent("MapDone")}
    started = run.delivered("RunMap")
    local = [m for m in started if m.body["attempt"] not in {read.body["attempt"] for read in run.sent("ReadSplit")}]
    again = [
        m
        for m in started
        if any(done.body["output"]["map"] == m.body["split"] and done.at_ns <= m.sent_ns for done in run.delivered("MapDone"))
    ]
    assert run.metrics["pairs"] == sum(m.body["output"]["pairs"] for m in outputs.values())
    assert run.metrics["records"] == sum(m.body["output"]["records"] for m in outputs.values())
    assert run.metrics["local"] == pytest.approx(len(local) / len(started))
    assert run.metrics["again"] == len(again)
    assert run.metrics["unfetched"] == sum(len(m.body["outputs"]) for m in run.delivered("FetchFailed"))
    assert run.metrics["reduces"] == len(run.at(run.end_ns, "file_system-0", "parts")) or run.violated()


@pytest.mark.parametrize("some", [*seeds(1, 0), *fixed_soak_seeds(20)])
def test_recount_under_faults(some):
    for seed in some:
        assert_recount(Replay(document(rough(faults=FAULTS, rate_per_s=1), 20), seed))


RESTART = ((0.2, "ail", "worker-1", {"how": "fail"}), (15, "crash", "master-0"), (16, "restart", "master-0"))


@pytest.mark.proof
def test_master_restart_after_job_preserves_metrics():
    before, after = (Replay(document(QUICK, 20, actions)).metrics for actions in (RESTART[:1], RESTART))
    assert before == after and (after["maps"], after["reduces"]) == (12, 4) and after["failed"] > 0


def test_recount_detects_counters_reset_by_restart(monkeypatch):
    monkeypatch.setattr(measures, "total", lambda world, name: sum(master._tally.get(name, 0) for master in world.of("master")))
    with pytest.raises(AssertionError):
        assert_recount(Replay(document(QUICK, 20, RESTART)))


def test_metrics_are_none_until_measured():
    early = Replay(document({}, 0.001)).metrics
    assert [early[key] for key in ("job_s", "map_s", "local", "largest")] == [None] * 4
    second_job_waits = Replay(document({}, 32, ((30, "crash", "file_system-0"), (31, "submit", "client-0")))).metrics
    assert second_job_waits["map_s"] is None
