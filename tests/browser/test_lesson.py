""" "Follow me" with a teacher and a student who loses the connection. tests/front/test_lesson.py has the details."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, seek, wait_until_done
from tests.browser.page_api import posted
from tests.conftest import PATIENCE_MS
from tests.front.hands import choose_from

pytestmark = pytest.mark.proof


@pytest.fixture
def student(page, kept):
    """A page in a separate browser context."""
    with kept.browser.new_context(**kept.options, reduced_motion="reduce") as context:
        context.set_default_timeout(PATIENCE_MS)
        yield context.new_page()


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


def test_a_student_follows_reconnects_and_is_taken_to_the_teachers_branch(page, student):
    page.goto("/accounts/login/")
    run = posted(page, "/api/runs/", {"scenario": "raft-first-election"})
    wait_until_done(page, f"/api/runs/{run['id']}/")
    page.goto(f"{run['url']}?t=0")
    choose_from(page, "Share", "Present to a class")
    code = page.locator(".lesson-large").inner_text()
    page.get_by_role("dialog").get_by_role("button", name="Close").click()
    student.goto("/follow/")
    student.get_by_label("Code").fill(code.lower())
    student.get_by_role("button", name="Join").click()
    expect(strip(student)).to_contain_text("You are following your teacher")
    expect(strip(page)).to_contain_text("1 follower")

    student.context.set_offline(True)
    expect(strip(student)).to_contain_text("Connection lost")
    seek(page, 2.2)
    now = page.get_by_role("slider", name="Time").get_attribute("aria-valuenow")
    assert float(now) > 0
    student.context.set_offline(False)
    stands_at(student, now)

    crash_a_server(page)
    page.wait_for_url(lambda url: "/runs/" in url and run["id"] not in url)
    student.wait_for_url(f"**/runs/{run_id(page)}/**")
    page.get_by_role("button", name="End the presentation").click()
    expect(strip(student)).to_contain_text("The presentation has ended")
