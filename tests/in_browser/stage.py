"""What a reader does on a stage."""

from playwright.sync_api import Page, expect


def choose(page: Page, command: str) -> str:
    """Choose an entry of the command palette, and return the URL's fragment before that."""
    page.wait_for_function("() => performance.getEntriesByName('first picture').length > 0")
    expect(page.locator(".transport-waiting")).to_be_empty()
    before = page.evaluate("location.hash")
    page.keyboard.press("Control+k")
    page.get_by_role("dialog").get_by_role("combobox").fill(command)
    page.get_by_role("dialog").get_by_role("option").first.click()
    return before


def act(page: Page, command: str) -> None:
    """Apply an action, and wait until its branch is on the stage."""
    before = choose(page, command)
    page.wait_for_url(lambda url: "#run=" in url and not url.endswith(before or "#"))


def linked_id(page: Page) -> str:
    return page.url.partition("#run=")[2]
