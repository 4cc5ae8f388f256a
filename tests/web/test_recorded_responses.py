"""The REST bodies, page texts, page data and reports for each kind of stored object are as recorded."""

from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from simulator.runs.challenges import repository
from simulator.runs.models import Challenge, Hunt
from simulator.studies.question import recovery_setup
from tests.builtin import builtin
from tests.maelstrom.recorded_runs import exported
from tests.recorded_text import assert_as_recorded
from tests.runs.challenge_actions import SOLVES, S
from tests.runs.conftest import BUG, CRASH, DOCUMENT, PROTOCOL, announced, experiment_steps  # noqa: F401 (fixtures)
from tests.studies.questions import single, storm
from tests.web import test_experiments, test_hunts
from tests.web.proxy_files import NGINX, access_log
from tests.web.small_course import small_course  # noqa: F401 (a fixture)
from tests.web.visit import Visit

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
SHORT = DOCUMENT | {"duration_s": 2.05}  # just above a round length, a run has the fewest samples
LANES = [{"title": "Today", "config": {}}, {"title": "Fewest", "config": {"strategy": {"name": "weighted_least_connections"}}}]
EXPERIMENTS = {
    "grid": {"document": DOCUMENT, **test_experiments.WANTED, "objective": {"below_ms": 200}},
    "sizing": {"document": DOCUMENT, **test_experiments.SIZING},
    "metrics": {
        "document": builtin()["mapreduce-lost-output"].document(),
        "axes": [{"path": "backups.on", "values": [False, True]}],
        "seeds": 2,
    },
}


@pytest.fixture
def visit(visitor):
    return Visit(visitor)


@pytest.fixture
def check(pytestconfig, visit):
    return lambda name: assert_as_recorded(pytestconfig, FOLDER / f"{name}.txt", str(visit).lstrip())


def below(address, names):
    return [f"{address}{name}" for name in names.split()]


def test_run_and_branch_of_a_load_balancer(visit, check):
    scenario = visit.post("/api/scenarios/", {"key": "four", "document": SHORT | {"compare": LANES}})["key"]
    run = visit.post("/api/runs/", {"scenario": scenario, "objective": {"below_ms": 100}})["id"]
    visit.compute()
    branch = visit.post(f"/api/runs/{run}/branch/", {"at_ns": S, "action": CRASH})["id"]
    visit.compute()
    visit.get(f"/runs/{branch}/", *below(f"/api/runs/{branch}/", "summary/ requests.csv"), "/runs/")
    check("run-servers")


def test_run_of_a_protocol(visit, check):
    run = visit.post("/api/runs/", {"document": builtin()["paxos-lost-disk"].document()})["id"]
    visit.compute()
    event = visit.client.get(f"/api/runs/{run}/summary/").json()["breaches"][0]["event"]
    names = f"why/?event={event} why/?event=9 verdicts/ document.json messages.csv history.edn shiviz.log chrome-trace.json"
    visit.get(f"/runs/{run}/", *below(f"/api/runs/{run}/", names))
    check("run-protocol")


def test_run_of_a_program(visit, check):
    run = visit.post("/api/runs/import/", exported("stale_transaction"))["id"]
    visit.compute()
    visit.get(f"/runs/{run}/", f"/api/runs/{run}/verdicts/")
    check("run-program")


def test_hunt(visit, check):
    key = visit.post("/api/hunts/", {"document": PROTOCOL, "config": BUG, "seeds": 25})["id"]
    test_hunts.finish(Hunt.objects.get())
    visit.get(f"/api/hunts/{key}/", f"/hunts/{key}/", "/hunts/")
    check("hunt")


@pytest.mark.parametrize("name", EXPERIMENTS)
def test_experiment(visit, check, name):
    key = visit.client.post("/api/experiments/", EXPERIMENTS[name], content_type="application/json").json()["id"]
    test_experiments.finish(key)
    visit.get(
        f"/api/experiments/{key}/", *below(f"/api/experiments/{key}/", "cells/0/ results.csv replications.csv report.html?confirm=true")
    )
    visit.get(f"/experiments/{key}/", "/experiments/")
    check(f"experiment-{name}")


def test_question_with_a_guess(visit, check):
    key = visit.post("/api/questions/", {"document": single(70, options={"guessed": ["cores"]}), "question": "slower", "component": "api"})[
        "id"
    ]
    test_experiments.finish(key)
    visit.get(f"/api/questions/{key}/", f"/api/questions/{key}/results.csv")
    check("question")


def test_recovery_map(visit, check, monkeypatch):
    monkeypatch.setattr(recovery_setup, "GRIDS", ((2, 4, 1), (2, 4, 1)))
    key = visit.post("/api/questions/", {"document": storm(), "question": "recovery"})["id"]
    test_experiments.finish(key)
    visit.get(f"/api/questions/{key}/", f"/api/questions/{key}/results.csv")
    check("recovery-map")


def test_recording_with_a_proxy_configuration(visit, check):
    files = {"file": SimpleUploadedFile("access.log", access_log(300)), "proxy_config": SimpleUploadedFile("nginx.conf", NGINX.encode())}
    made = visit.post("/api/recordings/", form=files | {"workers": 1})
    visit.get(f"/recordings/{made['key']}/", f"/api/experiments/proposal/?scenario={made['scenario']}")
    key = visit.client.post("/api/comparisons/", {"scenario": made["scenario"], "lanes": LANES}, content_type="application/json").json()[
        "id"
    ]
    visit.compute()
    visit.get(f"/api/comparisons/{key}/", f"/compare/{key}/")
    check("recording")


def test_challenge_and_assignment(visit, check):
    key = "commit-in-doubt"
    Challenge.objects.create(key=key, document=repository.challenges()[key].document(), builtin=True, visibility="public")
    assignment = visit.post("/api/assignments/", {"title": "Week 3", "challenges": [key]})["id"]
    run = visit.client.post(f"/challenges/{key}/?assignment={assignment}").url.split("/")[2]
    visit.compute()
    visit.post(f"/api/challenges/{key}/judge/", {"run": run})
    run = visit.client.post(f"/api/runs/{run}/branch/", {"at_ns": 2 * S, "action": SOLVES}, content_type="application/json").json()["id"]
    visit.compute()
    visit.post(f"/api/assignments/{assignment}/hand-ins/", {"run": run, "challenge": key, "name": "Ada"})
    visit.get("/challenges/", f"/challenges/{key}/", f"/assignments/{assignment}/", f"/api/assignments/{assignment}/results.csv")
    check("challenge")


@pytest.mark.usefixtures("small_course")
def test_progress_of_a_class(visit, check, person, client_of):
    teacher = client_of(person("teacher"))
    link = teacher.post("/classes/new/", {"title": "Spring", "assign-balancing": "on", "assign-copies": "on"}).url
    visit.post(f"{link}join/", form={"name": "Ada"})
    for concept, choice in (("load-balancing", "yes"), ("tail-latency", "no"), ("tail-latency", "yes")):
        visit.post("/api/course/answers/", {"concept": concept, "choice": choice})
    visit.get("/api/course/progress/", "/learn/", "/learn/tail-latency/")
    visit.client = teacher
    visit.get(link, f"/api{link}progress.csv")
    check("class")
