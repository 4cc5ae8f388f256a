"""Assignments and submissions. A submission is checked by the server, and is visible only to its student and the teacher."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db import transaction
from django.utils import timezone

from simulator.engine.words import N_
from simulator.runs import Forbidden, Mistake, Phrase
from simulator.runs.access import Who, mine, needs_change, needs_create
from simulator.runs.challenges.attempts import attempt_count, record_verdict, verdict
from simulator.runs.models import Assignment, Challenge, HandIn, Run, State
from simulator.runs.owners.owned import Visibility
from simulator.runs.owners.owner_keys import of_session
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.runs.program_runs.storage import is_recorded
from simulator.scenarios.mistake import kept

MAX_CHALLENGES = 50
MAX_SUBMISSIONS = 50
"""Per student, for each challenge of an assignment."""

LONGEST_NAME = 80


@dataclass(frozen=True, slots=True)
class Student:
    """One row of the teacher's results. `best` maps a challenge's id to the submission that counts."""

    name: str
    account: str
    best: dict[int, HandIn]


def create_assignment(title: str, challenges: Sequence[Challenge], who: Who, due: datetime | None = None) -> Assignment:
    """Create an assignment. Anyone with its link can take part."""
    needs_create(who)
    title = " ".join(title.split())
    if not 1 <= len(title) <= 200:
        raise Mistake("title", N_("title must be a string of 1 to 200 characters."))
    if not 1 <= len(challenges) <= MAX_CHALLENGES:
        raise Mistake("challenges", Phrase(N_("challenges must be a list of 1 to {most} challenges."), most=MAX_CHALLENGES))
    with transaction.atomic():
        assignment = Assignment.objects.create(title=title, due=due, visibility=Visibility.UNLISTED, **who.marks())
        assignment.challenges.set(challenges)
    return assignment


def delete_assignment(assignment: Assignment, who: Who) -> None:
    """Delete an assignment and its submissions. The students keep their runs."""
    needs_change(who, assignment)
    assignment.delete()


def submit(
    assignment: Assignment, challenge: Challenge, run: Run, who: Who, name: str = "", answer: str = "", confirmed: bool = False
) -> HandIn:
    """Check `run` and submit it, solved or not. Submitting the same run again has no effect.

    Raises Mistake (409) if it was already submitted under another name. A submission after the deadline is marked as late.
    """
    needs_create(who)
    if not who.made(run):
        raise Forbidden(N_("You can only submit your own runs. Apply an action to this run to create a branch that you own."))
    if run.comparison_id is not None:
        raise Mistake("run", N_("A run that is part of a comparison cannot be submitted."))
    if not assignment.challenges.filter(pk=challenge.pk).exists():
        raise Mistake("challenge", N_("This challenge is not part of the assignment."))
    name = name_of(who, name)
    earlier = assignment.hand_ins.filter(challenge=challenge, run=run).first()
    if earlier and earlier.name != name:
        sentence = N_("{name} has already submitted this run. Solve the challenge with a run of your own.")
        raise Mistake("name", Phrase(sentence, name=earlier.name), status=409)
    needs_consent(sharing_warning(run, str(Visibility.UNLISTED)), confirmed)  # the teacher gets to see the run
    judgement = verdict(challenge, run, answer)
    if earlier and (earlier.met or not judgement.met):
        return earlier
    if mine(who, assignment.hand_ins.all()).filter(challenge=challenge).count() >= MAX_SUBMISSIONS:
        raise Mistake("run", Phrase(N_("At most {most} runs can be submitted per challenge."), most=MAX_SUBMISSIONS), status=429)
    record_verdict(challenge, run, who, answer, assignment, judgement)
    fields = {
        "met": judgement.met,
        "faults": judgement.faults,
        "tries": max(1, attempt_count(challenge, who)),
        "late": is_late(assignment),
        "findings": [{"met": finding.met, "sentence": kept(finding.sentence)} for finding in judgement.findings],
        "digest": run.digest,
        "created": timezone.now(),
    }
    submission, _new = HandIn.objects.update_or_create(
        assignment=assignment, challenge=challenge, run=run, defaults=fields, create_defaults=fields | {"name": name, **who.marks()}
    )
    return submission


def name_of(who: Who, entered: str) -> str:
    """The student's display name: that of the account, or the one a visitor entered."""
    if who.signed_in:
        return str(who.user.get_full_name() or who.user.get_username())[:LONGEST_NAME]
    name = " ".join(entered.split())
    if not 1 <= len(name) <= LONGEST_NAME:
        raise Mistake("name", Phrase(N_("Your name must be 1 to {most} characters long."), most=LONGEST_NAME))
    return name


def is_late(assignment: Assignment) -> bool:
    """Whether the deadline has passed."""
    return assignment.due is not None and timezone.now() > assignment.due


def own_submissions(assignment: Assignment, who: Who) -> dict[int, HandIn]:
    """The best submissions of `who`, by challenge id."""
    return _best(mine(who, assignment.hand_ins.select_related("run")))


def students(assignment: Assignment, who: Who) -> list[Student]:
    """All students with a submission, sorted by name. Only the teacher may list them."""
    needs_change(who, assignment)
    rows: dict[tuple[int | None, str, str], list[HandIn]] = {}
    for row in assignment.hand_ins.select_related("owner", "run", "challenge"):
        rows.setdefault((row.owner_id, of_session(row.session_key), "" if row.owner_id else row.name), []).append(row)
    found = [Student(group[-1].name, group[-1].owner.get_username() if group[-1].owner else "", _best(group)) for group in rows.values()]
    return sorted(found, key=lambda student: (student.name.casefold(), student.account))


def identical_submissions(found: Iterable[Student]) -> dict[int, list[str]]:
    """The names of other students who submitted an identical run, by submission id."""
    same: dict[tuple[int, str], list[tuple[int, str]]] = {}
    for student in found:
        for submission in student.best.values():
            if submission.digest and submission.faults:
                same.setdefault((submission.challenge_id, submission.digest), []).append((submission.pk, student.name))
    return {key: [name for other, name in group if other != key] for group in same.values() if len(group) > 1 for key, _name in group}


def with_teachers(run: Run) -> Run:
    """Annotate `run` with the assignments and classes it was submitted to, whose teachers may then view it."""
    if run.visibility == Visibility.PRIVATE and run.state == State.DONE:
        programs = run.program_submissions.select_related("course_class") if is_recorded(run) else ()
        assignments = [submission.assignment for submission in run.hand_ins.select_related("assignment")]
        run.teachers = assignments + [submission.course_class for submission in programs]
    return run


def _best(rows: Iterable[HandIn]) -> dict[int, HandIn]:
    """The best submission for each challenge. Prefers solved, then on time, then fewer faults, then earlier."""
    found: dict[int, HandIn] = {}
    for row in rows:
        other = found.get(row.challenge_id)
        if other is None or _rank(row) < _rank(other):
            found[row.challenge_id] = row
    return found


def _rank(submission: HandIn) -> tuple[bool, bool, int, datetime]:
    return not submission.met, submission.late, submission.faults if submission.met else 0, submission.created
