"""From the workbench's inspector to the page of a recovery map. test_workbench.py sizes a component."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.layout import DETECTOR, faults
from tests.browser.page_api import posted
from tests.studies.questions import storm

pytestmark = pytest.mark.proof

COMPUTING_MS = 300_000


def open_run(page: Page, document: dict) -> None:
    page.goto("/accounts/login/")
    run = posted(page, "/api/runs/", {"document": document})
    wait_until_done(page, f"/api/runs/{run['id']}/")
    page.goto(run["url"])


def test_the_recovery_map_leads_to_a_run_and_to_the_cure(page):
    open_run(page, storm())
    page.get_by_role("button", name="Will it recover?").click()
    expect(page.locator(".report-verdict h2")).to_contain_text("a retry storm keeps", timeout=COMPUTING_MS)
    expect(page.locator(".recovery-mitigated .recovery-tally")).to_have_text(re.compile(r"all \d+ recover"), timeout=COMPUTING_MS)
    page.evaluate(f"() => {{ {DETECTOR} }}")
    assert not list(faults(page))
    address = page.url
    page.locator(".recovery-drawn button.own").focus()
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".recovery-queue h2")).to_have_text("At 70 req/s, 3 s")
    page.keyboard.press("Enter")
    page.wait_for_url("**/runs/*/**")
    assert not wait_until_done(page, f"/api/runs/{run_id(page)}/")["summary"]["stable"]
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto(address)
    expect(page.locator(".recovery-drawn button.own")).to_have_text("never")
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.get_by_role("button", name="Add the retry budget to my diagram").click()
    page.wait_for_url("**/runs/*/**")
    assert page.request.get(f"/api/runs/{run_id(page)}/").json()["config"]["links"][0]["budget"] == 10
