"""From an ingress log to a defensible server count, in a few clicks and keystrokes."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.importers.logs.played import MS, played
from tests.importers.logs.written import BEGIN_MS, KINDS, Asked

pytestmark = pytest.mark.proof

MOST = 20
WIDTH = "document.documentElement.scrollWidth"


class Hand:
    """A simulated user that counts its clicks and keystrokes."""

    def __init__(self, page: Page):
        self.page, self.done = page, 0

    def click(self, role: str, name: str) -> None:
        self.page.get_by_role(role, name=name, exact=True).click()
        self.done += 1

    def type(self, label: str, text: str) -> None:
        self.page.get_by_label(label, exact=True).click()
        self.page.keyboard.press("Control+a")
        self.page.keyboard.type(text)
        self.done += 2 + len(text)


def ingress_log(file: Path) -> None:
    """Write an ingress-nginx log of 8,000 requests served by 15 servers: timestamps in whole seconds, all latency as upstream time."""
    truth = played("power_of_two", 15, 0.66, seed=9)
    requests = [
        Asked(BEGIN_MS + int(start) // MS, int(took) // MS, 200, "GET", "/checkout")
        for start, took in zip(truth.start, truth.duration, strict=True)
    ]
    file.write_text(KINDS["ingress-nginx"].text(requests))


def check_preview_on_a_phone(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    name = page.get_by_role("rowheader", name="Replay", exact=True)
    expect(name).to_be_visible()
    assert name.evaluate("(cell) => cell.scrollWidth <= cell.offsetWidth"), "it does not lie over the number beside it"
    page.get_by_text("Requests by endpoint").click()
    expect(page.get_by_role("rowheader", name="GET /checkout")).to_be_visible()
    page.locator(".import-report summary").click()
    expect(page.get_by_role("row", name="$request_time used The request duration.")).to_be_visible()
    assert page.evaluate(WIDTH) == 390


def test_ingress_log_to_sizing_report_with_calibration_and_slo(page, tmp_path):
    ingress_log(tmp_path / "ingress.log")
    hand = Hand(page)
    page.goto("/recordings/")
    page.locator("#file").set_input_files(tmp_path / "ingress.log")
    hand.done += 2  # the button, and the file
    expect(page.get_by_label("Format", exact=True)).to_have_value("ingress_nginx")
    hand.type("Current number of servers", "15")
    expect(page.locator(".calibration")).to_contain_text(re.compile("on 15 servers.* matches latencies that it was not fitted to"))
    check_preview_on_a_phone(page)
    hand.click("button", "Import")
    page.wait_for_url(re.compile("/recordings/[0-9a-f]{16}/"))
    page.get_by_text("Requests by endpoint").click()
    assert page.evaluate(WIDTH) == 390
    hand.click("link", "How many servers are needed?")
    hand.type("Latency threshold", "400")
    hand.click("button", "Find the number of servers")
    page.wait_for_url(re.compile("/experiments/[0-9a-f-]{36}/"))
    expect(page.locator(".experiment-size-answer").first).to_be_visible()
    page.once("dialog", lambda dialog: dialog.accept())  # the report has statistics of a private recording
    with page.expect_download() as download:
        hand.click("link", "report (HTML)")
    page.troubles[:] = [trouble for trouble in page.troubles if "409" not in trouble]  # the request for that confirmation
    report = Path(download.value.path()).read_text()
    for told in ("Kubernetes ingress-nginx", "Calibration", "keep p99 below 400 ms"):
        assert told in report
    assert hand.done < MOST
