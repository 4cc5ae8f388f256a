"""The card with the causes on Results, and the comparison that it opens."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import wait_until_done
from tests.browser.page_api import REQUESTED, posted

pytestmark = pytest.mark.proof


def test_a_cause_opens_its_comparison(page):
    page.goto("/accounts/login/")
    journal = [{"at_ns": 1_000_000_000, "kind": "crash", "target": f"server-{number}"} for number in range(3)]
    run = posted(page, "/api/runs/", {"scenario": "raft-first-election", "journal": journal})
    wait_until_done(page, f"/api/runs/{run['id']}/")
    page.goto(run["url"])
    results = page.get_by_role("tab", name="Results")
    results.wait_for()
    assert not [url for url in page.evaluate(REQUESTED) if url.endswith("/causes/")]
    results.click()
    card = page.locator(".report-verdict + .causes")
    expect(card.locator(".causes-found li").first).to_be_visible()
    causes = page.request.get(f"/api/runs/{run['id']}/causes/").json()["causes"]
    shown = [text.replace("\xa0", " ") for text in card.locator(".causes-found li > span").all_inner_texts()]
    assert shown == [cause["sentence"] for cause in causes]

    card.get_by_role("button", name=f"Compare: {causes[0]['title']}").click()
    expect(page).to_have_url(re.compile("/compare/"))
    expect(card.get_by_role("heading")).to_contain_text("Original setup")
