"""The HTML file of a stress test in a browser that runs no script."""

import pytest
from playwright.sync_api import expect

from simulator.studies.stress.exports.page import as_html
from tests.reports.stress_tables import build_result

pytestmark = pytest.mark.slow


@pytest.fixture
def report(browser):
    page = browser.new_page(java_script_enabled=False, viewport={"width": 390, "height": 844})
    page.set_content(as_html(build_result("Long" * 20)))
    yield page
    page.close()


def test_clicks_select_the_cause_and_the_measure_on_a_phone(report):
    cause, cell = report.locator(".cause:visible h3"), report.locator("tbody label").nth(2)
    expect(cause).to_contain_text(["cause 2"])
    cell.click()
    expect(cause).to_contain_text(["cause 3"])
    assert cause.count() == 1 and cell.inner_text().startswith("30 %")
    report.get_by_text("p99", exact=True).click()
    assert cell.inner_text().startswith("3 ms")
    assert report.evaluate("document.documentElement.scrollWidth") == 390
