"""Stress tests over REST: their numbers, the runs behind their cells, and what they inherit from experiments."""

import csv
import io
import json
from dataclasses import replace
from urllib.parse import parse_qs, urlsplit

import pytest

import distviz
from simulator.runs import access
from simulator.runs.models import Comparison, Experiment, ExperimentCell, Run
from simulator.runs.scheduling import task_queue
from simulator.runs.studies.viewing import open_study
from simulator.scenarios.document import parse
from simulator.studies.stress.balancer.pool import describe_pool
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import Task
from tests.studies.computing import compute_all, plan_study
from tests.studies.questions import single
from tests.web.conftest import DOCUMENT
from tests.web.every_route import addresses, read
from tests.web.my_work import expanded, rows
from tests.web.stress import POOL, SMALL, STRESS_TESTS, compute, fetch, post, start, take_step

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
S = 10**9
GRID = {"document": DOCUMENT, "axes": [{"path": "servers.0.count", "values": [3, 4]}], "seeds": 2}
DIAGRAM = {"document": single(20, {"timeout_ms": 500}, duration_s=10), "tests": ["slow"]}


@pytest.fixture(autouse=True)
def no_steps(monkeypatch):
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)


def list_states(test: dict) -> list[str]:
    return [cell["state"] for row in test["stress"]["rows"] if not row["is_folded"] for cell in row["cells"]]


def limit_visitors(monkeypatch, **limits: int) -> None:
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], **limits))


@pytest.mark.parametrize("body", [{"document": describe_pool(POOL)}, DIAGRAM], ids=["strategies", "components"])
def test_rest_gives_the_result_of_the_tasks_run_directly(visitor, body):
    request = SMALL | body
    document = parse(request.pop("document"))
    study = plan_study(StressStudy, document, request)
    expected = json.loads(json.dumps(study.conclude(compute_all(study)).document()))

    test = compute(visitor, body)
    assert expected["report"]["headline"] and test["stress"] == expected
    assert visitor.get(f"{STRESS_TESTS}{test['id']}/results.json").json() == expected
    exported = csv.DictReader(io.StringIO(visitor.get(f"{STRESS_TESTS}{test['id']}/results.csv").content.decode()))
    assert [line["state"] for line in exported] == list_states(test)
    assert expected["rows"][0]["title"] in visitor.get(f"{STRESS_TESTS}{test['id']}/report.html").content.decode()


def test_watching_a_cell_opens_one_of_its_runs_beside_the_users_setup(visitor):
    document = describe_pool(POOL)
    document["config"]["strategy"] = {"name": "power_of_two", "choices": 3}
    test = compute(visitor, {"document": document, "seeds": 3, "first_seed": 40, "tests": ["errors"]})
    row = Experiment.objects.get()
    study, results = open_study(StressStudy, row)
    planned = study.plan["details"]["rows"]
    for index, other in enumerate(planned[1:3], 1):
        opened = urlsplit(post(visitor, f"{STRESS_TESTS}{test['id']}/watch/", {"row": other["key"], "test": "errors"}).json()["url"])
        lanes = Comparison.objects.get(pk=opened.path.split("/")[2]).runs.order_by("lane")
        setups = {lane.lane_title: {"strategy": lane.document["config"]["strategy"]} for lane in lanes}
        report = distviz.compare(lanes[0].document, setups, seed=lanes[0].seed).report
        by_title = {lane.name: lane.cells[0].value for lane in report.table("measures").rows}
        shares = [by_title[title] for title in setups]
        for lane, number, share in zip(lanes, (0, index), shares, strict=True):
            cell, seed = results[Task(number, 0)], lane.seed - 40
            assert seed in range(3) and lane.document["config"]["strategy"] == planned[number]["strategy"]
            assert 0 < share == pytest.approx(cell["harmed"][seed] / cell["counted"][seed])
        begin_s, end_s = (action["at_ns"] / S for action in lanes[0].document["actions"])
        assert begin_s < float(parse_qs(opened.query)["t"][0]) < end_s
    assert len(rows(visitor)) == 1


def test_watching_a_component_opens_a_run_with_its_fault(visitor):
    test = compute(visitor, DIAGRAM)
    url = post(visitor, f"{STRESS_TESTS}{test['id']}/watch/", {"row": "api", "test": "slow"}).json()["url"]
    run = Run.objects.get()
    assert url.startswith(f"/runs/{run.pk}/?t=") and {action["target"] for action in run.document["actions"]} == {"api-0"}


def test_cells_arrive_one_by_one_and_stay_after_a_cancellation(visitor):
    test = start(visitor, {"pool": POOL})
    watch, first = f"{STRESS_TESTS}{test['id']}/watch/", {"row": test["stress"]["rows"][0]["key"], "test": "none"}
    assert (test["state"], set(list_states(test))) == ("queued", {"pending"})
    assert post(visitor, watch, first).status_code == 404
    assert take_step(test) and take_step(test)
    partial = fetch(visitor, test)
    states = list_states(partial)
    assert (partial["total"], partial["done"]) == (1 + len(states), 1 + len(states) - states.count("pending"))
    assert states[0] != "pending" and states[-1] == "pending"

    assert post(visitor, f"/api/experiments/{test['id']}/cancel/").status_code == 200
    assert not take_step(test)
    cancelled = fetch(visitor, test)
    assert (cancelled["state"], list_states(cancelled)) == ("cancelled", states)
    assert (cancelled["report"], cancelled["stress"]["passed"]) == (None, None)
    assert post(visitor, watch, first).status_code == 201
    for name in ("results.json", "results.csv", "report.html"):
        assert visitor.get(f"{STRESS_TESTS}{test['id']}/{name}").status_code == 200


def test_a_plan_shrinks_to_the_budget_unless_its_size_was_chosen(visitor, monkeypatch):
    body = {"pool": POOL, "tests": ["none"]}
    usual = post(visitor, STRESS_TESTS, body).json()
    cells = len(list_states(usual))
    limit_visitors(monkeypatch, experiment_replications=4 * cells)
    assert [usual["stress"]["seeds"], post(visitor, STRESS_TESTS, body).json()["stress"]["seeds"]] == [10, 4]
    refused = post(visitor, STRESS_TESTS, body | {"seeds": 5})
    assert (refused.status_code, refused.json()["field"]) == (413, "seeds") and f"{5 * cells} runs" in refused.json()["error"]
    limit_visitors(monkeypatch, experiment_requests=100)
    assert post(visitor, STRESS_TESTS, body).status_code == 413
    assert Experiment.objects.count() == 2


def test_it_counts_as_an_unfinished_experiment(visitor):
    first, _second = (start(visitor, {"pool": POOL}) for _ in range(2))
    assert post(visitor, STRESS_TESTS, {"pool": POOL}).status_code == 429
    post(visitor, f"/api/experiments/{first['id']}/cancel/")
    assert post(visitor, STRESS_TESTS, {"pool": POOL}).status_code == 201


def test_an_idempotency_key_repeats_only_the_same_request_to_the_same_route(visitor):
    body = {"document": DOCUMENT, "seeds": 2}
    first, again = (post(visitor, STRESS_TESTS, body, "monday").json() for _ in range(2))
    assert first["id"] == again["id"]
    assert post(visitor, STRESS_TESTS, body | {"seeds": 3}, "monday").status_code == 422
    assert post(visitor, "/api/experiments/", body, "monday").status_code == 422
    assert post(visitor, "/api/experiments/", GRID, "tuesday").status_code == 201
    assert post(visitor, STRESS_TESTS, GRID, "tuesday").status_code == 422


def test_only_its_owner_sees_it_until_it_is_shared_and_nobody_else_changes_it(visitor, client_of, person):
    test, stranger = compute(visitor, {"pool": POOL, "tests": ["errors"]}), client_of(person())
    own, experiment = f"{STRESS_TESTS}{test['id']}/", f"/api/experiments/{test['id']}/"
    cell = {"row": test["stress"]["rows"][1]["key"], "test": "errors"}

    def collect_statuses() -> set[int]:
        reads = [stranger.get(url) for url in (test["url"], own, f"{own}results.json", f"{own}results.csv", f"{own}report.html")]
        writes = [post(stranger, f"{own}watch/", cell), post(stranger, STRESS_TESTS, SMALL | {"stress_test": test["id"]})]
        return {response.status_code for response in reads + writes}

    assert collect_statuses() == {404}
    assert visitor.patch(experiment, {"visibility": "unlisted"}, "application/json").status_code == 200
    assert collect_statuses() == {200, 201}
    assert (fetch(stranger, test)["mine"], fetch(stranger, test)["stress"]) == (False, test["stress"])
    assert {stranger.delete(experiment).status_code, post(stranger, f"{experiment}cancel/").status_code} == {403}

    assert visitor.delete(experiment).status_code == 204
    assert visitor.get(own).status_code == 404 and not ExperimentCell.objects.filter(experiment=test["id"]).exists()
    assert rows(visitor) == [] and Comparison.objects.count() == 1


def test_my_work_lists_it_with_its_run_and_shows_its_verdict(visitor):
    run = post(visitor, "/api/runs/", {"document": describe_pool(POOL)}).json()
    test = compute(visitor, {"run": run["id"]})
    assert len(rows(visitor)) == 1
    page = " ".join(expanded(visitor).split())
    assert "1 stress test" in page and test["url"] in page and " ".join(test["report"]["headline"].split()) in page
    post(visitor, f"/api/runs/{run['id']}/cancel/")
    assert visitor.delete(f"/api/runs/{run['id']}/").status_code == 204
    assert test["url"] in expanded(visitor)


@pytest.mark.parametrize("begin", [start, compute])
def test_the_routes_of_other_experiments_and_the_admin_cope_with_its_id(visitor, boss, begin):
    key = begin(visitor, {"pool": POOL, "tests": ["errors"]})["id"]
    others = ("runs", "scenarios", "comparisons", "hunts", "recordings", "challenges", "assignments", "classes")
    objects = {name: [] for name in others} | {name: [key] for name in ("experiments", "questions", "repeats", "stress-tests", "fixes")}
    statuses = {url: read(visitor, url)[0] for url in addresses(objects) if key in url and "proposal" not in url}
    found = {url for url, status in statuses.items() if status != 404 and not url.startswith((STRESS_TESTS, "/api/studies/"))}
    assert set(statuses.values()) == {200, 404} and {f"/experiments/{key}/", f"/api/experiments/{key}/"} <= found
    assert all(url.partition("?")[0].endswith("/new/") or url.endswith(f"experiments/{key}/") for url in found)
    for url in (f"/api/experiments/{key}/cells/0/run/", f"/api/questions/{key}/run/", f"/api/questions/{key}/apply/"):
        assert post(visitor, url).status_code == 404, url
    for url in ("/experiments/", "/api/experiments/", "/runs/"):
        assert key in read(visitor, url)[1], url
    for url in ("/admin/", "/admin/runs/experiment/", f"/admin/runs/experiment/{key}/change/", f"/admin/runs/experiment/{key}/delete/"):
        assert boss.get(url).status_code == 200, url


def test_another_kind_of_experiment_is_no_stress_test(visitor):
    key = post(visitor, "/api/experiments/", GRID).json()["id"]
    assert visitor.get(f"{STRESS_TESTS}{key}/").status_code == post(visitor, STRESS_TESTS, {"stress_test": key}).status_code == 404
