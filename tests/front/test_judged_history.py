"""The verdicts on a run's history, and the operations they refer to."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.site import told

pytestmark = pytest.mark.proof

MODELS = ["Linearizable", "Sequentially consistent", "Causally consistent", "Converged"]

WHOLE = 0.95
"""The visible fraction at which a row counts as in view: browsers scroll by whole pixels, but rows start at fractional ones."""


def answer(operations):
    """A checker response in which `operations` violate the first model."""
    rows = [
        {
            "model": title.lower().replace(" ", "_"),
            "title": title,
            "verdict": "yes",
            "said": "One order explains it.",
            "witness": operations,
        }
        for title in MODELS
    ]
    rows[0] |= {"verdict": "no", "said": "No order explains these answers.", "witness": None, "conflict": operations, "smallest": True}
    return {"object": "register", "verdicts": rows, "anomalies": {"stale": [], "lost": [], "duplicated": []}}


def test_current_operation_stays_in_view_in_a_smaller_window_and_beside_the_verdicts(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeCluster("raft-stale-read").open(page, site, t_ns=3_000_000_000)
    site.answer("/api/runs/[^/]+/verdicts/", lambda _asked: told(answer([0, 1, 2])))
    page.get_by_role("tab", name="History").click()
    current = page.locator(".history-rows tr[aria-current]")
    for height in (900, 640, 900):
        page.set_viewport_size({"width": 1440, "height": height})
        expect(current).to_be_in_viewport(ratio=WHOLE)

    page.get_by_role("button", name="Check this history").click()
    expect(page.get_by_role("region", name="Verdict for each consistency model")).to_be_in_viewport()
    expect(current).to_be_in_viewport(ratio=WHOLE)
    page.get_by_role("button", name="Linearizable: Counterexample (3)").click()
    expect(page.locator(".verdict-part").get_by_role("listitem")).to_have_count(3)
    expect(page.locator(".verdict-part")).to_be_in_viewport(ratio=1)
    expect(page.locator(".history-rows")).to_be_in_viewport(ratio=1)
