"""Learners submit recorded runs of their programs to a class. A recording can be forged, so no submission counts as progress."""

from dataclasses import dataclass
from uuid import UUID

from django.db import transaction
from django.db.models import F, QuerySet

from simulator.engine.words import N_
from simulator.reports.program import deciding_check, verdict_of
from simulator.runs import Forbidden, Mistake, Phrase
from simulator.runs.access import Who, mine, needs_create
from simulator.runs.course.classes import require_teacher
from simulator.runs.models import CourseClass, Membership, ProgramSubmission, Run, State, StoredRecording
from simulator.runs.owners.owner_keys import of_session

MAX_SUBMISSIONS = 50
"""Per learner and class."""
MAX_OFFERED = 100


@dataclass(frozen=True, slots=True)
class Submitted:
    """A submission with its learner's name, and their account if they have one."""

    name: str
    account: str
    submission: ProgramSubmission


def submittable_runs(course_class: CourseClass, who: Who) -> list[Run]:
    """The newest recorded runs of `who` that have finished, and are not yet submitted to the class."""
    runs = _recorded_runs(who).exclude(program_submissions__course_class=course_class)
    return list(runs.only("document", "created").order_by("-created")[:MAX_OFFERED])


def submit_program_run(course_class: CourseClass, run_id: UUID, who: Who) -> ProgramSubmission:
    """Submit a recorded run of `who`, which lets the teacher view it. Submitting it again has no effect."""
    needs_create(who)
    with transaction.atomic():
        if not mine(who, course_class.memberships.select_for_update()).first():
            raise Forbidden(N_("Join the class before you submit a run."))
        run = _recorded_runs(who).select_for_update(of=("self",)).filter(pk=run_id).first()
        if run is None:
            raise Mistake("run", N_("Select a finished run of a program that you have imported."))
        if own_program_submissions(course_class, who).exclude(run=run).count() >= MAX_SUBMISSIONS:
            sentence = N_("You can submit at most {most} runs to a class. Withdraw one first.")
            raise Mistake("run", Phrase(sentence, most=MAX_SUBMISSIONS), status=429)
        check = deciding_check(run.summary)
        submission: ProgramSubmission = ProgramSubmission.objects.get_or_create(
            course_class=course_class,
            run=run,
            defaults={
                "program": StoredRecording.objects.values_list("program", flat=True).get(run=run),
                "config": run.document["config"],
                "faults": len(run.document["actions"]),
                "verdict": verdict_of(run.summary),
                "check_title": check["title"] if check else "",
            },
        )[0]
    return submission


def withdraw_program_run(course_class: CourseClass, run_id: UUID, who: Who) -> None:
    """Withdraw a submission of `who`. The run is kept."""
    own_program_submissions(course_class, who).filter(run=run_id).delete()


def own_program_submissions(course_class: CourseClass, who: Who) -> QuerySet[ProgramSubmission]:
    """The submissions of `who`, newest first."""
    found: QuerySet[ProgramSubmission] = course_class.program_submissions.filter(run__in=mine(who, Run.objects.order_by()))
    return found


def program_submissions(course_class: CourseClass, who: Who) -> list[Submitted]:
    """The submissions of all learners, newest first. Only the teacher may list them."""
    require_teacher(course_class, who)
    rows = list(course_class.program_submissions.annotate(owner_id=F("run__owner"), session_key=F("run__session_key")))
    members = {_owner(row): row for row in course_class.memberships.select_related("owner").order_by("created")} if rows else {}
    return [_submitted(members[_owner(row)], row) for row in rows if _owner(row) in members]


def _recorded_runs(who: Who) -> QuerySet[Run]:
    found: QuerySet[Run] = mine(who, Run.objects.filter(stored_recording__isnull=False, state=State.DONE))
    return found


def _owner(row: Membership | ProgramSubmission) -> int | str:
    return of_session(row.session_key) if row.owner_id is None else int(row.owner_id)


def _submitted(member: Membership, submission: ProgramSubmission) -> Submitted:
    if member.owner is None:
        return Submitted(member.name, "", submission)
    return Submitted(member.owner.get_full_name() or member.name, member.owner.get_username(), submission)
