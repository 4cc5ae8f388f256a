"""An exercise of "Build your own" as a learner uses it, on a server and on the static site."""

import re

import pytest
from playwright.sync_api import expect

from simulator.scenarios.exercises.library import exercises
from tests.browser.accessibility import barriers

pytestmark = pytest.mark.proof

KEY = "build-lin-kv"


def choose(page, right):
    question = exercises()[KEY].page.question
    choice = next(choice for choice in question.choices if (choice.key == question.answer) == right)
    page.get_by_role("radio", name=choice.label.en).check()
    expect(page.locator(".blamed").first).to_contain_text(choice.code.splitlines()[0].strip())


def test_the_fix_appears_after_the_first_answer_which_is_kept(page, views):
    page.set_viewport_size({"width": 390, "height": 844})
    page.route("**/api/course/answers/", lambda route: route.fulfill(status=503), times=1)
    page.goto(f"/learn/{KEY}/")
    page.get_by_role("button", name="Check my answer").click()  # without a choice
    choose(page, right=False)
    expect(page.locator("[data-revealed]:visible")).to_have_count(0)
    found = list(barriers(page, views=views))
    page.get_by_role("button", name="Check my answer").click()
    expect(page.locator(".exercise-fix del").first).to_be_visible()
    expect(page.get_by_text("Your answer could not be saved.")).to_be_visible()
    page.get_by_role("button", name="Ask me again").click()
    choose(page, right=True)
    page.get_by_role("button", name="Try again").click()
    expect(page.locator("[data-done]")).to_have_text(re.compile("^1 of "))
    page.reload()
    expect(page.locator(".predict-verdict")).to_have_text("That is not the cause.")
    assert [*found, *barriers(page, views=views)] == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.troubles[:] = [trouble for trouble in page.troubles if "503" not in trouble]


def test_the_static_site_copies_commands_and_keeps_the_language_and_the_answer(page, site):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto(f"{site}en/index.html")
    page.get_by_role("link", name="Linearizable key-value store").click()
    choose(page, right=True)
    page.get_by_role("button", name="Check my answer").click()
    page.get_by_role("button", name="JavaScript").click()
    page.reload()
    expect(page.locator(".predict-verdict")).to_have_text("Correct.")
    page.locator(".exercise-check").get_by_role("button", name="Copy").click()
    expect(page.get_by_text("Copied.")).to_be_visible()
    assert page.evaluate("navigator.clipboard.readText()") == exercises()[KEY].command("./starter.mjs")
    expect(page.get_by_text("Ordinary Go is allowed: goroutines, timers")).to_be_hidden()
    page.get_by_role("button", name="Go", exact=True).click()
    expect(page.get_by_text("Ordinary Go is allowed: goroutines, timers")).to_be_visible()
    expect(page.locator(".exercise-check code:visible")).to_contain_text("--go starter")
