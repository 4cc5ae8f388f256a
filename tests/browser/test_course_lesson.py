"""A lesson's page as a learner uses it, on a static site. test_course_lesson_served.py has what differs on a server."""

import json
import re

import pytest
from playwright.sync_api import expect

from simulator.runs.course.lesson_steps import PAGE_IDS
from simulator.web.course.links import SiteLinks
from tests.browser.accessibility import SETTLED, barriers
from tests.conftest import PATIENCE_MS
from tests.kept_page import KeptPage, lent
from tests.lessons import fixture
from tests.lessons.exported import exported

pytestmark = pytest.mark.proof

CAPTIONS = "captions: [{at_ms: 50, text: An <b>early</b> caption.}, {at_ms: 600, text: A late caption" + " that goes on" * 12 + ".}]\n"
MORE_CONTROLS = """  - {name: spare, label: Spare, kind: switch, values: [false, true], labels: [without, with]}
  - {name: rule, label: Rule, kind: choice, values: [1, 2], labels: [The first of two long labels, The second of two long labels]}
"""
TEXT = (
    fixture.TEXT.replace("description: One", f"{CAPTIONS}description: One")
    .replace("values: [1, 2]}\n", f"values: [1, 2]}}\n{MORE_CONTROLS}")
    .replace("{#one-server}", "{#content}")
)
FILE = SiteLinks().lesson(fixture.CHAPTER)
FIRST, ASKED = f"{fixture.CHAPTER}/content", f"{fixture.CHAPTER}/overload"


@pytest.fixture(scope="module")
def kept(browser, tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("DISTVIZ_LESSONS", str(fixture.write_lesson(tmp_path_factory.mktemp("lessons"), TEXT).parent))
        with exported(tmp_path_factory.mktemp("host"), [fixture.CHAPTER]) as url:
            patch.undo()
            keeper = KeptPage(browser, f"{url}en/texts.js", base_url=f"{url}en/", viewport={"width": 1440, "height": 900})
            yield keeper
            keeper.close()


@pytest.fixture
def page(request, kept):
    for page in lent(kept, request.session):
        page.set_default_timeout(PATIENCE_MS)
        page.emulate_media(reduced_motion="reduce")
        yield page


def open_lesson(page, anchor=""):
    """The sections: a plain step, one with a question, and the playground."""
    page.goto(FILE + anchor)
    expect(page.locator("figure")).to_have_count(3)
    return page.locator(".lesson-step").all()


def with_motion(page):
    page.emulate_media(reduced_motion="no-preference")
    page.set_viewport_size({"width": 1440, "height": 500})
    page.clock.install(time=0)
    page.clock.pause_at(3600)


def stored(page):
    return page.evaluate("JSON.parse(localStorage.getItem('distviz.course'))?.answers ?? {}")


def button(scope, name):
    return scope.get_by_role("button", name=name)


def time_of(step):
    return step.locator(".figure-time").inner_text()


def height(step):
    return step.locator("figure").bounding_box()["height"]


def test_a_figure_plays_once_while_visible_and_rests_at_captions(page):
    with_motion(page)
    first, _asked, playground = open_lesson(page)
    button(first, "Pause").wait_for()
    page.clock.run_for(1200)
    assert (time_of(first), time_of(playground)) == ("50 ms", "0 ms")
    expect(first.locator(".figure-caption p:visible")).to_have_text("50 ms An <b>early</b> caption.")
    expect(first.locator(".figure-outcome p:visible")).to_have_text("The result appears when the run ends.")
    playground.evaluate("(section) => section.scrollIntoView()")
    button(playground, "Pause").wait_for()
    page.clock.run_for(6200)
    assert (time_of(first), time_of(playground), stored(page)) == ("50 ms", "1,000 ms", {})
    first.evaluate("(section) => new Promise((done) => { section.scrollIntoView(); new IntersectionObserver(done).observe(section); })")
    page.clock.run_for(16_000)
    assert (time_of(first), stored(page)) == ("1,000 ms", {FIRST: "_done"})
    expect(first.get_by_role("status")).to_be_empty()
    button(first, "Replay").click()
    assert time_of(first) == "0 ms"


def test_playback_waits_for_the_answer_and_a_control_replays(page):
    with_motion(page)
    asked = open_lesson(page, "#overload")[1]
    button(asked, "Pause").wait_for()
    page.clock.run_for(4000)
    assert time_of(asked) == "100 ms"
    button(asked, "It grows").click()
    expect(asked.locator(".figure-feedback")).to_have_text("Correct.")
    page.clock.run_for(4000)
    assert time_of(asked) == "600 ms"
    asked.get_by_role("radio", name="4").check()
    assert time_of(asked) == "0 ms"
    expect(button(asked, "Pause")).to_be_visible()


def test_short_messages_and_close_captions_get_time_to_be_seen(page):
    open_lesson(page)
    run = {
        "time": {"from_ms": 0, "until_ms": 10_000, "seconds": 6},
        "captions": [{"at_ms": 7000}, {"at_ms": 7001}],
        "scenes": [{"messages": [{"sent_ms": 100, "arrive_ms": 105}, {"sent_ms": 200, "arrive_ms": None}]}, {}],
    }
    sent, arrived, one, other, end = page.evaluate(
        """async (run) => {
          const { paceOf } = await import('../static/distviz/course/lesson/pace.js');
          return [100, 105, 7000, 7001, 10000].map(paceOf(run).secondsAt);
        }""",
        run,
    )
    assert (arrived - sent, other - one, end) == pytest.approx((0.8, 0.5, 6.5), abs=0.01)


def test_a_control_updates_prose_and_outcome_without_the_network(page):
    first = open_lesson(page)[0]
    page.route("**/*", lambda route: route.abort())
    slider = first.get_by_role("slider", name="Rate")
    slider.press("ArrowRight")
    expect(slider).to_have_attribute("aria-valuetext", "8")
    expect(first.locator("[data-fact]")).to_have_text("8")
    expect(first.locator(".figure-outcome p:visible")).to_contain_text("It serves 8 a second.")
    expect(first.get_by_role("status")).to_have_text("No queue: It serves 8 a second.")
    expect(page.locator(".current [data-steps-done]")).to_have_text("1 of 2")


def test_reduced_motion_steps_through_still_frames_without_layout_jumps(page):
    first = open_lesson(page)[0]
    frames = [(time_of(first), height(first))]
    for name in ["Previous caption"] * 3 + ["Next caption"]:
        button(first, name).press("Enter")
        frames.append((time_of(first), height(first)))
    assert frames == [(f"{t_ms:,} ms", height(first)) for t_ms in (1000, 600, 50, 0, 50)]
    expect(first.get_by_role("status")).to_contain_text("early")


def test_nothing_gives_the_answer_away_and_arrow_keys_do_not_submit(page):
    _first, asked, playground = open_lesson(page)
    secrets = ["are queued.", "A late caption", "The backlog is", "right answer", "too slow", "[pressed]"]
    before = height(asked)
    asked.get_by_role("slider", name="Time").press("End")
    button(asked, "Next caption").press("Enter")
    button(asked, "It grows").press("ArrowDown")
    assert time_of(asked) == "100 ms"
    assert float(asked.get_by_role("slider", name="Time").input_value()) < 50
    assert [text for text in secrets if text in asked.aria_snapshot() + asked.inner_text()] == []
    expect(asked.get_by_role("radio", name="4")).to_be_disabled()
    expect(playground.get_by_role("switch")).to_be_enabled()
    page.keyboard.press("Enter")
    expect(asked.locator(".figure-feedback")).to_have_text("Not quite. The server is too slow.")
    expect(button(asked, "It stays empty")).to_be_focused()
    assert [text for text in secrets if text not in asked.aria_snapshot()] == []
    expect(asked.locator(".figure-about")).to_be_hidden()
    asked.get_by_role("radio", name="4").check()
    expect(asked.locator(".figure-about:visible")).to_contain_text("Rate: 20")
    assert (time_of(asked), height(asked)) == ("1,000 ms", before)


def test_the_first_answer_is_restored_and_an_unknown_one_counts_as_skipped(page):
    asked = open_lesson(page)[1]
    for choice in ("It stays empty", "It grows"):
        button(asked, choice).press("Enter")
    page.reload()
    expect(asked.get_by_role("button", pressed=True)).to_have_text("It stays empty")
    expect(asked.locator("[data-after]")).to_be_visible()
    expect(asked.get_by_role("status")).to_be_empty()
    page.evaluate("(text) => localStorage.setItem('distviz.course', text)", json.dumps({"answers": {ASKED: "removed", FIRST: "_done"}}))
    page.reload()
    expect(asked.get_by_text("Question skipped")).to_be_visible()
    expect(page.locator("li.current.studied")).to_have_count(1)


def test_skipping_keeps_the_focus_and_a_failed_save_can_be_retried(page):
    asked = open_lesson(page)[1]
    page.evaluate("() => { window.setItem = Storage.prototype.setItem; Storage.prototype.setItem = null; }")
    button(asked, "Skip and show me").press("Enter")
    expect(button(asked, "Replay")).to_be_focused()
    expect(asked.locator("[data-after]")).to_be_visible()
    expect(asked.get_by_role("alert")).to_contain_text("could not be saved")
    page.evaluate("() => { Storage.prototype.setItem = window.setItem; }")
    button(asked, "Try again").click()
    assert stored(page)[ASKED] == "_done"


@pytest.mark.parametrize(("status", "remedy"), [(503, "Try again"), (409, "Reload the page")])
def test_runs_that_fail_to_load_offer_a_remedy(page, status, remedy):
    page.route("**/traces/*", lambda route: route.fulfill(status=status))
    page.goto(FILE)
    expect(page.get_by_role("alert")).to_have_count(3)
    page.unroute_all()
    button(page, remedy).first.click()
    expect(page.locator("figure")).to_have_count(3)
    page.troubles[:] = [text for text in page.troubles if str(status) not in text]


def test_the_playground_takes_its_settings_to_the_stage(page):
    playground = open_lesson(page)[2]
    playground.get_by_role("slider", name="Rate").press("End")
    playground.get_by_role("switch", name="Spare").press("Space")
    playground.get_by_role("combobox", name="Rule").select_option(index=1)
    expect(playground.locator(".figure-outcome p:visible")).to_contain_text("1 at 20 a second.")
    link = playground.get_by_role("link", name="Open on the full stage")
    playground = json.loads(page.locator("#page-data").text_content())["steps"][-1]
    expect(link).to_have_attribute("href", playground["stage_urls"][0b1011])
    link.click()
    expect(page.locator("#stage canvas").first).to_be_visible()


def test_deep_links_and_the_navigation_on_a_phone(page):
    page.set_viewport_size({"width": 390, "height": 844})
    first, asked, _playground = open_lesson(page, "#overload")
    page.evaluate(SETTLED)
    toggle = button(page, "Course contents")
    expect(toggle).to_contain_text("Overload")
    assert 40 < asked.bounding_box()["y"] - toggle.bounding_box()["y"] < 80
    assert asked.locator(".figure-view").bounding_box()["y"] < asked.locator(".figure-question").bounding_box()["y"]
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    toggle.click()
    page.keyboard.press("Escape")
    expect(page.locator("#contents_list")).to_be_hidden()
    toggle.click()
    page.locator(".contents-step").first.click()
    expect(page.locator("#contents_list")).to_be_hidden()
    expect(first).to_have_class(re.compile("current"))
    ids = page.locator("[id]:not(.lesson-step, svg *)").evaluate_all("(all) => all.map(({ id }) => id)")
    assert {name for name in ids if "_" not in name} <= PAGE_IDS


@pytest.mark.soak
def test_the_page_has_no_accessibility_violations(page):
    asked = open_lesson(page)[1]
    found = list(barriers(page))
    button(asked, "It stays empty").click()
    assert [*found, *barriers(page)] == []
