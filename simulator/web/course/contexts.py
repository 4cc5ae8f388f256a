"""The template contexts of the course's pages, in the active language. The server and the static site share them."""

from dataclasses import dataclass
from datetime import date

from django.forms.utils import flatatt

from simulator.runs.course import content, exercise_content, live
from simulator.runs.course.class_progress import is_past_due
from simulator.runs.course.content import Entry, Term
from simulator.runs.course.lesson_steps import LessonOutline, has_lesson, lesson_outlines
from simulator.runs.course.outlines import Outline, OutlineChapter
from simulator.stage.page_data import read_only_data
from simulator.web import shown
from simulator.web.course.links import ServerLinks
from simulator.web.sharing import display

Context = dict[str, object]


@dataclass(frozen=True, slots=True)
class Link:
    """A lesson, concept, exercise, scenario or challenge with its URL."""

    to: Entry | Term
    url: str


@dataclass(frozen=True, slots=True)
class ChapterView:
    """A chapter of the learner's course. `url` leads to its lesson, or else to its first page."""

    number: int
    about: Entry
    concepts: list[Link]
    challenge: Link | None
    assigned: bool
    due: date | None
    past_due: bool
    url: str = ""
    lesson: LessonOutline | None = None
    is_solvable: bool = True

    @property
    def steps(self) -> list[str]:
        """The progress keys of the lesson's steps."""
        return [step.key for step in self.lesson.steps] if self.lesson else []

    @property
    def attributes(self) -> str:
        """The HTML attributes from which marks.js counts progress. On a site without the engine, no challenge can be solved."""
        keys = {"data-steps": " ".join(self.steps), "data-concepts": " ".join(link.to.key for link in self.concepts)}
        challenge = self.challenge.to.key if self.challenge and self.is_solvable else None
        return flatatt({"data-chapter": True, "data-ends-in": challenge, **keys})


def overview(outline: Outline, links: ServerLinks) -> Context:
    """All chapters."""
    return common(outline, chapter_views(outline, links), links) | {"page_data": {}}


def glossary(outline: Outline, links: ServerLinks) -> Context:
    """All concepts, also those outside the learner's course. English terms are in alphabetical order, Chinese ones by chapter."""
    language = shown.language()
    terms = [_concept(key, links) for key in content.concept_keys()]
    groups: dict[str, list[Link]] = {}
    for link in terms if language.startswith("zh") else sorted(terms, key=lambda link: link.to.title.casefold()):
        assert isinstance(link.to, Term)
        heading = content.chapter(link.to.chapter).title if language.startswith("zh") else link.to.title[0].upper()
        groups.setdefault(heading, []).append(link)
    return common(outline, [], links) | {"groups": list(groups.items()), "count": len(terms), "page_data": {}}


def concept(key: str, outline: Outline, links: ServerLinks) -> Context:
    """A concept's page."""
    page = content.page(key)
    home = page.term.chapter
    chapters = chapter_views(outline, links)
    runs = live.question_runs(key, shown.language())
    data = {
        **display.with_urls(read_only_data(runs)),
        "concept": key,
        "question": page.question,
        "traces": [links.trace(key, lane, live.trace_name(run)) for lane, run in enumerate(runs)],
    }
    return (
        common(outline, chapters, links)
        | _position(key, home, chapters)
        | {
            "page": page,
            "page_data": data,
            "lesson": Link(content.chapter(home), links.lesson(home)) if has_lesson(home) else None,
            "full_stage_url": links.stage(key, page.scenario),
            "scenarios": [Link(entry, links.stage(key, entry.key)) for entry in page.scenarios],
            "challenge": Link(page.challenge, links.challenge(page.challenge.key)),
            "related": [Link(term, links.concept(term.key)) for term in page.related],
        }
    )


def exercise(key: str, outline: Outline, links: ServerLinks) -> Context:
    """An exercise's page."""
    page = exercise_content.page(key)
    editor = {"editor": exercise_content.editor_data(key)} if links.interactive else {}
    chapters = chapter_views(outline, links)
    return (
        common(outline, chapters, links)
        | _position(key, "", chapters)
        | {
            "page": page,
            "page_data": {"concept": key, "answer": page.bug.answer, **editor},
            "adapter": exercise_content.adapter_listing() if editor else [],
            "scenario": Link(page.scenario, links.stage(key, page.scenario.key)),
            "related": [Link(term, links.concept(term.key)) for term in page.concepts],
        }
    )


def common(outline: Outline, chapters: list[ChapterView], links: ServerLinks) -> Context:
    """The fields of every page of the course."""
    return {"links": links, "outline": outline, "chapters": chapters, "total": sum(len(chapter.concepts) for chapter in chapters)}


def chapter_views(outline: Outline, links: ServerLinks) -> list[ChapterView]:
    """The chapters of the learner's course, numbered from 1."""
    lessons = lesson_outlines()
    return [_chapter(number, chapter, lessons.get(chapter.key), links) for number, chapter in enumerate(outline.chapters, 1)]


def _chapter(number: int, chapter: OutlineChapter, lesson: LessonOutline | None, links: ServerLinks) -> ChapterView:
    concepts = [_concept(key, links) for key in chapter.concepts]
    challenge = Link(content.challenge(chapter.challenge), links.challenge(chapter.challenge)) if chapter.challenge else None
    about = content.chapter(chapter.key)
    url = links.chapter(chapter, lesson.steps if lesson else ())
    return ChapterView(
        number, about, concepts, challenge, chapter.assigned, chapter.due, is_past_due(chapter), url, lesson, links.has_challenges
    )


def _concept(key: str, links: ServerLinks) -> Link:
    return Link(content.listed(key), links.concept(key))


def _position(key: str, home: str, chapters: list[ChapterView]) -> Context:
    """A page's chapter and its neighbours in the course. Optional reading has no `place`, and belongs to the chapter `home`."""
    path = [(chapter, link) for chapter in chapters for link in chapter.concepts]
    at = next((index for index, (_chapter, link) in enumerate(path) if link.to.key == key), None)
    if at is None:
        return {"here": key, "chapter": next((chapter for chapter in chapters if chapter.about.key == home), None)}
    chapter, link = path[at]
    return {
        "here": key,
        "chapter": chapter,
        "place": chapter.concepts.index(link) + 1,
        "ends_chapter": link is chapter.concepts[-1],
        "previous": path[at - 1][1] if at else None,
        "following": path[at + 1][1] if at + 1 < len(path) else None,
    }
