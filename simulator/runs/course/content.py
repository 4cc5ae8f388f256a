"""The course's texts in the active language, for its pages."""

from dataclasses import dataclass

from simulator.reports.language import get_language
from simulator.scenarios.challenges.library import read_heading
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import in_language, localized_lanes
from simulator.scenarios.course import library
from simulator.scenarios.course.document import Paper
from simulator.scenarios.exercises.library import exercises
from simulator.scenarios.library import builtin_index, builtin_named


@dataclass(frozen=True, slots=True)
class Entry:
    """A chapter, exercise, scenario or challenge: its title, and a sentence or paragraph about it."""

    key: str
    title: str
    text: str


@dataclass(frozen=True, slots=True)
class Term:
    """A glossary entry. `translation` is the term in the other language."""

    key: str
    title: str
    translation: str
    synonyms: tuple[str, ...]
    text: str
    chapter: str


@dataclass(frozen=True, slots=True)
class Page:
    """A concept's page. `question` is JSON for static/distviz/course/question.js."""

    term: Term
    question: dict[str, object]
    scenario: str
    scenarios: tuple[Entry, ...]
    challenge: Entry
    related: tuple[Term, ...]
    reading: tuple[Paper, ...]


def concept_keys() -> list[str]:
    """All concepts, chapter by chapter."""
    return list(library.chapter_keys())


def exercise_keys() -> list[str]:
    """All exercises, in teaching order."""
    return list(exercises())


def scenario_keys() -> dict[str, list[str]]:
    """The keys of the built-in scenarios by system, in the order of the gallery."""
    found: dict[str, list[str]] = {}
    for key, system in builtin_index().items():
        found.setdefault(system, []).append(key)
    return found


def term(key: str) -> Term:
    """The glossary entry of a concept."""
    concept = concepts()[key]
    own, other = (
        in_language(concept.terms, get_language()),
        in_language(concept.terms, "en" if get_language().startswith("zh") else "zh-hans"),
    )
    return Term(
        key,
        own[0],
        other[0] if other[0] != own[0] else "",
        (*own[1:], *other[1:]),
        in_language(concept.definition, get_language()),
        library.chapter_keys()[key],
    )


def listed(key: str) -> Entry | Term:
    """A concept or an exercise, as a chapter lists it."""
    if key not in exercises():
        return term(key)
    found = exercises()[key].page
    return Entry(key, in_language(found.title, get_language()), in_language(found.task, get_language()))


def chapter(key: str) -> Entry:
    """A chapter's title and learning goal."""
    found = library.chapters()[key]
    return Entry(key, in_language(found.title, get_language()), in_language(found.goal, get_language()))


def scenario(key: str) -> Entry:
    """A built-in scenario's title and summary."""
    found = builtin_named(key)
    return Entry(key, in_language(found.title, get_language()), in_language(found.summary, get_language()) or "")


def challenge(key: str) -> Entry:
    """A built-in challenge's title and task."""
    title, task = read_heading(key)
    return Entry(key, in_language(title, get_language()), in_language(task, get_language()))


def page(key: str) -> Page:
    """The page of a concept."""
    found = library.page(key)
    asked = found.question
    texts = {name: in_language(getattr(asked, name), get_language()) for name in ("caption", "ask", "context", "explanation")}
    question = {
        **asked.model_dump(include={"from_ns", "pause_ns", "until_ns", "answer"}),
        **texts,
        "choices": [{"key": choice.key, "label": in_language(choice.label, get_language())} for choice in asked.choices],
    }
    return Page(
        term(key),
        question,
        asked.scenario,
        tuple(map(scenario, found.scenarios)),
        challenge(found.challenge),
        tuple(map(term, found.related)),
        found.reading,
    )


def question_lanes(key: str) -> list[dict[str, object]]:
    """The lanes of a concept's question as {"title", "config"}; empty if it shows the scenario as it is."""
    question = library.page(key).question
    return localized_lanes(question.resolved_lanes(builtin_named(question.scenario).compare), get_language())
