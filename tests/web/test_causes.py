"""The routes for causes, on the server and in the browser's engine, and the comparisons that they start."""

import pytest

import distviz
from simulator.runs.models import Run
from simulator.runs.runs import causes
from simulator.runs.runs.worker import execute
from simulator.runs.scheduling import task_queue
from simulator.scenarios import play
from simulator.web.api.throttles import Heavy
from tests.in_browser.native import Worker
from tests.runs.study_steps import step_experiment
from tests.web.graded_challenges import KEY, stored

pytestmark = pytest.mark.slow

RAFT = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 6, "config": {"servers": 2}}
CRASH = {"at_ns": 2_000_000_000, "kind": "crash", "target": "server-0"}
STARTED = {"document": RAFT, "seed": 7, "journal": [CRASH]}


def start(client, path, body):
    response = client.post(f"/api/{path}", body, "application/json")
    assert response.status_code == 201, response.content
    for run in response.json().get("runs", [response.json()]):
        execute(run["id"], "test")
    return response.json()["id"]


def test_every_interface_has_the_same_causes_and_comparison(visitor):
    run, worker = start(visitor, "runs/", STARTED), Worker()
    found = visitor.get(f"/api/runs/{run}/causes/").json()
    assert found == distviz.simulate(RAFT, seed=7, actions=[CRASH]).causes.document()
    link = worker.ask("POST", "runs/", STARTED)["id"]
    assert worker.ask("GET", f"runs/{link}/causes/") == found
    chosen = {"key": found["causes"][0]["key"]}
    comparison = start(visitor, f"runs/{run}/causes/compare/", chosen)
    lanes = visitor.get(f"/api/comparisons/{comparison}/").json()["runs"]
    assert [(lane["lane_title"], len(lane["actions"])) for lane in lanes] == [("Original setup", 1), ("Without server-0 down", 0)]
    assert lanes[0]["digest"] == Run.objects.get(pk=run).digest
    linked = worker.ask("POST", f"runs/{link}/causes/compare/", chosen)
    assert [worker.watch(lane["id"])[0]["digest"] for lane in linked["runs"]] == [lane["digest"] for lane in lanes]


def test_configure_does_not_give_the_fault_to_the_lane_without_it(visitor):
    run = start(visitor, "runs/", {"document": RAFT | {"actions": [CRASH]}})
    comparison = start(visitor, f"runs/{run}/causes/compare/", {"key": "fault_0"})
    data = visitor.get(f"/new/raft/?comparison={comparison}").context["page_data"]
    assert [action["kind"] for action in data["scenario"]["document"]["actions"]] == ["crash"] and not data["edited_lanes"]


def test_a_comparison_has_the_causes_of_its_worst_lane(visitor):
    lanes = [{"title": "Three", "config": {"servers": 3}}, {"title": "Two", "config": {}}]
    comparison = start(visitor, "comparisons/", {"document": RAFT | {"actions": [CRASH]}, "lanes": lanes})
    found = visitor.get(f"/api/comparisons/{comparison}/causes/", headers={"Accept-Language": "zh-hans"}).json()
    assert found["lane"] == 1 and found["causes"][0]["sentence"].startswith("去掉")


def test_alternatives_run_only_when_asked_for_and_once(visitor, monkeypatch):
    searches, heavy, find = [], [], causes.find_causes
    monkeypatch.setattr(causes, "find_causes", lambda *arguments: searches.append(1) or find(*arguments))
    monkeypatch.setattr(Heavy, "allow_request", lambda *_arguments: not heavy.append(1))
    healthy, run = start(visitor, "runs/", {"document": RAFT}), start(visitor, "runs/", STARTED)
    report = visitor.get(f"/api/runs/{run}/report/").json()
    assert visitor.get(f"/api/runs/{healthy}/causes/").json()["lane"] is None and not searches
    heavy.clear()
    assert visitor.get(f"/api/runs/{run}/causes/").json() == visitor.get(f"/api/runs/{run}/causes/").json()
    assert (searches, heavy) == ([1], [1])
    assert visitor.get(f"/api/runs/{run}/report/").json() == report


def test_repeats_run_no_alternatives(visitor, monkeypatch, django_capture_on_commit_callbacks):
    run, seeds, prepare = start(visitor, "runs/", STARTED), [], play.prepare
    monkeypatch.setattr(play, "prepare", lambda document, seed, *rest: seeds.append(seed) or prepare(document, seed, *rest))
    steps = []
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *step: steps.append(step))
    with django_capture_on_commit_callbacks(execute=True):
        repeats = visitor.post("/api/repeats/", {"run": run}, "application/json").json()["id"]
    while steps:
        with django_capture_on_commit_callbacks(execute=True):
            step_experiment(*steps.pop()[:2])
    assert visitor.get(f"/api/repeats/{repeats}/").json()["report"]
    assert sorted(seeds) == [*range(8, 18)]


def test_refusals(visitor, client_of):
    run = start(visitor, "runs/", STARTED)
    assert client_of().get(f"/api/runs/{run}/causes/").status_code == 404
    assert visitor.post(f"/api/runs/{run}/causes/compare/", {"key": "other"}, "application/json").json()["field"] == "key"
    Run.objects.filter(pk=run).update(engine_version="7")
    assert "another engine version" in visitor.get(f"/api/runs/{run}/causes/").json()["untried"][0]
    queued = visitor.post("/api/runs/", {"document": RAFT}, "application/json").json()["id"]
    assert visitor.get(f"/api/runs/{queued}/causes/").status_code == 404


def test_a_challenge_has_none(visitor):
    stored()
    run = visitor.post(f"/api/challenges/{KEY}/runs/", {}, "application/json").json()["id"]
    worker, chosen = Worker(), {"key": "planted_bug"}
    assert visitor.get(f"/api/runs/{run}/causes/").status_code == 409
    assert visitor.post(f"/api/runs/{run}/causes/compare/", chosen, "application/json").status_code == 409
    link = worker.ask("POST", f"challenges/{KEY}/runs/", {})["id"]
    worker.ask("GET", f"runs/{link}/causes/", status=409)
    worker.ask("POST", f"runs/{link}/causes/compare/", chosen, status=409)
