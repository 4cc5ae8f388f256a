"""The steps of the lessons, for navigation and progress. Nothing here simulates a run.

A finished step is stored as an answer with the key CHAPTER/STEP. Teachers can edit lessons, so its step or its choice may no longer exist.
"""

from dataclasses import dataclass

from django.utils.translation import get_language

from simulator.course import library
from simulator.course.document import Step

DONE = "_done"
"""The choice that finishes a step without a prediction. No question can have a choice with this key."""

PAGE_IDS = frozenset({"content", "contents", "dark-colours", "from-disk", "page-data", "stage"})
"""Ids that the layouts and their styles use. All other ids of the page have an underscore, which no step's key has."""


@dataclass(frozen=True, slots=True)
class LessonStep:
    """A step. Progress is stored under `key`, and `anchor` is its id on the lesson's page."""

    key: str
    anchor: str
    title: str
    choices: frozenset[str]
    answer: str | None

    def is_right(self, choice: str) -> bool | None:
        """None if `choice` is not a prediction: the question was skipped, or no longer has this choice."""
        return choice == self.answer if choice in self.choices else None


@dataclass(frozen=True, slots=True)
class LessonOutline:
    """A lesson's reading time and steps. The playground is not a step."""

    minutes: int
    steps: tuple[LessonStep, ...]


def anchor_of(step_key: str) -> str:
    """The id of a step on its page."""
    return f"{step_key}_step" if step_key in PAGE_IDS else step_key


def has_lesson(chapter: str) -> bool:
    """`chapter` may be any text."""
    return chapter in library.lesson_keys()


def lesson_outlines() -> dict[str, LessonOutline]:
    """All lessons by chapter, in the active language."""
    return {chapter: _outline(chapter) for chapter in library.lesson_keys()}


def lesson_steps(chapter: str) -> tuple[LessonStep, ...]:
    """The steps of a chapter's lesson; empty if it has none."""
    return _outline(chapter).steps if has_lesson(chapter) else ()


def find_step(key: str) -> LessonStep | None:
    """The step whose progress is stored under `key`."""
    return next((step for step in lesson_steps(key.partition("/")[0]) if step.key == key), None)


def _outline(chapter: str) -> LessonOutline:
    lesson = library.lesson(chapter, "zh-hans" if (get_language() or "").startswith("zh") else "en")
    return LessonOutline(lesson.header.minutes, tuple(_step(chapter, step) for step in lesson.steps))


def _step(chapter: str, step: Step) -> LessonStep:
    choices = step.figure.question.choices if step.figure.question else []
    return LessonStep(f"{chapter}/{step.key}", anchor_of(step.key), step.title, frozenset(choice.key for choice in choices), step.answer)
