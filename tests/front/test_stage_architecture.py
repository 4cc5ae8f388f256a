"""Architecture stage: a request shows its calls and critical path, and the results list the applicable invariants."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster


@pytest.mark.proof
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


@pytest.mark.proof
def test_results_list_applicable_and_violated_invariants_or_all_by_default(page, site):
    fake = FakeCluster("architecture-hotel-search")
    (summary,) = (run["summary"] for run in fake.runs.values())
    every = [check for check in fake.system["properties"] if not check["when"]]
    held, broken, earlier, *_others = (check for check in every if check["always"])
    breach = {"property": broken["key"], "at_ns": 1_000_000_000, "template": "It broke.", "values": {}}
    summary.pop("promises", None)
    breaches = [breach, breach | {"property": earlier["key"], "at_ns": 500_000_000}]
    for more, listed in (({}, every), ({"promises": [held["key"]], "breaches": breaches}, [earlier, broken, held])):
        summary.update(more)
        fake.open(page, site)
        page.get_by_role("tab", name="Results").click()
        expect(page.locator(".verdict .promise")).to_have_text([re.compile(re.escape(check["sentence"])) for check in listed])


@pytest.mark.proof
def test_results_explain_a_stable_run_with_a_saturated_component(page, site):
    fake = FakeCluster("architecture-hotel-search")
    (summary,) = (run["summary"] for run in fake.runs.values())
    for saturated in (False, True):
        summary.update(served=True, stable=True, bottleneck_details={"saturated": saturated, "utilisation": 1.0 if saturated else 0.4})
        fake.open(page, site)
        page.get_by_role("tab", name="Results").click()
        expect(page.locator(".results-bottleneck")).to_be_visible()
        assert ("Stable only means" in page.locator(".results-bottleneck").inner_text()) is saturated
