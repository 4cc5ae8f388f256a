"""Architecture stage: a request shows its calls and critical path."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster

pytestmark = pytest.mark.proof


def test_waterfall_shows_call_order_and_critical_path(page, site):
    FakeCluster("architecture-hotel-search").open(page, site, t_ns=5_000_000_000)
    page.get_by_role("tab", name="History").click()
    page.get_by_role("table").get_by_role("button", name=re.compile(r"^4\.\d+ s$")).first.click()
    calls = page.locator(".waterfall li")
    expect(calls).to_have_count(9)
    expect(calls.locator("button b")).to_have_text(
        ["frontend-0", "search-0", "geo-0", "rate-0", "rates-0", "profile-0", "profiles-0", "recommendation-0", "reservation-0"]
    )
    # in each parallel group (geo and rate, and three other calls) only the last to respond is critical
    expect(page.locator(".waterfall li.critical")).to_have_count(6)
    expect(page.locator(".waterfall")).to_contain_text("Bottleneck: rate (13.9 ms).")
    calls.nth(3).get_by_role("button").click()
    expect(page.locator(".transport-now")).to_contain_text("4.0")
