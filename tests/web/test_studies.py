"""/api/studies/: any registered study runs on the workers, with the results of the protocol's own loop."""

import json
from dataclasses import replace

import pytest

from simulator.runs import access
from simulator.runs.models import Experiment, Hunt
from simulator.runs.scheduling import task_queue
from simulator.runs.studies.worker import take_step
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Phrase
from simulator.studies import registry
from simulator.studies.stress.balancer.pool import describe_pool
from simulator.studies.study import Limits, Performed, Stage, TaskStudy
from tests.runs.conftest import BUG, DOCUMENT, PROTOCOL
from tests.studies.questions import single
from tests.web.my_work import rows
from tests.web.stress import POOL, SMALL, post

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

STUDIES = "/api/studies/"
SHORT = {**DOCUMENT, "duration_s": 2}
GRID = {"axes": [{"path": "servers.0.count", "values": [3, 4]}], "seeds": 3}
BUGGY = {**PROTOCOL, "config": PROTOCOL["config"] | BUG}


class Squares(TaskStudy):
    """The least that a new study must have."""

    key = "squares"

    @classmethod
    def make_plan(cls, document, request, inputs, limits):
        return {"count": request["count"]}

    @classmethod
    def name(cls, plan):
        return Phrase("Some squares")

    def list_tasks(self, results):
        return Stage([(number,) for number in range(self.plan["count"]) if (number,) not in results], len(results), self.plan["count"])

    def read_task(self, stored):
        return tuple(stored)

    def perform(self, task, setup, beat):
        return Performed({"square": task[0] ** 2}, 0, 0)

    def conclude(self, results):
        return sum(result["square"] for result in results.values())


@pytest.fixture(autouse=True)
def no_workers(monkeypatch):
    monkeypatch.setitem(registry.STUDIES, Squares.key, f"{__name__}:Squares")
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)
    monkeypatch.setattr("simulator.runs.studies.worker.announce", lambda *arguments: None)


def start(client, study, document, request, key=""):
    return post(client, STUDIES, {"study": study, "document": document, "request": request}, key)


def finish(client, status):
    """The status after each step."""
    statuses = [status]
    while statuses[-1]["state"] in ("queued", "running"):
        assert len(statuses) < 1000, "the study does not end"
        take_step(Hunt if status["stored_as"] == "hunt" else Experiment, status["id"], 0)
        statuses.append(client.get(f"{STUDIES}{status['id']}/").json())
    assert statuses[-1]["state"] == "done", statuses[-1]["error"]
    return statuses


def compute_here(study):
    results = study.start()
    while tasks := study.list_tasks(results).tasks:
        setup = study.find_setup(results)
        study.add(results, [(task, study.perform(task, setup, lambda: None).result) for task in tasks])
    return results


@pytest.mark.parametrize(
    ("key", "document", "request_"),
    [
        pytest.param("experiment", SHORT, GRID, id="grid"),
        pytest.param("experiment", SHORT, {"kind": "sizing", "seeds": 5, "sizing": {"low": 2, "high": 5, "below_ms": 100}}, id="sizing"),
        pytest.param("hunt", BUGGY, {"seeds": 40}, id="hunt"),
        pytest.param("stress", describe_pool(POOL), SMALL, id="stress"),
        pytest.param("question", single(10), {"key": "down", "component": "api"}, id="question"),
    ],
)
def test_the_workers_give_the_results_of_the_plain_loop(visitor, key, document, request_):
    statuses = finish(visitor, start(visitor, key, document, request_).json())
    done = [status["done"] for status in statuses]
    assert done == sorted(done) and done[-1] == statuses[-1]["total"] > 0
    sent, kind = visitor.get(f"{STUDIES}{statuses[0]['id']}/results/").json(), registry.load_study(key)
    study = kind(parse(document), kind.make_plan(parse(document), request_, {}, Limits()))
    results = compute_here(study)
    expected = results | study.seal(results) if isinstance(study, TaskStudy) else results
    assert sent["results"] == json.loads(json.dumps(study.dump(expected)))
    assert {name: sent["plan"][name] for name in study.plan} == json.loads(json.dumps(study.plan))


@pytest.mark.parametrize("count", [0, 7])
def test_a_new_study_needs_only_its_registration(visitor, boss, count):
    status = start(visitor, "squares", SHORT, {"count": count}).json()
    assert "Some squares" in visitor.get(status["url"]).text and rows(visitor)
    assert finish(visitor, status)[-1]["done"] == count
    assert visitor.get(f"{STUDIES}{status['id']}/results/").json()["results"] == [[[n], {"square": n * n}] for n in range(count)]
    assert [(row.lead.name, row.lead.verdict) for row in rows(visitor)] == [("Some squares", "done")]
    for page in (status["url"], "/experiments/", "/api/experiments/", f"/api/experiments/{status['id']}/"):
        assert "Some squares" in visitor.get(page).text, page
    assert boss.get(f"/admin/runs/experiment/{status['id']}/change/").status_code == 200
    assert visitor.delete(f"/api/experiments/{status['id']}/").status_code == 204


def test_the_rows_of_a_removed_study_break_no_list(visitor, monkeypatch):
    status = start(visitor, "squares", SHORT, {"count": 1}).json()
    monkeypatch.delitem(registry.STUDIES, "squares")
    take_step(Experiment, status["id"], 0)
    assert visitor.get(f"{STUDIES}{status['id']}/").json()["state"] == "failed"
    assert visitor.get("/api/experiments/").json()["results"] == [] and len(rows(visitor)) == 1


@pytest.mark.parametrize(
    ("key", "document", "request_", "field", "status"),
    [
        ("nothing", SHORT, {}, "study", 400),
        ("repeats", SHORT, {"source": "", "lanes": [], "seed": 1}, "study", 400),
        ("hunt", PROTOCOL, {"stop_at_first": True}, "stop_at_first", 400),
        ("hunt", PROTOCOL, {"max_events": 10**12}, "max_events", 400),
        ("hunt", PROTOCOL, {"seeds": 10_001}, "seeds", 400),
        ("hunt", {**PROTOCOL, "duration_s": 8 * 86400}, {}, "duration_s", 413),
        ("experiment", SHORT, {**GRID, "duration_s": 1}, "duration_s", 400),
        ("experiment", {**DOCUMENT, "duration_s": 86400}, {**GRID, "seeds": 1000}, "seeds", 413),
        ("squares", {**DOCUMENT, "duration_s": 8 * 86400}, {"count": 1}, "duration_s", 413),
        ("squares", SHORT, {"count": 20_001}, "seeds", 413),
        ("question", SHORT, {"key": "capacity"}, "document", 400),
    ],
)
def test_a_wrong_or_excessive_request_is_refused(visitor, key, document, request_, field, status):
    refused = start(visitor, key, document, request_)
    assert (refused.status_code, refused.json()["field"]) == (status, field)
    assert not (Experiment.objects.exists() or Hunt.objects.exists())


@pytest.mark.parametrize(("key", "document", "request_"), [("hunt", PROTOCOL, {"seeds": 5}), ("squares", SHORT, {"count": 1})])
def test_a_repeated_request_creates_one_study_and_the_quota_holds(visitor, monkeypatch, key, document, request_):
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], concurrent_hunts=1, concurrent_experiments=1))
    first, again = (start(visitor, key, document, request_, "once").json() for _ in range(2))
    assert first["id"] == again["id"]
    assert start(visitor, key, {**document, "seed": 8}, request_, "once").status_code == 422
    assert start(visitor, key, document, request_).status_code == 429


def test_the_scenario_is_taken_as_it_is(visitor):
    start(visitor, "hunt", {**PROTOCOL, "config": {}}, {"seeds": 5})
    assert Hunt.objects.get().document["config"]["nemesis"]["rate_per_s"] == 0


def test_only_those_who_may_change_a_study_get_its_raw_results(visitor, client_of, boss):
    address, stranger = f"{STUDIES}{start(visitor, 'squares', SHORT, {'count': 1}).json()['id']}/", client_of()
    assert [stranger.get(url).status_code for url in (address, f"{address}results/")] == [404, 404]
    Experiment.objects.update(visibility="public")
    assert [stranger.get(url).status_code for url in (address, f"{address}results/")] == [200, 403]
    assert boss.get(f"{address}results/").status_code == 200
