"""A proxy configuration and its access log go in; a comparison and the lines to change come out."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.forms import choose
from tests.browser.layout import WIDTH
from tests.web.proxy_files import HAPROXY, SECRET, TWO_UPSTREAMS, access_log

pytestmark = pytest.mark.proof


@pytest.mark.usefixtures("no_autoplay")
def test_configuration_and_log_to_changed_lines(page):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto("/recordings/")
    choose(page, "access.log", access_log())
    expect(page.get_by_label("Current number of servers")).to_have_attribute("placeholder", "4 (from the log)")
    expect(page.get_by_label("Current strategy")).to_be_visible()
    choose(page, "nginx.conf", TWO_UPSTREAMS.encode())
    expect(page.get_by_role("region", name="Pools").get_by_role("rowheader").first).to_have_text("shop")
    expect(page.get_by_role("button", name="Import", exact=True)).to_be_enabled()
    page.get_by_label("Pools to test").select_option("shop")
    expect(page.get_by_role("region", name="Pools").get_by_role("rowheader")).to_have_text(["shop"])
    page.locator(".proxy-panel summary").click()
    expect(page.get_by_role("row", name=re.compile(r"proxy_read_timeout 7s.* used"))).to_be_visible()
    expect(page.get_by_label("Current strategy")).to_be_hidden()
    expect(page.get_by_text("server capacities are examples")).to_be_hidden()
    page.get_by_label("Workers per server").fill("1")
    page.get_by_role("button", name="Import", exact=True).click()

    page.wait_for_url(re.compile("/scenarios/"))
    page.locator(".import-report summary").click()
    expect(page.get_by_role("row", name=re.compile(r"proxy_read_timeout 7s.* used"))).to_be_visible()
    assert SECRET not in page.content()
    page.get_by_role("button", name="Compare…").click()
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    comparison = wait_until_done(page, f"/api/comparisons/{run_id(page)}/")

    page.get_by_role("tab", name="Results").click()
    expect(page.get_by_role("region", name="Prediction for the real system")).to_contain_text(re.compile(r"\d ms to \d"))
    changes = page.get_by_role("region", name="Lines to change in your NGINX configuration")
    expect(changes.get_by_role("button", pressed=True)).to_contain_text(comparison["changes"][0]["title"])
    expect(changes.locator("ins")).to_have_text([re.compile(r"^\s*least_conn;$")])
    changes.get_by_role("button", name="Copy the new lines").click()
    expect(changes.get_by_text("Copied.")).to_be_visible()
    assert page.evaluate("navigator.clipboard.readText()").strip() == "least_conn;"


def test_configuration_with_the_traffic_of_a_scenario_on_a_phone(page):
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/recordings/")
    choose(page, "haproxy.cfg", HAPROXY.encode())
    expect(page.get_by_role("heading", name="HAProxy configuration")).to_be_visible()
    page.get_by_label("Traffic", exact=True).select_option("crash-at-the-peak")
    assert page.evaluate(WIDTH) == 390
    page.get_by_role("button", name="Create a scenario").click()
    page.wait_for_url(re.compile("/scenarios/"))
    scenario = page.request.get(page.url.replace("/scenarios/", "/api/scenarios/")).json()
    assert scenario["proxy"]["product"] == "haproxy" and "crash" in [action["kind"] for action in scenario["actions"]]
