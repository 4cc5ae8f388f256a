"""One visitor's browser, with the steps that recipes share."""

import base64
from typing import TypedDict

from playwright.sync_api import Browser, Locator

from tests.stack import COMPILE_S, Stack, wait_until

HOST = "distviz.example"
WIDTH, HEIGHT, NAVIGATION = 1440, 900, 54
SECOND_NS = 10**9
TRANSITIONS_MS = 1500

# Requests go through the page, because only the browser knows the server as HOST.
FETCH = """async ([path, body]) => {
  const token = document.querySelector("[name=csrfmiddlewaretoken]").value;
  const headers = { "Content-Type": "application/json", "X-CSRFToken": token };
  const response = await fetch(path, body ? { method: "POST", headers, body: JSON.stringify(body) } : {});
  return [response.ok, await response.json()];
}"""


class Created(TypedDict):
    """The fields of a new run, comparison, experiment or assignment that recipes use."""

    id: str
    url: str


class Visit:
    """A first visit, so that no picture depends on the recipes before it."""

    def __init__(self, browser: Browser, stack: Stack) -> None:
        self.browser, self.stack = browser, stack
        self.context = browser.new_context(
            base_url=f"http://{HOST}",
            viewport={"width": WIDTH, "height": HEIGHT},
            color_scheme="light",
            timezone_id="UTC",
            bypass_csp=True,  # Playwright evaluates its conditions as strings
        )
        self.page = self.context.new_page()
        self.page.set_default_timeout(90_000)
        self.page.goto("/runs/")

    def close(self) -> None:
        self.context.close()

    def post(self, path: str, **body: object) -> Created:
        """Post JSON to a path below /api/."""
        accepted, response = self.page.evaluate(FETCH, [f"/api/{path}/", body])
        assert accepted, response
        return response

    def compute(self, path: str, **body: object) -> Created:
        """Post to a collection such as `runs`, or to a path below it, and wait until the new work is done."""
        created = self.post(path, **body)
        self.wait_until_done(f"{path.partition('/')[0]}/{created['id']}")
        return created

    def wait_until_done(self, path: str) -> None:
        def is_done() -> bool:
            _accepted, work = self.page.evaluate(FETCH, [f"/api/{path}/", None])
            return all(lane["state"] == "done" for lane in (work["runs"] if path.startswith("comparisons") else [work]))

        wait_until(is_done, COMPILE_S, path, every_s=1)

    def open_stage(self, url: str, at_s: float) -> None:
        """Open a finished run or comparison, paused at that time."""
        self.page.goto(f"{url.partition('?')[0]}?t={at_s}")
        self.page.wait_for_function("() => performance.getEntriesByName('whole run').length", polling=500)

    def press(self, button: str) -> None:
        self.page.get_by_role("button", name=button, exact=True).first.click()

    def scroll_to(self, element: Locator, margin: int = 24) -> None:
        """Put the element at the top of the picture."""
        element.evaluate(
            "(element, top) => scrollBy({top: element.getBoundingClientRect().top - top, behavior: 'instant'})", NAVIGATION + margin
        )

    def photograph(self, height: int = HEIGHT - NAVIGATION) -> bytes:
        """The window below the navigation bar, as WebP. Playwright's own screenshots are PNG or JPEG, which are larger."""
        self.page.mouse.move(0, 0)  # no tooltip
        self.page.set_viewport_size({"width": WIDTH, "height": max(HEIGHT, NAVIGATION + height)})
        self.page.wait_for_timeout(TRANSITIONS_MS)
        clip = {"x": 0, "y": self.page.evaluate("scrollY") + NAVIGATION, "width": WIDTH, "height": height, "scale": 1}
        options = {"format": "webp", "quality": 60, "clip": clip}
        return base64.b64decode(self.context.new_cdp_session(self.page).send("Page.captureScreenshot", options)["data"])
