"""The chapters and concepts that a learner sees: those of their class's course, of the site's, or of the built-in one."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from simulator.runs.access import Who, mine
from simulator.runs.models import Course, CourseClass, Membership
from simulator.scenarios.course import library


@dataclass(frozen=True, slots=True)
class OutlineChapter:
    """A chapter, with the keys of its concepts in order and of its closing challenge. A chapter of exercises has no challenge."""

    key: str
    concepts: tuple[str, ...]
    challenge: str | None
    assigned: bool = False
    due: date | None = None


@dataclass(frozen=True, slots=True)
class Outline:
    """A course. `title` is empty for the built-in one. `class_id` and `class_title` are those of the learner's class, if any."""

    title: str
    chapters: tuple[OutlineChapter, ...]
    class_id: UUID | None = None
    class_title: str = ""


def builtin_outline() -> Outline:
    """The built-in course. It needs no database."""
    return Outline("", tuple(OutlineChapter(key, chapter.concepts, chapter.challenge) for key, chapter in library.chapters().items()))


def outline(who: Who) -> Outline:
    """The course as `who` sees it. A member of several classes follows the one they joined last."""
    membership = mine(who, Membership.objects.select_related("course_class__course")).order_by("-created", "-pk").first()
    return class_outline(membership.course_class) if membership else course_outline(None)


def class_outline(course_class: CourseClass) -> Outline:
    """The course of a class, with its assigned chapters."""
    course = course_outline(course_class.course)
    chapters = tuple(_with_assignment(chapter, course_class.assigned) for chapter in course.chapters)
    return Outline(course.title, chapters, course_class.pk, course_class.title)


def course_outline(course: Course | None) -> Outline:
    """The outline of `course`, or of the site's course. Chapters and concepts that this version no longer has are left out."""
    course = course or Course.objects.filter(is_default=True).first()
    if course is None:
        return builtin_outline()
    known = library.chapters()
    chapters = (
        OutlineChapter(entry["key"], _still_available(entry["key"], entry["concepts"]), known[entry["key"]].challenge)
        for entry in course.chapters
        if entry["key"] in known
    )
    return Outline(course.title, tuple(chapter for chapter in chapters if chapter.concepts) or builtin_outline().chapters)


def available_concepts(chapter: str) -> tuple[str, ...]:
    """The concepts that a course may list in a chapter: the built-in course's, then the optional ones."""
    optional = (concept for concept, home in library.chapter_keys().items() if home == chapter)
    return tuple(dict.fromkeys((*library.chapters()[chapter].concepts, *optional)))


def _still_available(chapter: str, concepts: list[str]) -> tuple[str, ...]:
    available = available_concepts(chapter)
    return tuple(concept for concept in concepts if concept in available)


def _with_assignment(chapter: OutlineChapter, assigned: Mapping[str, str | None]) -> OutlineChapter:
    due = assigned.get(chapter.key)
    return OutlineChapter(
        chapter.key, chapter.concepts, chapter.challenge, chapter.key in assigned, date.fromisoformat(due) if due else None
    )
