"""The stage offers only what a challenge allows, and leads back to the course."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.status_cases import crash, scenario
from tests.front.status_line import S

pytestmark = pytest.mark.proof

CHALLENGE = {
    "key": "c",
    "title": "A challenge",
    "text": "",
    "hints": [],
    "goals": [],
    "options": [],
    "answers": [],
    "answer": "",
    "url": "/",
    "faults": 1,
    "until_s": None,
    "allowed_kinds": [],
    "free_kinds": ["restart"],
    "course": {"url": "/learn/quorum/", "chapter": "Replication"},
}


def open_challenge(page, site, at_s: float, **rules) -> None:
    """A solved challenge whose cluster is healthy until it loses its quorum at 2 s."""
    page.set_viewport_size({"width": 1440, "height": 900})
    fake = FakeCluster(scenario("raft", 4, {"servers": 3}, *crash(2, "server-0", "server-1")))
    fake.stubs["/api/challenges/c/judge/"] = {"met": True, "findings": [], "lesson": ""}
    fake.open(page, site, t_ns=int(at_s * S), challenge=CHALLENGE | rules)


@pytest.mark.soak_except("3-rules0-View results", "1.5-rules3-Crash server-")
@pytest.mark.parametrize(
    ("at_s", "rules", "offer"),
    [
        (3, {"allowed_kinds": ["crash"]}, "View results"),
        (3, {"allowed_kinds": ["restart"], "faults": 0}, "Restart server-0"),
        (3, {"allowed_kinds": ["restart"], "until_s": 2.5}, "View results"),
        (1.5, {"allowed_kinds": ["crash"]}, "Crash server-"),
        (1.5, {"allowed_kinds": ["pause"]}, "Inject a fault"),
        (1.5, {"allowed_kinds": ["crash"], "faults": 0}, "View results"),
    ],
)
def test_the_status_strip_keeps_to_the_rules(page, site, at_s, rules, offer):
    open_challenge(page, site, at_s, **rules)
    expect(page.get_by_role("group", name="Current status").get_by_role("button").last).to_contain_text(offer)


def test_a_forbidden_action_is_refused_and_a_solution_leads_on(page, site):
    open_challenge(page, site, 1.5)
    expect(page.get_by_role("link", name="Next chapter: Replication")).to_have_attribute("href", "/learn/quorum/")
    page.keyboard.press("n")
    page.keyboard.press("c")
    expect(page.get_by_text("This challenge does not allow this action.").first).to_be_visible()


def test_a_stage_without_a_story_leads_back_to_its_concept(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    concept = {"key": "quorum", "title": "Quorum", "url": "/learn/quorum/"}
    FakeCluster(scenario("raft", 1, {"servers": 3})).open(page, site, t_ns=0, beats=[], concept=concept)
    expect(page.get_by_role("link", name="Back to: Quorum")).to_have_attribute("href", "/learn/quorum/")
