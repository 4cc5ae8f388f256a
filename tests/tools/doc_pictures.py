"""Takes the manual's screenshots of the stage: `python -m tests.tools.doc_pictures [PAGE ...]`. Needs Chromium."""

import base64
import sys
import tempfile
from pathlib import Path

from playwright.sync_api import Page, sync_playwright

from tests.browser.conftest import wait_until_done
from tests.browser.page_api import post
from tests.stack import ROOT, Stack
from tests.tools import chromium

FOLDER = ROOT / "docs/images"
MOMENTS = {
    "load-balancer": ("one-slow-server", 21),
    "raft": ("raft-log-repair", 2.02),
    "paxos": ("paxos-duel", 0.45),
    "multi-paxos": ("multi-paxos-gap", 3.2),
    "two-phase-commit": ("commit-crash-all-voted-yes", 4.5),
    "replicated-store": ("store-cut-available", 40),
    "replicated-log": ("log-group-one-dies", 55),
    "sharded-files": ("hdfs-lost-rack", 698),
    "map-reduce": ("mapreduce-slow-disk", 33),
    "architecture": ("architecture-shop-checkout", 12),
    "edge": ("edge-uplink-hour", 1500),
    "federated-learning": ("federated-two-liars", 10.75),
}
"""The scenario and the simulated second shown on each page of docs/systems."""
SETTLE_MS = 3000
"""For the segment to load and the transitions to end."""


def open_stage(page: Page, scenario: str, at_s: float) -> None:
    run = post(page, "/api/runs/", {"scenario": scenario}, home="/accounts/login/")["id"]
    wait_until_done(page, f"/api/runs/{run}/")
    page.goto(f"/runs/{run}/?t={at_s}")
    page.get_by_role("application").first.wait_for()
    page.wait_for_timeout(SETTLE_MS)


def webp(page: Page) -> bytes:
    """Playwright's own screenshots are PNG or JPEG, which are larger."""
    return base64.b64decode(page.context.new_cdp_session(page).send("Page.captureScreenshot", {"format": "webp", "quality": 75})["data"])


def main(names: list[str]) -> None:
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        stack = Stack(Path(folder), DISTVIZ_SINGLE_USER="1").start()
        try:
            browser = playwright.chromium.launch(executable_path=chromium.find(), args=["--no-sandbox", "--disable-gpu"])
            page = browser.new_page(base_url=stack.url, viewport={"width": 1440, "height": 900}, color_scheme="light")
            for name in names:
                open_stage(page, *MOMENTS[name])
                (FOLDER / f"{name}.webp").write_bytes(webp(page))
        finally:
            stack.stop()


if __name__ == "__main__":
    main(sys.argv[1:] or list(MOMENTS))
