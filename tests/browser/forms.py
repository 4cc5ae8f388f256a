"""Sends what a page's forms send: JSON with their CSRF token, and files."""

from playwright.sync_api import Page, expect


def post(page: Page, path: str, **body) -> dict:
    """POST JSON as the page's scripts do and return the JSON response."""
    token = page.locator("input[name=csrfmiddlewaretoken]").first.get_attribute("value")
    answer = page.request.post(path, data=body, headers={"X-CSRFToken": token, "Referer": page.url})
    assert answer.ok, answer.text()
    return answer.json()


def choose(page: Page, name: str, content: bytes) -> None:
    expect(page.locator("#file")).to_be_enabled()
    page.locator("#file").set_input_files({"name": name, "mimeType": "text/plain", "buffer": content})
