"""Finds the classes whose assigned chapters depend on a course, so that its editor can be told."""

from collections import defaultdict
from collections.abc import Mapping
from uuid import UUID

from django.db.models import Q, QuerySet

from simulator.runs.course.outlines import course_outline
from simulator.runs.models import Course, CourseClass

Assigned = dict[str, frozenset[str]]
"""The concepts of each assigned chapter that a class's course has."""


def classes_by_chapter(course: Course) -> dict[str, list[str]]:
    """The titles of the classes that follow a stored course, for each chapter that is assigned to them."""
    found: dict[str, list[str]] = defaultdict(list)
    for row in _classes(course):
        if row.course_id or course.is_default:
            for chapter in row.assigned:
                found[chapter].append(row.title)
    return dict(found)


def assigned_now(course: Course | None) -> dict[UUID, Assigned]:
    """What is assigned, according to the database, to each class of `course` or of the site's course."""
    key = course.pk if course else None
    outlines = {None: course_outline(None), key: course_outline(Course.objects.filter(pk=key).first())}
    return {
        row.pk: {chapter.key: frozenset(chapter.concepts) for chapter in outlines[row.course_id].chapters if chapter.key in row.assigned}
        for row in _classes(course)
    }


def changed_classes(course: Course | None, before: Mapping[UUID, Assigned]) -> list[tuple[str, list[str]]]:
    """The title and the changed chapters of each class whose table differs from `before`, a result of `assigned_now`."""
    after = assigned_now(course)
    changes = [
        (row.title, [key for key in row.assigned if before[row.pk].get(key) != after[row.pk].get(key)])
        for row in _classes(course)
        if row.pk in before and row.pk in after
    ]
    return [(title, chapters) for title, chapters in changes if chapters]


def _classes(course: Course | None) -> QuerySet[CourseClass]:
    """The classes of `course`, and those that follow the site's course."""
    found: QuerySet[CourseClass] = CourseClass.objects.filter(Q(course=None) | Q(course_id=course and course.pk)).order_by("title", "pk")
    return found
