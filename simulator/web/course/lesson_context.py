"""The template context of a lesson's page, in the active language. The server and the static site share it."""

from dataclasses import dataclass

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from simulator.course.build import build_introduction
from simulator.course.built import BuiltLesson, BuiltStep, Introduction
from simulator.course.document import PLAYGROUND, Lesson
from simulator.course.prose import with_links
from simulator.runs.course import content
from simulator.runs.course.lesson_steps import anchor_of
from simulator.runs.course.outlines import Outline, builtin_outline
from simulator.web.course import contexts
from simulator.web.course.contexts import ChapterView, Context, Link
from simulator.web.course.links import ServerLinks


@dataclass(frozen=True, slots=True)
class StepView:
    """A section of the page. The playground has no `progress_key`."""

    anchor: str
    progress_key: str
    title: str
    before: str = ""
    after: str = ""
    has_question: bool = False
    description: str = ""


def lesson(built: BuiltLesson, outline: Outline, links: ServerLinks) -> Context:
    """A lesson's page. A chapter outside the learner's course has no number and no neighbours."""
    steps = [*built["steps"], built["playground"]]
    data = {"steps": [_step_data(built, step, links) for step in steps], "static": links.static}
    return _frame(built, outline, links) | {"sections": [_view(built, step, links) for step in steps], "page_data": data}


def pending_lesson(parsed: Lesson, outline: Outline, links: ServerLinks) -> Context:
    """The page of a lesson that is not built yet. Its sections have only headings, and the browser loads each `late_step`."""
    views = [StepView(anchor_of(step.key), _progress_key(parsed.chapter, step.key), step.title) for step in parsed.sections]
    steps = [{"anchor": anchor_of(step.key), "url": links.lesson_step(parsed, step.key)} for step in parsed.sections]
    return _frame(build_introduction(parsed), outline, links) | {"sections": views, "page_data": {"steps": steps, "pending": True}}


def late_step(parsed: Lesson, step: BuiltStep, links: ServerLinks) -> Context:
    """The HTML below a step's heading and the step's data, as `lesson` would have them."""
    introduction = build_introduction(parsed)
    html = render_to_string("course/_lesson_step.html", {"lesson": introduction, "step": _view(introduction, step, links)})
    return {"html": html, "step": _step_data(introduction, step, links)}


def _frame(built: Introduction, outline: Outline, links: ServerLinks) -> Context:
    chapters = contexts.chapter_views(outline, links)
    challenge = next((chapter.challenge for chapter in builtin_outline().chapters if chapter.key == built["chapter"]), None)
    terms = [term for term in map(content.term, content.concept_keys()) if term.chapter == built["chapter"]]
    return (
        contexts.common(outline, chapters, links)
        | _position(built["chapter"], chapters)
        | {
            "lesson": built,
            "lead": _prose(built["lead_html"], links),
            "challenge": Link(content.challenge(challenge), links.challenge(challenge)) if challenge else None,
            "terms": [Link(term, links.concept(term.key)) for term in terms],
        }
    )


def _position(key: str, chapters: list[ChapterView]) -> Context:
    at = next((index for index, chapter in enumerate(chapters) if chapter.about.key == key), None)
    if at is None:
        return {"chapter": None, "previous": None, "following": None}
    return {
        "chapter": chapters[at],
        "previous": chapters[at - 1] if at else None,
        "following": chapters[at + 1] if at + 1 < len(chapters) else None,
    }


def _progress_key(chapter: str, step_key: str) -> str:
    return "" if step_key == PLAYGROUND else f"{chapter}/{step_key}"


def _view(built: Introduction, step: BuiltStep, links: ServerLinks) -> StepView:
    key = step["key"]
    return StepView(
        anchor=anchor_of(key),
        progress_key=_progress_key(built["chapter"], key),
        title=step["title"],
        before=_prose(step["before_html"], links),
        after=_prose(step["after_html"], links),
        has_question=step["question"] is not None,
        description=step["runs"][step["start"]]["description"],
    )


def _step_data(built: Introduction, step: BuiltStep, links: ServerLinks) -> Context:
    stages = len(step["runs"]) if step["key"] == PLAYGROUND else 0
    return {
        "anchor": anchor_of(step["key"]),
        "progress_key": _progress_key(built["chapter"], step["key"]),
        "controls": step["controls"],
        "question": step["question"],
        "start": step["start"],
        "runs_url": links.lesson_runs(built, step),
        "stage_urls": [links.lesson_stage(built, step, index) for index in range(stages)],
    }


def _prose(html: str, links: ServerLinks) -> SafeString:
    """Safe, because prose.py escapes all of the author's text."""
    return SafeString(with_links(html, links.concept))
