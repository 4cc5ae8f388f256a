"""The card with the causes on Results, and the comparison that it opens."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_scenario

pytestmark = pytest.mark.proof


def test_a_cause_opens_its_comparison(page):
    asked = []
    page.on("request", lambda request: asked.append(request.url))
    run = run_scenario(page, "Metastable failure and retry budgets")
    assert not [url for url in asked if "/causes/" in url]
    page.get_by_role("tab", name="Results").click()
    card = page.locator(".report-verdict + .causes")
    expect(card).to_contain_text("Without retries, it recovers")
    shown = [text.replace("\xa0", " ") for text in card.locator(".causes-found li > span").all_inner_texts()]
    assert shown == [cause["sentence"] for cause in page.request.get(f"/api/runs/{run}/causes/").json()["causes"]]
    card.get_by_role("button", name="Compare: Without retries").click()
    expect(page).to_have_url(re.compile("/compare/"))
    expect(page.locator(".report-verdict h2")).to_contain_text("Without retries")
    expect(card.get_by_role("heading")).to_contain_text("Original setup")
