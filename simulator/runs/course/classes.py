"""Classes: a teacher assigns chapters, and learners join by link."""

from collections.abc import Mapping
from datetime import date

from django.db import transaction
from django.db.models import Count, Q, QuerySet

from simulator.engine.words import N_
from simulator.runs import Forbidden, Mistake, Phrase
from simulator.runs.access import Who, mine, needs_create
from simulator.runs.challenges.submissions import name_of
from simulator.runs.course.outlines import course_outline
from simulator.runs.models import Course, CourseClass, Membership, Run
from simulator.runs.owners.owned import Visibility
from simulator.runs.owners.owner_keys import same_owner
from simulator.runs.revisions import read_fields, require_revision

MAX_LEARNERS = 2000
"""Per class."""

LONGEST_TITLE = 200


def require_teacher(course_class: CourseClass, who: Who) -> None:
    """Raise Forbidden unless `who` owns the class. Staff are no exception, because other teachers are staff too."""
    if not (who.may_create and who.made(course_class)):
        raise Forbidden(N_("Only the teacher of this class can do this."))


def save_class(
    who: Who,
    title: str,
    course: Course | None,
    assigned: Mapping[str, date | None],
    existing: CourseClass | None = None,
    revision: str | None = None,
) -> CourseClass:
    """Create a class, or change `existing`. `assigned` maps chapters of the course to their optional due dates.

    Raises Mistake (409) if `existing` is no longer that of `revision`.
    """
    needs_create(who)
    if existing:
        require_teacher(existing, who)
    title = " ".join(title.split())
    if not 1 <= len(title) <= LONGEST_TITLE:
        raise Mistake("title", N_("title must be a string of 1 to 200 characters."))
    if not assigned:
        raise Mistake("chapters", N_("Select at least one chapter."))
    if not assigned.keys() <= {chapter.key for chapter in course_outline(course).chapters}:
        raise Mistake("chapters", N_("Only chapters of the class's course can be assigned."))
    saved = existing or CourseClass(visibility=Visibility.UNLISTED, **who.marks())
    with transaction.atomic():
        if existing:
            _lock(existing)
            existing.refresh_from_db()
            require_revision(revision, read_fields(existing))
        saved.title, saved.course = title, course
        saved.assigned = {key: due.isoformat() if due else None for key, due in assigned.items()}
        saved.save()
    return saved


def delete_class(course_class: CourseClass, who: Who) -> None:
    """Delete a class and its memberships. The learners keep their progress."""
    require_teacher(course_class, who)
    course_class.delete()


def with_learner_count(classes: QuerySet[CourseClass]) -> QuerySet[CourseClass]:
    """The classes, newest first, each with `learners`. A learner who joined twice and then signed in has two memberships."""
    visitors = Count("memberships__session_key", distinct=True, filter=Q(memberships__owner=None))
    return classes.annotate(learners=Count("memberships__owner", distinct=True) + visitors).order_by("-created")


def memberships(who: Who) -> QuerySet[Membership]:
    """The memberships of `who`, starting with the class whose course they follow."""
    found: QuerySet[Membership] = mine(who, Membership.objects.select_related("course_class")).order_by("-created", "-pk")
    return found


def join_class(course_class: CourseClass, who: Who, name: str = "") -> Membership:
    """Join a class, under `name` if `who` has no account. Joining again updates the name and switches to this class's course."""
    needs_create(who)
    name = name_of(who, name)
    with transaction.atomic():
        _lock(course_class)
        mine(who, course_class.memberships.all()).delete()
        if with_learner_count(CourseClass.objects.all()).get(pk=course_class.pk).learners >= MAX_LEARNERS:
            raise Mistake("class", Phrase(N_("This class is full: it has {most} learners."), most=MAX_LEARNERS), status=409)
        joined: Membership = Membership.objects.create(course_class=course_class, name=name, **who.marks())
    return joined


def leave_class(course_class: CourseClass, who: Who) -> None:
    """Leave a class, so that its teacher no longer sees the progress and the submitted runs of `who`."""
    course_class.program_submissions.filter(run__in=mine(who, Run.objects.order_by())).delete()
    mine(who, course_class.memberships.all()).delete()


def remove_learner(course_class: CourseClass, who: Who, membership_id: int) -> None:
    """Remove a learner from the class of `who`. The learner keeps their progress."""
    require_teacher(course_class, who)
    membership = course_class.memberships.filter(pk=membership_id).first()
    if membership:
        course_class.program_submissions.filter(run__in=Run.objects.filter(same_owner(membership)).order_by()).delete()
        course_class.memberships.filter(same_owner(membership)).delete()


def _lock(course_class: CourseClass) -> None:
    """Serialise changes to a class until the transaction ends. Raises Mistake (404) if a concurrent request has deleted it."""
    if CourseClass.objects.select_for_update().filter(pk=course_class.pk).first() is None:
        raise Mistake("class", N_("The class has been deleted."), status=404)
