"""The empty workbench of an interactive site; see static/distviz/site/draw_page.js."""

from collections.abc import Iterator, Sequence

from simulator.browser_engine import site_files
from simulator.browser_engine.stage_page import blank_page_data
from simulator.web.site.page import Page
from simulator.web.system_modules import system_module
from simulator.web.workbench.pages import SYSTEM


def pages(_scenarios: Sequence[str]) -> Iterator[Page]:
    """See contents.py."""
    data = blank_page_data(SYSTEM) | {"system_module": system_module(SYSTEM, editable=True)}
    yield Page(site_files.DRAW, "site/draw.html", "draw", {"page_data": data})
