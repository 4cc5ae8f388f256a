"""The HTML page that lists the tests of a store, in the active language."""

import os
from pathlib import Path
from urllib.parse import quote

from simulator.programs import store as file_names
from simulator.programs.store_browser.listing import SavedTest, saved_folders, saved_test, started
from simulator.rendering.pages import render

TESTS_PER_PAGE = 100
ASSETS = {
    "favicon.svg": "image/svg+xml",
    "lib/theme.js": "text/javascript",
    **dict.fromkeys(("style/tokens.css", "style/tokens_dark.css", "style/base.css", "live/saved_tests.css"), "text/css"),
}
"""The files of static/distviz that the page loads, with their types."""


def list_page(store: Path, number: int) -> str:
    """The page with that number, counted from 1, or the nearest that exists."""
    folders = saved_folders(store)
    last = max(1, -(-len(folders) // TESTS_PER_PAGE))
    number = min(max(1, number), last)
    shown = folders[(number - 1) * TESTS_PER_PAGE : number * TESTS_PER_PAGE]
    return render(
        "programs/store_browser/page.html.jinja",
        store=store,
        count=len(folders),
        number=number,
        last=last,
        tests=map(saved_test, shown),
        names=file_names,
        started=started,
        locate=_locate,
    )


def _locate(test: SavedTest, name: str) -> str:
    return quote(os.fsencode(f"/files/{test.folder.parent.name}/{test.folder.name}/{name}"))
