"""The numbers, picture, clock and story on one screen agree, or name their different time windows."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage
from tests.front.readings import readings
from tests.front.status_cases import diagram, work
from tests.front.status_line import S, load, recorded
from tests.front.story_panel import PLAIN, beats, next_button, present

pytestmark = pytest.mark.slow

TEXTS = """async ([width, t_ns]) => {
  const picture = (await import("/tests/front/picture_probe.js")).recording(width, 560);
  picture.draw({ ...window.desk.lanes[0], t_ns, linger_ns: 0 });
  return picture.texts.map(({ text }) => text);
}"""
WORDS = """async ([kind, param]) => (await import("/static/distviz/stage/actions.js"))
  .actionWords({ actions: [{ kind, title: "Act", params: [{ title: "Title", ...param }] }] }, { kind, params: { [param.name]: 40 } })"""


@pytest.mark.proof
def test_messages_in_progress_are_not_queued_and_the_picture_names_its_window(page, site):
    function = {"kind": "function", "name": "resize", "steps": [work(200, "deterministic")]}
    load(page, site, recorded(diagram(4, 100, [{"kind": "queue", "name": "jobs", "target": "resize", "at_once": 100}, function])))
    page.add_style_tag(url="/static/distviz/style/tokens.css")
    components = readings(page, [3 * S])[0]["components"]
    busy = components["resize"]["function"]["busy"] + components["resize"]["function"]["starting"]
    wide, narrow = (page.evaluate(TEXTS, [width, 3 * S]) for width in (1200, 366))
    assert busy >= 10 and f"{busy} in progress" in wide
    assert not [text for text in wide + narrow if "queued" in text]
    assert "All rates, % and p99: last 1 s" in wide and "rates: last 1 s" in narrow


@pytest.mark.proof
def test_dropped_share_is_the_failed_share_if_every_failure_is_a_drop(page, site):
    load(page, site, recorded("architecture-half-open"))
    for now in readings(page, [24 * S, 25 * S]):
        gateway = now["components"]["front_door"]
        assert 0 < gateway["exhausted"]["dropped_share"] == pytest.approx(gateway["errors"])


def test_number_in_an_action_has_its_unit_or_title(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    cases = [["slow", {"name": "ms", "unit": "ms"}], ["slow", {"name": "factor"}], ["attack", {"name": "factor"}]]
    assert [page.evaluate(WORDS, case) for case in cases] == ["Act (40 ms)", "Act (40×)", "Act (Title: 40)"]


@pytest.mark.proof
@pytest.mark.soak_except("cancelled")
@pytest.mark.parametrize("state", ["budget", "cancelled", "failed"])
def test_cursor_and_story_stop_where_the_data_ends(page, site, state):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeStage([("", PLAIN)], state=state, segments=1, progress_ns=S).open(page, site, t_ns=3 * S, beats=beats(None))
    expect(page.locator(".transport-time")).to_have_text("1.000 s/ 4.000 sstopped")
    expect(present(page)).to_contain_text("The queue grows")
    expect(page.locator(".story-own")).to_have_text("The run stopped at 1.000 s, before beat 3.")
    expect(page.locator(".story-title").last).to_be_disabled()
    expect(next_button(page)).to_be_disabled()
    expect(page.locator(".lane-hint")).to_have_count(0)
    page.get_by_role("button", name="Previous beat").click()
    page.get_by_role("combobox", name="Speed").select_option("5")
    page.get_by_role("button", name="Play", exact=True).click()
    expect(page.locator(".transport-waiting")).to_have_text("stopped")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()


@pytest.mark.proof
def test_picture_is_covered_until_the_simulation_reaches_the_cursor(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    fake = FakeStage([("", PLAIN)], state="running", segments=1, progress_ns=S)
    fake.open(page, site, t_ns=S // 2, beats=beats(None))
    expect(page.locator(".lane-hint")).to_have_count(0)
    page.locator(".story-title").last.click()
    expect(page.locator(".lane-hint")).to_have_text("No picture of this moment yet: the simulation has reached 1 s.")
    expect(page.locator(".transport-waiting")).to_have_text("waiting for the simulation…")
    fake.send(fake.sockets[-1], fake.first[0]["id"], 1)
    expect(page.locator(".lane-hint")).to_have_count(0)


@pytest.mark.proof
def test_load_balancer_names_its_windows_and_shows_no_empty_heading(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeStage([("", PLAIN)]).open(page, site, t_ns=3 * S, scenario={"watch_for": [], "text": ""})
    expect(page.locator(".fan-legend")).to_contain_text("requests/s: last 3 s (clients: 1 s)")
    expect(page.get_by_role("row", name="arrivals, 1 s average")).to_be_visible()
    expect(page.get_by_text("What to look for")).to_have_count(0)
