"""The stage in a real browser: hands, keys, branching, the socket that comes back, lanes, words for a screen reader."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage
from tests.front.synthetic import S

PLAIN = {"servers": 6, "rate": 60, "service_s": 0.06, "seconds": 6, "crashes": [(1, 1, 3)], "slow": [(2, 2, 4, 5.0)]}


@pytest.fixture
def stage(page, site):
    """Opens the stage of a FakeStage; every console error and Content-Security-Policy breach fails the test."""
    page.set_viewport_size({"width": 1440, "height": 900})

    def open_stage(fake=None, **more):
        fake = fake or FakeStage([("", PLAIN)])
        fake.open(page, site, **({"t_ns": 500_000_000} | more))
        expect(page.locator(".timeline-head")).to_be_attached()
        expect(page.locator("caption").filter(has_text="Servers of").first).to_be_attached()
        return page, fake

    return open_stage


def now(page):
    return page.locator(".transport-now")


def box_of(page, node):
    """The middle of a node, on the page."""
    return page.evaluate("""async (node) => {
      const { boxAt, fan } = await import("/static/distviz/systems/load_balancer/layouts/fan.js");
      const area = document.querySelector(".lane-canvas").getBoundingClientRect();
      const box = boxAt(fan(6, area.width, area.height).servers, Number(node.split("-")[1]));
      return [area.left + box.x + box.width / 2, area.top + box.y + box.height / 2];
    }""", node)


@pytest.mark.proof
def test_it_plays_pauses_steps_and_seeks_by_key(stage):
    page, fake = stage()
    expect(now(page)).to_have_text("0.500 s")
    page.keyboard.press("ArrowRight")
    expect(now(page)).to_have_text("0.550 s")
    expect(page).to_have_url(re.compile(rf"/runs/{fake.first[0]['id']}/\?t=0\.55$"))
    page.keyboard.press("Shift+ArrowRight")
    expect(now(page)).to_have_text("1.000 s")
    page.keyboard.press("Space")
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    expect(now(page)).not_to_have_text("1.000 s")
    page.keyboard.press("Space")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    assert float(now(page).inner_text().split()[0]) > 1.0
    page.keyboard.press("End")
    expect(now(page)).to_have_text("6.000 s")
    page.keyboard.press("Home")
    expect(now(page)).to_have_text("0.000 s")


@pytest.mark.proof
def test_it_plays_by_itself_where_no_moment_was_asked_for(stage):
    page, _ = stage(t_ns=None)
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    expect(now(page)).not_to_have_text("0.000 s")


@pytest.mark.proof
def test_reduced_motion_starts_still(stage, page):
    page.emulate_media(reduced_motion="reduce")
    stage(t_ns=None)
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()


@pytest.mark.proof
def test_a_click_selects_and_the_inspector_tells(stage):
    page, _ = stage()
    page.mouse.click(*box_of(page, "server-2"))
    inspector = page.get_by_role("complementary", name="Inspector")
    expect(inspector.get_by_role("heading", name="server-2")).to_be_visible()
    expect(inspector.get_by_role("row", name=re.compile("^state up$"))).to_be_visible()
    inspector.get_by_role("listitem").first.get_by_role("button").click()
    expect(inspector.get_by_role("heading", name=re.compile("^Request"))).to_be_visible()
    expect(inspector.get_by_text(re.compile("Completed in|went down at|was down when the request arrived"))).to_be_visible()


@pytest.mark.proof
def test_double_click_branches_without_a_jump_and_undo_leads_back(stage, page):
    page.emulate_media(reduced_motion="reduce")  # else it plays on
    _, fake = stage()
    parent = fake.first[0]["id"]
    page.mouse.dblclick(*box_of(page, "server-3"))
    expect(page.locator(".branch-chip")).to_contain_text("Crash server-3 at 0.500 s")
    child = next(run for run in fake.runs.values() if run["parent"] == parent)
    expect(page).to_have_url(re.compile(rf"/runs/{child['id']}/\?t=0\.5$"))
    expect(now(page)).to_have_text("0.500 s")
    took = page.evaluate("() => performance.getEntriesByName('act->frame').map((one) => one.duration)")
    assert len(took) == 1
    sent = fake.asked_for(do="watch", run=child["id"])
    assert sent[0]["have"] == -1
    page.get_by_role("button", name="Undo").click()
    expect(page).to_have_url(re.compile(parent))
    expect(page.locator(".branch-chip")).to_have_count(0)
    page.go_back()
    expect(page.locator(".branch-chip")).to_be_visible()


@pytest.mark.proof
def test_a_branch_that_takes_long_can_be_given_up(stage):
    page, fake = stage()
    fake.late = True
    page.mouse.dblclick(*box_of(page, "server-3"))
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_text("branching…")).to_have_count(0)
    child = fake.until(lambda: fake.answers and next(run for run in fake.runs.values() if run["parent"]))
    child["state"] = "queued"
    with page.expect_response("**/cancel/"):
        fake.sockets[-1].send(fake.answers[0].replace('"done"', '"queued"'))
    assert fake.cancelled == [child["id"]]
    expect(page).to_have_url(re.compile(fake.first[0]["id"]))


@pytest.mark.proof
def test_a_run_that_ended_early_says_so(stage):
    page, _ = stage(FakeStage([("", PLAIN)], state="cancelled", progress_ns=3_000_000_000))
    expect(page.locator(".stage-head")).to_contain_text("cancelled at 3 s")


@pytest.mark.proof
def test_the_stage_and_the_results_name_the_limit_that_stopped_a_run(stage):
    page, _ = stage(FakeStage([("", PLAIN)], state="budget", progress_ns=3_000_000_000, error="Memory limit reached."))
    expect(page.locator(".lane-error")).to_have_text("Memory limit reached.")
    page.get_by_role("tab", name="Results").click()
    expect(page.get_by_text("Memory limit reached. The results up to")).to_be_visible()


@pytest.mark.proof
def test_what_was_done_is_seen_at_once_and_from_its_link(stage):
    page, fake = stage()
    page.keyboard.press("Space")
    expect(now(page)).not_to_have_text("0.500 s")
    page.keyboard.press("Space")  # now the cursor stands between two nanoseconds
    page.mouse.dblclick(*box_of(page, "server-3"))
    expect(page.locator(".branch-chip")).to_be_visible()
    expect(page.get_by_role("row", name=re.compile("^state crashed"))).to_be_visible()
    act = fake.asked_for(do="act")[0]
    assert round(float(page.url.split("t=")[1]) * S) >= act["at_ns"]


@pytest.mark.proof
def test_a_branch_keeps_the_segments_of_its_past_and_undo_by_key_takes_its_toast_along(stage):
    page, fake = stage(t_ns=4_200_000_000)
    page.mouse.dblclick(*box_of(page, "server-3"))
    expect(page.locator(".toast")).to_have_count(1)
    expect(page.locator(".branch-chip")).to_be_visible()
    child = next(run for run in fake.runs.values() if run["parent"])
    watched = fake.asked_for(do="watch", run=child["id"])
    assert watched[0]["have"] == 3
    page.keyboard.press("u")
    expect(page.locator(".toast")).to_have_count(0)


@pytest.mark.proof
def test_the_menu_lists_only_what_can_be_done_and_takes_numbers(stage):
    page, fake = stage()
    page.mouse.click(*box_of(page, "server-4"), button="right")
    menu = page.get_by_role("menu")
    expect(menu.get_by_role("menuitem", name=re.compile("^Crash"))).to_be_visible()
    expect(menu.get_by_role("menuitem", name=re.compile("^Restart"))).to_have_count(0)
    menu.get_by_role("menuitem", name=re.compile("^Slow down")).click()
    expect(page.get_by_text("A factor of 1 restores the normal speed.")).to_be_visible()
    page.get_by_label("Slowdown factor").fill("7")
    page.get_by_role("button", name="Apply").click()
    expect(page.locator(".toast.bad")).to_contain_text("Only crashes here.")
    act = fake.asked_for(do="act")[0]
    assert act["action"] == {"kind": "slow", "target": "server-4", "params": {"factor": 7}}


@pytest.mark.proof
def test_the_menu_is_walked_and_closed_by_key(stage):
    page, _ = stage()
    page.locator(".lane-canvas").focus()
    page.keyboard.press("n")
    page.keyboard.press("n")
    page.keyboard.press("n")
    page.keyboard.press("Enter")
    expect(page.get_by_role("menuitem", name=re.compile("^Crash"))).to_be_focused()
    page.keyboard.press("ArrowUp")
    expect(page.get_by_role("menuitem").last).to_be_focused()
    page.keyboard.press("Escape")
    expect(page.get_by_role("menu")).to_have_count(0)
    expect(page.locator(".lane-canvas")).to_be_focused()


@pytest.mark.proof
def test_the_palette_finds_and_does(stage):
    page, fake = stage()
    page.keyboard.press("Control+k")
    page.keyboard.type("crash 5")
    expect(page.locator(".palette li").first).to_have_text(re.compile("Crash: server-5"))
    page.keyboard.press("Enter")
    expect(page.locator(".branch-chip")).to_contain_text("Crash server-5")
    page.keyboard.press("/")
    page.keyboard.type("partition")
    expect(page.locator(".palette li").first).to_contain_text("does not model link failures")
    page.keyboard.press("Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)


def test_keys_are_ignored_while_typing(stage):
    page, fake = stage()
    page.get_by_role("tab", name="Log", exact=True).click()
    page.get_by_role("searchbox").fill("")
    page.get_by_role("searchbox").press_sequentially("crash server-1")
    assert not [message for message in fake.heard if message["do"] == "act"]
    expect(page.get_by_role("listitem").filter(has_text="Crash server-1")).to_be_visible()


@pytest.mark.proof
def test_whoever_may_not_act_is_told_why(stage):
    fake = FakeStage([("", PLAIN)], can_act=False)
    page, fake = stage(fake)
    page.mouse.click(*box_of(page, "server-4"), button="right")
    expect(page.get_by_role("menu")).to_contain_text("you cannot apply actions")
    expect(page.get_by_role("menuitem")).to_have_count(0)
    expect(page.locator(".fault-button, .fault-hint")).to_have_count(0)
    page.keyboard.press("Escape")
    page.mouse.dblclick(*box_of(page, "server-4"))
    expect(page.locator(".toast.bad")).to_contain_text("you cannot apply actions")


@pytest.mark.proof
def test_the_socket_comes_back_and_says_what_it_holds(stage):
    page, fake = stage()
    fake.sockets[0].close()
    expect(page.locator(".transport-connection")).to_have_attribute("data-state", "live")
    assert [message["have"] for message in fake.asked_for(2, do="watch")] == [-1, 5]


@pytest.mark.proof
def test_without_sockets_it_asks_over_rest(stage):
    fake = FakeStage([("", PLAIN)])
    fake.deaf = True
    page, _ = stage(fake)
    expect(page.locator(".transport-connection")).to_have_attribute("data-state", re.compile("polling|reconnecting"))
    expect(page.locator(".timeline-track")).to_be_visible()
    for _ in range(900):
        page.keyboard.press("End")
        if now(page).inner_text() == "6.000 s":
            break
        page.wait_for_timeout(250)
    expect(now(page)).to_have_text("6.000 s")


@pytest.mark.proof
def test_lanes_share_cursor_selection_and_actions(stage):
    fake = FakeStage([("Random", PLAIN), ("Power of two", PLAIN | {"strategy": "power_of_two"})])
    page, fake = stage(fake)
    expect(page.get_by_role("article")).to_have_count(2)
    page.keyboard.press("n")
    page.keyboard.press("n")
    page.keyboard.press("n")
    page.keyboard.press("c")
    expect(page.locator(".branch-chip")).to_be_visible()
    act = fake.asked_for(do="act")[0]
    assert act["runs"] == [run["id"] for run in fake.first]
    expect(page).to_have_url(re.compile("/compare/"))
    expect(page.get_by_role("row", name=re.compile("^state crashed"))).to_contain_text(re.compile("crashed.*crashed"))


@pytest.mark.soak
@pytest.mark.parametrize(("width", "height"), [(390, 844), (768, 1024), (2560, 1440)])
def test_nothing_sticks_out_of_the_page(stage, width, height):
    page, _ = stage()
    page.set_viewport_size({"width": width, "height": height})
    for tab in ("Charts", "Results", "Log", "Topology"):
        page.get_by_role("tab", name=tab, exact=True).click()
        expect(page.get_by_role("tabpanel")).not_to_be_empty()
        assert page.evaluate("() => document.documentElement.scrollWidth - innerWidth") <= 0
    visible = page.get_by_role("button", name="Play", exact=True).bounding_box()
    assert visible["y"] + visible["height"] <= height
