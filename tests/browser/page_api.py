"""Calls to the API from a page, and the page's performance entries. Shared by tests and benchmarks."""

import json

from playwright.sync_api import Page

REQUESTED = "performance.getEntriesByType('resource').map(({ name }) => name)"
"""The URLs that the page has loaded. A listener for requests would cost the next test its warm page."""


def post(page: Page, path: str, body: dict, home: str = "/") -> dict:
    """POST JSON as the product's pages do."""
    page.goto(home)
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    answer = page.request.post(path, data=body, headers={"X-CSRFToken": token})
    assert answer.ok, answer.text()
    return answer.json()


def mark(page: Page, name: str) -> float:
    """Wait for a performance mark and return its wall-clock time in ms."""
    return page.evaluate("performance.timeOrigin") + entry(page, name)["startTime"]


def entry(page: Page, name: str) -> dict:
    """The first performance entry `name` of the page; waits for it."""
    for _ in range(15_000):
        found = page.evaluate("name => performance.getEntriesByName(name).map((each) => each.toJSON())", name)
        if found:
            return found[0]
        page.wait_for_timeout(20)
    raise AssertionError(f"the page never made the entry {name!r}")


def posted(page: Page, path: str, body: dict) -> dict:
    """POST as the page's user and return the JSON response."""
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    headers = {"Content-Type": "application/json", "X-CSRFToken": token, "Referer": page.url}
    said = page.request.post(path, data=json.dumps(body), headers=headers)
    assert said.ok, said.text()
    return said.json()
