"""Learners submit recorded runs of their programs to a class. Only its teacher sees them, marked as unverified."""

# ruff: noqa: F811  (imported fixtures)

import csv
import io
from datetime import timedelta

import pytest
from django.utils import timezone

from simulator.runs.course import program_submissions
from simulator.runs.models import Membership, ProgramSubmission, Run
from simulator.runs.owners.retention import delete_expired
from tests.maelstrom.recorded_runs import exported, forged
from tests.web.classroom import join, teacher  # noqa: F401  (fixtures)
from tests.web.conftest import who_of
from tests.web.program_runs import imported, post  # noqa: F401  (a fixture)
from tests.web.small_course import small_course  # noqa: F401  (a fixture)

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("db", "small_course")]


def submit(learner, teacher, run):
    return learner.post(f"{teacher.link}submit-run/", {"run": run.pk}, follow=True)


def rows(teacher) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(teacher.get(f"/api{teacher.link}programs.csv").content.decode("utf-8-sig"), newline="")))


def test_the_teacher_sees_each_run_with_its_options_and_verdict_as_unverified(teacher, join, imported, person):
    ada, bo = join("Ada"), join(user=person("bo"))
    valid, invalid = imported(ada, "real_time"), imported(bo, forged("lost_element", program="=<b>1"))
    assert teacher.get(f"/runs/{valid.pk}/").status_code == 404 and str(valid.pk) in ada.get(teacher.link).content.decode()
    for learner, run in ((ada, valid), (bo, invalid), (bo, invalid)):
        assert "The run has been submitted." in submit(learner, teacher, run).content.decode()
    columns = ("name", "program", "workload", "options", "targets", "verdict", "failed_check", "verification")
    assert [[row[name] for name in columns] for row in rows(teacher)] == [
        [
            "bo",
            "'=<b>1",
            "broadcast",
            "'--node-count 3 --time-limit 3 --rate 8 --nemesis partition --nemesis-interval 1 --recovery-time 1 --deterministic",
            "",
            "invalid",
            "No lost elements",
            "unverified",
        ],
        [
            "Ada",
            "broadcast.py",
            "broadcast",
            "'--node-count 3 --time-limit 1.5 --rate 20 --latency 100 --recovery-time 1",
            "'--max-msgs-per-op 30",
            "valid",
            "",
            "unverified",
        ],
    ]
    page = teacher.get(teacher.link).content.decode()
    assert page.count(">Unverified<") == 2 and "can be forged" in page and "distviz maelstrom again" in page and "<b>1" not in page
    assert teacher.get(f"/runs/{valid.pk}/").status_code == teacher.get(f"/api/runs/{valid.pk}/document.json").status_code == 200
    assert bo.get(f"/runs/{valid.pk}/").status_code == 404 and str(valid.pk) not in bo.get(teacher.link).content.decode()
    assert bo.get(f"/api{teacher.link}programs.csv").status_code == 403


def test_only_a_members_own_finished_recording_can_be_submitted(teacher, join, imported, visitor, run_of):
    ada = join("Ada")
    outsiders = imported(visitor)
    Run.objects.update(visibility="public")
    assert submit(visitor, teacher, outsiders).status_code == 403
    queued = Run.objects.get(pk=post(ada, "/api/runs/import/", exported("real_time")).json()["id"])
    for run in (outsiders, queued, run_of(who_of(ada), 1, "done")):
        assert "Select a finished run" in submit(ada, teacher, run).content.decode()
    assert ada.post(f"{teacher.link}withdraw-run/", {"run": "x"}).status_code == 400
    assert not ProgramSubmission.objects.exists()


@pytest.mark.parametrize("how", ["withdraw", "leave", "remove", "delete"])
def test_the_teacher_loses_access_when_the_submission_ends(how, teacher, join, imported):
    ada, bo = join("Ada"), join("Bo")
    run = imported(ada)
    submit(ada, teacher, run)
    submit(bo, teacher, imported(bo))
    bo.post(f"{teacher.link}withdraw-run/", {"run": run.pk})
    assert len(rows(teacher)) == 2
    if how == "delete":
        assert "withdraws the submission" in ada.delete(f"/api/runs/{run.pk}/").json()["error"]
        ada.delete(f"/api/runs/{run.pk}/?confirm=true")
    elif how == "remove":
        teacher.post(f"{teacher.link}remove/", {"learner": Membership.objects.get(name="Ada").pk})
    else:
        ada.post(teacher.link + {"withdraw": "withdraw-run/", "leave": "leave/"}[how], {"run": run.pk})
    assert [row["name"] for row in rows(teacher)] == ["Bo"] and teacher.get(f"/runs/{run.pk}/").status_code == 404


def test_a_submission_survives_retention_joining_again_and_signing_in(teacher, join, imported, person, settings):
    ada = join("Ada")
    submit(ada, teacher, imported(ada))
    settings.DISTVIZ_KEEP_DAYS = 1
    Run.objects.update(created=timezone.now() - timedelta(days=2))
    assert delete_expired() == 0
    ada.post(f"{teacher.link}join/", {"name": "Ada L"})
    ada.post("/accounts/login/", {"username": person("ada").username, "password": "secret"})
    assert [(row["name"], row["account"]) for row in rows(teacher)] == [("Ada L", "ada")]


def test_the_submissions_of_a_learner_are_limited(teacher, join, imported, monkeypatch):
    monkeypatch.setattr(program_submissions, "MAX_SUBMISSIONS", 1)
    ada = join("Ada")
    submit(ada, teacher, imported(ada))
    assert "at most 1 runs" in submit(ada, teacher, imported(ada)).content.decode() and len(rows(teacher)) == 1
