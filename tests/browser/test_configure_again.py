"""Configure continues from what is on the stage, and an edited setup loses the texts of its scenario."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import find_server, run_id

pytestmark = pytest.mark.proof

NEUTRAL = "Load balancer: custom setup"


@pytest.mark.usefixtures("no_autoplay")
def test_configure_continues_from_the_edited_options(page):
    page.goto("/scenarios/calm/")
    for strategy, name in (("Least connections", "least_connections"), ("Peak EWMA", "peak_ewma")):
        page.get_by_role("combobox", name="Strategy", exact=True).select_option(label=strategy)
        page.locator("#form").get_by_role("button", name="Run", exact=True).click()
        page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
        assert page.request.get(f"/api/runs/{run_id(page)}/").json()["config"]["strategy"]["name"] == name
        page.get_by_role("link", name="Configure").click()
        expect(page.get_by_role("combobox", name="Strategy", exact=True).locator(":checked")).to_have_text(strategy)
        expect(page.get_by_role("heading", level=1)).to_have_text(NEUTRAL)


@pytest.mark.usefixtures("no_autoplay")
def test_configure_keeps_the_faults_and_lanes_of_a_comparison(page):
    page.goto("/")
    page.get_by_role("button", name="Break it yourself").click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    first = run_id(page)
    _name, position = find_server(page)
    page.get_by_role("application").first.dblclick(position=position)
    page.wait_for_url(lambda url: first not in url)
    before = page.request.get(f"/api/comparisons/{run_id(page)}/").json()["runs"]
    crash = before[0]["journal"][-1]

    page.get_by_role("link", name="Configure").click()
    expect(page.locator(".carried-lanes b")).to_have_text([lane["lane_title"] for lane in before])
    expect(page.locator("[data-path$='.target'] input").last).to_have_value(crash["target"])
    page.locator("#form").get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    after = page.request.get(f"/api/comparisons/{run_id(page)}/").json()["runs"]
    assert [(lane["config"], lane["seed"]) for lane in after] == [(lane["config"], lane["seed"]) for lane in before]
    assert all(crash in page.request.get(f"/api/runs/{lane['id']}/document.json").json()["scenario"]["actions"] for lane in after)


def test_a_saved_copy_keeps_the_texts_only_while_it_has_the_setup(page):
    def stored() -> dict:
        return page.request.get(f"/api{urlsplit(page.url).path}").json()

    page.goto("/scenarios/calm/")
    original = stored()
    page.get_by_role("button", name="Save as scenario…").click()
    page.get_by_role("dialog").get_by_label("Title").fill("Mine")
    page.get_by_role("dialog").get_by_role("button", name="Save").click()
    page.wait_for_url(lambda url: "/calm/" not in url)
    assert (stored()["text"], stored()["watch_for"]) == (original["text"], original["watch_for"])

    page.get_by_label("Count, group 1").fill("6")
    with page.expect_navigation():
        page.locator("#form").get_by_role("button", name="Save", exact=True).click()
    assert (stored()["title"], stored()["text"], stored()["watch_for"]) == ("Mine", "", [])


@pytest.mark.usefixtures("no_autoplay")
def test_a_new_scenario_runs_with_the_defaults_of_its_system(page):
    page.goto("/runs/")
    page.get_by_role("link", name="New scenario").click()
    page.get_by_role("link", name="Load balancer").click()
    page.locator("#form").get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    assert page.request.get(f"/api/runs/{run_id(page)}/").json()["title"] == NEUTRAL


def test_a_comparison_begins_with_the_chosen_strategy_and_its_titles_follow_their_lanes(page):
    page.goto("/new/load_balancer/")
    page.locator("#field-config-strategy").select_option(label="Maglev")
    page.get_by_role("button", name="Compare…").click()
    expect(page.get_by_label("Title of lane 1")).to_have_value("Maglev")
    second = page.get_by_role("region", name="Lane 2")
    second.get_by_role("combobox").first.select_option(label="Peak EWMA")
    expect(page.get_by_label("Title of lane 2")).to_have_value("Peak EWMA")
    page.get_by_label("Title of lane 2").fill("Mine")
    second.get_by_role("combobox").first.select_option(label="Random")
    expect(page.get_by_label("Title of lane 2")).to_have_value("Mine")
