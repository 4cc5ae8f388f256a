"""No route of a shared run leaks a recording's name, the owner or a private scenario."""

import asyncio
import json

import pytest

from simulator.runs.challenges import guarded
from simulator.runs.models import Recording, Scenario, State
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.runs.exports import import_document
from simulator.runs.shelf import set_visibility
from tests.web.conftest import store, who_of
from tests.web.html_files import unpacked
from tests.web.socket_viewer import watch_run

pytestmark = pytest.mark.slow

LOG, OWNER = "Payments of ACME", "maria.secret"


@pytest.fixture
def owner(person, client_of):
    """The client of a user with a recognisable name."""
    user = person(OWNER)
    client = client_of(user)
    client.who = who_of(client, user)
    return client


@pytest.fixture
def replaying(owner, recording_of):
    """A Run and a Comparison that replay the owner's private recording, created from the recording's scenario."""
    recording = recording_of(owner.who)
    recording.name = LOG
    recording.save()
    scenario = Scenario.objects.get(owner=owner.who.user)
    text = json.dumps(scenario.document, ensure_ascii=False).replace("A log", LOG)
    scenario.document, scenario.key = json.loads(text), "payments-of-acme"
    scenario.save()
    run = create_run(scenario.document, owner.who, scenario=scenario)
    lanes = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "random"}}}]
    comparison = create_comparison(scenario.document, lanes, owner.who, scenario)
    for lane in (run, *comparison.runs.all()):
        store(lane, 1, State.DONE)
    return run, comparison


def ways(run, comparison) -> list[str]:
    """Every URL that exposes the run or the comparison to another user."""
    found = [
        f"/runs/{run.pk}/",
        f"/embed/runs/{run.pk}/",
        f"/compare/{comparison.pk}/",
        f"/embed/compare/{comparison.pk}/",
        f"/api/comparisons/{comparison.pk}/",
        f"/api/comparisons/{comparison.pk}/file.html",
    ]
    rests = ("", "segments/", "summary/", "document.json", "series.csv", "requests.csv", "file.html")
    return found + [f"/api/runs/{run.pk}/{rest}" for rest in rests]


def secrets_in(text: str) -> list[str]:
    """The private names of the owner, the log and the scenario that appear in `text`."""
    return [word for word in (LOG, OWNER, "payments-of-acme") if word in text]


def test_sharing_private_recording_needs_confirmation(owner, replaying):
    for kind, thing in zip(("runs", "comparisons"), replaying, strict=True):
        for answer in (
            owner.patch(f"/api/{kind}/{thing.pk}/", {"visibility": "unlisted"}, "application/json"),
            owner.get(f"/api/{kind}/{thing.pk}/file.html"),
        ):
            assert answer.status_code == 409 and answer.json()["field"] == "confirm" and LOG in answer.json()["error"]
        thing.refresh_from_db()
        assert thing.visibility == "private"


@pytest.mark.proof
def test_no_route_leaks_private_names(owner, client_of, replaying):
    run, comparison = replaying
    for thing in replaying:
        set_visibility(thing, "unlisted", owner.who, confirmed=True)
    stranger = client_of()
    for url in ways(run, comparison):
        answer = stranger.get(url)
        assert answer.status_code == 200, (url, answer.content)
        assert secrets_in(unpacked(answer)) == [], url
    assert "A private log: traffic replay" in stranger.get(f"/runs/{run.pk}/").content.decode()
    assert LOG in owner.get(f"/runs/{run.pk}/").content.decode(), "its owner reads it as before"
    assert LOG in owner.get(f"/api/runs/{run.pk}/document.json").content.decode()


@pytest.mark.proof
def test_branch_of_shared_run_is_redacted(owner, visitor, replaying):
    run, _comparison = replaying
    set_visibility(run, "unlisted", owner.who, confirmed=True)
    # gives the visitor the recorded requests too
    import_document(visitor.get(f"/api/runs/{run.pk}/document.json").json(), who_of(visitor))
    branch = guarded.branch(run, 0, {"kind": "crash", "target": "server-0"}, who_of(visitor))
    for url in (f"/runs/{branch.pk}/", f"/api/runs/{branch.pk}/", f"/api/runs/{branch.pk}/document.json"):
        assert secrets_in(unpacked(visitor.get(url))) == [], url


@pytest.mark.proof
def test_lanes_that_replace_the_recording_stay_redacted(owner, visitor, replaying):
    _run, comparison = replaying
    set_visibility(comparison, "unlisted", owner.who, confirmed=True)
    comparison.runs.update(lane_title=LOG)
    lane = {"lane": 0, "config": {"arrivals": {"law": "poisson", "rate_per_s": 5}, "service": {"law": "exponential", "mean_ms": 10}}}
    made = visitor.post(f"/api/comparisons/{comparison.pk}/lanes/", {"lanes": [lane, lane]}, "application/json")
    assert made.status_code == 201, made.content
    assert secrets_in(unpacked(made)) == []
    Recording.objects.all().delete()
    assert secrets_in(unpacked(visitor.get(made.json()["url"]))) == []


@pytest.mark.proof
def test_owners_html_export_is_redacted(owner, replaying):
    answer = owner.get(f"/api/runs/{replaying[0].pk}/file.html?confirm=true")
    assert answer.status_code == 200 and secrets_in(unpacked(answer)) == []
    assert secrets_in(answer["Content-Disposition"].replace("-", " ")) == []


@pytest.mark.proof
def test_shared_recording_name_is_not_redacted(owner, client_of, replaying):
    run, _comparison = replaying
    set_visibility(run, "unlisted", owner.who, confirmed=True)
    Recording.objects.update(visibility="unlisted")
    assert LOG in client_of().get(f"/runs/{run.pk}/").content.decode()


@pytest.mark.proof
@pytest.mark.django_db(transaction=True)
def test_websocket_messages_are_redacted(owner, client_of, replaying):
    run, _comparison = replaying
    set_visibility(run, "unlisted", owner.who, confirmed=True)
    heard = asyncio.run(watch_run(client_of(), run))
    assert heard["run"]["id"] == str(run.pk) and secrets_in(json.dumps(heard)) == []
