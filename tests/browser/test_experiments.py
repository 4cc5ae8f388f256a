"""Experiments as a person makes them: strategies against load, read off with their bands."""

import csv
import io
import json
import re
from html import unescape
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.web.parquet import columns_of

pytestmark = pytest.mark.soak  # test_studied_experiments.py has a shorter journey, and tests/front/test_experiments.py each step

PATIENCE_MS = 240_000


def choose(page: Page, *strategies: str) -> None:
    """Tick exactly these on the checklist."""
    choices = page.get_by_role("group", name="Strategy", exact=True)
    choices.get_by_role("button", name="None").click()
    for strategy in strategies:
        choices.get_by_role("checkbox", name=strategy, exact=True).check()


def result(page: Page) -> dict:
    """The JSON of the experiment whose page opens, once it is done and the page says so."""
    page.wait_for_url(re.compile("/experiments/[0-9a-f-]{36}/"))
    expect(page.locator(".experiment-answer.done")).to_be_visible(timeout=PATIENCE_MS)
    return page.request.get(f"/api{page.url.removeprefix(page.stack.url)}").json()


def test_four_strategies_are_compared_under_many_seeds_and_the_worst_cell_is_opened(page):
    page.goto("/")
    page.get_by_role("link", name="Configure: Round robin with one slow server", exact=True).click()
    page.get_by_role("button", name="Experiment…").click()
    choose(page, "Least connections", "Power of two choices", "Random", "Round robin")
    load = page.get_by_role("region", name="Arrivals › Rate")
    load.get_by_label("a list").check()
    load.get_by_label("Values", exact=True).fill("30 60 400")
    page.get_by_label("Seeds", exact=True).fill("4")
    page.get_by_role("textbox", name="Duration", exact=True).fill("20")
    expect(page.get_by_text("4 × 3 × 4 seeds = 48 replications across 12 configurations.")).to_be_visible()
    page.get_by_role("button", name="Start the experiment").click()
    said = result(page)
    assert [len(axis["values"]) for axis in said["axes"]] == [4, 3] and all(cell["done"] == 4 for cell in said["cells"])
    expect(page.locator(".report-verdict h2")).to_have_text(re.sub(r"\s", " ", said["answer"]["sentence"]))
    reads_off_the_band(page, said)
    takes_everything_away(page, said)
    opens_the_worst_cell(page, said)
    page.goto("/runs/")
    page.get_by_role("button", name=re.compile("1 experiment")).click()
    expect(page.get_by_role("listitem").filter(has_text="Experiment: ")).to_contain_text(said["report"]["headline"])


def reads_off_the_band(page: Page, said: dict) -> None:
    """Each strategy has its interval in the chart; what nobody can serve is unstable for all, in the chart and in the API."""
    chart = page.get_by_role("slider", name="p99 latency vs Rate")
    chart.press("ArrowRight")
    spoken = chart.get_attribute("aria-valuetext").split("; ")
    assert spoken[0] == "30/s" and len(spoken) == 5 and all(re.search(r"\d ± \d[\d.]* m?s$", line) for line in spoken[1:]), spoken
    chart.press("End")
    assert all(line.endswith(" unstable") for line in chart.get_attribute("aria-valuetext").split("; ")[1:])
    assert all(cell["latency_ms"] is None for cell in said["cells"] if cell["at"][1] == 2)
    chart.press("Home")
    cell = next(cell for cell in said["cells"] if cell["at"] == [0, 0])
    shown = page.get_by_role("grid", name="All configurations").get_by_role("button").first.get_attribute("title")
    told, unit = re.search(r": ([\d.,]+) ± \S+ (m?s)$", shown).groups()
    assert float(told.replace(",", "")) * (1 if unit == "ms" else 1000) == pytest.approx(cell["latency_ms"]["p99"]["mean"], rel=0.05)


def takes_everything_away(page: Page, said: dict) -> None:
    """Each button of "Export" brings a file down, and each file holds what the page shows."""
    files = {}
    for link in page.get_by_role("region", name="Export").get_by_role("link").all():
        with page.expect_download() as waiting:
            link.click()
        told = waiting.value.suggested_filename.removeprefix(f"distviz-experiment-{said['id']}-")
        files[told.replace(f"-engine-{said['engine_version']}", "")] = Path(waiting.value.path()).read_bytes()
    assert sorted(files) == ["notebook.py", "replications.csv", "replications.parquet", "report.html", "results.csv", "results.json", "results.parquet"]
    assert json.loads(files["results.json"])["cells"] == said["cells"]
    rows = {name: list(csv.DictReader(io.StringIO(files[f"{name}.csv"].decode()))) for name in ("results", "replications")}
    assert [row["stable"] for row in rows["results"]] == [str(cell["stable"]) for cell in said["cells"]] and len(rows["replications"]) == 48
    for name, table in rows.items():
        assert columns_of(files[f"{name}.parquet"]).keys() == table[0].keys()
        assert {len(values) for values in columns_of(files[f"{name}.parquet"]).values()} == {len(table)}
    assert said["answer"]["sentence"] in unescape(files["report.html"].decode())
    script = files["notebook.py"].decode()
    compile(script, "notebook.py", "exec")
    page.get_by_text("For notebooks").click()
    expect(page.locator(".experiment-notebook code")).to_have_text(script)


def opens_the_worst_cell(page: Page, said: dict) -> None:
    """From the cell with most requests in the system to its worst seed at that very moment."""
    worst = max(said["cells"], key=lambda cell: cell["worst"]["in_system"])
    *row, column = worst["at"]
    if row:
        page.get_by_role("grid", name="All configurations").get_by_role("row").nth(1 + sum(row)).get_by_role("button").nth(column).click()
    else:
        page.get_by_role("region", name="Ranking").get_by_role("button", name=said["axes"][0]["values"][column]["label"]).click()
    page.get_by_role("button", name="Open this run at its worst moment").click()
    page.wait_for_url(re.compile(r"/runs/[0-9a-f-]{36}/\?t="))
    run = page.request.get(f"/api{re.sub(r'[?].*', '', page.url.removeprefix(page.stack.url))}").json()
    assert run["seed"] == worst["worst"]["seed"]
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", re.compile(rf"^{worst['worst']['at_ns'] // 10**8 / 10}"))
