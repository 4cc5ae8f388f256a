"""Validates and stores teachers' courses."""

from collections.abc import Sequence
from typing import TypedDict

from django.db import transaction

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.course import content
from simulator.runs.course.outlines import available_concepts, builtin_outline
from simulator.runs.models import Course
from simulator.scenarios.course import library


class ChapterEntry(TypedDict):
    """An element of `Course.chapters`."""

    key: str
    concepts: list[str]


def builtin_chapters() -> list[ChapterEntry]:
    """The chapters with which a new course starts."""
    return [{"key": chapter.key, "concepts": list(chapter.concepts)} for chapter in builtin_outline().chapters]


def validate_chapters(chapters: Sequence[ChapterEntry]) -> None:
    """Raise Mistake unless these are distinct built-in chapters, each with distinct concepts of its own."""
    if not chapters:
        raise Mistake("chapters", N_("Select at least one chapter."))
    _require_distinct_and_known([entry["key"] for entry in chapters], list(library.chapters()))
    for entry in chapters:
        if not entry["concepts"]:
            sentence = N_("Select at least one concept in “{chapter}”, or remove the chapter.")
            raise Mistake("chapters", Phrase(sentence, chapter=content.chapter(entry["key"]).title))
        _require_distinct_and_known(entry["concepts"], available_concepts(entry["key"]))


def save_course(course: Course, is_default: bool) -> None:
    """Store a course. If it becomes the site's default, the previous default stops being one."""
    validate_chapters(course.chapters)
    with transaction.atomic():
        if is_default:
            list(Course.objects.select_for_update().order_by("pk").values_list("pk"))  # concurrent saves take turns
            Course.objects.filter(is_default=True).update(is_default=False)
        course.is_default = is_default
        course.save()


def _require_distinct_and_known(keys: Sequence[str], known: Sequence[str]) -> None:
    for position, key in enumerate(keys):
        if key not in known or key in keys[:position]:
            raise Mistake("chapters", Phrase(N_("“{key}” is unknown here or is listed twice."), key=key[:60]))
