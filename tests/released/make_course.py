"""Adds a course, a class and the progress of its learners to the database of a small copy, through the pages' forms."""

from django.test import Client

from simulator.runs.models import Course, CourseClass, ProgramSubmission
from tests.released.asking import post
from tests.released.release import LOCAL, VISITOR

CHAPTERS = {"failures": ["timeout", "crash-failure"], "basics": ["distributed-system", "middleware", "message-passing"]}
"""Chapters and concepts are not in their built-in order."""

ANSWERS = {
    LOCAL: {"distributed-system": "all"},
    VISITOR: {"middleware": "same", "basics/timeout": "booked", "basics/two-computers": "_done"},
    "student": {"distributed-system": "all", "message-passing": "reply", "fan-out": "longer", "load-balancing/overload": "grows"},
}


def fill(clients: dict[str, Client], program_run: str) -> dict:
    """The ids of the course and the class. The student submits `program_run`."""
    concepts = {f"concepts-{chapter}": keys for chapter, keys in CHAPTERS.items()}
    _submit(clients["admin"], "/admin/runs/course/add/", {"title": "Failures first", "chapter": list(CHAPTERS), **concepts})
    course = Course.objects.get().pk
    assigned = {"assign-failures": "on", "assign-basics": "on", "due-basics": "2026-11-15"}
    _submit(clients["teacher"], f"/classes/new/?course={course}", {"title": "Autumn term", **assigned})
    course_class = str(CourseClass.objects.get().pk)
    _submit(clients["student"], f"/classes/{course_class}/join/", {})
    _submit(clients[VISITOR], f"/classes/{course_class}/join/", {"name": "Lin 林"})
    for owner, answers in ANSWERS.items():
        post(clients[owner], "/api/course/scenarios/", {"scenario": "raft-first-election"})
        for concept, choice in answers.items():
            post(clients[owner], "/api/course/answers/", {"concept": concept, "choice": choice})
    _submit(clients["student"], f"/classes/{course_class}/submit-run/", {"run": program_run})
    assert (CourseClass.objects.get().memberships.count(), ProgramSubmission.objects.count()) == (2, 1)
    return {"course": course, "class": course_class}


def _submit(client: Client, address: str, fields: dict) -> None:
    response = client.post(address, fields)
    assert response.status_code == 302, (address, response.status_code)
