""" "Follow me" with a teacher and two students: one creates a branch and the other loses the connection."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, run_scenario, seek, wait_until_done
from tests.conftest import PATIENCE_MS
from tests.front.hands import choose_from

pytestmark = pytest.mark.proof


@pytest.fixture
def others(page, kept):
    """Pages for two students, each in a separate browser context."""
    contexts = [kept.browser.new_context(**kept.options, reduced_motion="reduce") for _ in range(2)]
    pages = [context.new_page() for context in contexts]
    for student in pages:
        student.set_default_timeout(PATIENCE_MS)
    yield pages
    for context in contexts:
        context.close()


def strip(page: Page):
    """The status bar that shows whom the user follows, or the user's followers."""
    return page.locator(".lesson-strip")


def stands_at(page: Page, at_s: str) -> None:
    """Wait until the timeline cursor is at `at_s`."""
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", at_s)


def crash_a_server(page: Page) -> None:
    """Select the first server with the keyboard and press C."""
    page.get_by_role("application").focus()
    heading = page.get_by_role("complementary", name="Inspector").get_by_role("heading", level=2)
    for _ in range(10):
        before = heading.inner_text()
        page.keyboard.press("n")
        expect(heading).not_to_have_text(before)
        if heading.inner_text().startswith("server"):
            break
    page.keyboard.press("c")


def test_students_follow_branch_off_and_reconnect(page, others):
    curious, unlucky = others
    run = run_scenario(page, "Raft: figure 8 without the commit rule")
    wait_until_done(page, f"/api/runs/{run}/")
    seek(page, 2.2)
    choose_from(page, "Share", "Present to a class")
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

    unlucky.evaluate("() => { const now = Date.now; Date.now = () => now() + 2000; }")  # a shorter outage is not reported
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

    page.get_by_role("button", name="End the presentation").click()
    for student in others:
        expect(strip(student)).to_contain_text("The presentation has ended")
