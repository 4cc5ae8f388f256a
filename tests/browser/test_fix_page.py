"""The search for a fix on the running product. See also tests/front/test_fix_states.py."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from simulator.studies.stress.balancer.pool import describe_pool
from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.browser.forms import post
from tests.browser.layout import DETECTOR, WIDTH, faults
from tests.web.fixes import FIXES, NGINX, SMALL

pytestmark = pytest.mark.proof

FILE = {"name": "shop.conf", "mimeType": "text/plain", "buffer": NGINX}


def find_button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def open_search(button: Locator) -> str:
    """The id of the search whose page the button opens."""
    button.click()
    button.page.wait_for_selector("[data-page=fix] .stress-verdict")
    return button.page.url.split("/")[4]


@pytest.mark.soak
def test_a_failing_stress_test_leads_to_a_patch_and_its_tab_finds_the_search_again(page: Page) -> None:
    page.goto("/runs/")
    headers = {"X-CSRFToken": next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")}
    scenario = page.request.post("/api/recordings/proxy-config/", multipart={"file": FILE, "upstream": "shop"}, headers=headers).json()
    test = post(page, "/api/stress-tests/", scenario=scenario["key"], **SMALL)
    wait_until_done(page, f"/api/stress-tests/{test['id']}/")
    page.goto(test["url"])
    key = open_search(find_button(page, "Find a fix"))
    wait_until_done(page, f"{FIXES}{key}/")
    page.get_by_role("link", name="Strategies").click()
    page.wait_for_url(f"**{test['url']}")
    assert open_search(page.get_by_role("link", name="Fixes")) == key

    added = page.locator(".fix-diff ins", has_text="proxy_next_upstream").first.inner_text().strip()
    find_button(page, "Download patch").click()
    page.get_by_label("Choose files").set_input_files(FILE)
    with page.expect_download() as download:
        find_button(page, "Download").click()
    assert re.search(rf"^\+\s*{re.escape(added)}", Path(download.value.path()).read_text(encoding="utf-8"), re.MULTILINE)
    assert list(barriers(page, {"include": [["dialog[open]"]]})) == []
    page.keyboard.press("Escape")

    page.locator("#fix-checks").click()
    page.locator('[data-cell="own/errors"]').click()
    page.evaluate(f"() => {{ {DETECTOR} }}")
    assert [*faults(page), *barriers(page)] == []
    assert page.evaluate(WIDTH) == 390
    assert page.locator(".stress-cell").evaluate_all("(cells) => cells.every((cell) => cell.getBoundingClientRect().right < 390)")
    find_button(page, "Watch before and after").click()
    page.wait_for_url(re.compile("/compare/"))


@pytest.mark.parametrize(("rate_per_s", "offers"), [(70, 1), (10, 0)])
def test_only_a_failing_run_offers_the_search(page: Page, rate_per_s: int, offers: int) -> None:
    page.goto("/runs/")
    run = post(page, "/api/runs/", document=describe_pool({"servers": 3, "rate_per_s": rate_per_s, "service_ms": 50}) | {"duration_s": 30})
    wait_until_done(page, f"/api/runs/{run['id']}/")
    page.goto(f"{run['url']}?t=30")
    expect(page.locator(".verdict-strip")).to_contain_text(page.request.get(f"/api/runs/{run['id']}/report/").json()["headline"])
    expect(find_button(page, "Find a fix")).to_have_count(offers)
    page.get_by_role("tab", name="Results").click()
    expect(find_button(page, "Run the stress test")).to_be_visible()
    expect(find_button(page, "Find a fix")).to_have_count(offers)
    if offers:
        key = open_search(find_button(page, "Find a fix"))
        post(page, f"/api/experiments/{key}/cancel/")
        assert page.request.get(f"{FIXES}{key}/").json()["document"]["config"]["arrivals"]["rate_per_s"] == rate_per_s
