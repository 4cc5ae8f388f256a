"""Experiments on system-specific metrics, end to end: from the form to the stage."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.test_experiments import result

pytestmark = pytest.mark.proof

OF_LOAD = re.compile(r"(?<!fsync )latenc|warm.up|stab(le|ility)|sizing|goodput|served|sustain|objective|\bSLO\b|requests", re.IGNORECASE)


def test_speculative_execution_experiment_and_opening_worst_seed(page):
    page.goto("/experiments/new/?scenario=mapreduce-slow-disk&kind=sizing")
    page.get_by_label("Seeds", exact=True).fill("4")
    expect(page.get_by_text("2 × 3 × 4 seeds = 24 replications across 6 configurations.")).to_be_visible()
    assert not OF_LOAD.search(page.get_by_role("main").inner_text())
    page.get_by_role("button", name="Start the experiment").click()
    said = result(page)
    sentence = page.locator(".report-verdict h2")
    expect(sentence).to_contain_text("Enable speculative execution = yes is better")
    expect(page.locator(".experiment-line")).to_have_count(2)
    page.get_by_role("combobox", name="Slow workers").select_option(label="0")
    expect(page.get_by_role("region", name="Results", exact=True).get_by_role("row").filter(has_text="yes")).to_contain_text("★")
    expect(page.get_by_role("region", name="Paired differences").get_by_role("cell").first).to_contain_text("significantly worse")
    page.get_by_label("Metric").select_option(label="Data shuffled")
    expect(page.get_by_role("heading", name=re.compile("^Data shuffled.* vs "))).to_be_visible()
    page.get_by_role("grid").get_by_role("button").last.click()
    page.get_by_text("Results by seed").click()
    expect(page.get_by_role("region", name="Results by seed").get_by_role("row")).to_have_count(5)
    assert not OF_LOAD.search(page.get_by_role("main").inner_text())
    page.get_by_role("button", name="Open the run with the worst result").click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    run = page.request.get(f"/api{page.url.removeprefix(page.stack.url).partition('?')[0]}").json()
    assert run["seed"] == said["cells"][-1]["worst"]["seed"]


def test_nullable_option_accepts_none_as_axis_value(page):
    page.goto("/experiments/new/?scenario=edge-raw-or-means")
    page.get_by_label("Values", exact=True).fill("none, 5")
    page.get_by_label("Seeds", exact=True).fill("2")
    page.get_by_label("Duration", exact=True).fill("31")
    page.get_by_role("button", name="Start the experiment").click()
    said = result(page)
    raw, summarised = (cell["metrics"]["uplink_b_s"]["mean"] for cell in said["cells"])
    assert [value["value"] for value in said["axes"][0]["values"]] == [None, 5] and raw > 2 * summarised
    names = page.get_by_role("region", name="Ranking").get_by_role("listitem").get_by_role("button")
    expect(names).to_have_text([re.compile(r"^(none|5\ss)$")] * 2)
