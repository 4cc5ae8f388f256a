"""The progress of a class as the context of a table, and as rows of a CSV file."""

from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from django.utils.translation import gettext as _

from simulator.runs.course import content, service
from simulator.runs.course.service import ClassProgress, Tally


class Cell(NamedTuple):
    """A learner's tally in words. `state` is "complete", "overdue", "started" or "untouched"."""

    state: str
    answered: str
    right: str
    solved: bool


def cell(tally: Tally, past_due: bool) -> Cell:
    """The table cell for a chapter."""
    state = "complete" if tally.complete else "overdue" if past_due else "started" if tally.answered or tally.solved else "untouched"
    right = _("{count} right").format(count=tally.right) if tally.answered else ""
    return Cell(state, f"{tally.answered}/{tally.questions}", right, bool(tally.solved))


def table(progress: ClassProgress) -> dict[str, object]:
    """The context of classes/_table.html."""
    past_due = [service.is_past_due(chapter) for chapter in progress.chapters]
    cached_cell = cache(cell)  # a large class has few distinct cells
    rows = [
        {"learner": learner, "total": service.total(learner.chapters), "cells": list(map(cached_cell, learner.chapters, past_due))}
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
    return {"rows": rows, "columns": columns, "total": service.total(tally for learner in progress.learners for tally in learner.chapters)}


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
    ]
    for learner in progress.learners:
        total = service.total(learner.chapters)
        yield [
            learner.name,
            learner.account,
            total.questions,
            total.answered,
            total.right,
            total.challenges,
            total.solved,
            *(count for tally in learner.chapters for count in (tally.answered, tally.right, tally.solved)),
        ]


def _summary(tallies: Sequence[Tally]) -> dict[str, object]:
    total = service.total(tallies)
    right = _("{percent}% right").format(percent=round(100 * total.right / total.answered)) if total.answered else ""
    return {"complete": sum(tally.complete for tally in tallies), "right": right}
