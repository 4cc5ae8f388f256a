"""A browser page shared by many tests. Its process, caches and compiled code stay warm; everything else is reset."""

from collections.abc import Iterable, Iterator
from unittest.mock import Mock

import pytest
from playwright.sync_api import Browser, ConsoleMessage, Error, Page

STILL = """async () => {
  localStorage.clear();
  sessionStorage.clear();
  for (const { name } of await indexedDB.databases()) indexedDB.deleteDatabase(name);
}"""

LASTING = ("add_init_script", "expose_binding", "expose_function", "on", "once", "route_web_socket", "set_extra_http_headers")
"""Methods of a page and of its context whose effect survives a reset. `unroute_all` does not remove a WebSocket route."""
LASTING_IN_CONTEXT = ("route", "set_offline")
NAVIGATING = ("interrupted by another navigation", "Execution context was destroyed")


class KeptPage:
    """`lend` returns a clean page; `take` resets it."""

    def __init__(self, browser: Browser, home: str, **context):
        """`home`: a lightweight same-origin page to return to between tests. `context`: browser context options."""
        self.browser, self.home, self.options = browser, home, {"viewport": {"width": 1280, "height": 720}} | context
        self.page: Page | None = None
        self.lasting: list[Mock] = []

    def lend(self) -> Page:
        """A page with no storage, cookies or viewport size left by other tests. `page.troubles` collects its errors and warnings from here
        on.
        """
        if self.page is None:
            self.page = self.browser.new_context(**self.options).new_page()
            self.page.on("console", self._hear)
            self.page.on("pageerror", lambda error: self._note(str(error)))
            self.lasting = [*_spies(self.page, LASTING), *_spies(self.page.context, LASTING + LASTING_IN_CONTEXT)]
            self.lasting += _spies(self.page.clock, [name for name in vars(type(self.page.clock)) if not name.startswith("_")])
        self.page.troubles = []
        return self.page

    def take(self, good: bool) -> None:
        """Reset the page. The next test gets a new one after a lasting change, or after a failure, which may leave input pressed."""
        if not good:
            return self.close()
        page = self.page
        page.unroute_all(behavior="ignoreErrors")  # before closing too: a running handler would raise in the next test
        if any(method.called for method in self.lasting):
            return self.close()
        page.mouse.move(0, 0)
        try:
            self.leave()
        except Error as error:
            if not any(text in error.message for text in NAVIGATING):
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

    def leave(self) -> None:
        """End what the test's page is doing."""
        if self.page.url != self.home:
            self.page.goto(self.home)

    def close(self) -> None:
        """Close the page and its context."""
        if self.page is not None:
            self.page.context.close()
            self.page = None

    def _hear(self, message: ConsoleMessage) -> None:
        if message.type in ("error", "warning") and not _is_foreign(message):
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


def _is_foreign(message: ConsoleMessage) -> bool:
    url = message.location["url"]
    # Chromium requests /favicon.ico if a page declares no icon, and logs the error late. Every page except `home` declares one.
    if url.endswith("/favicon.ico"):
        return True
    # Django's admin closes its popups in an unload handler, which recent versions of Chromium refuse.
    return "/admin/RelatedObjectLookups" in url and "unload is not allowed" in message.text


def _spies(owner: object, methods: Iterable[str]) -> list[Mock]:
    spies = {name: Mock(wraps=getattr(owner, name)) for name in methods}
    vars(owner).update(spies)
    return list(spies.values())
