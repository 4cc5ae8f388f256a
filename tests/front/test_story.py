"""The story panel beside the stage: playback to each beat, the action of the last beat, and branches that leave the story."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage
from tests.front.site import told
from tests.front.story_panel import PLAIN, beats, next_button, present
from tests.front.synthetic import S

pytestmark = pytest.mark.proof

CRASH = {"label": "Crash server-2", "action": {"kind": "crash", "target": "server-2", "params": {}}}
LANES = [{"title": "Random", "config": {}}, {"title": "Round robin", "config": {"strategy": {"name": "round_robin"}}}]
COMPARE = {"label": "Compare them", "compare": LANES}


@pytest.fixture
def stage(page, site):
    """Open a stage with a story that ends with the given turn, and return its fake server."""
    page.set_viewport_size({"width": 1440, "height": 900})

    def open_stage(turn=CRASH, t_ns=0, **run):
        fake = FakeStage([("", PLAIN)], **run)
        trial = {"scenario": "one-slow-server", "document": {}, "lanes": [], "suggested": True}
        fake.open(page, site, t_ns=t_ns, beats=beats(turn), trial=trial)
        return fake

    return open_stage


def test_story_plays_beat_by_beat_and_ends_with_an_action(page, stage):
    fake = stage()
    panel = page.get_by_role("region", name="What is happening")
    expect(panel.get_by_role("listitem")).to_have_count(3)
    expect(present(page)).to_have_count(0)
    page.get_by_role("combobox", name="Speed").select_option("5")
    told_at = [("0.500 s", "All servers are busy."), ("1.000 s", "server-2 has a long line."), ("2.000 s", "Does it help?")]
    for number, (time, text) in enumerate(told_at, 1):
        panel.get_by_role("button", name="Next").click()
        expect(present(page)).to_contain_text(text)
        expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
        expect(page.locator(".transport-now")).to_have_text(time)
        expect(panel.get_by_text(f"{number} of 3")).to_be_visible()
    panel.get_by_role("button", name="Crash server-2").click()
    assert fake.acts() == [{"kind": "crash", "target": "server-2", "params": {}}]
    assert fake.asked_for(do="act")[0]["at_ns"] == 2 * S
    panel.get_by_role("button", name="Undo").click()
    expect(panel.get_by_role("button", name="Crash server-2")).to_be_visible()


def test_playback_to_the_next_beat_is_cancelled_by_pause_and_skipped_by_next(page, stage):
    stage()
    page.get_by_role("combobox", name="Speed").select_option("0.001")
    next_button(page).click()
    page.get_by_role("button", name="Pause").click()
    expect(next_button(page)).to_be_visible()
    page.keyboard.press("t")
    page.get_by_role("button", name="Skip").click()
    expect(page.locator(".transport-now")).to_have_text("0.500 s")
    page.keyboard.press("t")
    page.keyboard.press("t")
    expect(present(page)).to_contain_text("server-2 has a long line.")
    page.keyboard.press("Shift+T")
    expect(present(page)).to_contain_text("All servers are busy.")


def test_reduced_motion_jumps_to_the_next_beat_and_beats_are_marks_on_the_scrubber(page, stage):
    page.emulate_media(reduced_motion="reduce")
    stage()
    next_button(page).click()
    expect(page.locator(".transport-now")).to_have_text("0.500 s")
    expect(present(page)).to_contain_text("All servers are busy.")

    marks = page.locator(".story-mark")
    expect(marks).to_have_text(["1Round robin", "2The queue grows", "3Your turn"])
    marks.nth(1).click()
    expect(page.locator(".transport-now")).to_have_text("1.000 s")


def test_last_beat_with_earlier_action_hides_invalidated_beats(page, stage):
    fake = stage(CRASH | {"action": CRASH["action"] | {"at_ns": S // 2 + S // 4}}, t_ns=2 * S)
    page.get_by_role("button", name="Crash server-2").click()
    assert fake.asked_for(do="act")[0]["at_ns"] == S // 2 + S // 4
    panel = page.get_by_role("region", name="What is happening")
    expect(panel.get_by_role("listitem")).to_have_text(["1Round robin", "3Your turnDoes it help?"])
    panel.get_by_role("button", name="Undo").click()
    expect(panel.get_by_role("listitem")).to_have_count(3)


def test_other_action_branches_off_the_story(page, stage):
    crash = {"at_ns": S, "kind": "crash", "target": "server-1", "params": {}}
    stage(t_ns=2 * S, parent="1", branch_at_ns=S, journal=[crash])
    panel = page.get_by_role("region", name="What is happening")
    expect(panel.get_by_role("listitem")).to_have_count(2)
    expect(panel).to_contain_text("After the action, this branch no longer follows the story.")
    expect(panel.get_by_role("button", name="Back to the original story")).to_be_visible()


def test_an_imported_branch_offers_no_way_back(page, stage):
    stage(t_ns=2 * S, journal=[{"at_ns": S, "kind": "crash", "target": "server-1", "params": {}}])
    panel = page.get_by_role("region", name="What is happening")
    expect(panel.get_by_role("listitem")).to_have_count(2)
    expect(panel.get_by_role("button", name="Back to the original story")).to_have_count(0)


def test_the_last_beat_may_open_a_comparison(page, site, stage):
    stage(COMPARE, t_ns=2 * S)
    site.answer("/api/comparisons/", lambda _asked: told({"id": "new"}))
    page.route("**/compare/new/", lambda route: route.fulfill(body=""))
    with page.expect_request("**/api/comparisons/") as asked:
        page.get_by_role("button", name="Compare them").click()
    assert asked.value.post_data_json["lanes"] == LANES
    page.wait_for_url("**/compare/new/")


@pytest.mark.soak
def test_a_phone_shows_one_beat_at_a_time(page, stage):
    page.set_viewport_size({"width": 390, "height": 844})
    stage(t_ns=S)
    page.set_viewport_size({"width": 390, "height": 844})
    expect(page.get_by_text("server-2 has a long line.")).to_be_in_viewport(ratio=1)
    expect(next_button(page)).to_be_in_viewport(ratio=1)
    expect(page.locator(".story-title").first).to_be_hidden()


def test_run_without_story_shows_what_to_look_for(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeStage([("", PLAIN)]).open(page, site, t_ns=S)
    expect(page.get_by_text("The queue of server-3 grows.")).to_be_visible()
    expect(page.locator(".story")).to_have_count(0)
