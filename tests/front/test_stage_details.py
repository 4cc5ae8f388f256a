"""Stage details: names, times and labels are not clipped, and the effect of an action is visible."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.hands import point_on

pytestmark = pytest.mark.proof


@pytest.fixture
def stage(page, site):
    """Opens the stage of a FakeCluster that has run to its end."""
    page.set_viewport_size({"width": 1440, "height": 900})

    def open_stage(key, t_ns):
        FakeCluster(key).open(page, site, t_ns=t_ns)
        expect(page.locator("caption").filter(has_text="Nodes at").first).to_be_attached()
        return page

    return open_stage


def test_action_while_paused_resumes_playback(stage):
    page = stage("paxos-lost-disk", 250_000_000)
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    page.mouse.dblclick(*point_on(page, "acceptor-2"))
    expect(page.locator(".toast")).to_contain_text("crashed acceptor-2, at 0.250 s")
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    expect(page.locator(".transport-now")).not_to_have_text("0.250 s")


@pytest.mark.soak
def test_crowded_space_time_labels_are_not_clipped(stage):
    page = stage("hdfs-lost-rack", 800_000_000_000)
    page.get_by_role("tab", name="Space-time").click()
    heads = page.get_by_role("group", name="Processes").get_by_role("button")
    expect(heads.filter(has_text=re.compile("^client-0$"))).to_have_count(1)
    expect(heads.filter(has_text=re.compile("^name_node-0$"))).to_have_count(1)
    expect(heads.filter(has_text=re.compile("^data_node-11$"))).to_have_count(1)
    assert heads.evaluate_all("heads => heads.every((head) => head.scrollHeight <= head.clientHeight + 1)")
    label = page.locator(".spacetime-cursor span")
    expect(label).to_have_text(re.compile(r"^13:20\.\d+$"))
    assert label.evaluate("label => label.getBoundingClientRect().left >= label.closest('.spacetime-canvas').getBoundingClientRect().left")


def test_palette_selects_enabled_commands_and_finished_run_has_no_live_label(stage):
    page = stage("paxos-duel", 0)
    expect(page.locator(".transport-connection")).to_have_attribute("data-state", "live")
    expect(page.locator(".transport-connection")).to_have_text("")
    page.keyboard.press("Control+k")
    for wanted in ("", "heal", "to the parent"):
        page.get_by_role("combobox", name="Find a command").fill(wanted)
        expect(page.locator("#palette-list [aria-selected=true][aria-disabled=true]")).to_have_count(0)
    page.get_by_role("combobox", name="Find a command").fill("")
    expect(page.locator("#palette-list [aria-selected=true]")).to_have_count(1)
