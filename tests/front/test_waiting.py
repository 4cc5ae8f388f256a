"""The top of the stage shows why a queued run is waiting."""

import pytest
from playwright.sync_api import expect

from tests.front.branch_samples import PLAIN
from tests.front.fake_stage import FakeStage

pytestmark = pytest.mark.proof


@pytest.mark.parametrize(
    ("waits", "words", "value"),
    [
        ({}, "Waiting for a free worker", None),
        ({"unattended": True}, "No worker is responding", None),
    ],
)
def test_queued_run_shows_why_it_is_waiting(page, site, waits, words, value):
    FakeStage([("", PLAIN)], state="queued", progress_ns=0, **waits).open(page, site)
    bar = page.get_by_role("progressbar", name=words)
    expect(bar).to_be_visible()
    assert bar.get_attribute("value") == value
