"""The comparison form and a sizing of a scenario that came from a proxy configuration with several server groups."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.forms import import_configuration
from tests.web.proxy_files import NGINX

pytestmark = pytest.mark.proof

WEIGHTED = NGINX.replace("10.0.0.1:80;", "10.0.0.1:80 weight=2;")
INEXACT = "lines differ from the simulation"


@pytest.fixture
def scenario(page: Page) -> str:
    return import_configuration(page, WEIGHTED.encode())


def finished(page: Page) -> dict:
    page.wait_for_url(re.compile("/experiments/[0-9a-f-]{36}/"))
    return wait_until_done(page, f"/api/experiments/{page.url.split('/')[-2]}/")


def test_a_lane_that_changes_servers_has_a_title_that_fits_and_legible_controls(page, scenario):
    page.goto(f"/compare/new/?scenario={scenario}")
    page.get_by_role("button", name="Remove lane 4").click()
    page.get_by_role("button", name="Add a lane").click()
    lane = page.get_by_role("region", name="Lane 4")
    lane.get_by_label("Change another option").select_option("servers")
    lane.get_by_label(re.compile("^Count")).nth(1).fill("4")
    expect(lane.get_by_label("Title of lane 4")).to_have_value("Servers 2: Count 4")
    assert lane.locator(".differs").evaluate_all("boxes => boxes.every(box => box.scrollHeight <= box.clientHeight + 1)")
    assert lane.locator(".cell .select").first.bounding_box()["width"] > 200
    for _ in range(4):
        lane.get_by_role("button", name="Add a group").click()
    expect(lane.get_by_label("Title of lane 4")).to_have_value(re.compile("^.{90,99}…$"))
    page.get_by_role("region", name="Lane 2").get_by_role("combobox", name="Strategy").select_option("least_work_left")
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    choices = wait_until_done(page, f"/api/comparisons/{run_id(page)}/")["changes"]
    page.get_by_role("tab", name="Results").click()
    buttons = page.get_by_role("group", name="Target configuration").get_by_role("button")
    expect(buttons).to_have_text([f"Use: {choice['title']}" + f" {INEXACT}" * (not choice["exact"]) for choice in choices])
    assert choices[0]["exact"] and not choices[-1]["exact"]


@pytest.mark.soak
def test_a_sizing_shows_the_total_and_its_report_fits_the_window(page, scenario):
    page.goto(f"/experiments/new/?scenario={scenario}&kind=sizing")
    page.get_by_label("Maximum seeds", exact=True).fill("5")
    page.get_by_label("Latency threshold", exact=True).fill("1200")
    page.get_by_role("button", name="Find the number of servers").click()
    sizing = finished(page)
    expect(page.locator(".experiment-size-answer")).to_have_text(
        [f"{size['servers'] + 1} servers in total" for size in sizing["answer"]["sizes"]]
    )
    report = page.request.get(f"/api/experiments/{sizing['id']}/report.html").text()
    page.goto("about:blank")
    page.set_content(report)
    assert page.locator(".scroll").evaluate_all("boxes => boxes.every(box => box.scrollWidth <= box.clientWidth)")
    page.set_viewport_size({"width": 390, "height": 844})
    assert page.evaluate("document.documentElement.scrollWidth") == 390
