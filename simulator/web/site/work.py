"""My work on an interactive site. Its script lists what the browser has stored; see static/distviz/site/work_page.js."""

from collections.abc import Iterator, Sequence

from simulator.stage.systems import systems
from simulator.web.site.page import Page


def pages(_scenarios: Sequence[str]) -> Iterator[Page]:
    """The page, with the thumbnail modules of all systems."""
    yield Page("work.html", "site/work.html", "work", {"cards": [{"system": system["key"]} for system in systems()]})
