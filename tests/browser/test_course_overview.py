"""The course's overview shows the progress in each lesson, and leads to the first unfinished step."""

import re

import pytest
from playwright.sync_api import expect

from simulator.runs.course.lesson_steps import DONE, lesson_steps
from simulator.scenarios.course import library
from tests.browser.forms import post

pytestmark = pytest.mark.proof

FIRST, SECOND, *_LATER = library.chapters()
LESSON = f"/learn/lessons/{FIRST}/"
MARK = "async (progress) => (await import(document.querySelector('link[href*=\"course/marks\"]').href)).markProgress(progress)"


def store(page, answers: dict[str, str]) -> None:
    for key, choice in answers.items():
        post(page, "/api/course/answers/", concept=key, choice=choice)
    page.reload()


def test_continue_leads_to_the_first_unfinished_step_until_the_progress_is_reset(page):
    steps = lesson_steps(FIRST)
    page.goto("/learn/")
    store(page, {steps[0].key: DONE, steps[2].key: DONE})
    for name in (f"Continue: {steps[1].title}", "Continue the lesson"):
        expect(page.get_by_role("link", name=name)).to_have_attribute("href", re.compile(f"{LESSON}#{steps[1].anchor}$"))
    expect(page.locator(f"#{FIRST} [data-count]")).to_have_text(f"2 of {len(steps)}")
    page.once("dialog", lambda dialog: dialog.accept())
    page.get_by_role("button", name="Reset my progress").click()
    expect(page.get_by_role("link", name="Start the course")).to_have_attribute("href", re.compile(f"{LESSON}$"))


@pytest.mark.parametrize("by_lesson", [True, False])
def test_the_lesson_and_the_concepts_questions_are_worth_the_same(page, by_lesson):
    chapter = library.chapters()[FIRST]
    questions = {key: library.question(key).answer for key in chapter.concepts}
    answers = {step.key: DONE for step in lesson_steps(FIRST)} if by_lesson else questions
    page.goto("/learn/")
    store(page, answers)
    following = page.locator(f"#{SECOND} .chapter-steps a").first.evaluate("(link) => link.href")
    expect(page.locator("[data-continue]")).to_have_attribute("href", following)
    expect(page.locator(".course-total progress")).to_have_js_property("value", len(questions))
    expect(page.locator(f"#{FIRST} .chapter-meter:visible .done")).to_have_count(len(answers))
    expect(page.locator(".complete")).to_have_count(0)
    page.evaluate(MARK, {"answers": answers, "scenarios": [], "challenges": [chapter.challenge, library.chapters()[SECOND].challenge]})
    expect(page.locator(".complete")).to_have_id(FIRST)


def test_steps_kept_by_the_browser_move_to_the_server_unless_it_has_them(page):
    known, new, *_rest = (step.key for step in lesson_steps(FIRST))
    removed = f"{FIRST}/removed-step"
    page.goto("/learn/")
    store(page, {known: DONE})
    kept = {"answers": dict.fromkeys((known, removed, new), DONE)}
    expect(page.locator("[data-steps-done]")).to_have_text(re.compile("^1 of "))
    page.evaluate("(kept) => localStorage.setItem('distviz.course', JSON.stringify(kept))", kept)
    with page.expect_request("**/api/course/answers/") as first:
        page.reload()
    assert first.value.post_data_json["concept"] == removed
    page.wait_for_function("() => localStorage.getItem('distviz.course') === '{}'")
    expect(page.locator("[data-steps-done]")).to_have_text(re.compile("^2 of "))
    assert page.request.get("/api/course/progress/").json()["answers"] == {known: DONE, new: DONE}
    page.troubles[:] = [trouble for trouble in page.troubles if "400" not in trouble]
