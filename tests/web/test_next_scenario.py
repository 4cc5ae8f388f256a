"""A finished story offers the next step of the learner's course."""

import pytest

from simulator.runs.course import outlines
from simulator.runs.course.sequence import Step, next_step
from simulator.runs.models import Scenario
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.library import builtin
from tests.builtin_rows import load_builtin
from tests.web.conftest import who_of
from tests.web.small_course import course_of, small_course  # noqa: F401  (a fixture)

pytestmark = pytest.mark.slow


def stage_of(client, address: str) -> dict:
    """The page data of the stage that a POST to `address` opens."""
    if not Scenario.objects.filter(builtin=True).exists():
        load_builtin()
    return client.post(address, follow=True).context["page_data"]


@pytest.mark.proof
def test_every_builtin_scenario_leads_on_to_a_challenge_or_through_its_system():
    systems, course = {}, outlines.builtin_outline()
    for key, document in builtin().items():
        systems.setdefault(document.system, []).append(key)
    for start, document in builtin().items():
        assert document.beats, f"{start} has no story to finish"
        step, seen = Step("scenario", start), []
        while step.kind == "scenario" and step.key not in seen:
            seen.append(step.key)
            step = next_step(step.key, course, systems[builtin()[step.key].system])
        assert step.key in challenges() if step.kind == "challenge" else sorted(seen) == sorted(systems[document.system]), start


@pytest.mark.parametrize(
    ("scenario", "concept", "expected"),
    [
        ("calm", "", Step("scenario", "one-slow-server")),
        ("one-slow-server", "", Step("challenge", "slow-server")),
        ("paxos-duel", "", Step("scenario", "raft-isolated-leader")),
        ("raft-isolated-leader", "", Step("challenge", "raft-two-leaders")),  # "calm" came earlier
        ("raft-isolated-leader", "raft", Step("scenario", "calm", "raft")),
        ("calm", "raft", Step("challenge", "raft-two-leaders")),
        ("one-slow-server", "load-balancing", Step("concept", "tail-latency")),
        ("calm", "maglev", Step("challenge", "zone-loss")),  # an optional concept
        ("calm", "paxos", Step("scenario", "one-slow-server")),  # not on that page
        ("first", "", Step("scenario", "second")),
        ("second", "", Step("scenario", "first")),
    ],
)
@pytest.mark.usefixtures("small_course")
def test_the_order_of_the_steps(scenario, concept, expected):
    assert next_step(scenario, outlines.builtin_outline(), ["first", "second"], concept) == expected


@pytest.mark.proof
@pytest.mark.usefixtures("small_course")
def test_the_concept_is_passed_from_stage_to_stage(visitor):
    first = stage_of(visitor, "/scenarios/raft-isolated-leader/?concept=raft")
    assert first["next"] == {"kind": "scenario", "post": True, "title": builtin()["calm"].title.en, "url": "/scenarios/calm/?concept=raft"}
    second = stage_of(visitor, first["next"]["url"])
    assert (second["story_of"], second["concept"]["url"]) == ("calm", "/learn/raft/")
    assert (second["next"]["url"], second["next"]["post"]) == ("/challenges/raft-two-leaders/", False)
    assert stage_of(visitor, "/scenarios/calm/?concept=../nothing")["concept"] is None


@pytest.mark.usefixtures("small_course")
def test_the_stage_follows_the_teachers_order(visitor):
    course_of("Reversed", is_default=True, agreement=["raft", "paxos"])
    assert stage_of(visitor, "/scenarios/calm/")["next"]["url"] == "/scenarios/paxos-duel/"


@pytest.mark.usefixtures("small_course")
def test_outside_the_course_the_stage_follows_the_gallery(visitor):
    keys = [key for key, document in builtin().items() if document.system == "two_phase_commit"]
    for key, following in [(keys[0], keys[1]), (keys[-1], keys[0])]:
        assert stage_of(visitor, f"/scenarios/{key}/")["next"]["url"] == f"/scenarios/{following}/"


def test_a_custom_scenario_offers_and_records_nothing(visitor, scenario_of):
    assert not {"next", "story_of"} & stage_of(visitor, f"/scenarios/{scenario_of(who_of(visitor)).key}/").keys()
