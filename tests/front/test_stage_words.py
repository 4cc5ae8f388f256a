"""What the stage says and leads to: times as times, the hunt, and a view that failed."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster

pytestmark = pytest.mark.slow

SAY = """async ([times, value, name]) => {
  const [{ learnTimes }, { valueText }, { fullText }] = await Promise.all(
    ["marks/times", "marks/value", "inspector/values"].map((path) => import(`/static/distviz/${path}.js`)));
  learnTimes({ times });
  return [valueText(value, name), fullText(value, name)];
}"""
FILL = """async (names) => {
  const { fill } = await import("/static/distviz/lib/text.js");
  return names.map((nodes) => fill("{nodes} 处于存疑状态", { nodes }));
}"""
BREAK = """async () => {
  const { Scene } = await import("/static/distviz/spacetime/scene.js");
  window.mend = ((gather) => () => (Scene.prototype.gather = gather))(Scene.prototype.gather);
  Scene.prototype.gather = () => { throw new Error("nothing to draw on"); };
}"""


@pytest.mark.parametrize(("times", "value", "name", "short", "full"), [
    ([], 7_183_003, "since_ns", "7.18 ms", "7.18 ms"), ([], 2_219_000_000, "at_ns", "2.219 s", "2.219 s"),
    ([], 20_000_000, "count", "20,000,000", "20,000,000"), (["in_doubt"], {"a7": 7_183_003}, "in_doubt", "a7 7.18 ms", "a7: 7.18 ms"),
    (["pending"], {"1": 7_183_003}, "pending", "1: 7.18 ms", "1: 7.18 ms"), ([], {"number": 3, "since_ns": 5000}, "open", "number 3, since 5 µs", "number: 3, since: 5 µs"),
    (["among"], [["p-0", 1_500_000_000]], "among", "p-0 1.500 s", "p-0, 1.500 s"), ([], {"acceptor-0": None, "acceptor-1": None}, "promises", "acceptor-0, acceptor-1", None)])
def test_a_number_is_a_time_where_the_system_says_so(page, site, times, value, name, short, full):
    page.goto(f"{site}/tests/front/charts/blank.html")
    said = page.evaluate(SAY, [times, value, name])
    assert said[0] == short and full in (None, said[1])
    assert page.evaluate(SAY, [times, {"e": 1, "f": 2}, "store"])[1] == "e: 1, f: 2", "a store's keys are not field names"
    assert page.evaluate(FILL, ["3 个参与者", "server-0"]) == ["3 个参与者处于存疑状态", "server-0 处于存疑状态"]


@pytest.mark.proof
def test_the_hunt_is_in_the_more_menu(page, site):
    FakeCluster("paxos-duel").open(page, site, t_ns=50_000_000, scenario={"watch_for": [], "text": "", "hunt_url": "/hunts/new/?scenario=paxos-duel"})
    page.get_by_role("button", name="More", exact=True).click()
    expect(page.get_by_role("menuitem", name="Hunt")).to_have_attribute("href", "/hunts/new/?scenario=paxos-duel")


@pytest.mark.proof
def test_a_diagram_that_fails_says_so_and_stops_nothing_else(page, site):
    FakeCluster("paxos-duel").open(page, site, t_ns=50_000_000)
    expect(page.locator("caption").filter(has_text="Nodes at").first).to_be_attached()
    page.evaluate(BREAK)
    page.get_by_role("tab", name="Space-time").click()
    expect(page.get_by_role("alert")).to_have_text("Space-time cannot be shown right now: nothing to draw on")
    page.troubles.clear()
    page.evaluate("() => void window.mend()")
    page.get_by_role("button", name="Next sample").click()
    expect(page.locator(".transport-now")).not_to_have_text("0.05 s")
    page.get_by_role("button", name="Try again").click()
    expect(page.get_by_role("application", name="Space-time diagram")).to_be_visible()
