"""Protocols in the running product: broken by hand, and sent as a link that anybody can compute again."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, run_scenario, seek, wait_until_done
from tests.front.hands import box_of, draw, point_on

pytestmark = pytest.mark.soak  # tests/front/test_stage_protocols.py has each gesture


def pause_at(page: Page, at_s: float) -> None:
    """Go to a moment that has been computed."""
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    seek(page, at_s)
    expect(page.locator("caption").filter(has_text="Nodes at").first).to_be_attached()


def branched(page: Page, before: str) -> str:
    """The id of the Branch that takes the stage instead of Run `before`."""
    expect(page).not_to_have_url(re.compile(before))
    return run_id(page)


def patch(page: Page, path: str, **changes) -> None:
    """PATCH as the page's own scripts do it."""
    token = page.locator("input[name=csrfmiddlewaretoken]").first.get_attribute("value")
    answer = page.request.patch(path, data=changes, headers={"X-CSRFToken": token, "Referer": page.url})
    assert answer.ok, answer.text()


def test_paxos_is_crashed_cut_and_healed_and_its_link_gives_the_same_digest(page, browser, stack):
    parent = run_scenario(page, "Paxos: duelling proposers cause a livelock")
    pause_at(page, 1.03)
    page.mouse.dblclick(*point_on(page, "acceptor-2"))
    expect(page.locator(".toast")).to_contain_text("crashed acceptor-2")
    crashed = branched(page, parent)

    x, y, width, height = box_of(page, "acceptor-0")
    draw(page, (x - 9, y - 9), (x + width + 9, y - 9), (x + width + 9, y + height + 9), (x - 9, y + height + 9), (x - 9, y - 5))
    expect(page.locator(".cut-chip")).to_contain_text("acceptor-0")
    cut = branched(page, crashed)
    page.locator(".cut-chip").get_by_role("button", name="Heal").click()
    healed = branched(page, cut)
    expect(page.locator(".cut-chip")).to_have_count(0)

    run = wait_until_done(page, f"/api/runs/{healed}/")
    assert [action["kind"] for action in run["journal"]] == ["crash", "partition", "heal"]
    patch(page, f"/api/runs/{healed}/", visibility="unlisted")
    page.context.grant_permissions(["clipboard-read", "clipboard-write"], origin=stack.url)
    page.get_by_role("slider", name="Time").press("y")
    expect(page.locator(".toast").filter(has_text="has been copied")).to_be_visible()
    link = page.evaluate("() => navigator.clipboard.readText()")
    opens_elsewhere(browser, stack, link, run)


def opens_elsewhere(browser, stack, link: str, run: dict) -> None:
    """In a clean profile the link shows the same moment of the same Run; computed again it has the same digest."""
    context = browser.new_context(base_url=stack.url, viewport={"width": 1440, "height": 900})
    try:
        page = context.new_page()
        page.goto(link)
        expect(page.locator(".transport-now")).to_have_text("1.03 s")
        page.get_by_role("tab", name="Results").click()
        expect(page.locator(".results-digest code")).to_have_text(run["digest"])
        document = page.request.get(f"/api/runs/{run['id']}/document.json").json()
        token = page.locator("input[name=csrfmiddlewaretoken]").first.get_attribute("value")
        answer = page.request.post("/api/runs/import/", data=document, headers={"X-CSRFToken": token, "Referer": page.url})
        assert answer.ok, answer.text()
        again = wait_until_done(page, f"/api/runs/{answer.json()['id']}/")
        assert again["id"] != run["id"] and again["digest"] == run["digest"]
    finally:
        context.close()
