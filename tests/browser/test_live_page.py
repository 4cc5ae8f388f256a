"""The page of `distviz maelstrom --open`."""

import re

import pytest
from playwright.sync_api import expect

from tests.conftest import PATIENCE_MS
from tests.maelstrom.hosting import program
from tests.maelstrom.opened import opened

pytestmark = pytest.mark.proof


def test_action_branches_a_deterministic_test_and_undo_returns(browser, tmp_path):
    words = ("test", "-w", "echo", "--node-count=1", "--time-limit=1", "--deterministic", "--no-store", "--bin", str(program(tmp_path)))
    with opened(tmp_path, *words) as command, browser.new_context(reduced_motion="reduce") as context:
        page, errors = context.new_page(), []
        page.set_default_timeout(PATIENCE_MS)
        page.on("pageerror", lambda error: errors.append(error.message))
        page.on("console", lambda message: errors.append(message.text))
        page.goto(f"{command.url}#t=0.5")
        page.get_by_role("button", name="Inject a fault…").wait_for()
        page.keyboard.press("n")
        page.keyboard.press("c")
        page.get_by_text("matched the parent run").wait_for()
        expect(page.locator(".verdict-strip")).to_contain_text("n0 is down")
        page.get_by_role("button", name="Go to the parent run").click()
        expect(page).to_have_url(re.compile(r"#test=1&t=0\.5$"))
        expect(page.locator(".verdict-strip")).not_to_contain_text("n0 is down")
        assert errors == []
