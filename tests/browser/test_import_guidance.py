"""The import page and the imported scenario lead from a mixed log to a prediction."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.forms import import_configuration
from tests.importers.logs.verdicts import IN_STEP, NO_PREDICTION
from tests.web.proxy_files import HAPROXY

pytestmark = pytest.mark.proof


def top(locator) -> float:
    return locator.bounding_box()["y"]


def test_next_steps_come_before_deleting_and_keep_unsaved_changes(page):
    page.goto(f"/scenarios/{import_configuration(page, HAPROXY.encode())}/")
    steps = page.get_by_role("navigation", name="Next steps")
    expect(steps.get_by_role("link")).to_have_text(["Compare strategies", "How many servers are needed?"])
    assert top(steps) < top(page.get_by_role("button", name="Delete this scenario"))
    page.locator("#field-seed").fill("77")
    steps.get_by_role("link", name="Compare strategies").click()
    expect(page.locator("#field-seed")).to_have_value("77")


def import_with_too_few_workers(page) -> tuple[dict, dict]:
    """The scenario of a log whose baseline misses it, and the headers for further writes."""
    page.goto("/recordings/")
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    fields = {"file": {"name": IN_STEP.name, "mimeType": "text/csv", "buffer": IN_STEP.read_bytes()}, "servers": "1", "workers": "1"}
    assert page.request.post("/api/recordings/", multipart=fields, headers={"X-CSRFToken": token}).ok
    [scenario] = [row for row in page.request.get("/api/scenarios/?system=load_balancer&limit=200").json()["results"] if row["mine"]]
    return scenario, {"X-CSRFToken": token}


def test_a_missed_baseline_shows_reasons_instead_of_a_prediction_or_a_size(page):
    scenario, headers = import_with_too_few_workers(page)
    page.goto(scenario["url"])
    page.locator(".setup-bar").get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url(re.compile("/runs/"))
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    page.get_by_role("tab", name="Results").click()
    expect(page.get_by_text(NO_PREDICTION).last).to_be_visible()
    expect(page.locator(".prediction-lane .tag")).to_have_text("no prediction")
    expect(page.locator(".prediction-lane:not(.logged) dd")).to_have_count(0)
    expect(page.locator(".prediction-notes")).to_contain_text("Check that the servers, workers and strategy")

    wanted = {"scenario": scenario["key"], "kind": "sizing", "axes": [], "seeds": 5, "sizing": {"low": 1, "high": 4, "below_ms": 200}}
    started = page.request.post("/api/experiments/", data=wanted, headers=headers).json()
    wait_until_done(page, f"/api/experiments/{started['id']}/")
    page.goto(f"/experiments/{started['id']}/")
    expect(page.get_by_text("Check that the servers, workers and strategy")).to_be_visible()
    expect(page.get_by_role("heading", name="Number of servers")).to_have_count(0)
