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


def import_configuration(page: Page, content: bytes, log: bytes | None = None) -> str:
    """Import a proxy's configuration over REST, with the log that it wrote, and return the key of the scenario."""
    page.goto("/recordings/")
    token = page.locator("input[name=csrfmiddlewaretoken]").first.get_attribute("value")
    configuration = {"name": "proxy.conf", "mimeType": "text/plain", "buffer": content}
    route, files, key = "/api/recordings/proxy-config/", {"file": configuration}, "key"
    if log:
        files = {"file": {"name": "access.log", "mimeType": "text/plain", "buffer": log}, "proxy_config": configuration}
        route, key = "/api/recordings/", "scenario"
    answer = page.request.post(route, multipart=files, headers={"X-CSRFToken": token})
    assert answer.ok, answer.text()
    return answer.json()[key]
