"""Every way to a stress test leads to one of the setup at hand, in at most three clicks."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from simulator.studies.stress.balancer.pool import describe_pool
from tests.browser.conftest import run_id, wait_until_done
from tests.browser.forms import choose, import_configuration, post
from tests.studies.questions import single
from tests.web.proxy_files import HAPROXY, access_log

pytestmark = pytest.mark.proof
POOL = {"servers": 3, "rate_per_s": 20, "service_ms": 50}


def find_button(page: Page, name: str = "Run the stress test") -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def start_with(button: Locator) -> dict:
    """The stress test whose page the button opens. It is cancelled, since a visitor may have only two at a time."""
    page = button.page
    button.click()
    page.wait_for_url(re.compile("/experiments/[0-9a-f-]{36}/"))
    expect(page.locator(".stress-cell").first).to_be_visible()
    key = page.url.split("/")[4]
    post(page, f"/api/experiments/{key}/cancel/")
    return page.request.get(f"/api/stress-tests/{key}/").json()


def open_run(page: Page, document: dict) -> str:
    page.goto("/")
    run = post(page, "/api/runs/", document=document)
    page.goto(run["url"])
    return run["url"]


def test_the_lesson_leads_to_the_form_whose_pool_is_tested_and_watched(page):
    page.goto("/learn/lessons/load-balancing/")
    page.goto(page.get_by_role("link", name="Test your own pool", include_hidden=True).get_attribute("href"))
    form = page.get_by_role("form", name="Which strategy should I use?")
    expect(form).to_be_in_viewport()
    form.get_by_label("Servers", exact=True).fill("3")
    expect(form.get_by_role("status")).to_contain_text("No strategy can keep up")
    form.get_by_label("Requests per second").fill("30")
    expect(form.get_by_role("status")).to_contain_text(re.compile(r"50\s%"))
    form.get_by_label("Proxy").select_option("nginx")
    find_button(page).dblclick()

    page.locator(".stress-cell:not(.is-pending)").first.click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("NGINX, 3 servers, 30 requests/s")
    (test,) = page.request.get("/api/experiments/").json()["results"]
    post(page, f"/api/experiments/{test['id']}/cancel/")
    page.get_by_role("region", name="Selected cell").get_by_role("button", name="Watch").click()
    page.wait_for_url(re.compile("/(runs|compare)/[0-9a-f-]{36}/"))
    expect(page.get_by_role("application").first).to_be_visible()


@pytest.mark.soak
def test_the_stage_and_its_results_start_one_of_the_run(page):
    url = open_run(page, describe_pool(POOL) | {"duration_s": 10})
    wait_until_done(page, f"/api/runs/{run_id(page)}/")
    from_stage = start_with(find_button(page, "Stress test"))
    page.goto(url)
    page.get_by_role("tab", name="Results").click()
    from_results = start_with(find_button(page))
    assert from_stage["document"] == from_results["document"]
    assert from_stage["document"]["config"]["servers"][0]["count"] == 3


@pytest.mark.soak
def test_the_workbench_starts_one_of_the_diagram(page):
    open_run(page, single(10, duration_s=5))
    table = start_with(find_button(page, "What breaks it?"))["stress"]
    assert table["subject"] == "components" and "api" in [row["key"] for row in table["rows"]]


def test_it_is_the_next_step_after_importing_a_log(page):
    page.goto("/recordings/")
    choose(page, "access.log", access_log(300))
    find_button(page, "Import").click()
    page.wait_for_url(re.compile("/recordings/[0-9a-f]{16}/"))
    expect(page.get_by_role("heading", name="Log import details")).to_be_visible()  # the script has started
    key = page.url.split("/")[4]
    assert start_with(find_button(page))["document"]["config"]["arrivals"]["recording"] == key


@pytest.mark.soak
def test_it_is_the_next_step_after_importing_a_proxy_configuration(page):
    page.goto(f"/scenarios/{import_configuration(page, HAPROXY.encode())}/")
    expect(page.locator("#form form")).to_be_visible()  # the script has started
    assert start_with(find_button(page))["document"]["proxy"]["product"] == "haproxy"
