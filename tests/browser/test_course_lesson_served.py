"""A lesson on a server: stored progress, and the way from the playground to the stage."""

import re

import pytest
from playwright.sync_api import expect

from simulator.web.course.links import ServerLinks

pytestmark = pytest.mark.proof


def test_the_server_keeps_an_answer_and_opens_the_playground(page):
    page.goto(ServerLinks().lesson("basics"))
    expect(page.locator(".figure-pending")).to_have_count(0)
    choice = page.locator(".figure-choice").first
    with page.expect_response(lambda response: "/answers/" in response.url and response.request.post_data_json["choice"] != "_done"):
        choice.click()
    page.get_by_role("button", name="Open on the full stage").click()
    page.wait_for_url(re.compile("/runs/"))
    expect(page.locator("#stage canvas").first).to_be_visible()
    page.go_back()
    expect(choice).to_have_attribute("aria-pressed", "true")
    assert page.evaluate("localStorage.getItem('distviz.course')") is None


def test_the_first_step_works_while_the_others_are_missing(page):
    """No other test opens this lesson, so the server has not built it."""
    second = "**/steps/backup/*"
    page.route(second, lambda route: route.fulfill(body="not JSON"))
    page.goto(ServerLinks().lesson("replication"))
    expect(page.locator("#backup [role=alert]")).to_be_visible()
    expect(page.locator("figure")).to_have_count(1)
    with page.expect_response("**/answers/"):
        page.locator("#one-disk").locator(".figure-choice, .figure-control input:enabled:not(:checked)").first.dispatch_event("click")
    page.unroute(second)
    awaited = page.locator(".lesson-step").nth(4)
    awaited.evaluate("step => scrollBy({top: step.getBoundingClientRect().top - 150, behavior: 'instant'})")
    expect(awaited).to_have_class(re.compile("current"))
    page.locator("#backup").get_by_role("button", name="Try again").dispatch_event("click")
    expect(page.locator(".figure-pending")).to_have_count(0)
    assert awaited.bounding_box()["y"] == pytest.approx(150, abs=5)
    prose = page.locator(".lesson-prose").all_text_contents()
    page.reload()
    assert page.locator(".lesson-prose").all_text_contents()[3:] == prose[3:]  # after the step whose control was changed
