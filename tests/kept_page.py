"""A browser page shared by many tests. Its process, caches and compiled code stay warm; everything else is reset."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, ConsoleMessage, Error, Page

STILL = """() => { localStorage.clear(); sessionStorage.clear(); }"""


class KeptPage:
    """`lend` returns a clean page; `take` resets it."""

    def __init__(self, browser: Browser, home: str, **context):
        """`home`: a lightweight same-origin page to return to between tests. `context`: browser context options."""
        self.browser, self.home, self.options = browser, home, {"viewport": {"width": 1280, "height": 720}} | context
        self.page: Page | None = None

    def lend(self) -> Page:
        """A page with no storage, cookies or viewport size left by other tests. `page.troubles` collects its errors and warnings from here
        on.
        """
        if self.page is None:
            self.page = self.browser.new_context(**self.options).new_page()
            self.page.on("console", self._hear)
            self.page.on("pageerror", lambda error: self._note(str(error)))
        self.page.troubles = []
        return self.page

    def take(self, good: bool) -> None:
        """Reset the page. A failed test may leave input pressed or work pending, so the next test gets a new page."""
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
                return self.close()  # the test ended just before a page reload
        page.evaluate(STILL)
        page.context.clear_cookies()
        page.context.clear_permissions()
        page.set_viewport_size(self.options["viewport"])
        page.emulate_media(media="null", color_scheme="null", reduced_motion="null")
        for other in page.context.pages:
            if other is not page:
                other.close()

    def close(self) -> None:
        """Close the page and its context."""
        if self.page is not None:
            self.page.context.close()
            self.page = None

    def _hear(self, message: ConsoleMessage) -> None:
        # Chromium requests /favicon.ico if a page declares no icon, and logs the error late. Every page except `home` declares one.
        if message.type in ("error", "warning") and not message.location["url"].endswith("/favicon.ico"):
            self._note(message.text)

    def _note(self, text: str) -> None:
        self.page.troubles.append(text)


def lent(keeper: KeptPage, session: pytest.Session) -> Iterator[Page]:
    """The body of a `page` fixture. Fails the test on any console error or warning."""
    before = session.testsfailed
    page = keeper.lend()
    yield page
    troubles = list(page.troubles)
    keeper.take(good=session.testsfailed == before and not troubles)
    assert not troubles, troubles
