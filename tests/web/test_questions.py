"""Questions about an architecture over REST: workers, limits, access, and the runs behind an answer."""

import csv
import io

import pytest

from simulator.runs.models import Comparison, Experiment, Run
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from simulator.studies.question import recovery_setup, trials
from tests.studies.questions import FORMER_CALIBRATION, pooled, shop, single, storm
from tests.web.conftest import DOCUMENT
from tests.web.my_work import expanded
from tests.web.test_experiments import finish, post, steps  # noqa: F401 (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def asked(client, document: dict, question: str, **more) -> dict:
    response = post(client, "/api/questions/", {"document": document, "question": question, **more})
    assert response.status_code == 201, response.content
    return response.json()


def answered(client, document: dict, question: str, **more) -> tuple[str, dict]:
    key = asked(client, document, question, **more)["id"]
    finish(key)
    found = client.get(f"/api/questions/{key}/").json()
    assert found["state"] == "done", found["error"]
    return f"/api/questions/{key}/", found


def opened(client, url: str, body: dict) -> Run:
    response = post(client, url, body)
    assert response.status_code == 201, response.content
    return Run.objects.get(pk=response.json()["run"]["id"])


@pytest.fixture
def small_map(monkeypatch):
    monkeypatch.setattr(recovery_setup, "GRIDS", ((4, 4, 1), (4, 4, 1)))


def test_the_web_process_simulates_nothing(visitor, monkeypatch):
    monkeypatch.setattr(trials.Lab, "start", lambda *_arguments: pytest.fail("simulated in the web process"))
    question = asked(visitor, shop(), "size", component="db")
    assert (question["state"], question["answer"]) == ("queued", None)
    assert visitor.get(question["url"]).status_code == 200


@pytest.mark.proof
def test_each_case_of_an_answer_opens_the_run_that_it_measured(visitor):
    url, question = answered(visitor, shop(), "size", component="db")
    for number, case in enumerate(question["answer"]["cases"][1:], 1):
        summary = simulate(parse(opened(visitor, f"{url}run/", {"case": number}).document))
        assert summary["latency_ms"]["p99"] == pytest.approx(case["p99_ms"], rel=0.005) and summary["objective"]["met"]
    changed = opened(visitor, f"{url}apply/", {}).document
    assert changed["config"]["parts"][-1]["cores"] == 6 and changed["actions"][0]["at_ns"] == 10 * 10**9 and question["answer"]["certain"]


@pytest.mark.proof
def test_an_answer_with_guesses_has_a_range(visitor):
    _url, question = answered(visitor, single(70, options={"guessed": ["cores"]}), "slower", component="api")
    headline = "Cannot tell. With no other faults, if api is 2× slower, the SLO may be met (p99 91.4 ms) or missed (overloaded)."
    assert (question["answer"]["tone"], question["answer"]["result"]["kind"], question["report"]["outcome"]) == (
        "warning",
        "unstable",
        "unknown",
    )
    assert question["answer"]["sentence"] == question["report"]["headline"] == headline
    assert question["answer"]["guesses"].startswith("The answer depends on guessed values: the cores of api. With 4× the cores: p99 ")


@pytest.mark.proof
def test_without_lower_bounds_an_uncertain_size_keeps_its_result_and_change(visitor):
    raw = single(150, options={"guessed": ["cores"]}, objective={"below_ms": 500})
    url, question = answered(visitor, raw, "size", component="api")
    found = question["answer"]
    assert (question["report"]["outcome"], found["certain"]) == ("range", False)
    assert (found["result"]["kind"], found["result"]["value"], found["change"]["config"]["parts"][1]["instances"]) == ("count", 2, 2)
    assert opened(visitor, f"{url}apply/", {}).document["config"]["parts"][1]["instances"] == 2


@pytest.mark.proof
def test_an_uncertain_size_cannot_be_applied_but_its_worst_case_can_be_watched(visitor):
    url, question = answered(visitor, pooled(40, {"min_pool_size": 4}), "size", component="orders")
    assert question["answer"]["sentence"] == "With no faults, orders needs between 1 and 2 instances."
    assert question["answer"]["change"] is None and post(visitor, f"{url}apply/", {}).status_code == 409
    worst = opened(visitor, f"{url}run/", {"case": len(question["answer"]["cases"]) - 1}).document
    assert worst["config"]["links"][-1]["pool_size"] == 4


@pytest.mark.proof
def test_a_cell_of_a_map_opens_a_run_that_shows_the_same(visitor, small_map):
    url, question = answered(visitor, storm(), "recovery")
    found = question["map"]
    place, (row, column) = {"load": 70, "length_s": 5}, (found["loads"].index(70), found["lengths_s"].index(5))
    drawn, mitigated = (found[variant]["rows"][row][column] for variant in ("drawn", "mitigated"))
    assert (drawn["state"], mitigated["state"]) == ("never", "recovers")
    for cell, is_mitigated in ((drawn, False), (mitigated, True)):
        run = opened(visitor, f"{url}run/", place | {"mitigated": is_mitigated})
        summary = simulate(parse(run.document))
        assert run.seed == cell["seed"] and run.document["positions"] == storm()["positions"]
        assert summary["parts"][1]["longest_queue"] == pytest.approx(max(queued for _at_s, queued in cell["queue"]), rel=0.06)
        assert (summary["operations"]["open"] < 15) == is_mitigated
    lanes = Comparison.objects.get(pk=post(visitor, f"{url}compare/", place).json()["id"]).runs.order_by("lane")
    assert [lane.document["config"]["links"][0]["budget"] for lane in lanes] == [0, 10]
    changed = opened(visitor, f"{url}apply/", {}).document
    assert (changed["config"]["links"][0]["budget"], changed["positions"], changed["actions"]) == (10, storm()["positions"], [])
    table = list(csv.DictReader(io.StringIO(visitor.get(f"{url}results.csv").content.decode())))
    assert len(table) == 2 * len(found["loads"]) * 4
    lines = [line for line in table if (float(line["load_per_s"]), float(line["disturbance_s"])) == (70, 5)]
    assert [line["state"] for line in lines] == ["never", "recovers"]
    assert post(visitor, f"{url}run/", {"load": 71, "length_s": 5}).status_code == 400


@pytest.mark.proof
def test_a_map_starts_from_the_fault_on_screen_unless_an_earlier_release_stored_it(visitor, monkeypatch):
    monkeypatch.setattr(recovery_setup, "GRIDS", ((2, 4, 1), (2, 4, 1)))
    pause = [{"at_ns": at_s * 10**9, "kind": kind, "target": "api-0"} for at_s, kind in ((5, "pause"), (7, "resume"))]
    url, question = answered(visitor, single(30, {"timeout_ms": 500}, actions=pause), "recovery")
    found, headline = question["map"], question["report"]["headline"]
    assert headline.startswith("With api-0 paused for 2 s at 30 req/s, ") and found["verdict"]["sentence"] == headline
    assert (found["fault"], found["typical_length_s"]) == ("api-0 paused", 2)
    actions = opened(visitor, f"{url}run/", {"load": 30, "length_s": 2}).document["actions"]
    assert [(action["at_ns"], action["kind"]) for action in actions] == [(10 * 10**9, "pause"), (12 * 10**9, "resume")]
    setup = Experiment.objects.get().cells.get(number=0)
    for name in ("fault", "lasting", "own_length_s", "saturates"):
        del setup.records[0]["result"][name]
    setup.save()
    assert visitor.get(url).json()["report"]["headline"].startswith("With your faults left out, if api stalls for up to 20 s")


def test_a_question_is_an_experiment_for_lists_limits_and_access(visitor, client_of):
    first, second = (asked(visitor, storm(), "capacity") for _ in range(2))
    assert post(visitor, "/api/questions/", {"document": storm(), "question": "capacity"}).status_code == 429
    assert post(visitor, f"/api/experiments/{first['id']}/cancel/", {}).json()["state"] == "cancelled"
    assert post(visitor, f"/api/questions/{first['id']}/run/", {"case": 0}).status_code == 409
    assert "How much load can it take?" in expanded(visitor)
    for page in ("/experiments/", "/api/experiments/"):
        assert "How much load can it take?" in visitor.get(page).content.decode()
    for export in ("results.json", "report.html", "cells/0/"):
        assert visitor.get(f"/api/experiments/{second['id']}/{export}").status_code == 404
    stranger, url = client_of(), f"/api/questions/{second['id']}/"
    assert [stranger.get(address).status_code for address in (url, f"{url}results.csv", second["url"])] == [404] * 3
    assert post(stranger, "/api/questions/", {"like": second["id"], "question": "recovery"}).status_code == 404
    visitor.patch(f"/api/experiments/{second['id']}/", {"visibility": "unlisted"}, content_type="application/json")
    assert stranger.get(url).json()["mine"] is False
    post(visitor, f"/api/experiments/{second['id']}/cancel/", {})
    assert visitor.delete(f"/api/experiments/{second['id']}/").status_code == 204


@pytest.mark.proof
def test_a_question_stops_at_its_budget_of_events(visitor):
    key = asked(visitor, storm(), "recovery")["id"]
    Experiment.objects.update(budget_events=1000)
    finish(key)
    question = visitor.get(f"/api/questions/{key}/").json()
    assert question["state"] == "budget" and question["map"]["verdict"] is None


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"question": "size"}, "component"),
        ({"question": "size", "component": "users"}, "component"),
        ({"question": "down", "component": "API"}, "component"),
        ({"question": "warm", "component": "api"}, "component"),
        ({"question": "capacity", "component": "api"}, "component"),
        ({"question": "why"}, "question"),
        ({"question": "recovery", "mitigation": "retry_budget"}, "mitigation"),
        ({"question": "capacity", "document": DOCUMENT}, "document"),
        ({"question": "capacity", "scenario": "four"}, "scenario"),
    ],
)
def test_a_question_that_does_not_apply_names_the_field(visitor, body, field):
    response = post(visitor, "/api/questions/", {"document": single(10)} | body)
    assert (response.status_code, response.json()["field"]) == (400, field)


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        (pooled(45, {"min_pool_size": 7}), "An unknown limit may be exceeded: the connection pool from orders to db (at least 7)."),
        (pooled(15, {"min_pool_size": 7}), None),
        (pooled(15, {}) | {"calibration": FORMER_CALIBRATION}, "Threads and connection pools are unknown, and treated as unlimited."),
    ],
)
def test_a_run_has_a_note_on_unknown_limits_for_its_status_line(visitor, raw, expected):
    key = post(visitor, "/api/runs/", {"document": raw}).json()["id"]
    Run.objects.filter(pk=key).update(state="done", summary=simulate(parse(raw)))
    assert visitor.get(f"/api/runs/{key}/").json()["summary"].get("limit_note") == expected
