"""A release's challenges, assignments and submissions keep their verdicts and remain usable."""

from uuid import UUID

import pytest

from simulator.scenarios.challenges.document import parse
from tests.released.asking import post
from tests.released.compare import differences
from tests.released.conftest import copies

pytestmark = pytest.mark.slow

FACTS = ("name", "met", "faults", "tries", "late")


def hand_ins(server, owner: str) -> list[dict]:
    return server.client(owner).get(f"/api/assignments/{server.release.kept['assignment']}/").json()["hand_ins"]


@copies(since="fccde2f")
def test_teacher_sees_all_submissions_and_student_only_their_own(server):
    stored = server.release.rows("SELECT * FROM runs_handin ORDER BY created")
    assert sorted(row["met"] for row in stored) == ([1] if server.release.name in ("shared-6212eb7e", "shared-5c6fa7dc") else [0, 1])
    shown = hand_ins(server, "teacher")
    assert [[UUID(submission["run"]), *(submission[name] for name in FACTS)] for submission in shown] == [
        [UUID(row["run_id"]), *(row[name] for name in FACTS)] for row in stored
    ]
    assert [bool(submission["missing"]) for submission in shown] == [not row["met"] for row in stored]
    assert [server.finished(submission["run"], "teacher")["digest"] for submission in shown] == [row["digest"] for row in stored]
    assert [hand_in["run"] for hand_in in hand_ins(server, "student")] == [server.release.kept["runs_of_student"]["hand-in"]["id"]]


@copies(since="fccde2f", quick=[])
def test_stored_runs_get_the_same_verdict_again(server):
    for hand_in in hand_ins(server, "teacher"):
        verdict = post(server.client("teacher"), f"/api/challenges/{hand_in['challenge']}/judge/", {"run": hand_in["run"]})
        assert (verdict["met"], verdict["faults"]) == (hand_in["met"], hand_in["faults"])


@copies(since="fccde2f", quick=[], proof=["fccde2f"])
def test_stored_assignment_accepts_new_submission(server):
    kept, student = server.release.kept, server.client("student")
    begun = post(student, f"/api/challenges/{kept['challenge']}/runs/", {"assignment": kept["assignment"]})
    made = post(student, f"/api/assignments/{kept['assignment']}/hand-ins/", {"challenge": kept["challenge"], "run": begun["id"]})
    assert (made["met"], made["late"]) == (False, False)
    assert len(hand_ins(server, "teacher")) == len(server.release.rows("SELECT id FROM runs_handin")) + 1


@copies(since="fccde2f")
def test_a_challenge_is_exported_and_read_unchanged(server):
    for before in server.release.documents("challenge").values():
        now = server.client("teacher").get(f"/api/challenges/{server.release.kept['challenge']}/document.json").json()
        assert differences(before, now, verbatim=True) == []
        assert differences(before, parse(before).document(), verbatim=True) == []


@copies(since="fccde2f")
def test_an_exported_challenge_is_imported(server):
    """The import runs the solution. With another engine, the same actions need not solve the challenge any more."""
    for document in server.release.documents("challenge").values():
        response = server.client("student").post("/api/challenges/", {"document": document}, "application/json")
        if not server.same_engine and response.status_code == 400 and response.json()["field"].startswith("solution"):
            pytest.skip("the stored solution does not solve the challenge with the current engine")
        assert response.status_code == 201, response.content
