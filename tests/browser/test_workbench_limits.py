"""Connection pools and the limits of an import in the running workbench."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import seek
from tests.browser.workbench import drop, edited
from tests.front.architecture_picture import pooled
from tests.front.canvas import part
from tests.importers.traces.written import Piece, numbered, otlp

pytestmark = pytest.mark.proof


def test_an_unknown_pool_gets_a_size_and_calls_queue_for_it(page):
    document = pooled(80)
    document["config"]["links"][1] = {"source": "api", "target": "db", "min_pool_size": 2}
    page.goto("/draw/")
    drop(page, "diagram.json", json.dumps(document))
    limits = page.get_by_role("list", name="Limits", include_hidden=True)
    part(page, "api").click()
    seek(page, 8)
    expect(limits).to_contain_text("api calls db; pool size: unknown, at least 2")
    page.get_by_role("button", name="api calls db").click()
    run = edited(page, lambda: page.get_by_label("Connection pool size", exact=True).fill("3"))
    assert run["config"]["links"][1]["pool_size"] == 3 and "min_pool_size" not in run["config"]["links"][1]
    seek(page, 9)
    for text in ("6 of 6 in use (3 per instance)", "queued at api", "db; 6 of at most 100 connections open"):
        expect(limits).to_contain_text(text)
    expect(limits).not_to_contain_text("unknown")


def test_imported_instances_are_measured_until_they_are_edited(page):
    requests = [Piece("shop", "GET /", at, at + 20_000 + at % 7000, "server") for at in range(0, 4_000_000, 100_000)]
    page.goto("/draw/")
    traces = json.loads(otlp(numbered(*requests)))
    process = {"key": "service.instance.id", "value": {"stringValue": "shop-1"}}  # without it, the count is only assumed
    traces["resourceSpans"][0]["resource"]["attributes"].append(process)
    drop(page, "traces.json", json.dumps(traces))
    page.get_by_role("button", name="Import", exact=True).click()
    part(page, "shop").click()
    measured = page.get_by_text("Measured in the traces")
    expect(measured).to_have_text("Measured in the traces: times, instances")
    expect(page.get_by_label("Threads each", exact=True)).to_have_attribute("placeholder", "unknown")
    page.get_by_role("button", name="Increase: Instances").click()
    expect(measured).to_have_text("Measured in the traces: times")
