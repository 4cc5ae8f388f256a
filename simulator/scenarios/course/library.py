"""Loads the built-in course: builtin/chapters.json, and builtin/<chapter>/<concept>.json for each concept."""

from functools import cache
from pathlib import Path

from pydantic import TypeAdapter

from simulator.scenarios.course.document import Chapter, ConceptPage, Question
from simulator.scenarios.exercises.document import BugQuestion
from simulator.scenarios.exercises.library import exercises

FOLDER = Path(__file__).parent / "builtin"


@cache
def chapters() -> dict[str, Chapter]:
    """The chapters by key, in teaching order."""
    return TypeAdapter(dict[str, Chapter]).validate_json((FOLDER / "chapters.json").read_bytes())


@cache
def chapter_keys() -> dict[str, str]:
    """The key of each concept's chapter, by concept."""
    return {path.stem: chapter for chapter in chapters() for path in sorted((FOLDER / chapter).glob("*.json"))}


@cache
def page(concept: str) -> ConceptPage:
    """The page of a concept. Raises KeyError if there is none."""
    return ConceptPage.model_validate_json((FOLDER / chapter_keys()[concept] / f"{concept}.json").read_bytes())


def question(key: str) -> Question | BugQuestion:
    """The question of a concept or an exercise. Raises KeyError if there is none."""
    return exercises()[key].page.question if key in exercises() else page(key).question
