"""The stage with the largest runs that it is built for. The `page` fixture fails on any error; tests/bench measures the speed."""

import pytest
from playwright.sync_api import expect

from tests.front import large_runs

pytestmark = pytest.mark.soak

ARROWS_AT_MOST = 2200


@pytest.mark.parametrize("open_run", [large_runs.open_racks, large_runs.open_architecture], ids=["racks", "architecture"])
def test_a_large_run_plays_without_an_error(page, site, open_run):
    open_run(page, site)
    time = page.get_by_role("slider", name="Time")
    before = time.get_attribute("aria-valuenow")
    large_runs.play(page, "0.1")
    expect(time).not_to_have_attribute("aria-valuenow", before)


def test_large_spacetime_diagram_draws_arrows_only_when_zoomed_in(page, site):
    large_runs.open_messages(page, site)
    page.get_by_role("tab", name="Space-time").click()
    large_runs.show_all_messages(page)
    assert large_runs.drawn(page)["arrows"] == 0
    while (drawn := large_runs.drawn(page))["messages"] > ARROWS_AT_MOST // 4:
        assert drawn["arrows"] <= ARROWS_AT_MOST
        large_runs.zoom_in(page)
    assert 0 < drawn["arrows"] == drawn["messages"]
