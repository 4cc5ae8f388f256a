"""Results for an architecture diagram: maximum load, sizing and cost, and the impact of a fault by request type."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.page_api import posted
from tests.browser.test_experiments import result
from tests.systems.architecture.diagrams import at_rate, chain, clients, constant

pytestmark = pytest.mark.proof


def bakery() -> dict:
    """A diagram with user-chosen names, in which bread requests are cached and cake requests are not."""

    def sold(name: str, part: str) -> dict:
        return {"name": name, "steps": [{"do": "work", "time": at_rate(200)}, {"do": "call", "part": part, "endpoint": "read"}]}

    parts = [
        clients(60, name="hungry", things=50, asks=[{"part": "counter", "endpoint": name} for name in ("bread", "cake")]),
        {"kind": "service", "name": "counter", "price": 0.75, "endpoints": [sold("bread", "shelf"), sold("cake", "oven")]},
        {"kind": "cache", "name": "shelf", "target": "cellar", "ttl_s": None, "work": constant(1), "price": 0.1},
        *[{"kind": "store", "name": name, "read": constant(20), "price": 0.2} for name in ("cellar", "oven")],
    ]
    return {
        "format": "distviz-scenario/1",
        "system": "architecture",
        "title": "Bakery",
        "duration_s": 30,
        "objective": {"percentile": 0.99, "below_ms": 80, "failure_share": 0.001},
        "config": {"parts": parts, "links": [*chain(["hungry", "counter", "shelf", "cellar"]), *chain(["counter", "oven"])]},
    }


def asked(page: Page) -> None:
    """Open the sizing form for the bakery scenario."""
    page.goto("/accounts/login/")
    page.goto(f"/experiments/new/?scenario={posted(page, '/api/scenarios/', {'document': bakery()})['key']}&kind=sizing")


def varied(page: Page, name: str, values: str) -> None:
    """Add an axis with these values."""
    page.get_by_label("Vary another option").select_option(label=name)
    axis = page.get_by_role("region", name=name)
    axis.get_by_label("a list").check()
    axis.get_by_label("Values", exact=True).fill(values)


def test_sizing_reports_instance_count_and_cost(page):
    asked(page)
    varied(page, "hungry › Arrivals › Rate", "180")
    page.get_by_role("button", name="Find the number of instances").click()
    said = result(page)
    assert [size["servers"] for size in said["answer"]["sizes"]] == [2]
    expect(page.locator(".report-verdict h2")).to_contain_text("is 2, at a total cost of 2 per hour.")


def test_cache_crash_shows_impact_by_request_type(page):
    page.goto("/accounts/login/")
    run = posted(page, "/api/runs/", {"document": bakery()})
    branch = posted(page, f"/api/runs/{run['id']}/branch/", {"at_ns": 15_000_000_000, "action": {"kind": "crash", "target": "shelf-0"}})
    page.goto(f"/runs/{branch['id']}/?t=16")
    table = page.get_by_role("table", name="Impact by request type")
    bread, cake = (table.get_by_role("row", name=f"counter.{name}").get_by_role("cell") for name in ("bread", "cake"))
    expect(bread).to_have_text(["33.9 ms", "51.2 ms"])  # served by the database after the cache crash
    before, after = cake.all_inner_texts()
    assert before == after
