"""Whatever starts from the scenario form uses the document on the screen, and the form lists all its changes."""

import json
import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.proof


def upload(page, key, **changes):
    """Open the form of a built-in scenario, and replace fields of its document."""
    document = page.request.get(f"/api/scenarios/{key}/").json()["document"] | changes
    page.goto(f"/scenarios/{key}/")
    file = {"name": "edited.json", "mimeType": "application/json", "buffer": json.dumps(document).encode()}
    page.get_by_label("Upload JSON").set_input_files(file)
    expect(page.locator(".changes")).to_be_visible()


def test_a_hunt_has_the_unsaved_edits(page):
    page.goto("/scenarios/paxos-duel/")
    page.get_by_label("Duration", exact=True).fill("0.7")
    page.get_by_label("Acceptors", exact=True).fill("7")
    page.get_by_label("Planted bug", exact=True).select_option("accepts_below_promise")
    page.get_by_role("button", name="Hunt…").click()
    page.get_by_label("Seeds", exact=True).fill("1")
    page.get_by_role("button", name="Start the hunt").click()
    page.wait_for_url(re.compile(r"/hunts/[0-9a-f-]{36}/"))
    (hunt,) = page.request.get("/api/hunts/").json()["results"]
    assert (hunt["duration_ns"], hunt["config"]["acceptors"], hunt["faulty"]) == (700_000_000, 7, "accepts_below_promise")


def test_an_experiment_has_an_action_after_the_saved_duration(page):
    crash = {"at_ns": 900 * 10**9, "kind": "crash", "target": "server-0", "params": {}}
    upload(page, "one-slow-server", duration_s=1000, actions=[crash])
    page.get_by_role("button", name="Experiment…").click()
    page.route("**/api/experiments/", lambda route: route.fulfill(json={"url": "/runs/"}))
    with page.expect_request("**/api/experiments/") as request:
        page.get_by_role("button", name="Start the experiment").click()
    page.wait_for_url("**/runs/")
    page.unroute("**/api/experiments/")
    document = request.value.post_data_json["document"]
    assert (document["duration_s"], document["actions"]) == (1000, [crash])


def test_the_change_list_covers_fields_without_a_control(page):
    upload(page, "architecture-cold-starts", concepts=["mine"], order=999, positions={"users": [8, 8]})
    page.locator(".changes summary").click()
    for field in ("Concepts", "order", "positions"):
        expect(page.locator(".changes li", has_text=field).first).to_be_visible()


def test_the_form_of_an_unchanged_run_lists_no_change(page):
    page.goto("/scenarios/one-slow-server/")
    page.locator("#form").get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url(re.compile(r"/runs/[0-9a-f-]{36}/"))
    (run,) = page.request.get("/api/runs/").json()["results"]
    page.goto(f"/scenarios/one-slow-server/?run={run['id']}")
    expect(page.locator(".changes-none")).to_be_visible()
