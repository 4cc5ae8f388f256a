"""From traces to an architecture that runs: one file, one button."""

import re

import pytest
from playwright.sync_api import expect

from tests.importers.traces.written import Piece, numbered, otlp

pytestmark = pytest.mark.proof


@pytest.mark.usefixtures("autoplay")
def test_imported_traces_open_as_a_scenario_and_run(page, tmp_path):
    requests = [
        Piece(
            "shop",
            "GET /orders",
            at,
            at + 30_400,
            "server",
            children=[
                Piece("shop", "look", at + 5000, at + 25_400, "client", children=[Piece("stock", "look", at + 5200, at + 25_200, "server")])
            ],
        )
        for at in range(0, 2_000_000, 100_000)
    ]
    (tmp_path / "orders.json").write_text(otlp(numbered(*requests)))
    page.goto("/recordings/")
    page.locator("#file").set_input_files(tmp_path / "orders.json")
    page.wait_for_url(re.compile("/scenarios/orders-from-traces-"))
    expect(page.get_by_text("p50 30.4 ms. p99 cannot be measured")).to_be_visible()
    page.get_by_role("button", name="Run", exact=True).first.click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    expect(page.get_by_role("group", name="Current status")).to_contain_text("Healthy:")
    calibration = page.get_by_role("region", name="Calibration").first
    expect(calibration).to_contain_text("Too few traces to measure p99")
    expect(calibration.get_by_role("row", name="p50")).to_contain_text(re.compile(r"30\.4.ms30\.4.ms"))


def test_the_import_page_sends_cores_and_a_sampling_rate(page, tmp_path):
    requests = [Piece("shop", "GET /", at, at + 900, "server") for at in range(0, 2_000_000, 100_000)]
    (tmp_path / "orders.json").write_text(otlp(numbered(*requests)))
    page.goto("/recordings/")
    page.get_by_label("Cores per service").fill("shop=3")
    page.get_by_label("Threads per instance").fill("5")
    page.get_by_label("Sampling rate").fill("10")
    page.locator("#file").set_input_files(tmp_path / "orders.json")
    expect(page.get_by_role("alert")).to_contain_text("The sampling rate must be a fraction")
    expect(page.get_by_label("Sampling rate")).to_be_focused()
    page.troubles[:] = [trouble for trouble in page.troubles if "400" not in trouble]  # that refusal
    page.get_by_label("Sampling rate").fill("10%")
    page.locator("#file").set_input_files(tmp_path / "orders.json")
    page.wait_for_url(re.compile("/scenarios/orders-from-traces-"))
    expect(page.get_by_text("stand for 100 requests per second").first).to_contain_text("Given cores: shop (")
    page.get_by_role("button", name="Run", exact=True).first.click()
    limits = page.get_by_role("table", name="Limits per instance").first
    expect(limits.get_by_role("row", name="shop threads")).to_contain_text("5given")
