"""Takes the manual's screenshots of the stage: `python -m tests.tools.doc_pictures [PAGE ...]`. Needs Chromium."""

import base64
import sys
import tempfile
from pathlib import Path

from playwright.sync_api import Page, sync_playwright

from tests.stack import COMPILE_S, ROOT, Stack, Visitor, wait_until
from tests.tools import chromium

FOLDER = ROOT / "docs/images"
MOMENTS = {
    "load-balancer": ("one-slow-server", 21),
    "raft": ("raft-log-repair", 2.02),
    "paxos": ("paxos-duel", 5.07),
    "multi-paxos": ("multi-paxos-gap", 3.2),
    "two-phase-commit": ("commit-crash-all-voted-yes", 4.5),
    "replicated-store": ("store-cut-available", 40),
    "replicated-log": ("log-group-one-dies", 55),
    "sharded-files": ("hdfs-lost-rack", 698),
    "map-reduce": ("mapreduce-slow-disk", 33),
    "architecture": ("architecture-shop-checkout", 12),
    "workbench": ("architecture-autoscaling", 50),
    "edge": ("edge-uplink-hour", 1500),
    "federated-learning": ("federated-two-liars", 10.75),
}
"""The scenario and the simulated second shown on each page of docs/systems, and in the guide to the workbench."""
BELOW_NAVIGATION = {"x": 0, "y": 54, "width": 1440, "height": 846, "scale": 1}


def open_stage(page: Page, visitor: Visitor, scenario: str, at_s: float) -> None:
    run = visitor.post("/api/runs/", {"scenario": scenario})["id"]
    wait_until(lambda: visitor.json(f"/api/runs/{run}/")["state"] == "done", COMPILE_S, f"the run of {scenario}", every_s=1)
    page.goto(f"{visitor.stack.url}/runs/{run}/?t={at_s}")
    page.wait_for_function("() => performance.getEntriesByName('whole run').length", polling=500, timeout=COMPILE_S * 1000)
    page.wait_for_timeout(1500)  # transitions


def webp(page: Page) -> bytes:
    """Playwright's own screenshots are PNG or JPEG, which are larger."""
    options = {"format": "webp", "quality": 60, "clip": BELOW_NAVIGATION}
    return base64.b64decode(page.context.new_cdp_session(page).send("Page.captureScreenshot", options)["data"])


def main(names: list[str]) -> None:
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        stack = Stack(Path(folder), DISTVIZ_SINGLE_USER="1").start()
        try:
            browser = playwright.chromium.launch(executable_path=chromium.find(), args=["--no-sandbox", "--disable-gpu"])
            page = browser.new_page(viewport={"width": 1440, "height": 900}, color_scheme="light", bypass_csp=True)
            visitor = Visitor(stack)
            for name in names:
                open_stage(page, visitor, *MOMENTS[name])
                (FOLDER / f"{name}.webp").write_bytes(webp(page))
        finally:
            stack.stop()


if __name__ == "__main__":
    main(sys.argv[1:] or list(MOMENTS))
