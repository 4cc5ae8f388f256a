"""The stage of a protocol in a real browser: hands on nodes, links and messages, the scissors, promises, why, the log."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.hands import box_of, draw, point_on
from tests.front.status_cases import scenario

pytestmark = pytest.mark.slow

WHY = {"event": 46, "at_ns": 2_300_000_000, "node": "acceptor-2", "lamport": 14, "vector": {"proposer-1": 5, "acceptor-2": 4}, "slice": [
    {"event": 8, "at_ns": 1_500_000_000, "node": "acceptor-1", "src": None, "what": "action", "sentence": "From outside: acceptor-1 lost its disk."},
    {"event": 46, "at_ns": 2_300_000_000, "node": "acceptor-2", "src": "proposer-1", "what": "deliver", "sentence": "acceptor-2 got Accept from proposer-1."}]}


@pytest.fixture
def stage(page, site):
    """Opens the stage of a FakeCluster; every console error and Content-Security-Policy breach fails the test."""
    page.set_viewport_size({"width": 1440, "height": 900})

    def open_stage(fake=None, **more):
        fake = fake or FakeCluster("paxos-lost-disk", why=WHY)
        fake.open(page, site, **({"t_ns": 250_000_000} | more))
        expect(page.locator("caption").filter(has_text="Nodes at").first).to_be_attached()
        return page, fake

    return open_stage


@pytest.fixture
def calm(page):
    """Without reduced motion, the stage plays on after an action."""
    page.emulate_media(reduced_motion="reduce")


@pytest.mark.proof
def test_a_node_is_told_with_memory_disk_and_since_when(stage):
    page, _ = stage(t_ns=350_000_000)
    page.mouse.click(*point_on(page, "acceptor-0"))
    inspector = page.get_by_role("complementary", name="Inspector")
    field = inspector.locator(".node-fields > div", has_text="promised")
    expect(field).to_contain_text("on disk")
    expect(field).to_contain_text("1.0 (round 1 of proposer-0)")
    field.get_by_role("button", name=re.compile("^since 0.1")).click()
    expect(page.locator(".transport-now")).to_have_text("0.100 s")


@pytest.mark.proof
def test_double_click_crashes_and_restarts_a_node(stage, calm):
    page, fake = stage()
    place = point_on(page, "acceptor-2")
    page.mouse.dblclick(*place)
    expect(page.locator(".toast")).to_contain_text("crashed acceptor-2, at 0.250 s")
    expect(page.get_by_role("row", name=re.compile("^status crashed"))).to_be_visible()
    page.mouse.dblclick(*place)
    expect(page.locator(".toast")).to_contain_text("restarted acceptor-2")
    assert [action["kind"] for action in fake.acts(2)] == ["crash", "restart"]


@pytest.mark.proof
def test_the_menu_of_a_node_takes_texts_and_lists_only_what_is_possible(stage, calm):
    page, fake = stage()
    page.mouse.click(*point_on(page, "proposer-1"), button="right")
    menu = page.get_by_role("menu")
    expect(menu.get_by_role("menuitem", name=re.compile("^Restart C"))).to_have_count(0)
    menu.get_by_role("menuitem", name=re.compile("^Set a crash point")).click()
    page.get_by_role("combobox", name="Crash point").select_option(index=0)
    page.get_by_role("button", name="Apply").click()
    expect(page.locator(".toast")).to_contain_text("proposer-1 will crash at")
    assert fake.acts()[0]["kind"] == "crash_at" and fake.acts()[0]["params"]["point"]


@pytest.mark.proof
def test_a_loop_around_a_node_parts_it_and_the_chip_heals(stage, calm):
    page, fake = stage(FakeCluster(scenario("paxos", 0.2, {})), t_ns=50_000_000)
    x, y, width, height = box_of(page, "acceptor-0")
    draw(page, (x - 8, y - 8), (x + width + 8, y - 8), (x + width + 8, y + height + 8), (x - 8, y + height + 8), (x - 8, y - 4))
    expect(page.locator(".cut-chip")).to_contain_text("network partition: ")
    cut = fake.acts()[0]
    inside, outside = (group.split(",") for group in cut["params"]["groups"].split("|"))
    assert cut["kind"] == "partition" and "acceptor-0" in inside and "acceptor-0" not in outside
    expect(page.locator(".branch-chip")).to_contain_text("Partition the network")
    toast, chip = (page.locator(part).bounding_box() for part in (".toast", ".cut-chip"))
    assert toast["y"] + toast["height"] < chip["y"]
    sides = page.locator(".cut-chip span").first.inner_text().split("|")
    assert sides[0].count(",") <= sides[1].count(",") or "the other" in sides[1], "the smaller side comes first"
    one_link = page.evaluate("""async () => (await import("/static/distviz/stage/partition_groups.js"))
      .partsOf(["a", "b", "c"], [["a", "b"], ["b", "a"]])""")
    assert one_link == {"links": [{"a": "a", "b": "b", "both": True}]}, "one failed link is not a partition"
    page.locator(".cut-chip").get_by_role("button", name="Heal").click()
    expect(page.locator(".cut-chip")).to_have_count(0)
    assert fake.acts(2)[1] == {"kind": "heal", "target": "", "params": {}}


@pytest.mark.proof
def test_shift_selects_several_and_p_parts_them(stage, calm):
    page, fake = stage(FakeCluster(scenario("paxos", 0.2, {})), t_ns=50_000_000)
    places = [point_on(page, node) for node in ("acceptor-0", "acceptor-1")]
    page.mouse.click(*places[0])
    page.keyboard.down("Shift")
    page.mouse.click(*places[1])
    page.keyboard.up("Shift")
    expect(page.get_by_role("heading", name="2 nodes")).to_be_visible()
    page.keyboard.press("p")
    expect(page.locator(".cut-chip")).to_be_visible()
    assert fake.acts()[0]["params"]["groups"].split("|")[0] == "acceptor-0,acceptor-1"


@pytest.mark.proof
def test_p_without_a_selection_waits_for_a_stroke_and_escape_gives_up(stage):
    page, _ = stage()
    page.keyboard.press("p")
    expect(page.locator(".lane-canvas.cutting")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator(".lane-canvas.cutting")).to_have_count(0)


def test_a_message_can_be_selected_and_dropped(stage):
    page, fake = stage(t_ns=60_000_000)
    heading = page.locator(".inspector-head h2")
    page.get_by_role("button", name=re.compile("^acceptor-0 up")).click()
    page.get_by_role("button", name=re.compile("^Prepare proposer-0 to acceptor-0")).click()
    expect(heading).to_have_text("Prepare, proposer-0 to acceptor-0")
    expect(page.get_by_role("row", name=re.compile("^outcome in flight"))).to_be_visible()
    page.get_by_role("button", name="Actions…").click()
    page.get_by_role("menuitem", name=re.compile("^Drop message")).click()
    expect(page.get_by_role("row", name=re.compile("^outcome dropped manually"))).to_be_visible()
    assert fake.acts()[0]["kind"] == "drop"


@pytest.mark.proof
def test_a_flag_leads_to_its_moment_its_node_and_why_and_an_explanation_scrolls_into_view(stage):
    page, fake = stage()
    flag = page.get_by_role("link", name=re.compile("^Violated at 2.300 s"))
    expect(flag).to_have_attribute("href", re.compile(r"/runs/.*/\?t=2\.3&why=\d+$"))
    flag.click()
    expect(page.locator(".transport-now")).to_have_text("2.300 s")
    expect(page.get_by_role("heading", name="acceptor-2")).to_be_visible()
    why = page.get_by_role("region", name="Why?")
    expect(why.get_by_role("listitem")).to_have_count(2)
    expect(why).to_contain_text("Lamport clock")
    assert len(fake.asked) == 1
    why.get_by_role("button", name=re.compile("lost its disk")).click()
    expect(page.locator(".transport-now")).to_have_text("1.500 s")
    expect(why).to_be_visible()

    page.set_viewport_size({"width": 1440, "height": 600})
    flag.click()
    page.get_by_role("button", name="Close the explanation").click()
    page.locator(".inspector").get_by_role("button", name="Why?").last.click()
    expect(page.get_by_role("region", name="Why?")).to_contain_text("Lamport clock")
    expect(page.get_by_role("heading", name="Why?")).to_be_in_viewport()


@pytest.mark.proof
def test_the_link_of_a_flag_opens_the_explanation(stage, site):
    fake = FakeCluster("paxos-lost-disk", why=WHY)
    page, _ = stage(fake, path=f"/runs/{fake.first[0]['id']}/?t=2.3&why=46", t_ns=2_300_000_000)
    expect(page.get_by_role("region", name="Why?").get_by_role("listitem")).to_have_count(2)


@pytest.mark.proof
def test_a_link_to_a_moment_is_told_in_words_when_earlier_segments_come_first(page, site):
    fake = FakeCluster("paxos-lost-disk")
    send, late = fake.send, []
    fake.send = lambda socket, run, number: late.append((socket, run, number)) if number == 2 else send(socket, run, number)
    fake.open(page, site, t_ns=2 * fake.first[0]["window_ns"] + 1)
    expect(page.get_by_role("slider", name="Time")).to_be_visible()
    page.evaluate("() => new Promise((done) => setTimeout(done, 400))")  # behind the timer that waits for rest, in the same queue
    assert page.locator("caption").filter(has_text="Nodes at").count() == 0
    send(*late[0])
    expect(page.locator("caption").filter(has_text="Nodes at")).to_be_attached()


@pytest.mark.proof
@pytest.mark.soak_except("cancelled-In the part simulated so far:")
@pytest.mark.parametrize(("state", "scope"), [("done", "Over the whole run:"), ("cancelled", "In the part simulated so far:")])
def test_invariants_are_claimed_only_for_what_was_simulated(stage, state, scope):
    page, _ = stage(FakeCluster("paxos-lost-disk", state=state))
    expect(page.locator(".promises-rest > summary")).to_contain_text(scope)
    expect(page.locator(".promises-rest .held b").first).to_have_text("Holds:" if state == "done" else "Holds so far:")


@pytest.mark.proof
@pytest.mark.soak_except("390-844")
@pytest.mark.parametrize(("width", "height"), [(390, 844), (768, 1024)])
def test_nothing_sticks_out_of_the_page(stage, width, height):
    page, _ = stage(t_ns=2_350_000_000)
    page.set_viewport_size({"width": width, "height": height})
    for tab in ("Space-time", "Log", "Charts", "History", "Results", "Topology"):
        page.get_by_role("tab", name=tab, exact=True).click()
        expect(page.get_by_role("tabpanel")).not_to_be_empty()
        assert page.evaluate("() => document.documentElement.scrollWidth - innerWidth") <= 0
    visible = page.get_by_role("button", name="Play", exact=True).bounding_box()
    assert visible["y"] + visible["height"] <= height


@pytest.mark.proof
def test_a_slider_cuts_the_network_and_heals_it_first_where_it_is_cut_already(stage, calm):
    page, fake = stage(FakeCluster(scenario("raft", 0.5, {"servers": 5})))
    network = page.get_by_role("slider", name="Network")
    for press, said in (("ArrowRight", "4 | 1"), ("ArrowRight", "3 | 2"), ("Home", "healthy")):
        network.press(press)
        expect(network).to_have_attribute("aria-valuetext", said)
        expect(network).to_be_enabled()
    assert [action["kind"] for action in fake.acts(4)] == ["partition", "heal", "partition", "heal"]
    assert fake.acts()[2]["params"]["groups"].split("|")[1].startswith("server-3,server-4")


@pytest.mark.proof
def test_a_slider_says_where_the_network_is_not_cut_in_two(stage):
    page, _ = stage(FakeCluster("raft-bridge"), t_ns=2_500_000_000)
    expect(page.get_by_role("slider", name="Network")).to_have_attribute("aria-valuetext", "custom partition")
