"""A draft belongs to one visit of one stored version, says that it is a draft, and ends when it is saved."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import run_id
from tests.browser.page_api import posted
from tests.web.work_samples import LANES

pytestmark = pytest.mark.proof

DOCUMENT = {"format": "distviz-scenario/1", "system": "load_balancer", "title": "Pool", "duration_s": 2, "config": {}}


def create_scenario(page: Page, **fields: object) -> dict:
    page.goto("/accounts/login/")
    return posted(page, "/api/scenarios/", {"document": DOCUMENT | fields})


def change_elsewhere(page: Page, scenario: dict, **fields: object) -> None:
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    assert page.request.patch(f"/api{scenario['url']}", data={"document": DOCUMENT | fields}, headers={"X-CSRFToken": token}).ok


def find_button(place: Page | Locator, name: str) -> Locator:
    return place.get_by_role("button", name=name, exact=True)


def run_form(page: Page) -> dict:
    find_button(page.locator("#form"), "Run").click()
    page.wait_for_url(re.compile("/runs/"))
    return page.request.get(f"/api/runs/{run_id(page)}/").json()


def test_save_as_ends_the_draft_of_the_original(page: Page) -> None:
    page.goto(create_scenario(page)["url"])
    page.locator("#field-seed").fill("90")
    find_button(page, "Save as scenario…").click()
    with page.expect_navigation():
        find_button(page.get_by_role("dialog"), "Save").click()
    expect(page.locator("#field-seed")).to_have_value("90")
    page.go_back()
    expect(page.locator("#field-seed")).to_have_value("1")
    expect(page.locator(".draft-note")).to_have_count(0)


def test_a_new_visit_shows_what_is_stored_and_back_shows_the_draft(page: Page) -> None:
    scenario, seed = create_scenario(page), page.locator("#field-seed")
    page.goto(scenario["url"])
    seed.fill("90")
    page.goto("/jsi18n/")
    page.goto(scenario["url"])
    expect(seed).to_have_value("1")
    change_elsewhere(page, scenario, seed=5)
    page.reload()
    expect(seed).to_have_value("5")
    expect(page.locator(".draft-note")).to_have_count(0)
    page.go_back()
    page.go_back()
    expect(seed).to_have_value("90")
    expect(page.locator(".draft-note.warning")).to_be_visible()
    find_button(page, "Discard the draft").click()
    expect(seed).to_have_value("5")
    expect(page.locator(".draft-note")).to_have_count(0)


def test_run_starts_what_the_form_shows_after_a_change_elsewhere(page: Page) -> None:
    scenario = create_scenario(page)
    page.goto(scenario["url"])
    assert run_form(page)["scenario"] == scenario["key"]
    page.go_back()
    change_elsewhere(page, scenario, seed=5)
    assert run_form(page)["seed"] == 1
    page.go_back()
    expect(page.locator("#field-seed")).to_have_value("5")


def test_a_form_from_a_run_keeps_undo_and_save_over_a_reload(page: Page) -> None:
    seed = page.locator("#field-seed")
    page.goto(create_scenario(page)["url"])
    seed.fill("90")
    run_form(page)
    page.get_by_role("link", name="Configure").click()
    find_button(page, "Undo all").click()
    page.reload()
    expect(seed).to_have_value("1")
    seed.fill("7")
    find_button(page, "Save").click()
    expect(find_button(page, "Save")).to_be_disabled()
    page.reload()
    expect(seed).to_have_value("7")


def test_a_comparison_keeps_the_document_that_was_handed_to_it(page: Page) -> None:
    for scenario in [create_scenario(page, seed=seed) for seed in (11, 22)]:
        page.goto(scenario["url"])
        find_button(page, "Compare…").click()
        expect(page.get_by_label("Title of lane 1")).to_be_visible()
    page.go_back()
    page.go_back()
    expect(page.locator("#field-seed")).to_have_value("11")


def test_an_upload_replaces_the_lanes_too(page: Page) -> None:
    page.goto(create_scenario(page, compare=LANES, compare_by_default=True)["url"])
    page.get_by_label("Upload JSON").set_input_files({"name": "a.json", "mimeType": "text/plain", "buffer": b'{"system": "load_balancer"}'})
    expect(page.locator("#field-duration_s")).to_have_value("60")
    expect(page.locator(".carried-lanes")).to_have_count(0)


def test_a_lane_can_set_an_option_back_to_its_default(page: Page) -> None:
    weighted = {"strategy": {"name": "power_of_two", "weighted": True}}
    lanes = [{"title": "on", "config": weighted}, {"title": "off", "config": {"strategy": {"weighted": False}}}]
    page.goto(create_scenario(page, config=weighted, compare=lanes, compare_by_default=True)["url"])
    find_button(page, "Edit the lanes…").click()
    find_button(page, "Start the comparison").click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    runs = page.request.get(f"/api/comparisons/{run_id(page)}/").json()["runs"]
    assert [run["config"]["strategy"].get("weighted", False) for run in runs] == [True, False]


def test_the_admin_form_keeps_every_field_until_it_is_saved(staff: Page) -> None:
    typed = {"#field-seed": "90", "#field-title-en": "Typed", "#id_key": "typed-in-the-admin"}
    staff.goto("/admin/runs/scenario/add/?system=load_balancer")
    for field, text in typed.items():
        staff.locator(field).fill(text)
    staff.locator("#id_visibility").select_option("unlisted")
    staff.reload()
    expect(find_button(staff, "Discard the draft")).to_be_visible()
    with staff.expect_navigation():
        find_button(staff, "Save").click()
    stored = staff.request.get("/api/scenarios/typed-in-the-admin/").json()
    assert (stored["seed"], stored["title"], stored["visibility"]) == (90, "Typed", "unlisted")

    staff.goto("/admin/runs/scenario/?q=typed-in-the-admin")
    staff.get_by_role("link", name="Typed", exact=True).click()
    staff.locator("#field-seed").fill("91")
    change_elsewhere(staff, stored, seed=5)
    staff.reload()
    expect(staff.locator("#field-seed")).to_have_value("91")
    find_button(staff, "Save").click()
    expect(staff.locator(".revision-choice")).to_be_visible()
    assert staff.request.get("/api/scenarios/typed-in-the-admin/").json()["seed"] == 5


@pytest.mark.parametrize("query", ["", "?system=raft"])
def test_the_admin_form_keeps_unfinished_json(staff: Page, query: str) -> None:
    text = staff.locator("#id_document")
    staff.goto(f"/admin/runs/scenario/add/{query}", wait_until="networkidle")
    first = text.input_value()
    staff.locator("summary").filter(has_text="JSON").first.click()
    text.fill('{"seed": ')
    staff.reload()
    expect(text).to_have_value('{"seed": ')
    find_button(staff, "Discard the draft").click()
    expect(text).to_have_value(first)
    expect(staff.locator(".draft-note")).to_have_count(0)
