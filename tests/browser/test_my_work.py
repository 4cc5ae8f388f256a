"""My work in a browser: a row updates itself, expands, and is searched, renamed, shared and deleted."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.browser.forms import post

pytestmark = pytest.mark.proof


def test_a_row_is_searched_renamed_shared_and_deleted(page, views):
    page.goto("/runs/")
    post(page, "/api/runs/", scenario="calm")
    run = post(page, "/api/runs/", scenario="paxos-duel")
    branch = post(page, f"/api/runs/{run['id']}/branch/", at_ns=10**6, action={"kind": "crash", "target": "acceptor-1"})
    page.reload()
    wait_until_done(page, f"/api/runs/{branch['id']}/")
    rows = page.get_by_role("article")
    expect(rows.first).to_contain_text(page.request.get(f"/api/runs/{branch['id']}/report/").json()["headline"])
    expect(rows.locator(".sketch svg")).to_have_count(2)

    page.get_by_role("searchbox").fill("crash acceptor")
    expect(rows).to_have_count(1)
    page.get_by_role("button", name="1 run, 1 branch").press("Space")
    expect(rows.get_by_role("listitem").filter(has_text="last opened")).to_contain_text("Crash acceptor-1 at 1 ms")
    expect(page.get_by_role("button", name="1 run, 1 branch")).to_be_focused()
    assert list(barriers(page, views=views)) == []

    dialog = page.get_by_role("dialog")
    page.get_by_role("button", name="Rename…").click()
    dialog.get_by_label("Title").fill("Duel <i>")
    page.keyboard.press("Enter")
    expect(rows.get_by_role("heading", name="Duel <i>", exact=True)).to_be_visible()
    page.get_by_role("button", name="Share…").click()
    dialog.get_by_role("button", name="Save").click()
    expect(rows).to_contain_text("Anyone with a link can see this.")

    page.get_by_role("button", name="Delete…").click()
    expect(dialog.get_by_role("listitem")).to_have_text(["1 run", "1 branch"])
    dialog.get_by_role("button", name="Delete all of it").click()
    expect(page.get_by_text("Nothing in your work matches.")).to_be_visible()
    page.get_by_role("searchbox").clear()
    rows.get_by_role("link", name="Open: ").click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    assert page.request.get("/api/runs/").json()["count"] == 1
