"""JSON representations of challenges, assignments and submissions for pages, REST and the stage, in the active language."""

import logging
from collections.abc import Iterable, Sequence
from typing import Annotated, TypedDict
from uuid import UUID

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_

from simulator.challenges.presentation import action_kinds
from simulator.challenges.types import ChallengeJson
from simulator.rendering import told
from simulator.runs import Mistake, access
from simulator.runs.access import Who
from simulator.runs.challenges import attempts, submissions
from simulator.runs.challenges.presentation import challenge_json
from simulator.runs.challenges.repository import parsed
from simulator.runs.challenges.secret import attempt_of, hides_bug
from simulator.runs.course.outlines import outline
from simulator.runs.models import Assignment, Challenge, HandIn, Run
from simulator.web.course.next_step import after_solving

log = logging.getLogger(__name__)


class LinkedChallenge(ChallengeJson):
    """A challenge: a setup, the allowed actions and options, and the goals."""

    url: str


class ListedChallenge(LinkedChallenge):
    """A challenge in a list. `order` sorts it within its level."""

    solved: bool
    id: int
    order: int


class AssignmentJson(TypedDict):
    """An assignment. Anyone with its link can take part."""

    id: Annotated[str, UUID]
    title: str
    due: str | None
    url: str
    mine: bool
    name: Annotated[str, N_("The name you used for your last submission.")]
    created: str


class SubmissionJson(TypedDict):
    """A submitted run. `missing` has the messages of the unmet goals and rules."""

    challenge: str
    name: str
    met: bool
    faults: int
    tries: int
    late: bool
    created: str
    run: Annotated[Annotated[str, UUID] | None, N_("Null if the run's owner has deleted the run.")]
    url: str | None
    missing: list[str]


class ComparedSubmission(SubmissionJson):
    """A submission with the names of the other students who submitted an identical run."""

    alike: list[str]


class StudentJson(TypedDict):
    """One row of the teacher's results. `hand_ins` maps a challenge's key to the best submission."""

    name: str
    account: str
    solved: int
    hand_ins: dict[str, ComparedSubmission]


def challenge(row: Challenge, who: Who, assignment: Assignment | None = None) -> LinkedChallenge:
    """A challenge with its URL."""
    address = reverse("challenge", args=[row.key])
    return {**challenge_json(row, who), "url": f"{address}?assignment={assignment.pk}" if assignment else address}


def challenges(rows: Iterable[Challenge], who: Who, assignment: Assignment | None = None) -> list[ListedChallenge]:
    """The challenges, easiest first. One that is no longer valid in this version is logged and skipped."""
    solved = attempts.solved(who)
    items: list[ListedChallenge] = []
    for row in rows:
        try:
            order = row.document.get("order", 0)
            items.append({**challenge(row, who, assignment), "solved": row.key in solved, "id": row.pk, "order": order})
        except Mistake as error:
            log.warning("challenge %s is invalid: %s", row.key, error)
    return sorted(items, key=lambda item: (item["level"], item["order"], item["key"]))


def catalogue(found: Sequence[LinkedChallenge], system: str = "") -> dict[str, object]:
    """The context of challenges.html that lists `found`, or only those of one system."""
    shown = [item for item in found if system in ("", item["system"])]
    titles = {1: _("Beginner"), 2: _("Intermediate"), 3: _("Advanced")}
    by_level = {level: [item for item in shown if item["builtin"] and item["level"] == level] for level in titles}
    return {
        "levels": [{"title": titles[level], "challenges": items} for level, items in by_level.items() if items],
        "own": [item for item in shown if not item["builtin"]],
        "system": system,
        "systems": [{"key": key, "title": title} for key, title in dict.fromkeys((item["system"], item["system_title"]) for item in found)],
        "count": sum(item["builtin"] for item in found),
    }


def attempt_json(run: Run, who: Who) -> dict[str, object] | None:
    """The stage's data about the challenge that `run` belongs to, or None."""
    attempt = attempt_of(run)
    if attempt is None or not access.can_see(who, attempt.challenge):
        return None
    try:
        shown = challenge(attempt.challenge, who, attempt.assignment)
    except Mistake:
        return None
    answer = attempt.answer if who.made(attempt) or not hides_bug(run, who) else ""
    return {
        **shown,
        "answer": answer,
        "assignment": attempt.assignment and brief(attempt.assignment, who),
        "run": str(run.pk),
        "own": who.made(run),
        "course": after_solving(attempt.challenge.key, outline(who)),
        **action_kinds(parsed(attempt.challenge)),
    }


def last_name(who: Who) -> str:
    """The name on the user's latest submission, or ""."""
    return access.mine(who, HandIn.objects.order_by("-created")).values_list("name", flat=True).first() or ""


def brief(row: Assignment, who: Who, name: str | None = None) -> AssignmentJson:
    """An assignment. Lists pass the result of `last_name` as `name`, to query it only once."""
    return {
        "id": str(row.pk),
        "title": row.title,
        "due": row.due and row.due.isoformat(),
        "url": reverse("assignment", args=[row.pk]),
        "mine": access.can_change(who, row),
        "name": last_name(who) if name is None else name,
        "created": row.created.isoformat(),
    }


def hand_in(row: HandIn) -> SubmissionJson:
    """A submission."""
    return {
        "challenge": row.challenge.key,
        "name": row.name,
        "met": row.met,
        "faults": row.faults,
        "tries": row.tries,
        "late": row.late,
        "created": row.created.isoformat(),
        "run": row.run_id and str(row.run_id),
        "url": row.run_id and reverse("run", args=[row.run_id]),
        "missing": [told.told(finding["sentence"]) for finding in row.findings if not finding["met"]],
    }


def students(row: Assignment, who: Who) -> list[StudentJson]:
    """The teacher's results, one row for each student."""
    found = submissions.students(row, who)
    alike = submissions.identical_submissions(found)
    return [
        {
            "name": student.name,
            "account": student.account,
            "solved": sum(best.met for best in student.best.values()),
            "hand_ins": {best.challenge.key: {**hand_in(best), "alike": alike.get(best.pk, [])} for best in student.best.values()},
        }
        for student in found
    ]
