"""Play a story to its end in the running product: the action suggested by its last beat creates a branch."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_scenario, wait_until_done

pytestmark = pytest.mark.proof

NEXT_AND_SKIP = """async (button) => {
  button.click();
  await new Promise(requestAnimationFrame);
  if (button.isConnected && button.textContent.includes("Skip")) button.click();
}"""
"""In one call: once playback reaches the beat, the same button says "Next" again, and a late click would go one beat too far."""


def test_last_beat_of_slow_server_story_creates_a_branch(page):
    told = run_scenario(page, "Round robin with one slow server")
    panel = page.get_by_role("region", name="What is happening")
    for number in (1, 2, 3, 4):
        panel.get_by_role("button", name="Next").evaluate(NEXT_AND_SKIP)
        expect(panel.get_by_text(f"{number} of 4")).to_be_visible()
    panel.get_by_role("button", name="Crash server-9").click()
    page.wait_for_url(lambda url: told not in url)
    run = wait_until_done(page, f"/api/runs/{page.url.split('/runs/')[1][:36]}/")
    assert [(action["at_ns"], action["kind"], action["target"]) for action in run["journal"]] == [(40_000_000_000, "crash", "server-9")]
    expect(panel.get_by_role("button", name="Undo")).to_be_visible()
