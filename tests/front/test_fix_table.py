"""The table of a search for a fix fits its card, however many tests a diagram has."""

from dataclasses import replace

import pytest
from playwright.sync_api import Page, expect

from tests.front.fix_results import FINISHED, describe, make_row, open_page
from tests.front.site import Site

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("count", "tables"), [(9, 1), (16, 2)])
def test_every_test_is_visible_without_scrolling_sideways(page: Page, site: Site, count: int, tables: int) -> None:
    tests = tuple(replace(FINISHED.tests[0], key=f"test-{number}") for number in range(count))
    rows = tuple(make_row(row.key, row.title, *[("pass", 0)] * count) for row in FINISHED.rows)
    page.set_viewport_size({"width": 1280, "height": 800})
    open_page(page, site, describe(replace(FINISHED, tests=tests, rows=rows)))
    boxes = page.locator(".fix-results .stress-table")
    expect(boxes.locator(".is-outlined")).to_have_count(tables)
    expect(boxes.locator(".stress-cell")).to_have_count(count * len(rows))
    assert boxes.evaluate_all("(boxes) => boxes.every((box) => box.scrollWidth === box.clientWidth)")


def test_a_few_rows_with_long_names_need_no_scroll_box(page: Page, site: Site) -> None:
    rows = tuple(replace(FINISHED.rows[0], key=f"row-{number}", title="a long name " * 8) for number in range(5))
    page.set_viewport_size({"width": 1280, "height": 800})
    open_page(page, site, describe(replace(FINISHED, rows=(*FINISHED.rows, *rows))))
    assert page.locator(".fix-results .stress-table").evaluate("(box) => box.scrollHeight === box.clientHeight")
