"""The home page's demo comparison, played from its file alone, and the scenario search."""

import pytest
from django.template.loader import render_to_string
from playwright.sync_api import expect

from tests.front import pages
from tests.front.site import Answer, told

pytestmark = pytest.mark.proof

PLAY = """async (options) => {
    const { read } = await import("/static/distviz/player/playback.js");
    const { show } = await import("/static/distviz/player/player.js");
    const playback = await read(await fetch("/static/distviz/home/demonstration.playback"));
    const root = document.body.appendChild(document.createElement("div"));
    window.chosen = [];
    window.player = show(root, playback, { ...options, onServer: (...given) => window.chosen.push(given) });
}"""
FRAMES = """async (frames) => {
    const begun = window.player.at.value;
    for (let left = frames; left > 0; left -= 1) await new Promise(requestAnimationFrame);
    return window.player.at.value - begun;
}"""
QUEUE_LABELS = """async () => {
    const { read } = await import("/static/distviz/player/playback.js");
    const { draw, layOut } = await import("/static/distviz/player/queues.js");
    const { lanes } = await read(await fetch("/static/distviz/home/demonstration.playback"));
    const context = document.createElement("canvas").getContext("2d");
    const labels = [];
    context.fillText = (text, x, y) => text.includes("queued") && labels.push({ right: x + context.measureText(text).width, y });
    draw(context, { trace: lanes[0].trace, at_ns: 27e9, width: 400, height: 300, theme: { font: "sans-serif" } });
    return [labels, layOut(10, 400, 300).servers[9]];
}"""
LINES = """<a href="#system-raft">Understand Raft</a><a href="#find">Find</a><section id="find" class="catalogue">
    <form data-index="/search-index/"><input type="search" name="q">
        <a href="#system-raft" data-system="raft">Raft</a><a href="#system-paxos" data-system="paxos">Paxos</a>
        <label><input type="checkbox" name="bug">bug</label></form><p class="empty" hidden>none</p>
    <section class="catalogue-matches" hidden><dl></dl><ul></ul></section>
    <section id="system-raft"><h3>Raft</h3>
        <ul><li>Split votes<p>Six servers.</p><a href="/scenarios/raft-split-vote/">Set up</a></li>
            <li>Old value<p>A lease.<em>a bug to find</em></p></li></ul></section>
    <section id="system-paxos"><h3>Paxos</h3><ul><li>The duel<p>Two proposers.</p></li></ul></section></section>
    <section id="test-config"><button></button><a href="/test/"></a></section>
    <section id="stress-test"><div></div></section>
    <form id="run"></form><form id="demonstration"></form><div data-playback="/static/distviz/home/demonstration.playback"></div>"""


@pytest.fixture
def play(page, site):
    """play(**options) -> a blank page with the player, without a distviz server."""

    def start(**options):
        page.goto(f"{site}/tests/front/charts/blank.html")
        page.evaluate(PLAY, options)
        return page

    return start


def test_demo_autoplays_and_can_be_paused(play):
    page = play()
    assert page.evaluate(FRAMES, 10) > 0
    page.get_by_role("button", name="Pause").click()
    expect(page.get_by_role("button", name="Play")).to_be_visible()
    assert page.evaluate(FRAMES, 5) == 0


def test_each_lane_shows_its_status(play):
    page = play(from_ns=25_000_000_000)
    expect(page.get_by_role("region", name="Round robin")).to_contain_text("queued and rising")
    expect(page.get_by_role("region", name="Peak EWMA")).to_contain_text("p99 510 ms")


def test_the_length_of_a_queue_is_written_in_the_row_of_its_server(play):
    (label,), server = play().evaluate(QUEUE_LABELS)
    assert server["y"] < label["y"] < server["y"] + server["height"] and label["right"] <= 400


def test_reduced_motion_shows_a_still_frame(page, play):
    page.emulate_media(reduced_motion="reduce")
    play()
    expect(page.get_by_role("button", name="Play")).to_be_visible()
    assert page.evaluate(FRAMES, 5) == 0 and page.evaluate("window.player.at.value") == 27_000_000_000


def test_server_is_selectable_by_mouse_or_keyboard_in_any_lane(play):
    page = play()
    page.get_by_role("button", name="Pause").click()
    page.get_by_role("slider", name="Time").fill("12")
    page.get_by_role("region", name="Peak EWMA").get_by_role("button", name="Crash server-4").click()
    expect(page.get_by_role("status")).to_have_text("Crashing server-4. Opening the live run…")
    page.get_by_role("region", name="Round robin").get_by_role("button", name="Crash server-9").press("Enter")
    assert page.evaluate("window.chosen") == [["server-4", 12_000_000_000], ["server-9", 12_000_000_000]]


@pytest.fixture
def lines(page, site):
    """lines(query) -> the visible titles on a page with three scenarios. `above` is extra HTML placed before them."""
    page.emulate_media(reduced_motion="reduce")  # else the demo plays

    def shown(query: str = "", above: str = "") -> list[str]:
        entry = {"key": "raft-split-vote", "system": "raft", "tags": [], "text": "All stand, and Nobody wins."}
        site.answer("/search-index/", lambda _one: told({"concepts": {}, "scenarios": {"/scenarios/raft-split-vote/": entry}}))
        site.answer("/home.html", lambda _one: Answer(pages.html("home", {}, above + LINES)))
        page.goto(f"{site}/home.html{query}")
        expect(page.locator(".player")).to_be_visible()
        return titles(page)

    return shown


def titles(page) -> list[str]:
    """The titles of the visible list items."""
    return page.evaluate("""[...document.querySelectorAll("li")]
        .filter((line) => line.offsetParent).map((line) => line.firstChild.textContent)""")


def test_search_matches_scenario_text_and_system(page, lines):
    every = lines()
    assert every == ["Split votes", "Old value", "The duel"]
    for words, found in (
        ("raft lease", ["Old value"]),
        ("PROPOSERS", ["The duel"]),
        ("nobody", ["Split votes"]),
        ("", every),
        ("nothing", []),
    ):
        page.get_by_role("searchbox").fill(words)
        expect(page.locator("li:visible")).to_have_count(len(found))
        assert titles(page) == found
    expect(page.get_by_text("none")).to_be_visible()


def test_system_and_bug_filters_apply_and_appear_in_url(page, lines):
    lines()
    page.get_by_role("link", name="Raft", exact=True).click()
    page.get_by_label("bug").check()
    assert titles(page) == ["Old value"] and page.url.endswith("/home.html?system=raft&bug=1")
    page.get_by_role("link", name="Raft", exact=True).click()
    page.get_by_label("bug").uncheck()
    assert len(titles(page)) == 3 and page.url.endswith("/home.html")
    assert lines("?system=paxos") == ["The duel"]


def test_anchor_links_focus_search_and_reveal_filtered_out_system(page, lines):
    assert lines("?system=paxos&q=duel") == ["The duel"]
    page.get_by_role("link", name="Find").click()
    expect(page.get_by_role("searchbox")).to_be_focused()
    page.get_by_role("link", name="Understand Raft").click()
    expect(page.get_by_text("Split votes")).to_be_visible()
    expect(page.get_by_role("searchbox")).to_have_value("")


def test_custom_systems_folder_does_not_break_search_or_prefetch(page, lines):
    ring = {"file": "ring.py", "title": "Token ring", "about": "", "kernel": "actors", "run": "/scenarios/ring/", "url": ""}
    own = render_to_string("_own_folder.html", {"folder": {"path": "/own", "files": [ring]}})
    assert lines("?q=duel", own)[1:] == ["The duel"]
    with page.expect_request("**/stage/stage_actors.js"):
        page.get_by_role("button", name="Run: Token ring").hover()
