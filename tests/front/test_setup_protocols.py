"""The set-up form of a protocol: its own options first, bugs that are numbered, faults to choose among, Actions on links and points."""

import re

import pytest
from playwright.sync_api import expect

from simulator.stage.systems import nodes_of, systems
from simulator.scenarios import library
from tests.front import pages
from tests.front.site import Answer, told

pytestmark = pytest.mark.proof


@pytest.fixture
def form(page, site):
    """Opens the set-up form of a built-in scenario; returns the page and what was posted to the server."""
    posted = []

    def show(key):
        document = library.builtin()[key].document()
        system = next(system for system in systems() if system["key"] == document["system"])
        scenario = {"key": key, "title": key, "text": "", "compare_url": "/compare/new/?scenario=x", "document": document, "nodes": nodes_of(document)}
        given = pages.data(system=system, scenario=scenario, document=document, recordings=[])
        site.answer("/page.html", lambda _one: Answer(pages.html("scenario", given)))
        site.answer("/api/", lambda one: (posted.append(one.json()), told({"url": "/runs/x/"}, 201))[1])
        site.answer("/runs/x/", lambda _one: Answer(pages.GONE))
        page.goto(f"{site}/page.html")
        expect(page.locator("main > div > *").first).to_be_attached()
        return page, posted

    return show


def test_bugs_are_numbered_until_one_asks_what_they_are(form):
    page, _ = form("paxos-bug")
    bug = page.get_by_role("combobox", name="Planted bug")
    expect(bug.locator("option")).to_have_text([re.compile("^None"), "Bug 1", *[re.compile(r"^Bug \d$")] * (bug.locator("option").count() - 2)])
    page.get_by_label("Reveal the bugs").check()
    expect(bug.locator("option").nth(1)).not_to_have_text("Bug 1")
    before = bug.input_value()
    page.get_by_role("button", name="Pick at random").click()
    assert bug.input_value() not in (before, "none")
    expect(bug.locator("option").nth(1)).to_have_text("Bug 1")


def test_the_world_is_folded_away_and_faults_are_chosen_among(form):
    page, posted = form("paxos-one-proposer")
    world = page.locator("details.setup-section")
    expect(world).not_to_have_attribute("open", "")
    world.locator("summary").click()
    page.get_by_label("Faults per second", exact=True).fill("1")
    faults = page.get_by_role("group", name="Faults")
    faults.get_by_label("Crash", exact=True).uncheck()
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/x/")
    assert "crash" not in posted[0]["document"]["config"]["nemesis"]["faults"]
    assert posted[0]["document"]["config"]["nemesis"]["faults"]


def test_actions_take_links_points_and_groups(form):
    page, posted = form("paxos-one-proposer")
    page.get_by_role("button", name="Add an action").click()
    page.get_by_label("Action type, action 1").select_option("cut")
    expect(page.get_by_label("Target, action 1")).to_have_value(re.compile("->"))
    page.get_by_role("button", name="Add an action").click()
    page.get_by_label("Action type, action 2").select_option("crash_at")
    assert page.get_by_label("Crash point, action 2").input_value()
    page.get_by_role("button", name="Add an action").click()
    page.get_by_label("Action type, action 3").select_option("partition")
    groups = page.get_by_label("Groups, action 3")
    expect(groups).to_have_value(re.compile(r"\|"))
    groups.fill("nonsense")
    page.get_by_role("button", name="Run", exact=True).click()
    expect(page.get_by_text("Enter a value such as")).to_be_visible()
    groups.fill("proposer-0|acceptor-0")
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/x/")
    kinds = [action["kind"] for action in posted[0]["document"]["actions"]]
    assert sorted(kinds) == ["crash_at", "cut", "partition"]
    assert not page.get_by_label("Action type, action 1").is_visible()


def test_nothing_is_offered_that_the_system_refuses(form):
    page, _ = form("raft-figure-8")
    page.get_by_role("button", name="Add an action").click()
    kinds = page.get_by_label(re.compile("^Action type, action ")).last.locator("option").evaluate_all("options => options.map((one) => one.value)")
    assert "restart_wiped" not in kinds and "drop" not in kinds and "stand" in kinds
