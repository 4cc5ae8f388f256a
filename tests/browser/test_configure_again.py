"""A run that was started from an edited form can be configured further."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id

pytestmark = pytest.mark.proof


@pytest.mark.usefixtures("no_autoplay")
def test_configure_continues_from_the_edited_options(page):
    page.goto("/scenarios/calm/")
    for strategy, name in (("Least connections", "least_connections"), ("Peak EWMA", "peak_ewma")):
        page.get_by_role("combobox", name="Strategy", exact=True).select_option(label=strategy)
        page.locator("#form").get_by_role("button", name="Run", exact=True).click()
        page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
        assert page.request.get(f"/api/runs/{run_id(page)}/").json()["config"]["strategy"]["name"] == name
        page.get_by_role("link", name="Configure").click()
        expect(page.get_by_role("combobox", name="Strategy", exact=True).locator(":checked")).to_have_text(strategy)
        expect(page.locator("#form").get_by_text(re.compile(r"^\d+ changes?$"))).to_have_text("1 change")
