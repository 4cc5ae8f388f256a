"""One page of the browser for many tests: its process, its caches and what it has compiled stay warm; nothing else does."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, ConsoleMessage, Error, Page

STILL = """() => { localStorage.clear(); sessionStorage.clear(); }"""


class KeptPage:
    """`lend` gives the page as if it were new; `take` brings it home."""

    def __init__(self, browser: Browser, home: str, **context):
        """`home`: a light page of the same origin, to which it returns; `context`: options of the browser's context."""
        self.browser, self.home, self.options = browser, home, {"viewport": {"width": 1280, "height": 720}} | context
        self.page: Page | None = None

    def lend(self) -> Page:
        """A page without storage, cookies or sizes of others; `page.troubles`: its errors and warnings from now on."""
        if self.page is None:
            self.page = self.browser.new_context(**self.options).new_page()
            self.page.on("console", self._hear)
            self.page.on("pageerror", lambda error: self._note(str(error)))
        self.page.troubles = []
        return self.page

    def take(self, good: bool) -> None:
        """Leave what it shows. Where a test failed, nobody knows what it left pressed or pending: the next one gets another page."""
        if not good:
            return self.close()
        page = self.page
        page.unroute_all(behavior="ignoreErrors")
        page.mouse.move(0, 0)
        if page.url != self.home:
            try:
                page.goto(self.home)
            except Error as error:
                if "interrupted by another navigation" not in error.message:
                    raise
                return self.close()  # the test ended while its page was about to load again
        page.evaluate(STILL)
        page.context.clear_cookies()
        page.context.clear_permissions()
        page.set_viewport_size(self.options["viewport"])
        page.emulate_media(media="null", color_scheme="null", reduced_motion="null")
        for other in page.context.pages:
            if other is not page:
                other.close()

    def close(self) -> None:
        """Close it, with all that it holds."""
        if self.page is not None:
            self.page.context.close()
            self.page = None

    def _hear(self, message: ConsoleMessage) -> None:
        # Chromium looks for /favicon.ico where a page names no icon, and says so late; all but the way home name theirs.
        if message.type in ("error", "warning") and not message.location["url"].endswith("/favicon.ico"):
            self._note(message.text)

    def _note(self, text: str) -> None:
        self.page.troubles.append(text)


def lent(keeper: KeptPage, session: pytest.Session) -> Iterator[Page]:
    """What a fixture `page` yields: the test fails where the console had an error or a warning."""
    before = session.testsfailed
    page = keeper.lend()
    yield page
    troubles = list(page.troubles)
    keeper.take(good=session.testsfailed == before and not troubles)
    assert not troubles, troubles
