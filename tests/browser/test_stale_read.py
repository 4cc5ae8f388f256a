"""Cut the network, see the stale read, click the flag, read the witness."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_scenario, wait_until_done
from tests.browser.test_protocols import branched, pause_at

pytestmark = pytest.mark.proof

CUT_NS = 10_000_000_000
TITLE = "CAP theorem: choosing availability (AP)"


def flags_of(page):
    return page.get_by_role("group", name="Incorrect responses to clients").get_by_role("link")


def test_cut_the_network_see_the_stale_read_click_the_flag_and_read_the_witness(page):
    before = run_scenario(page, TITLE)
    pause_at(page, 2.0)
    assert not [flag for flag in page.request.get(f"/api/runs/{before}/").json()["summary"]["flags"] if flag["at_ns"] < CUT_NS]
    network = page.get_by_role("slider", name="Network")
    expect(network).to_have_attribute("aria-valuetext", "healthy")
    network.press("ArrowRight")
    run = wait_until_done(page, f"/api/runs/{branched(page, before)}/")
    assert [action["params"]["groups"] for action in run["journal"]] == [
        "replica-0,replica-1,replica-2,replica-3,client-0,client-1,client-2,client-3|replica-4,client-4"]
    expect(network).to_have_attribute("aria-valuetext", "4 | 1")
    assert run["summary"]["flags"][0]["at_ns"] < CUT_NS, "who is cut off reads what has been overwritten"

    flag = flags_of(page).first
    expect(flag).to_have_attribute("aria-label", re.compile(r"^Stale read at \d\.\d+ s: its value had been overwritten before the read began$"))
    flag.click()
    expect(page.get_by_role("tab", name="History")).to_have_attribute("aria-selected", "true")
    part = page.locator(".verdict-part")
    expect(part.get_by_role("heading")).to_contain_text("Stale read at")
    lines = part.get_by_role("listitem")
    assert lines.count() in (2, 3)
    read, newer = lines.last.inner_text(), lines.nth(lines.count() - 2).inner_text()
    value = re.search(r"write (\w+) (\S+), ok", newer)
    assert re.search(rf": read {value[1]}, returned ", read) and value[2] not in read
    expect(page.get_by_role("complementary", name="Inspector").get_by_role("heading", level=2)).to_have_text(re.compile(r"^Operation \d+$"))


def test_staleness_against_time_stands_beside_what_theory_says(page):
    id = run_scenario(page, "Probabilistically bounded staleness (PBS)")
    told = wait_until_done(page, f"/api/runs/{id}/")["summary"]["staleness"]
    page.get_by_role("tab", name="Charts").click()
    chart = page.get_by_role("tabpanel", name="Charts").get_by_role("slider", name="Stale reads by time since write")
    chart.press("ArrowRight")
    first = told["bins"][0]
    expect(chart).to_have_attribute("aria-valuetext", re.compile(rf": {first['missed']} of {first['reads']} reads were stale, .*; theory predicts "))
    assert abs(told["missed"] - told["predicted"]) < 0.1 * told["predicted"]
