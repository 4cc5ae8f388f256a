"""JSON representations of challenges, assignments and submissions for pages, REST and the stage, in the active language."""

import logging
from collections.abc import Iterable
from typing import Any

from django.urls import reverse

from simulator.runs import Mistake, access, service, told
from simulator.runs.access import Who
from simulator.runs.models import Assignment, Challenge, HandIn, Run

log = logging.getLogger(__name__)


def challenge(row: Challenge, who: Who, assignment: Assignment | None = None) -> dict[str, Any]:
    """A challenge with its URL."""
    address = reverse("challenge", args=[row.key])
    return {**service.challenge_json(row, who), "url": f"{address}?assignment={assignment.pk}" if assignment else address}


def challenges(rows: Iterable[Challenge], who: Who, assignment: Assignment | None = None) -> list[dict[str, Any]]:
    """The challenges, easiest first. One that is no longer valid in this version is logged and skipped."""
    done, items = service.solved(who), []
    for row in rows:
        try:
            items.append(challenge(row, who, assignment) | {"solved": row.key in done, "id": row.pk, "order": row.document.get("order", 0)})
        except Mistake as error:
            log.warning("challenge %s is invalid: %s", row.key, error)
    return sorted(items, key=lambda item: (item["level"], item["order"], item["key"]))


def played(run: Run, who: Who) -> dict[str, Any] | None:
    """The stage's data about the challenge that `run` belongs to, or None."""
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
    """The name on the user's latest submission, or ""."""
    return access.mine(who, HandIn.objects.order_by("-created")).values_list("name", flat=True).first() or ""


def brief(row: Assignment, who: Who, name: str | None = None) -> dict[str, Any]:
    """An assignment. Lists pass the result of `last_name` as `name`, to query it only once."""
    return {
        "id": str(row.pk), "title": row.title, "due": row.due and row.due.isoformat(), "url": reverse("assignment", args=[row.pk]),
        "mine": access.can_change(who, row), "name": last_name(who) if name is None else name, "created": row.created.isoformat(),
    }


def hand_in(row: HandIn) -> dict[str, Any]:
    """A submission."""
    return {
        "challenge": row.challenge.key, "name": row.name, "met": row.met, "faults": row.faults, "tries": row.tries, "late": row.late,
        "created": row.created.isoformat(), "run": row.run_id and str(row.run_id), "url": row.run_id and reverse("run", args=[row.run_id]),
        "missing": [told.told(finding["sentence"]) for finding in row.findings if not finding["met"]],
    }


def students(row: Assignment, who: Who) -> list[dict[str, Any]]:
    """The teacher's results, one row for each student."""
    found = service.students(row, who)
    alike = service.identical_submissions(found)
    return [{
        "name": student.name, "account": student.account, "solved": sum(best.met for best in student.best.values()),
        "hand_ins": {best.challenge.key: hand_in(best) | {"alike": alike.get(best.pk, [])} for best in student.best.values()},
    } for student in found]
