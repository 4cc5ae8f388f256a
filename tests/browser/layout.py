"""Finds clipped, collapsed or covered text on a page, at three window sizes."""

from collections.abc import Iterator
from pathlib import Path

from playwright.sync_api import Page

DETECTOR = Path(__file__).with_name("clipped_text.js").read_text(encoding="utf-8")
SIZES = [(1440, 900), (1280, 720), (390, 844)]
WIDTH = "document.documentElement.scrollWidth"

PHONE_EXCEPTIONS = [
    # A row of buttons that is swiped: the filters of the home page.
    {"selector": ".catalogue-systems", "kinds": ["scrolled"]},
    # A page-wide table with many columns of numbers cannot fit 390 px; WCAG 1.4.10 exempts such tables from reflow.
    {"selector": ".experiment-table, .report-table.wide, .stress-table", "kinds": ["scrolled"]},
]
"""The faults that are accepted on a phone. Larger windows have no exceptions."""


def faults(page: Page, state: str = "") -> Iterator[str]:
    """One line for each unreadable text at each size. The page is resized in place, and ends at the first size."""
    for width, height in reversed(SIZES):
        page.set_viewport_size({"width": width, "height": height})
        for fault in page.evaluate("(exceptions) => clippedText(exceptions)", PHONE_EXCEPTIONS if width < 600 else []):
            yield f"{width}x{height} {state}: {fault['kind']}: “{fault['text']}” in {fault['where']}"
