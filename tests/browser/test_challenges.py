"""A challenge is solved on the stage, submitted, and seen by the teacher, who only had to share a link."""

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import run_id
from tests.browser.test_protocols import pause_at
from tests.conftest import PATIENCE_MS

pytestmark = pytest.mark.proof

DESKTOP = {"width": 1440, "height": 900}
"""An audit ends at a phone's size."""


@pytest.fixture
def teacher(browser: Browser, page: Page) -> Iterator[Page]:
    """The page of a second user, who has assigned a challenge to a class."""
    context = browser.new_context(base_url=page.stack.url, reduced_motion="reduce")
    other = context.new_page()
    other.set_default_timeout(PATIENCE_MS)
    other.goto("/challenges/raft-two-leaders/")
    other.get_by_role("link", name="Assign to a class").click()
    other.get_by_label("Title").fill("Week 3")
    other.get_by_role("button", name="Create link").click()
    expect(other.get_by_role("heading", name="Share this link with your class")).to_be_visible()
    yield other
    context.close()


def begin(page: Page) -> None:
    """Start the challenge from the page of the assignment."""
    page.get_by_role("link", name="Raft: two leaders at the same time").click()
    page.get_by_role("button", name="Start").click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))


def test_challenge_is_solved_by_keyboard_and_submitted_to_teacher(page, teacher, views):
    page.goto(teacher.url)
    found = list(barriers(page, views=views))
    page.set_viewport_size(DESKTOP)
    begin(page)
    panel = page.get_by_role("region", name="Challenge")
    expect(panel).to_contain_text("0 of 1 met")
    panel.get_by_role("button", name="Hint 1 of 3").click()
    expect(panel).to_contain_text("The stage shows which server is the leader.")
    pause_at(page, 2)
    selected = page.get_by_role("complementary", name="Inspector").get_by_role("heading", level=2)
    while selected.inner_text() != "server-0":
        page.keyboard.press("n")
    page.keyboard.press("i")
    expect(panel).to_contain_text("Solved!")
    solution = run_id(page)
    page.reload()  # the panel and its assignment survive a reload
    panel.get_by_label("Your name").fill("Ada Lovelace")
    panel.get_by_role("button", name="Submit").click()
    expect(panel).to_contain_text("Submitted: Week 3")
    found += barriers(page, {"include": [[".challenge-panel"]]}, views=views)

    teacher.reload()
    row = teacher.get_by_role("row").filter(has=teacher.get_by_role("rowheader", name="Ada Lovelace"))
    expect(row).to_contain_text("solved")
    expect(row).to_contain_text("faults: 1, attempts: 1")
    assert [*found, *barriers(teacher, views=views)] == []
    teacher.set_viewport_size(DESKTOP)
    row.get_by_role("link", name="run").click()
    expect(teacher).to_have_url(re.compile(solution))
    expect(teacher.get_by_role("region", name="Challenge")).to_contain_text("Solved!")
