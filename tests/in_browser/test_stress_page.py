"""The stress test on an interactive site: from the home page and a stage to the numbers of an installed distviz."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

import distviz
from simulator.browser_engine.links import decoded
from simulator.studies.stress.balancer.pool import describe_pool
from tests.in_browser.native import Worker
from tests.in_browser.stage import linked_id
from tests.in_browser.studies import assert_same_cells

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("either_engine")]

POOL = {"servers": 3, "rate_per_s": 10, "service_ms": 200}
DIAGRAM = "architecture-cold-starts"
VERDICT = ".stress-notes"
"""Only a finished stress test has them."""
ONLY_FIRST_SLICE = """{
  let slices = 0;
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message) {
    if (!message.text?.includes("/advance/") || ++slices === 1) post.call(this, message);
  };
}"""
"""Keeps a stress test from finishing before it is cancelled."""


def download(page, button):
    page.locator(VERDICT).wait_for()
    page.get_by_role("button", name="Share", exact=True).click()
    with page.expect_download() as saved:
        page.get_by_role("button", name=button).click()
    page.keyboard.press("Escape")
    return Path(saved.value.path()).read_text(encoding="utf-8")


def test_a_pool_has_the_installed_numbers_and_a_cell_opens_on_the_stage(reader):
    reader.goto("home.html")
    for name, value in POOL.items():
        reader.locator(f"#pool-{name}").fill(str(value))
    reader.get_by_role("button", name="Run the stress test").click()
    assert_same_cells(download(reader, "CSV"), distviz.stress(describe_pool(POOL), seeds=3, jobs=1).csv())
    headline = reader.locator(".stress-verdict h2").text_content()
    assert "Least connections" in download(reader, "Report (HTML)")

    reader.locator('[data-cell="random/slow"]').click()
    reader.locator(".stress-panel").get_by_role("button").last.click()
    reader.locator("#stage > .stage").wait_for()
    link = decoded(linked_id(reader))
    assert [link.document(lane).config["strategy"]["name"] for lane in (0, 1)] == ["round_robin", "random"]

    reader.go_back()
    expect(reader.locator(".stress-verdict h2")).to_have_text(headline)
    expect(reader.locator('[data-cell="random/slow"]')).to_have_attribute("aria-pressed", "true")


def test_the_link_of_a_diagram_has_the_installed_numbers(reader):
    request = {"tests": ["one_down"], "seeds": 2}
    reader.goto(Worker().ask("POST", "stress-tests/", {"scenario": DIAGRAM, **request})["url"])
    assert_same_cells(download(reader, "CSV"), distviz.stress(DIAGRAM, **request, jobs=1).csv())


def test_a_stage_starts_a_stress_test_that_can_be_cancelled(reader):
    reader.add_init_script(ONLY_FIRST_SLICE)
    reader.goto("scenario-one-slow-server.html")
    reader.get_by_role("button", name="Stress test", exact=True).click()
    reader.get_by_role("button", name="Cancel").click()
    expect(reader.get_by_role("button", name="Run again")).to_be_visible()
    expect(reader).to_have_url(re.compile(r"/stress\.html#run=load_balancer\.[\w-]+&stress="))
    assert reader.locator(".stress-cell.is-pending").count() > 0
