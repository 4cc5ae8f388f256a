"""A viewer whose branch waits for a worker sees that it is queued, and keeps its place for as long as workers respond."""

import json

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage
from tests.front.synthetic import S
from tests.front.test_stage import PLAIN, box_of

pytestmark = pytest.mark.proof

QUEUED = "queued for a worker…"


@pytest.fixture
def queued(page, site):
    """The server and the queued branch of a stage on which a server was crashed at 2.5 s."""
    page.set_viewport_size({"width": 1440, "height": 900})
    page.clock.install()
    fake = FakeStage([("", PLAIN)])
    fake.branches = {"state": "queued", "segments": 2, "progress_ns": 2 * S}
    fake.open(page, site, t_ns=2_500_000_000)
    expect(page.locator("caption").filter(has_text="Servers of").first).to_be_attached()
    page.mouse.dblclick(*box_of(page, "server-3"))
    expect(page.locator(".transport-waiting")).to_have_text(QUEUED)
    return fake, fake.runs[fake.asked_for(2, do="watch")[1]["run"]]


def tell(fake: FakeStage, run: dict, **changes) -> None:
    run |= changes
    fake.sockets[-1].send(json.dumps({"is": "run", "run": run}))


def test_a_queued_branch_is_awaited_and_says_when_it_is_queued_again(page, queued):
    fake, run = queued
    page.clock.fast_forward(21_000)
    expect(page.locator(".transport-waiting")).to_have_text(QUEUED)
    tell(fake, run, state="running")
    expect(page.locator(".transport-waiting")).to_have_text("branching…")
    fake.send(fake.sockets[-1], run["id"], 2)
    expect(page.locator(".branch-chip")).to_contain_text("Crash server-3")
    tell(fake, run, state="queued", segments=3, progress_ns=3 * S)
    expect(page.locator(".results-progress")).to_contain_text("Waiting for a free worker")
    page.set_viewport_size({"width": 1280, "height": 900})
    head, title, back, tabs = (page.locator(part).bounding_box() for part in (".stage-head", "h1", ".branch-chip .button", ".tabs"))
    assert head["height"] < 60 and title["width"] > 150 and back["x"] + back["width"] < tabs["x"]
    page.keyboard.press("End")
    expect(page.locator(".transport-waiting")).to_have_text(QUEUED)


def test_a_branch_without_workers_is_given_up(page, queued):
    tell(*queued, unattended=True)
    expect(page.locator(".transport-waiting")).to_have_text("branching…")
    page.clock.fast_forward(21_000)
    expect(page.get_by_text("The branch has not started: no worker is responding").first).to_be_visible()


def test_a_phone_shows_the_wait_and_why_the_branch_failed_before_its_first_segment(page, queued):
    page.set_viewport_size({"width": 390, "height": 844})
    note = page.locator(".transport-waiting")
    expect(note).to_be_in_viewport(ratio=1)
    assert note.evaluate("(note) => note.clientWidth >= note.scrollWidth && note.clientWidth > 100")

    tell(*queued, state="failed", error="The disk is full.")
    expect(page.get_by_text("The disk is full.").first).to_be_visible()
    expect(note).to_have_text("")
