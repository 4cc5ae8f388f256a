"""A kept page that also keeps its document from one stage to the next, because loading the modules is most of a short test."""

from unittest.mock import Mock

from playwright.sync_api import Page

from tests.front.site import Answer, Site
from tests.kept_page import KeptPage

HOST = "/stage-host/"
START = "async (url) => (await import('/tests/front/stage_host.js')).start(url)"
STOP = "() => window.stageHost?.stop() ?? false"


class KeptStage(KeptPage):
    """Its page has `keeper`, through which FakeStage opens a stage."""

    system: str | None = None
    """The system whose modules the document has loaded, while it is fit for another stage."""

    def lend(self) -> Page:
        """The page may still be at HOST, with an empty body."""
        page = super().lend()
        if not hasattr(page, "keeper"):
            page.keeper, page.route = self, Mock(wraps=page.route)
            self.system = None
        page.route.reset_mock()
        return page

    def show(self, site: Site, url: str, system: str, empty_page: str) -> None:
        """Show the stage at `url`. Some modules remember their system, so another system gets a new document."""
        if self._needs_page_load():
            self.system = None
            self.page.goto(url)
            return
        if system != self.system or not self.page.evaluate(STOP):
            site.answer(HOST, lambda _asked: Answer(empty_page))
            self.page.goto(site + HOST)
        self.system = system
        self.page.evaluate(START, url)

    def leave(self) -> None:
        """Stop the stage and keep its document, if the test has left no trace in it."""
        if self.system is None or self._needs_page_load() or not self.page.evaluate(STOP):
            self.system = None
            super().leave()

    def _needs_page_load(self) -> bool:
        """Routes, listeners and init scripts would miss what the document has already loaded."""
        return any(method.called for method in [self.page.route, *self.lasting])
