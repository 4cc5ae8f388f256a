"""Staff create a scenario, run it, add it to the home page and revert that, using only forms and no JSON."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done

pytestmark = pytest.mark.proof


def test_staff_write_a_scenario_run_it_and_put_it_on_the_home_page(staff):
    page = staff
    page.get_by_role("navigation", name="Administration").get_by_role("link", name="Scenarios").click()
    page.get_by_role("link", name="Add scenario").click()
    page.get_by_label("Start from a copy of").select_option(label="Raft: leader in a minority partition")
    page.get_by_role("button", name="Start").click()

    page.get_by_label("Title English", exact=True).fill("Seven servers, one cut off")
    page.get_by_label("Title 中文", exact=True).fill("七台服务器，一台被隔离")
    page.get_by_label("Servers", exact=True).fill("7")
    page.get_by_label("Text of beat 1 English").fill("Seven of them, and one is alone.")
    page.get_by_label("What to look for (one item per line) English").fill("Who leads at 3 s?\nWho answers the clients?")
    expect(page.locator("[data-sketch] .sketch-node")).to_have_count(10)  # two more than before
    page.get_by_text("4 changes").click()
    expect(page.locator(".changes").get_by_role("listitem")).to_contain_text(
        ["Seven servers, one cut off", "Who leads at 3 s? Who answers the clients?", "Seven of them, and one is alone.", "5 → 7"]
    )
    page.get_by_label("Visibility").select_option("public")
    page.get_by_role("button", name="Save and run").click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    expect(page.get_by_role("heading", level=1)).to_have_text("Seven servers, one cut off")
    run = wait_until_done(page, f"/api/runs/{run_id(page)}/")
    assert run["scenario"] == "seven-servers-one-cut-off"
    page.goto("/scenarios/seven-servers-one-cut-off/")
    expect(page.locator(".watch-for").get_by_role("listitem")).to_have_text(["Who leads at 3 s?", "Who answers the clients?"])
    saved = page.evaluate("async () => (await (await fetch('/api/scenarios/seven-servers-one-cut-off/')).json()).document")
    assert (saved["text"], saved.get("summary")) == ("", None)  # they described five servers

    page.goto("/admin/runs/scenario/?q=seven-servers")
    page.get_by_role("link", name="Seven servers, one cut off").click()
    page.get_by_role("link", name="Add to home page").click()
    expect(page.get_by_label("Question, position 6 English")).to_have_value("Seven servers, one cut off")
    page.get_by_label("Question, position 6 English").fill("Six against one: who leads?")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.get_by_text("The home page has been updated.")).to_be_visible()
    page.get_by_role("link", name="View the home page").click()
    expect(page.get_by_role("article").last).to_contain_text("Six against one: who leads?")

    page.goto("/admin/runs/scenario/home/")
    page.get_by_role("listitem").filter(has_text="Default selection").get_by_role("button", name="Restore this version").last.click()
    page.get_by_role("link", name="View the home page").click()
    expect(page.get_by_role("article").last).to_contain_text("Can two clients out of twenty")
