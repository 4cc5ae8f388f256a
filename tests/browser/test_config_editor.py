"""From the home page with a file of one's own: two actions to the first table, and two more to an applied fix."""

import pytest
from playwright.sync_api import expect

from tests.front.editor_page import drop, paste
from tests.studies.edit.comparing import SHOP

pytestmark = pytest.mark.proof

SEARCH_MS = 300_000
COUNT_ACTIONS = """() => {
  window.actions = 0;
  for (const name of ["pointerdown", "keydown", "drop", "paste"]) addEventListener(name, () => (window.actions += 1), true);
}"""


def choose(page):
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Choose files").click()
    chooser.value.set_files({"name": "shop.conf", "mimeType": "text/plain", "buffer": SHOP.encode()})
    page.evaluate("window.actions += 1")  # the page does not see the browser's dialog


def drop_file(page):
    drop(page, {"shop.conf": SHOP})


def paste_text(page):
    paste(page, SHOP)


def apply_remedy(page):
    page.locator(".edit-table td").get_by_role("button", name="%").nth(5).click()
    page.get_by_role("button", name="Apply", exact=True).click(timeout=SEARCH_MS)


def find_fix(page):
    page.get_by_role("button", name="Find a fix").click()


@pytest.mark.soak_except("choose")
@pytest.mark.parametrize(
    ("bring", "fix"),
    [(choose, apply_remedy), (drop_file, find_fix), (paste_text, apply_remedy)],
    ids=["choose", "drop", "paste"],
)
def test_two_actions_to_the_table_and_two_to_a_fix(page, bring, fix):
    page.goto("/")
    expect(page.locator(".player")).to_be_visible()
    page.evaluate(COUNT_ACTIONS)
    bring(page)
    expect(page.locator(".edit-verdict:not(.is-outdated)")).to_be_visible(timeout=SEARCH_MS)
    expect(page.locator(".edit-table")).to_contain_text("shop")
    to_table = page.evaluate("actions")
    fix(page)
    expect(page.locator(".cm-line.is-changed").first).to_be_visible(timeout=SEARCH_MS)
    expect(page.locator(".edit-table [data-change=better]").first).to_be_visible(timeout=SEARCH_MS)
    assert 1 <= to_table <= 2
    assert 1 <= page.evaluate("actions") - to_table <= 2
    page.reload()
    expect(page.locator(".cm-line.is-changed").first).to_be_visible()


@pytest.mark.parametrize("bring", [drop_file, paste_text])
def test_the_home_page_opens_the_editor_with_the_file(page, bring):
    page.goto("/")
    expect(page.locator(".player")).to_be_visible()
    bring(page)
    expect(page.locator(".cm-content")).to_contain_text("upstream shop")
