"""In the running product, a teacher trims the course and assigns it, a learner joins, and a finished story leads on."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from simulator.scenarios.course import library
from simulator.scenarios.library import builtin
from tests.browser.accessibility import barriers
from tests.browser.forms import post

pytestmark = pytest.mark.proof

DESKTOP = {"width": 1440, "height": 900}
"""An audit ends at a phone's size."""
TITLE = "Spring_term_section_B_on_Tuesday_and_Thursday_afternoons_in_room_101"


def selected(page, name: str) -> list[str]:
    return page.locator(f"[name='{name}']:checked").evaluate_all("(boxes) => boxes.map((box) => box.value)")


def test_a_teacher_reorders_the_course_and_sees_a_learners_answer(staff, views):
    page, (first, second, third, fourth, *rest) = staff, library.chapters().values()
    keys, concepts = list(library.chapters()), list(third.concepts)
    page.get_by_role("link", name="New course").click()
    page.get_by_label("Title").fill("Short course")
    up = page.get_by_role("button", name=f"Move up: {third.title.en}", exact=True).first
    up.press("Enter")
    page.keyboard.press("Enter")  # the focus has moved with the row
    rows = page.locator(".course-row:has([name=chapter])")
    rows.filter(has_text=first.title.en).locator(".course-grip").drag_to(rows.filter(has_text=fourth.title.en))
    rows.get_by_label(second.title.en).first.uncheck()
    page.locator("[data-summary]").first.click()
    page.locator("details[open] [data-step='1']").first.click()
    page.locator(f"details[open] [value='{concepts[-1]}']").uncheck()
    found = list(barriers(page, views=views))
    page.get_by_role("button", name="Save").click()
    page.wait_for_url("**/change/")
    assert selected(page, "chapter") == [keys[2], keys[3], keys[0], *keys[-len(rest) :]]
    assert selected(page, f"concepts-{keys[2]}") == [concepts[1], concepts[0], *concepts[2:-1]]

    page.get_by_role("link", name="Assign to a class").click()
    page.set_viewport_size(DESKTOP)
    page.get_by_label("Title").fill(TITLE)
    page.get_by_label(f"Due date (optional): {third.title.en}").fill("2020-03-01")
    for course in ("This site's course", "Short course"):  # switching keeps the input
        page.get_by_role("link", name=course).click()
        expect(page.get_by_role("link", name=course)).to_have_attribute("aria-current", "true")
        page.wait_for_load_state("networkidle")
    expect(page.get_by_label("Title")).to_have_value(TITLE)
    found += barriers(page, views=views)
    second_click = "(button) => button.dispatchEvent(new MouseEvent('click', { detail: 2, bubbles: true, cancelable: true }))"
    assert not page.get_by_role("button", name="Create link").evaluate(second_click), "a double click would create two classes"
    page.get_by_role("button", name="Create link").click()
    page.wait_for_url(re.compile("/classes/[0-9a-f-]{36}/"))
    link, teacher = page.url, page.context.cookies()

    page.context.clear_cookies()
    page.goto(link)
    page.get_by_label("Your name").fill("王小明")
    found += barriers(page, views=views)
    page.get_by_role("button", name="Join the class").click()
    page.wait_for_url("**/learn/")
    expect(page.get_by_role("link", name=f"Class: {TITLE}")).to_have_attribute("href", urlsplit(link).path)
    assert page.locator(".course-intro h1").bounding_box()["width"] < page.viewport_size["width"]
    post(page, "/api/course/answers/", concept=concepts[0], choice=library.page(concepts[0]).question.answer)

    page.context.clear_cookies()
    page.context.add_cookies(teacher)
    page.goto(link)
    cell = page.get_by_role("row", name="王小明").get_by_role("cell").last
    expect(cell).to_have_text(re.compile(rf"^0/\d+overdue.*Glossary: 1/{len(concepts) - 1}, 1 right"))
    assert [*found, *barriers(page, views=views)] == []


def test_a_finished_story_is_recorded_and_leads_to_the_concepts_next_scenario(page, views):
    concept = next(key for key in library.chapters()["cap"].concepts if len(library.page(key).scenarios) > 1)
    first, second = library.page(concept).scenarios[:2]
    page.goto("/runs/")
    page.goto(f"/runs/{post(page, '/api/runs/', scenario=first)['id']}/?concept={concept}")
    panel = page.get_by_role("region", name="What is happening")
    expect(panel.get_by_role("link", name="Back to")).to_have_attribute("href", f"/learn/{concept}/")
    offer = panel.get_by_role("button", name=f"Next scenario {builtin()[second].title.en}")
    expect(offer).to_have_count(0)
    assert page.request.get("/api/course/progress/").json()["scenarios"] == []
    with page.expect_response("**/api/course/scenarios/"):
        panel.locator(".story-title").last.click()
    assert page.request.get("/api/course/progress/").json()["scenarios"] == [first]
    page.wait_for_url(re.compile(rf"t=.*concept={concept}"))
    assert list(barriers(page, {"include": [[".story"]]}, views=views)) == []
    page.set_viewport_size(DESKTOP)
    offer.click()
    expect(page).to_have_title(f"{builtin()[second].title.en} · distviz")
    expect(panel.get_by_role("link", name="Back to")).to_be_visible()


def test_a_story_opens_with_the_scenarios_description(page):
    page.goto("/runs/")
    page.goto(f"/runs/{post(page, '/api/runs/', scenario='one-slow-server')['id']}/?t=0")
    intro = page.locator(".story-intro")
    expect(intro).to_have_text(re.compile(r"^.{1,160}\.$"))
    assert builtin()["one-slow-server"].text.en.startswith(intro.inner_text())
    page.locator(".story-title").first.click()
    expect(intro).to_have_count(0)
