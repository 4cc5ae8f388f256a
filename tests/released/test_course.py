"""A release's courses, classes, memberships, progress and submitted programs are kept and remain usable."""

import json

import pytest
from django.contrib.auth import get_user_model

from tests.lessons.fixture import write_lesson
from tests.released.asking import download
from tests.released.compare import csv_columns
from tests.released.conftest import copies
from tests.released.release import LOCAL, VISITOR
from tests.released.server import browser
from tests.web.small_course import answer

pytestmark = [pytest.mark.slow, copies(since="6212eb7e")]


def class_table(server, name: str) -> dict[str, list]:
    return csv_columns(download(server.client("teacher"), f"/api/classes/{server.release.kept['class']}/{name}.csv"))


def class_page(server, owner: str):
    return server.client(owner).get(f"/classes/{server.release.kept['class']}/").context


def test_every_learner_keeps_their_answers_and_stories(server):
    for owner in (LOCAL, VISITOR, "student"):
        stored = {row["concept"]: row["choice"] for row in server.release.rows_of(owner, "runs_answer")}
        progress = server.client(owner).get("/api/course/progress/").json()
        assert progress["answers"] == stored != {}, owner
        assert {row["scenario"] for row in server.release.rows_of(owner, "runs_finishedstory")} <= set(progress["scenarios"]), owner


def test_student_on_the_local_machine_has_all_the_exported_progress(server):
    """There, an account's progress includes that of the local user."""
    client = browser(local=True)
    client.force_login(get_user_model().objects.get(username="student"))
    before, now = server.release.document("exports/progress.student"), client.get("/api/course/progress/").json()
    assert before["answers"].items() <= now["answers"].items() and set(before["scenarios"]) <= set(now["scenarios"])
    assert now["challenges"] == [server.release.kept["challenge"]]


def test_members_see_the_assigned_chapters_and_only_the_teacher_sees_the_table(server):
    (stored,) = server.release.rows("SELECT assigned FROM runs_courseclass")
    (course,) = server.release.rows("SELECT chapters FROM runs_course")
    assigned = json.loads(stored["assigned"])
    due = [assigned[chapter["key"]] for chapter in json.loads(course["chapters"]) if chapter["key"] in assigned]
    for owner in ("student", VISITOR):
        page = class_page(server, owner)
        assert page["membership"].name == server.release.rows_of(owner, "runs_membership")[0]["name"]
        assert [chapter["due"] and chapter["due"].isoformat() for chapter in page["chapters"]] == due
        assert page["table"] is None
    assert class_page(server, "teacher")["table"] and class_page(server, LOCAL)["membership"] is None


def test_course_keeps_its_chapters_and_concepts_in_order(server):
    (stored,) = server.release.rows("SELECT id, chapters FROM runs_course")
    rows = server.client("admin").get(f"/admin/runs/course/{stored['id']}/change/").context["adminform"].form.rows()
    selected = [(row["key"], [concept["key"] for concept in row["concepts"] if concept["selected"]]) for row in rows if row["selected"]]
    assert selected == [(chapter["key"], chapter["concepts"]) for chapter in json.loads(stored["chapters"])]


def test_stored_class_accepts_a_new_member_with_their_progress(server):
    assert server.client(LOCAL).post(f"/classes/{server.release.kept['class']}/join/", {"name": "Newcomer"}).status_code == 302
    table = class_table(server, "progress")
    assert len(table["name"]) == 3 and dict(zip(table["name"], table["answered"], strict=True))["Newcomer"] == 1


def test_submitted_program_is_open_to_the_teacher_until_it_is_withdrawn(server):
    kept = server.release.kept
    run, address = kept["runs_of_student"]["submitted-program"], f"/classes/{kept['class']}/"
    assert server.finished(run["id"], "teacher")["digest"] == run["digest"]
    assert server.client("student").post(f"{address}withdraw-run/", {"run": run["id"]}).status_code == 302
    assert class_table(server, "programs")["verdict"] == []
    assert server.client("teacher").get(f"/api/runs/{run['id']}/").status_code == 404
    assert server.client("student").post(f"{address}submit-run/", {"run": run["id"]}).status_code == 302
    assert class_table(server, "programs")["verdict"] == ["valid"]


def test_a_lesson_step_changes_no_released_column_of_a_stored_class(server, custom_lesson):
    (stored,) = server.release.rows("SELECT assigned FROM runs_courseclass")
    chapter = min(json.loads(stored["assigned"]))
    write_lesson(custom_lesson.parent, chapter=chapter)
    before = class_table(server, "progress")
    assert answer(server.client("student"), f"{chapter}/overload", "grows").json()["right"]
    changed = {name.removeprefix(f"{chapter}_") for name, column in class_table(server, "progress").items() if column != before[name]}
    assert changed == {"steps_done", "predictions", "predictions_right"}
