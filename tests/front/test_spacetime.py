"""The space-time diagram and the history of the clients in a real browser, over Segments made up by the test."""

import zlib

import msgpack
import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.spacetime_pages import ACTORS, quiet, view
from tests.front.synthetic_actors import CUT, DELIVERED

pytestmark = pytest.mark.proof

__all__ = ["quiet", "view"]


def canvas(page):
    return page.locator(".spacetime-canvas")


def arrow(page, row):
    """Where the middle of a message's arrow is on the canvas, by the geometry of the view."""
    page.evaluate("() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    return page.evaluate("""async ([id]) => {
      const { stateOf } = await import("/static/distviz/spacetime/state.js");
      const { view, model } = stateOf(desk);
      const message = model.message(id);
      const place = (index) => view.across(view.lanes.findIndex((lane) => lane.index === index));
      return { x: (place(message.src) + place(message.dst)) / 2, y: (view.along(message.sent_ns) + view.along(message.came_ns)) / 2 };
    }""", [row["id"]])


def lonely(after, kind):
    """A delivered message soon after `after`."""
    return next(row for row in ACTORS.messages if row["kind"] == kind and row["sent_ns"] > after and row["fate"] == DELIVERED)


def test_a_click_on_an_arrow_chooses_the_message_and_a_right_click_opens_its_menu(view):
    page = view("spacetime")
    row = lonely(0.45e9, 5)
    place = arrow(page, row)
    canvas(page).hover(position=place)
    expect(page.locator(".spacetime-tip")).to_contain_text("Reply")
    expect(page.locator(".spacetime-tip")).to_contain_text("arrived")
    canvas(page).click(position=place)
    assert page.evaluate("desk.selection.value.message") == row["id"]
    assert row["sent_ns"] <= page.evaluate("desk.cursor.value") <= row["arrive_ns"]
    expect(page.get_by_role("status")).to_contain_text("Reply")

    canvas(page).click(position=arrow(page, row), button="right")
    assert page.evaluate("desk.menu.value.target.message") == row["id"]
    canvas(page).click(position={"x": 20, "y": 400}, button="right")
    assert page.evaluate("desk.menu.value.target") == {}


def test_a_lost_message_says_why(view):
    page = view("spacetime", t_ns=2.3e9)
    row = next(row for row in ACTORS.messages if row["fate"] == CUT and row["sent_ns"] > 2.3e9)
    page.evaluate("""async ([id]) => { (await import("/static/distviz/spacetime/state.js")).stateOf(desk); desk.select({ message: id, t_ns: 0 }); }""", [row["id"]])
    expect(page.get_by_role("status")).to_contain_text("was down")


@pytest.mark.soak_except("selection0")
@pytest.mark.parametrize("selection", [
    {"node": "acceptor-0"}, {"node": "acceptor-1", "nodes": ["acceptor-0", "acceptor-1"]}, {"link": "proposer-0->acceptor-0"},
    {"operation": 3, "t_ns": 0}, {"event": ACTORS.changes[40]["event"], "t_ns": ACTORS.changes[40]["at_ns"]}, {"message": 10 ** 9, "t_ns": 0}])
def test_whatever_is_chosen_elsewhere_is_shown(view, selection):
    page = view("spacetime", t_ns=ACTORS.changes[40]["at_ns"])
    before = canvas(page).screenshot()
    page.evaluate("(selection) => desk.select(selection)", selection)
    page.evaluate("() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    assert (canvas(page).screenshot() == before) == ("message" in selection)  # there is no such message


def test_the_wheel_moves_and_zooms_about_the_pointer(view):
    page = view("spacetime")
    reach = "async () => { const { view } = (await import('/static/distviz/spacetime/state.js')).stateOf(desk); return [view.timeAt(0), view.timeAt(300), view.px_per_u]; }"
    before = page.evaluate(reach)
    box = canvas(page).bounding_box()
    page.mouse.move(box["x"] + 400, box["y"] + 300)
    page.mouse.wheel(0, 200)
    page.wait_for_function("async (near) => (await import('/static/distviz/spacetime/state.js')).stateOf(desk).view.timeAt(0) > near", arg=before[0])
    moved = page.evaluate(reach)
    page.keyboard.down("Control")
    page.mouse.wheel(0, -300)
    page.keyboard.up("Control")
    page.wait_for_function("async (scale) => (await import('/static/distviz/spacetime/state.js')).stateOf(desk).view.px_per_u > scale", arg=moved[2])
    zoomed = page.evaluate(reach)
    assert zoomed[1] == pytest.approx(moved[1], abs=2e6)
    assert zoomed[0] > moved[0]


def test_the_search_leads_from_match_to_match(view):
    page = view("spacetime", t_ns=0)
    field = page.get_by_role("searchbox", name="Find messages by type, process or field")
    field.fill("reply client-1")
    field.press("Enter")
    first = page.evaluate("desk.selection.value.message")
    field.press("Enter")
    second = page.evaluate("desk.selection.value.message")
    replies = [row["id"] for row in sorted(ACTORS.messages, key=lambda row: row["sent_ns"]) if row["kind"] == 5 and row["dst"] == 1]
    assert [first, second] == replies[:2]
    field.press("Shift+Enter")
    assert page.evaluate("desk.selection.value.message") == first


def test_the_paper_follows_the_cursor_until_it_is_pulled_away(view):
    page = view("spacetime", t_ns=0)
    holds = "async () => { const { view } = (await import('/static/distviz/spacetime/state.js')).stateOf(desk); return view.holds(desk.cursor.value); }"
    page.evaluate("""async () => {
      desk.setSpeed(1);
      desk.clock.play();
      while (desk.cursor.value <= 5e8) await new Promise((done) => requestAnimationFrame(() => done(desk.tick(50))));
      desk.setSpeed(0.05);
      window.ticking = setInterval(() => desk.tick(50), 50);
    }""")
    assert page.evaluate(holds)
    box = canvas(page).bounding_box()
    page.mouse.move(box["x"] + 400, box["y"] + 600)
    page.mouse.down()
    page.mouse.move(box["x"] + 400, box["y"] + 100, steps=4)
    page.mouse.up()
    follow = page.get_by_role("button", name="Follow")
    follow.click()
    expect(follow).to_have_count(0)
    assert page.evaluate(holds)
    page.evaluate("() => { clearInterval(ticking); desk.pause(); }")


# History


def test_the_history_lists_and_draws_every_operation(view):
    page = view("history", t_ns=2.2e9)
    counts = [sum(one["outcome"] == outcome and one["completed_ns"] <= ACTORS.end for one in ACTORS.operations if one["completed_ns"]) for outcome in ("ok", "info", "fail")]
    for words, count in zip(("ok", "unknown", "failed"), counts, strict=True):
        expect(page.get_by_role("button", name=f"{words} {count}", exact=True)).to_be_visible()
    expect(page.locator(".history-rows tbody tr")).to_have_count(len(ACTORS.operations))
    begun = sorted(one["invoked_ns"] for one in ACTORS.operations)
    current = sum(at <= 2.2e9 for at in begun) - 1
    expect(page.locator(".history-rows tr[aria-current]")).to_have_count(1)
    assert page.locator(".history-rows tbody tr").nth(current).get_attribute("aria-current") == "true"


def test_a_row_and_a_bar_choose_the_operation_and_the_filter_takes_words_and_outcomes(view):
    page = view("history", t_ns=0)
    operation = sorted(ACTORS.operations, key=lambda one: one["invoked_ns"])[4]
    page.locator(".history-rows tbody tr").nth(4).get_by_role("button").click()
    assert page.evaluate("desk.selection.value.operation") == operation["id"]
    assert page.evaluate("desk.cursor.value") == operation["invoked_ns"]
    canvas(page).focus()
    page.keyboard.press(".")
    assert page.evaluate("desk.selection.value.operation") == sorted(ACTORS.operations, key=lambda one: one["invoked_ns"])[5]["id"]

    page.get_by_role("searchbox").fill("client-0 y")
    wanted = [one for one in ACTORS.operations if one["client"] == "client-0" and one["key"] == "y"]
    expect(page.locator(".history-rows tbody tr")).to_have_count(len(wanted))
    page.get_by_role("button", name="ok", exact=False).first.click()
    left = [one for one in wanted if one["outcome"] != "ok" or one["completed_ns"] > ACTORS.end]
    expect(page.locator(".history-rows tbody tr")).to_have_count(len(left))
    page.get_by_role("searchbox").fill("nobody said this")
    expect(page.get_by_text("No operations match this filter.")).to_be_visible()


@pytest.mark.soak_except("4-notes1")
@pytest.mark.parametrize(("stride", "notes"), [(1, []), (4, ["showing 1 in 4 messages"])])
def test_diagram_says_when_the_trace_has_only_a_sample_of_the_messages(page, site, stride, notes):
    def sampled(payload):
        segment = msgpack.unpackb(zlib.decompress(payload))
        segment.get("meta", segment["tables"].get("meta"))["messages"]["stride"] = stride
        return zlib.compress(msgpack.packb(segment))

    fake = FakeCluster("paxos-one-proposer")
    fake.payloads = {run: [sampled(payload) for payload in payloads] for run, payloads in fake.payloads.items()}
    fake.open(page, site, t_ns=0)
    page.get_by_role("tab", name="Space-time").click()
    expect(page.locator(".spacetime-head").first).to_be_visible()
    expect(page.locator(".spacetime .lane-hint")).to_have_count(0)
    expect(page.locator(".spacetime-count")).to_have_text(notes)
