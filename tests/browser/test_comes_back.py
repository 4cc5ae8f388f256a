"""The page goes on by itself when what is behind it goes away and comes back."""

import os
import signal

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.page_api import mark, post
from tests.conftest import PATIENCE_MS
from tests.stack import wait_until

pytestmark = pytest.mark.soak  # it kills processes; tests/front/test_stage.py has the reconnection

LONG = {
    "format": "distviz-scenario/1", "system": "load_balancer", "title": "A long run", "seed": 1, "duration_s": 1200,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 3000}, "servers": [{"count": 40}]},
}


@pytest.fixture
def watched(page):
    """The stage of a Run that takes some seconds, with its first Segments received; its console tells of the server that is away."""
    page = page.context.new_page()
    page.set_default_timeout(PATIENCE_MS)
    run = post(page, "/api/runs/", {"document": LONG})
    page.goto(f"/runs/{run['id']}/?t=1")
    mark(page, "first picture")
    return page


@pytest.mark.parametrize("child", ["valkey", "web"])
def test_a_watched_run_goes_on_after_a_restart(watched, stack, child):
    before = stack.pids()[child]
    os.kill(before, signal.SIGKILL)
    wait_until(lambda: stack.pids().get(child) not in (None, before), what=f"another {child}")
    run = wait_until_done(watched, f"/api/runs/{run_id(watched)}/")
    mark(watched, "whole run")
    expect(watched.locator(".transport-connection")).to_have_attribute("data-state", "live")
    assert run["segments"] == -(-run["duration_ns"] // run["window_ns"])
