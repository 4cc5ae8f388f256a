"""The worker gives what a server gives for the same requests."""

import pytest

from simulator.browser_engine import budget, computation
from simulator.engine.action import Action
from simulator.scenarios import play
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin_scenario
from simulator.stage import codec
from tests.in_browser.native import Worker

pytestmark = pytest.mark.slow

RAFT = "raft-first-election"
AT_NS = 2_000_000_000
CRASH = {"kind": "crash", "target": "server-0", "params": {}}
LANES = [{"title": "A", "config": {"strategy": {"name": "random"}}}, {"title": "B", "config": {"strategy": {"name": "round_robin"}}}]


@pytest.fixture
def worker():
    return Worker()


def branch_of(worker, parent, noun="runs", action=CRASH, at_ns=AT_NS, status=200):
    return worker.ask("POST", f"{noun}/{parent['id']}/branch/", {"at_ns": at_ns, "action": action}, status)


def raft(worker):
    return worker.ask("POST", "runs/", {"scenario": RAFT})


def short_raft(worker):
    return worker.ask("POST", "runs/", {"document": {"format": "distviz-scenario/1", "system": "raft", "duration_s": 0.21}})


def test_a_new_worker_computes_a_branch_from_its_id_alone(worker):
    parent = raft(worker)
    branch = branch_of(worker, parent)
    ended, segments = Worker().watch(branch["id"], have=9)
    playing = play.prepare(builtin_scenario(RAFT), journal=[Action(AT_NS, **CRASH)])
    assert segments == {segment.number: codec.pack(segment) for segment in playing.segments() if segment.number > 9}
    assert (ended["state"], ended["digest"], ended["parent"]) == ("done", playing.digest(), parent["id"])
    assert ended["change"]["from_ns"] == AT_NS


def test_a_finished_run_sends_its_segments_again_and_stays_finished(worker):
    run = short_raft(worker)
    ended, segments = worker.watch(run["id"])
    assert worker.watch(run["id"]) == (ended, segments)
    assert worker.watch(run["id"], have=max(segments)) == (ended, {})


def test_an_action_that_the_system_refuses_fails_the_branch_with_the_reason(worker):
    twice = branch_of(worker, branch_of(worker, raft(worker)), at_ns=AT_NS + 1000)
    ended, _segments = worker.watch(twice["id"])
    assert ended["state"] == "failed"
    assert "server-0" in ended["error"]


def test_an_unknown_target_is_rejected_at_once(worker):
    assert branch_of(worker, raft(worker), action=CRASH | {"target": "nobody"}, status=400)["field"] == "action.target"


def test_a_cancelled_run_stops_and_can_be_started_again(worker):
    run = short_raft(worker)
    worker.send(do="watch", run=run["id"], have=-1)
    assert worker.connection.step()
    assert worker.ask("POST", f"runs/{run['id']}/cancel/")["state"] == "cancelled"
    assert not worker.connection.step()
    assert worker.watch(run["id"])[0]["state"] == "done"


def test_lanes_keep_their_actions_when_they_are_changed(worker):
    compared = worker.ask("POST", "comparisons/", {"scenario": "one-slow-server", "lanes": LANES, "seed": 7})
    branch = branch_of(worker, compared, "comparisons")
    assert [run["parent"] for run in branch["runs"]] == [run["id"] for run in compared["runs"]]
    swapped = worker.ask("POST", f"comparisons/{branch['id']}/lanes/", {"lanes": [{"lane": 1}, {"lane": 0, "title": "C"}]})
    assert [run["lane_title"] for run in swapped["runs"]] == ["B", "C"]
    expected = play.simulate(with_config(builtin_scenario("one-slow-server"), LANES[0]["config"]), 7, [Action(AT_NS, **CRASH)])
    assert Worker().watch(swapped["runs"][1]["id"])[0]["digest"] == expected["digest"]


def test_a_run_far_above_the_budget_is_rejected_before_it_starts(worker):
    document = builtin_scenario("one-slow-server").document() | {"duration_s": 500_000}
    assert "installed distviz" in worker.ask("POST", "runs/", {"document": document}, 413)["error"]


def test_a_run_that_exceeds_its_estimate_ends_at_the_budget_with_a_report(worker, monkeypatch):
    run = raft(worker)
    monkeypatch.setattr(budget, "MAX_TRACE_BYTES", 20_000)
    ended, _segments = worker.watch(run["id"])
    assert ended["state"] == "budget"
    assert 0 < ended["progress_ns"] < ended["duration_ns"]
    assert worker.ask("GET", f"runs/{run['id']}/report/")["headline"]


def test_a_step_that_lacks_numpy_can_be_repeated(worker, monkeypatch):
    run = short_raft(worker)

    def missing(*_arguments):
        monkeypatch.undo()
        raise ModuleNotFoundError(name="numpy")

    monkeypatch.setattr(computation, "stage_summary", missing)
    with pytest.raises(ModuleNotFoundError):
        worker.watch(run["id"])
    while worker.connection.step():
        pass
    assert worker.replies[-1][0]["run"] == Worker().watch(run["id"])[0]


@pytest.mark.parametrize("path", ["hunts/", "experiments/", "repeats/", "recordings/"])
def test_what_needs_a_server_says_so(worker, path):
    assert "installed distviz" in worker.ask("POST", path, {}, 501)["error"]


@pytest.mark.parametrize("path", ["scenarios/check/", "runs/"])
def test_a_scenario_from_a_proxy_configuration_is_refused(worker, path):
    proxy = {"product": "nginx", "upstream": "app", "servers": 2, "strategy": "", "directives": [], "report": [], "options": {}}
    document = builtin_scenario("one-slow-server").document() | {"proxy": proxy}
    assert "proxy configuration needs an installed" in worker.ask("POST", path, {"document": document}, 400)["error"]


def test_an_unfinished_run_names_the_guarantees_that_it_does_not_check(worker):
    run = worker.ask("POST", "runs/", {"scenario": "store-failover"})
    assert run["summary"] is None and "reads_are_fresh" in run["unpromised"]


def test_a_changed_scenario_loses_the_built_in_description(worker):
    def texts(**changes):
        run = worker.ask("POST", "runs/", {"document": builtin_scenario(RAFT).document() | changes})
        shown = worker.ask("GET", f"stages/{run['id']}/")["scenario"]
        return shown["text"], shown["watch_for"]

    assert all(texts())
    assert texts(duration_s=20) == ("", [])
    assert texts(duration_s=20, text="Mine") == ("Mine", [])
