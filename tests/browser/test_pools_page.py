"""A configuration with several pools on the running product. See also tests/front/test_pool_states.py."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.browser.forms import import_configuration, post
from tests.studies.pool_files import NGINX

pytestmark = pytest.mark.proof


def read_id(page: Page) -> str:
    return page.url.split("/")[4]


def test_the_pools_lead_to_the_strategies_of_one(page: Page, views: list[tuple]) -> None:
    page.goto(post(page, "/api/stress-tests/", scenario=import_configuration(page, NGINX.encode()))["url"])
    expect(page.locator(".stress-pool-name")).to_have_text(["shop", "admin"])
    post(page, f"/api/experiments/{read_id(page)}/cancel/")

    whole = post(page, "/api/stress-tests/", stress_test=read_id(page), tests=["none", "crash"], seeds=2, fault_s=3)
    wait_until_done(page, f"/api/stress-tests/{whole['id']}/")
    page.goto(whole["url"])
    expect(page.get_by_role("list", name="Pools that are not tested")).to_contain_text("old")
    assert list(barriers(page, views=views)) == []
    page.get_by_role("button", name="admin").press("Enter")
    page.wait_for_url(re.compile("#from="))
    expect(page.locator(".stress-of-pool b")).to_have_text("admin")
    pool = wait_until_done(page, f"/api/stress-tests/{read_id(page)}/")
    assert (pool["stress"]["subject"], pool["stress"]["seeds"]) == ("strategies", 2)
    assert sum(group["count"] for group in pool["document"]["config"]["servers"]) == 2

    page.get_by_label("Workers per server").fill("4")
    with page.expect_navigation():
        page.keyboard.press("Enter")
    stated = wait_until_done(page, f"/api/stress-tests/{read_id(page)}/")
    assert [each["key"] for each in stated["stress"]["inputs"] if not each["is_guessed"]] == ["workers"]
    page.get_by_role("link", name="All pools").click()
    page.wait_for_url(f"**{whole['url']}")
