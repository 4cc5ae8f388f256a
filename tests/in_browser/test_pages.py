"""From the home page, the forms, a story and a lesson to a stage, on an interactive site."""

import re

import pytest
from playwright.sync_api import expect

from simulator.browser_engine.links import builtin, decoded, link_to
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.home import home
from tests.in_browser.stage import act, linked_id
from tests.lessons.exported import served

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("either_engine")]
RAFT = "raft-first-election"


def on_stage(page):
    page.wait_for_url(re.compile(r"/run\.html.*#run="))
    page.locator("#stage > .stage").wait_for()
    return decoded(linked_id(page))


def engine_starts(page):
    return sum(url.endswith("/engine/manifest.json") for url in page.requests)


def field(page, path):
    return page.locator(f'[data-path="{path}"] input').first


def run(page):
    page.locator(".setup-bar").get_by_role("button", name="Run", exact=True).click()


def test_browsing_and_searching_load_no_engine(reader):
    reader.goto("../")
    reader.locator(".player").wait_for()
    reader.get_by_role("searchbox").fill("leader election")
    expect(reader.locator(".catalogue-matches dt a")).to_have_attribute("href", "concept-leader-election.html")
    reader.locator(f'.catalogue-matches a[href$="setup-{RAFT}.html"]').click()
    field(reader, "seed").wait_for()
    expect(reader.locator(".setup-bar")).not_to_contain_text(re.compile("Save|Hunt|Experiment"))
    reader.get_by_role("link", name="What the model includes and omits").click()
    reader.locator(".sketch svg").wait_for()
    reader.get_by_role("link", name="Compare:").click()
    reader.get_by_role("button", name="Start the comparison").wait_for()
    assert [url for url in reader.requests if "/engine/" in url] == []


def test_a_click_on_the_home_page_crashes_the_server_in_both_lanes_and_configure_keeps_that(reader):
    reader.goto("home.html")
    reader.get_by_role("region", name="Round robin").get_by_role("button", name="Crash server-4").click()
    before = on_stage(reader)
    assert [(action.kind, action.target) for action in before.actions] == [("crash", "server-4")]
    document = builtin(home().demonstration.scenario)
    lanes = [with_config(document, document.compare[place].config).options for place in home().demonstration.lanes]
    assert [before.document(lane).options for lane in (0, 1)] == lanes
    assert engine_starts(reader) == 1

    reader.get_by_role("link", name="Configure").click()
    expect(reader.locator(".carried-lanes b")).to_have_text([lane.title for lane in before.lanes])
    run(reader)
    after = on_stage(reader)
    assert (after.document().actions, after.document().title) == (before.actions, "Load balancer: custom setup")
    assert [after.document(lane).options for lane in (0, 1)] == lanes


def test_the_home_page_undoes_the_click_if_the_engine_cannot_start(reader):
    reader.route("**/engine/manifest.json", lambda route: route.fulfill(status=404))
    reader.goto("home.html")
    reader.get_by_role("button", name="Crash server-4").first.click()
    reader.get_by_role("button", name="Retry").wait_for()
    expect(reader.locator(".player-foot")).to_contain_text("Click a server to crash it")
    reader.errors.clear()


def test_a_form_is_filled_in_from_a_run_and_a_comparison_takes_over_its_changes(reader):
    reader.goto(f"setup-{RAFT}.html#run={link_to(builtin(RAFT), seed=77).encoded()}")
    assert field(reader, "seed").input_value() == "77"
    field(reader, "duration_s").fill("9")
    reader.get_by_role("button", name="Compare…").click()
    reader.get_by_role("button", name="Start the comparison").click()
    link = on_stage(reader)
    assert (link.seed, link.document(1).duration_s) == (77, 9)


def test_a_damaged_link_offers_the_plain_form(reader):
    reader.goto(f"setup-{RAFT}.html#run=raft.AAAA")
    reader.get_by_role("alert").filter(has_text="incomplete or damaged").get_by_role("link").click()
    assert field(reader, "seed").input_value() == str(builtin(RAFT).seed)


def test_a_linked_story_keeps_its_next_step_its_concept_and_progress(reader):
    reader.goto(f"run.html?concept=leader-election&t=1000#run={link_to(builtin(RAFT)).encoded()}")
    assert reader.get_by_role("link", name="Back to:").get_attribute("href") == "concept-leader-election.html"
    reader.get_by_role("link", name="Next").wait_for()
    assert any(RAFT in value for key, value in reader.evaluate("Object.entries(localStorage)") if re.search("course|progress", key))


def test_a_playground_can_be_branched_and_configured(reader):
    reader.goto("playground-basics-0.html")
    back = reader.get_by_role("link", name="Back to:")
    assert back.get_attribute("href") == "lesson-basics.html#playground"
    title = reader.title()
    act(reader, "Crash")
    branch = decoded(linked_id(reader))
    reader.wait_for_url(re.compile("concept=lesson-basics"))
    reader.reload()
    back.wait_for()
    reader.get_by_role("link", name="Configure").click()
    field(reader, "seed").fill("5")
    assert reader.title() == f"{title.partition(' · ')[0]} · distviz"
    run(reader)
    configured = on_stage(reader)
    actions = sorted([*branch.document().document()["actions"], *branch.journal()], key=lambda action: action["at_ns"])
    expected = parse(branch.document().document() | {"actions": actions})
    assert (configured.seed, configured.document().actions, configured.document().options) == (5, expected.actions, expected.options)
    expect(reader.get_by_role("link", name="Configure")).to_be_visible()


def test_the_policy_blocks_other_hosts(browser, site, tmp_path):
    reaches = "(url) => fetch(url, { mode: 'no-cors' }).then(() => true, () => false)"
    with served(tmp_path) as other, browser.new_context() as context:
        page = context.new_page()
        page.goto(f"{site}../traces/")  # the file server's own listing, which has no policy
        assert page.evaluate(reaches, other)
        page.goto(f"{site}server.html")
        assert not page.evaluate(reaches, other)
