"""The place of a lesson's page in a teacher's course."""

import pytest
from django.template.loader import render_to_string

from simulator.course import library
from simulator.runs.course import lesson_cache
from simulator.runs.course.outlines import Outline, builtin_outline
from simulator.web.course import lesson_context
from simulator.web.course.links import SiteLinks
from tests.lessons.fixture import CHAPTER

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("order", "crumb", "neighbours"),
    [
        (["consensus", CHAPTER, "basics"], "Chapter 2", ["consensus", "basics"]),
        ([CHAPTER], "Chapter 1", [None, None]),
        (["basics"], "Optional reading", [None, None]),
    ],
)
def test_a_lesson_follows_the_order_of_the_course(custom_lesson, order, crumb, neighbours):
    chapters = {chapter.key: chapter for chapter in builtin_outline().chapters}
    outline = Outline("Custom", tuple(chapters[key] for key in order))
    context = lesson_context.lesson(lesson_cache.built(library.lesson(CHAPTER, "en")), outline, SiteLinks())
    page = render_to_string("course/lesson.html", context)
    assert [context[name] and context[name].about.key for name in ("previous", "following")] == neighbours
    assert context["challenge"].to.key == chapters[CHAPTER].challenge
    assert crumb in page
    assert page.count(f'data-lesson-step="{CHAPTER}/overload"') == 1
    assert "data-after hidden><p>The backlog" in page
