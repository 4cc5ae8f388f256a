"""The stage, its command palette and the search lead to the concept pages."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.shared_runs import shared_run

pytestmark = pytest.mark.proof


def test_stage_links_its_terms(page):
    run = shared_run(page, "raft-isolated-leader")
    page.goto(f"/runs/{run}/?t=2.3")
    expect(page.locator(".story p a")).to_have_attribute("href", "/learn/raft/")
    tags = page.get_by_role("list", name="Concepts")
    expect(tags.get_by_role("link", name="Split brain")).to_have_attribute("href", "/learn/split-brain/")
    page.get_by_role("tab", name="History").click()
    page.get_by_role("button", name="Check this history").click()
    expect(page.get_by_role("rowheader").locator("a[href='/learn/linearizability/']")).to_be_visible()
    page.keyboard.press("Control+k")
    page.get_by_role("combobox", name="Find a command").fill("P2C")
    page.get_by_role("option", name="Learn: Power of two choices").click()
    expect(page).to_have_url(re.compile("/learn/power-of-two-choices/$"))


def test_search_links_the_concept_that_it_defines(page):
    page.goto("/?q=2PC")
    expect(page.locator(".catalogue-matches dt").get_by_role("link")).to_have_attribute("href", "/learn/two-phase-commit/")
