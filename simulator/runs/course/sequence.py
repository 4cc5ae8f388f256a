"""Decides what a finished story offers next. It needs no database, so a static export can use it too."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal

from simulator.runs.course.outlines import Outline, OutlineChapter
from simulator.scenarios.course import library
from simulator.scenarios.exercises.library import exercises


@dataclass(frozen=True, slots=True)
class Step:
    """A scenario, the page of a concept or exercise, or a challenge. `concept` is set for a scenario that continues that concept's list."""

    kind: Literal["scenario", "concept", "challenge"]
    key: str
    concept: str = ""


def opens(concept: str, scenario: str) -> bool:
    """Whether a concept's page opens a scenario: from its list, or from its question. `concept` may be any text."""
    if concept in exercises():
        return scenario == exercises()[concept].page.scenario
    return concept in library.chapter_keys() and scenario in (*library.page(concept).scenarios, library.page(concept).question.scenario)


def after_challenge(challenge: str, course: Outline) -> OutlineChapter | None:
    """The chapter after the one that ends in `challenge`. None after the last chapter, or if none ends in it."""
    for chapter, following in pairwise(course.chapters):
        if chapter.challenge == challenge:
            return following
    return None


def next_step(scenario: str, course: Outline, same_system: Sequence[str], concept: str = "") -> Step:
    """The step after a built-in scenario: on the page of `concept`, else in the course, else in its system.

    `same_system` has the built-in scenarios of its system in order, including itself. The last of them leads to the first.
    """
    if opens(concept, scenario) and concept not in exercises():
        return _in_concept(scenario, concept, course)
    steps, current = _course_steps(course), Step("scenario", scenario)
    if current in steps:
        return steps[steps.index(current) + 1]
    if len(same_system) > 1:
        return Step("scenario", same_system[(same_system.index(scenario) + 1) % len(same_system)])
    return steps[0] if steps else Step("concept", course.chapters[0].concepts[0])


def _course_steps(course: Outline) -> list[Step]:
    """Each chapter's scenarios, then its challenge. A scenario appears only at its first mention, so that the path has no loop."""
    steps: list[Step] = []
    for chapter in course.chapters:
        if chapter.challenge is None:
            continue
        mentioned = dict.fromkeys(Step("scenario", key) for concept in chapter.concepts for key in library.page(concept).scenarios)
        steps += [*(step for step in mentioned if step not in steps), Step("challenge", chapter.challenge)]
    return steps


def _in_concept(scenario: str, concept: str, course: Outline) -> Step:
    listed = list(dict.fromkeys(library.page(concept).scenarios))
    if scenario not in listed:  # the question's scenario
        return Step("scenario", listed[0], concept)
    if scenario != listed[-1]:
        return Step("scenario", listed[listed.index(scenario) + 1], concept)
    chapter = next((chapter for chapter in course.chapters if concept in chapter.concepts), None)
    return _after_concept(concept, chapter) if chapter else Step("challenge", library.page(concept).challenge)


def _after_concept(concept: str, chapter: OutlineChapter) -> Step:
    """The next concept's page, not its first scenario, whose story would give away the answer to the page's question."""
    later = chapter.concepts[chapter.concepts.index(concept) + 1 :]
    assert chapter.challenge is not None
    return Step("concept", later[0]) if later else Step("challenge", chapter.challenge)
