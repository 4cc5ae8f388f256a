"""What pages, REST and the stage show of Challenges, Assignments and hand-ins: JSON, texts in the language in force."""

import logging
from collections.abc import Iterable
from typing import Any

from django.urls import reverse

from simulator.runs import Mistake, access, service, told
from simulator.runs.access import Who
from simulator.runs.models import Assignment, Challenge, HandIn, Run

log = logging.getLogger(__name__)


def challenge(row: Challenge, who: Who, assignment: Assignment | None = None) -> dict[str, Any]:
    """A CHALLENGE (see pages.py)."""
    address = reverse("challenge", args=[row.key])
    return {**service.challenge_json(row, who), "url": f"{address}?assignment={assignment.pk}" if assignment else address}


def challenges(rows: Iterable[Challenge], who: Who, assignment: Assignment | None = None) -> list[dict[str, Any]]:
    """CHALLENGEs, the easy ones first, each with "solved". One that a newer version no longer understands is left out, and logged."""
    done, made = service.solved(who), []
    for row in rows:
        try:
            made.append(challenge(row, who, assignment) | {"solved": row.key in done, "id": row.pk, "order": row.document.get("order", 0)})
        except Mistake as slip:
            log.warning("challenge %s is not understood: %s", row.key, slip)
    return sorted(made, key=lambda one: (one["level"], one["order"], one["key"]))


def played(run: Run, who: Who) -> dict[str, Any] | None:
    """What the stage shows of the Challenge that `run` was begun for; None where it was begun for none."""
    attempt = service.try_of(run)
    if attempt is None or not access.can_see(who, attempt.challenge):
        return None
    try:
        shown = challenge(attempt.challenge, who, attempt.assignment)
    except Mistake:
        return None
    answer = attempt.answer if who.made(attempt) or not service.hides_bug(run, who) else ""
    return {**shown, "answer": answer, "assignment": attempt.assignment and brief(attempt.assignment, who), "run": str(run.pk),
            "own": who.made(run)}


def last_name(who: Who) -> str:
    """The name of this person's latest hand-in, "" before the first."""
    return access.mine(who, HandIn.objects.order_by("-created")).values_list("name", flat=True).first() or ""


def brief(row: Assignment, who: Who, name: str | None = None) -> dict[str, Any]:
    """An ASSIGNMENT (see pages.py). name: the `last_name`, where a list has asked for it once."""
    return {
        "id": str(row.pk), "title": row.title, "due": row.due and row.due.isoformat(), "url": reverse("assignment", args=[row.pk]),
        "mine": access.can_change(who, row), "name": last_name(who) if name is None else name, "created": row.created.isoformat(),
    }


def hand_in(row: HandIn) -> dict[str, Any]:
    """A HANDIN (see pages.py)."""
    return {
        "challenge": row.challenge.key, "name": row.name, "met": row.met, "faults": row.faults, "tries": row.tries, "late": row.late,
        "created": row.created.isoformat(), "run": row.run_id and str(row.run_id), "url": row.run_id and reverse("run", args=[row.run_id]),
        "missing": [told.told(one["sentence"]) for one in row.findings if not one["met"]],
    }


def students(row: Assignment, who: Who) -> list[dict[str, Any]]:
    """The teacher's list: [{"name", "account", "solved", "hand_ins": {key of a challenge: HANDIN + "alike": names}}]."""
    found = service.students(row, who)
    alike = service.alike(found)
    return [{
        "name": student.name, "account": student.account, "solved": sum(one.met for one in student.best.values()),
        "hand_ins": {one.challenge.key: hand_in(one) | {"alike": alike.get(one.pk, [])} for one in student.best.values()},
    } for student in found]
