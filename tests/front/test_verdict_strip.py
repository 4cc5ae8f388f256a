"""The verdict strip above every view but Results: one sentence on the state at the cursor, and one suggested next step."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.site import told

pytestmark = pytest.mark.proof


def strip(page):
    return page.get_by_role("group", name="Current status")


def seek(page, at_s):
    """Click on the scrubber."""
    track = page.get_by_role("slider", name="Time")
    box = track.bounding_box()
    track.click(position={"x": box["width"] * at_s / float(track.get_attribute("aria-valuemax")), "y": box["height"] / 2})


def test_overload_shows_on_every_tab_and_offers_comparison(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    fake = FakeCluster("one-slow-server")
    lanes = [{"title": title, "config": {"strategy": {"name": title.lower().replace(" ", "_")}}} for title in ("Round robin", "Peak EWMA")]
    asked = []
    trial = {"scenario": "one-slow-server", "document": fake.raw, "lanes": lanes, "suggested": True}
    fake.open(page, site, t_ns=30_000_000_000, trial=trial)
    site.answer("/api/comparisons/", lambda call: asked.append(call.json()) or told({"id": "made"}))
    site.answer("/compare/made/", lambda _call: told({}))
    for view in ("Topology", "Charts", "Log"):
        page.get_by_role("tab", name=view, exact=True).click()
        expect(strip(page)).to_contain_text(re.compile(r"Overload: server-9 cannot keep up: 1\d\d requests are queued there"))
    strip(page).get_by_role("button", name="Compare with: Peak EWMA").click()
    page.wait_for_url("**/compare/made/?t=30&play=1")
    assert asked == [{"scenario": "one-slow-server", "seed": 1, "lanes": lanes}]


def test_invariant_violation_shows_once_it_occurs_and_links_to_cause(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    fake = FakeCluster("raft-figure-8-broken", why={"event": 1, "at_ns": 0, "node": None, "slice": []})
    fake.open(page, site, t_ns=1_200_000_000)
    expect(strip(page)).to_have_text(re.compile("Healthy: server-0 is the leader; no invariant violated."))
    seek(page, 4.3)
    expect(strip(page)).to_contain_text("Invariant violated:")
    strip(page).get_by_role("button", name="Why?").click()
    expect(page).to_have_url(re.compile("why="))
    seek(page, 1.2)
    expect(strip(page)).not_to_contain_text("Invariant violated")
