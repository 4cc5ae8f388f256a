"""The worker computes in short steps, sends first what the page waits for, and keeps to its budget."""

import pytest

from simulator.browser_engine import budget, computation
from simulator.engine.clock import S
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.library import builtin
from tests.in_browser.native import Worker

pytestmark = pytest.mark.slow


def started(scenario):
    worker = Worker()
    return worker, worker.ask("POST", "runs/", {"scenario": scenario})["id"]


def test_replaying_the_past_can_be_cancelled(monkeypatch):
    monkeypatch.setattr(computation, "STEP_S", 0)
    worker, run = started("raft-first-election")
    worker.send(do="watch", run=run, have=29)
    assert all(worker.connection.step() for _ in range(500))
    assert worker.replies == []
    assert worker.ask("POST", f"runs/{run}/cancel/")["state"] == "cancelled"
    assert not worker.connection.step()


def test_every_lane_gets_its_first_segment_before_any_gets_its_second():
    worker, lanes = Worker(), [{"title": "a"}, {"title": "b"}]
    comparison = worker.ask("POST", "comparisons/", {"scenario": "calm", "lanes": lanes})["id"]
    crash = {"at_ns": 30 * S, "action": {"kind": "crash", "target": "server-0"}}
    for run in worker.ask("POST", f"comparisons/{comparison}/branch/", crash)["runs"]:
        worker.send(do="watch", run=run["id"], have=29, need=30)
    while len(worker.replies) < 4:
        assert worker.connection.step()
    assert [head["number"] for head, _payload in worker.replies] == [30, 30, 31, 31]


def test_the_segments_at_the_cursor_come_early_with_the_same_bytes():
    worker, run = started("architecture-cold-starts")
    worker.send(do="watch", run=run, have=-1, need=40)
    while worker.connection.step():
        pass
    segments = [(head["number"], payload) for head, payload in worker.replies[:-1]]
    assert [number for number, _payload in segments] == [0, 40, 41, 42, 43, *range(1, 60)]
    assert len(set(segments)) == 60


@pytest.mark.parametrize(("need", "first"), [(5, [0, 1, 2]), (59, [0, 59, 1]), (60, [0, 1, 2])])
def test_only_segments_that_exist_and_are_far_ahead_come_early(need, first):
    worker, run = started("architecture-cold-starts")
    worker.send(do="watch", run=run, have=-1, need=need)
    while len(worker.replies) < len(first):
        assert worker.connection.step()
    assert [head["number"] for head, _payload in worker.replies] == first


@pytest.mark.parametrize("most", [1, 1000])
@pytest.mark.parametrize("scenario", ["raft-first-election", "calm", "architecture-cold-starts"])
def test_a_run_stops_at_its_budget_also_while_it_replays_the_past(monkeypatch, scenario, most):
    worker, run = started(scenario)
    monkeypatch.setattr(budget, "max_events", lambda _system: most)
    ended, segments = worker.watch(run, have=50)
    assert (ended["state"], segments) == ("budget", {})
    assert most < ended["summary"]["events"] < most + 200
    assert worker.ask("GET", f"runs/{run}/report/")["headline"]


@pytest.mark.parametrize(("before_mb", "state"), [(100, "budget"), (500, "done")])
def test_a_run_stops_if_it_grows_the_memory_beyond_the_limit(monkeypatch, before_mb, state):
    sizes = iter([before_mb])
    monkeypatch.setattr(budget, "memory_bytes", lambda: next(sizes, 500) * 10**6)
    worker, run = started("raft-first-election")
    assert worker.watch(run)[0]["state"] == state


def test_every_scenario_and_challenge_is_expected_to_need_at_most_a_fifth_of_the_budget(monkeypatch):
    whole = budget.max_events
    monkeypatch.setattr(budget, "max_events", lambda system: whole(system) // 5)
    for document in (*builtin().values(), *(challenge.played for challenge in challenges().values())):
        budget.check_budget(Inputs(document))
