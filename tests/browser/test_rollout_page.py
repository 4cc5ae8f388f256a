"""The page of a Deployment's stress test on the running product."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.browser.page_api import posted
from tests.importers.proxies.manifests import SLEEPING, behind_traefik, load

pytestmark = pytest.mark.proof

API = "/api/stress-tests/"


def test_a_stated_propagation_turns_a_safe_rollout_into_one_that_drops(page: Page, views: list[tuple]) -> None:
    page.goto("/accounts/login/")
    key = posted(page, API, {"document": load(*behind_traefik(SLEEPING)).document(), "tests": ["deploy"]})["id"]
    wait_until_done(page, f"{API}{key}/")
    page.goto(f"/experiments/{key}/")
    headline = page.locator(".stress-verdict h2")
    expect(headline).to_contain_text("safe if")
    assert list(barriers(page, views=views)) == []
    page.get_by_label("Endpoint propagation").fill("20")
    page.get_by_label("Endpoint propagation").press("Enter")
    expect(headline).to_contain_text("preStop")
    expect(page.get_by_label("Endpoint propagation")).to_have_value("20")
