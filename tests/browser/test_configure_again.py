"""An edited setup loses the texts of its scenario, and the titles of lanes follow their strategies."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.proof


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
