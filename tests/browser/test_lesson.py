"""Follow me: a teacher and two others, of whom one breaks away with a branch and one loses the connection."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, run_scenario, seek
from tests.conftest import PATIENCE_MS


@pytest.fixture
def others(page, kept):
    """Two more people, each with a browser of their own."""
    contexts = [kept.browser.new_context(**kept.options) for _ in range(2)]
    pages = [context.new_page() for context in contexts]
    for student in pages:
        student.set_default_timeout(PATIENCE_MS)
    yield pages
    for context in contexts:
        context.close()


def strip(page: Page):
    """The line that says whom one follows, or who follows."""
    return page.locator(".lesson-strip")


def stands_at(page: Page, at_s: str) -> None:
    """Wait until the cursor is there."""
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", at_s)


def crash_a_server(page: Page) -> None:
    """By keyboard: to the first server, and C."""
    page.get_by_role("application").focus()
    heading = page.get_by_role("complementary", name="Inspector").get_by_role("heading", level=2)
    for _ in range(10):
        before = heading.inner_text()
        page.keyboard.press("n")
        expect(heading).not_to_have_text(before)
        if heading.inner_text().startswith("server"):
            break
    page.keyboard.press("c")


@pytest.mark.proof
def test_a_class_follows_one_breaks_away_and_one_comes_back(page, others):
    curious, unlucky = others
    run = run_scenario(page, "Raft: figure 8 without the commit rule")
    page.get_by_role("button", name="Pause").click()
    page.get_by_role("button", name="Follow me").click()
    code = page.locator(".lesson-large").inner_text()
    page.get_by_role("dialog").get_by_role("button", name="Close").click()
    for student in others:
        student.goto("/follow/")
        student.get_by_label("Code").fill(code.lower())
        student.get_by_role("button", name="Join").click()
        expect(strip(student)).to_contain_text("You are following your teacher")
    expect(strip(page)).to_contain_text("2 followers")

    page.get_by_role("button", name="Go to the start").click()
    page.get_by_role("tab", name="Log", exact=True).click()
    for student in others:
        stands_at(student, "0.000")
        expect(student.get_by_role("tab", name="Log", exact=True)).to_have_attribute("aria-selected", "true")
    page.get_by_role("tab", name="Topology").click()

    unlucky.context.set_offline(True)
    expect(strip(unlucky)).to_contain_text("Connection lost")
    seek(page, 2.2)
    now = page.get_by_role("slider", name="Time").get_attribute("aria-valuenow")
    stands_at(curious, now)
    expect(curious.get_by_role("tab", name="Topology")).to_have_attribute("aria-selected", "true")

    crash_a_server(curious)
    curious.wait_for_url(lambda url: "/runs/" in url and run not in url)
    expect(strip(curious)).to_contain_text("You are exploring on your own")
    assert run_id(page) == run
    stands_at(page, now)

    unlucky.context.set_offline(False)
    expect(strip(unlucky)).to_contain_text("You are following your teacher")
    expect(unlucky.get_by_text(re.compile("Reconnected to your teacher"))).to_be_visible()
    stands_at(unlucky, now)

    crash_a_server(page)
    page.wait_for_url(lambda url: "/runs/" in url and run not in url)
    page.reload()
    curious.get_by_role("button", name="Rejoin the teacher").click()
    for student in others:
        student.wait_for_url(f"**/runs/{run_id(page)}/**")
        expect(strip(student)).to_contain_text("You are following your teacher")

    page.get_by_role("button", name="End the lesson").click()
    for student in others:
        expect(strip(student)).to_contain_text("The lesson has ended")
