"""The progress of a class as the context of a table, and as rows of a CSV file."""

from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from django.utils.translation import gettext as _

from simulator.runs.course import class_progress, content
from simulator.runs.course.class_progress import ClassProgress, Tally

LESSON_COLUMNS = ("steps_done", "predictions", "predictions_right")
"""Fields of a tally. In the CSV they come last, because spreadsheets refer to the other columns by position."""


class Cell(NamedTuple):
    """A learner's tally in words. `state` is "complete", "overdue", "started" or "untouched".

    `answered` and `right` are about concept questions. Beside a lesson's `steps` and `predictions`, `questions` sums them up.
    """

    state: str
    answered: str
    right: str
    solved: bool
    steps: str = ""
    predictions: str = ""
    questions: str = ""


def cell(tally: Tally, past_due: bool) -> Cell:
    """The table cell for a chapter."""
    started = tally.answered or tally.solved or tally.steps_done
    state = "complete" if tally.complete else "overdue" if past_due else "started" if started else "untouched"
    right = _("{count} right").format(count=tally.right) if tally.answered else ""
    answered = f"{tally.answered}/{tally.questions}"
    if not tally.steps:
        return Cell(state, answered, right, bool(tally.solved))
    predictions = _("{right} of {count} right").format(right=tally.predictions_right, count=tally.predictions) if tally.predictions else ""
    questions = _("Glossary: {answered}, {right}").format(answered=answered, right=right) if tally.answered else ""
    return Cell(state, answered, right, bool(tally.solved), f"{tally.steps_done}/{tally.steps}", predictions, questions)


def table(progress: ClassProgress) -> dict[str, object]:
    """The context of classes/_table.html."""
    past_due = [class_progress.is_past_due(chapter) for chapter in progress.chapters]
    cached_cell = cache(cell)  # a large class has few distinct cells
    rows = [
        {"learner": learner, "total": class_progress.total(learner.chapters), "cells": list(map(cached_cell, learner.chapters, past_due))}
        for learner in progress.learners
    ]
    columns = [
        {
            "title": content.chapter(chapter.key).title,
            "due": chapter.due,
            **_summary([learner.chapters[index] for learner in progress.learners]),
        }
        for index, chapter in enumerate(progress.chapters)
    ]
    return {
        "rows": rows,
        "columns": columns,
        "total": class_progress.total(tally for learner in progress.learners for tally in learner.chapters),
    }


def csv_rows(progress: ClassProgress) -> Iterator[list[str | int]]:
    """The header, then one row for each learner. The text is not yet guarded against formulas."""
    yield [
        "name",
        "account",
        "questions",
        "answered",
        "right",
        "challenges",
        "solved",
        *(f"{chapter.key}_{name}" for chapter in progress.chapters for name in ("answered", "right", "solved")),
        "steps",
        *LESSON_COLUMNS,
        *(f"{chapter.key}_{name}" for chapter in progress.chapters for name in LESSON_COLUMNS),
    ]
    for learner in progress.learners:
        total = class_progress.total(learner.chapters)
        yield [
            learner.name,
            learner.account,
            total.questions,
            total.answered,
            total.right,
            total.challenges,
            total.solved,
            *(count for tally in learner.chapters for count in (tally.answered, tally.right, tally.solved)),
            total.steps,
            *(getattr(tally, name) for tally in (total, *learner.chapters) for name in LESSON_COLUMNS),
        ]


def _summary(tallies: Sequence[Tally]) -> dict[str, object]:
    total = class_progress.total(tallies)
    right, questions = _share_right(total.right, total.answered), ""
    if total.steps:
        questions = right and _("Glossary: {right}").format(right=right)
        right = _share_right(total.predictions_right, total.predictions)
    return {"complete": sum(tally.complete for tally in tallies), "right": right, "questions": questions}


def _share_right(right: int, answered: int) -> str:
    return _("{percent}% right").format(percent=round(100 * right / answered)) if answered else ""
