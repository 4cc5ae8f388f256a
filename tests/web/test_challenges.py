"""Challenges on pages and over REST: starting, grading, submitting, and the results list that only the teacher sees."""

import csv
import io
import json

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from simulator.runs.challenges import repository
from simulator.runs.models import Assignment, Challenge, HandIn, Run, Try
from simulator.runs.runs import worker
from tests.runs.challenge_actions import SOLVES, S

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture(autouse=True)
def challenge(monkeypatch):
    """The "In doubt" challenge, with notifications disabled."""
    for module in ("scheduling.leased_work", "runs.worker", "runs.creation"):
        monkeypatch.setattr(f"simulator.runs.{module}.announce", lambda *what: None)
    documents = repository.challenges()
    rows = {
        key: Challenge.objects.create(key=key, document=documents[key].document(), builtin=True, visibility="public")
        for key in ("commit-in-doubt", "store-quorums", "commit-bug")
    }
    return rows["commit-in-doubt"]


def post(client, path: str, body: dict):
    """Post JSON."""
    return client.post(path, body, content_type="application/json")


def solved(client, assignment: Assignment | None = None) -> str:
    """Solve the challenge through the normal routes as this client, and return the run's id."""
    query = f"?assignment={assignment.pk}" if assignment else ""
    begun = client.post(f"/challenges/commit-in-doubt/{query}").url.split("/")[2]
    worker.execute(begun, "task")
    run = post(client, f"/api/runs/{begun}/branch/", {"at_ns": 2 * S, "action": SOLVES}).json()["id"]
    worker.execute(run, "task")
    return run


def given(teacher) -> Assignment:
    """Create an assignment through the form."""
    typed = {"title": "Week 3", "challenge": ["commit-in-doubt"], "due": "2100-01-01T18:00", "behind_min": "-60"}
    made = teacher.post("/assignments/new/", typed)
    return Assignment.objects.get(pk=made.url.split("/")[2])


@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_every_page_opens_in_both_languages(visitor, language):
    visitor.cookies["django_language"] = language
    for path in ("challenges/", "challenges/?system=replicated_store", "challenges/store-quorums/", "challenges/new/", "assignments/new/"):
        assert visitor.get(f"/{path}").status_code == 200, path
    assert ("法定人数" if language == "zh-hans" else "Overlapping quorums: choose R and W") in visitor.get(
        "/challenges/store-quorums/"
    ).content.decode()


def test_challenge_starts_with_form_options(visitor):
    begun = visitor.post("/challenges/store-quorums/", {"replication.r": "2", "replication.w": "3"})
    assert Run.objects.get().document["config"]["replication"]["w"] == 3
    assert Try.objects.get().challenge.key == "store-quorums"
    shown = visitor.get(begun.url).context["page_data"]["challenge"]
    assert shown["own"] and shown["goals"][1] == "p99: at most 150 ms" and "lesson" not in shown
    again = visitor.get(f"/challenges/store-quorums/?run={Run.objects.get().pk}").context["challenge"]["options"]
    assert [option["value"] for option in again] == [2, 3]
    refused = visitor.post("/challenges/store-quorums/", {"replication.r": "9", "replication.w": "many"})
    assert refused.status_code == 400 and "must be a number from 1 to 3" in refused.content.decode() and Run.objects.count() == 1


@pytest.mark.proof
def test_student_submission_appears_in_teachers_results(visitor, client_of):
    teacher = client_of()
    teacher.get("/challenges/")
    assignment = given(teacher)
    assert assignment.due.isoformat() == "2100-01-01T17:00:00+00:00"
    run = solved(visitor, assignment)
    verdict = post(visitor, "/api/challenges/commit-in-doubt/judge/", {"run": run}).json()
    assert verdict["met"] and [finding["sentence"] for finding in verdict["findings"]] == ["In doubt at the end: 3", "Faults used: 1 of 1"]
    body = {"challenge": "commit-in-doubt", "run": run, "name": '=HYPERLINK("x")'}
    assert post(visitor, f"/api/assignments/{assignment.pk}/hand-ins/", body).status_code == 201
    page = teacher.get(f"/assignments/{assignment.pk}/").content.decode()
    assert "1 student" in page and f"/runs/{run}/" in page
    assert teacher.get(f"/runs/{run}/").status_code == 200 and teacher.get(f"/api/runs/{run}/segments/0/").status_code == 200
    assert teacher.get(f"/runs/{Run.objects.get(pk=run).parent_id}/").status_code == 404
    (row,) = csv.DictReader(io.StringIO(teacher.get(f"/api/assignments/{assignment.pk}/results.csv").content.decode("utf-8-sig")))
    assert row["name"] == '\'=HYPERLINK("x")' and (row["solved"], row["late"], row["faults"], row["tries"]) == ("yes", "no", "1", "1")
    assert row["run"].endswith(f"/runs/{run}/")


@pytest.mark.parametrize(("host", "told"), [("localhost:8000", True), ("testserver", False)])
def test_teacher_is_warned_about_localhost_link(visitor, host, told):
    visitor.get("/challenges/")
    page = visitor.get(f"/assignments/{given(visitor).pk}/", headers={"host": host}).content.decode()
    assert f"http://{host}/assignments/" in page and ("This address only works on this machine." in page) == told


@pytest.mark.proof
def test_student_sees_only_own_submissions(visitor, client_of):
    teacher, other = client_of(), client_of()
    teacher.get("/challenges/"), other.get("/challenges/")
    assignment = given(teacher)
    address = f"/api/assignments/{assignment.pk}/"
    run = solved(visitor)
    assert post(visitor, f"{address}hand-ins/", {"challenge": "commit-in-doubt", "run": run, "name": "Ada"}).status_code == 201
    assert [len(client.get(address).json()["hand_ins"]) for client in (teacher, visitor, other)] == [1, 1, 0]
    assert "Ada" not in other.get(f"/assignments/{assignment.pk}/").content.decode()
    assert other.get(f"{address}results.csv").status_code == 403 and visitor.get(f"{address}results.csv").status_code == 403
    assert other.get(f"/runs/{run}/").status_code == 404 and other.delete(address).status_code == 403
    stolen = post(other, f"{address}hand-ins/", {"challenge": "commit-in-doubt", "run": run, "name": "Bob"})
    assert stolen.status_code == 404 and HandIn.objects.count() == 1
    assert teacher.post(f"/assignments/{assignment.pk}/").status_code == 302 and not Assignment.objects.exists()


@pytest.mark.proof
def test_answer_must_be_an_offered_key(visitor):
    offered = visitor.get("/api/challenges/commit-bug/").json()["answers"]
    assert {"forgets_too_early", "presumes_wrongly"} < {choice["key"] for choice in offered}
    refused = post(visitor, "/api/challenges/commit-bug/judge/", {"run": solved(visitor), "answer": "luck"})
    assert refused.status_code == 400 and refused.json()["field"] == "answer"


@pytest.mark.proof
def test_deployed_mode_needs_sign_in_to_start_but_not_to_view(client_of, person, settings):
    settings.DISTVIZ_OPEN = False
    stranger, member = client_of(), client_of(person("ada", first_name="Ada", last_name="Lovelace"))
    assert stranger.get("/challenges/commit-in-doubt/").status_code == 200
    assert stranger.post("/challenges/commit-in-doubt/").url == "/accounts/login/?next=/challenges/commit-in-doubt/"
    assert "/accounts/login/" in stranger.get("/assignments/new/").url
    assignment = given(member)
    body = {"challenge": "commit-in-doubt", "run": solved(member), "name": "Bob"}
    made = post(member, f"/api/assignments/{assignment.pk}/hand-ins/", body)
    assert made.json()["name"] == "Ada Lovelace"


@pytest.mark.proof
def test_challenge_exports_and_import_needs_passing_solution(visitor, boss):
    assert visitor.get("/api/challenges/commit-in-doubt/document.json").status_code == 403, "it holds the solution"
    document = json.loads(boss.get("/api/challenges/commit-in-doubt/document.json").content)
    sent = visitor.post("/challenges/new/", {"file": SimpleUploadedFile("c.json", json.dumps(document).encode())})
    assert sent.status_code == 302 and Challenge.objects.filter(builtin=False).count() == 1
    document["solution"] = document["failures"][0]
    refused = visitor.post("/challenges/new/", {"file": SimpleUploadedFile("c.json", json.dumps(document).encode())})
    assert refused.status_code == 400 and "The solution does not pass" in refused.content.decode()
    assert post(visitor, "/api/challenges/", {"document": document}).json()["field"] == "solution"
    for content in (b"[]", b"no JSON", b"{}"):
        assert visitor.post("/challenges/new/", {"file": SimpleUploadedFile("c.json", content)}).status_code == 400


@pytest.mark.proof
def test_challenge_is_authored_with_a_form(visitor):
    run = solved(visitor)
    draft = visitor.get(f"/challenges/new/?run={run}").context["draft"]
    typed = {
        "title_en": "Mine",
        "title_zh": "我的",
        "hints_en": "one\ntwo",
        "faults": "1",
        "level": "2",
        "action": ["crash"],
        "goal": draft["goals"][0]["value"],
    }
    refused = visitor.post(f"/challenges/new/?run={run}", typed | {"hints_zh": "一"})
    assert refused.status_code == 400 and "the same number of lines" in refused.content.decode()
    assert 'value="Mine"' in refused.content.decode(), "what was typed stays"
    made = visitor.post(f"/challenges/new/?run={run}", typed)
    shown = visitor.get(made.url).context["challenge"]
    assert shown["title"] == "Mine" and shown["hints"] == ["one", "two"] and shown["actions"] == ["Crash"] and shown["mine"]
    assert visitor.get(f"{made.url}edit/").context["typed"]["title_zh"] == "我的"
    assert visitor.post(f"{made.url}edit/", {"title_en": "Yours", "hints_en": "one"}).status_code == 302
    assert visitor.get(made.url).context["challenge"]["title"] == "Yours"
    assert visitor.post("/challenges/commit-in-doubt/edit/", {"title_en": "Yours"}).status_code == 400
    assert visitor.post(f"{made.url}delete/").status_code == 302 and not Challenge.objects.filter(builtin=False).exists()


def test_staff_find_challenges_and_assignments_and_open_their_pages(boss):
    assignment = given(boss)
    assert "/challenges/commit-in-doubt/" in boss.get("/admin/runs/challenge/?q=doubt").content.decode()
    assert f"/assignments/{assignment.pk}/" in boss.get("/admin/runs/assignment/").content.decode()
    row = Challenge.objects.get(key="commit-in-doubt")
    assert boss.get(f"/admin/runs/challenge/{row.pk}/change/").status_code == 200
    assert boss.get(f"/admin/runs/challenge/{row.pk}/delete/").status_code == 403
    assert boss.get(f"/admin/runs/assignment/{assignment.pk}/delete/").status_code == 200
