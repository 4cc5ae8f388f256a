"""For a transaction history, the page reports which isolation level is violated and visualizes the anomaly."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.proof


def test_write_skew_is_reported_and_visualized(page):
    page.goto("/judge/")
    page.get_by_role("button", name="Show a transaction example").click()
    region = page.get_by_role("region", name="Transaction isolation")
    expect(page.get_by_role("region", name="Verdict", exact=True)).to_contain_text(
        "The history violates repeatable read and 2 stronger models."
    )
    levels = region.get_by_role("list", name="Isolation levels, weakest first").get_by_role("listitem")
    assert [level.split(": ")[1] for level in levels.all_text_contents()] == ["holds", "holds", "violated", "holds", "violated", "violated"]
    anomaly = region.get_by_role("article")
    expect(anomaly.get_by_role("img", name="Dependency order: T1 → T2 → T1")).to_be_visible()
    steps = anomaly.get_by_role("listitem").all_text_contents()
    assert steps == [
        'T1 read "on call" from bob and did not see "at home", which T2 wrote.',
        'T2 read "on call" from ada and did not see "at home", which T1 wrote.',
    ]
    anomaly.get_by_role("button", name="Show Write skew").click()
    expect(page.locator(".verdict-part").get_by_role("listitem")).to_have_count(2)
