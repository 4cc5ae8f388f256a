"""Searching, stopping and deleting runs, hunts, experiments and comparisons in the admin."""

import pytest

from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.models import Comparison, Hunt, Recording, Run, State
from simulator.runs.runs.creation import create_comparison, create_run
from tests.runs.conftest import PROTOCOL
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def boss(person, client_of):
    """A superuser's client."""
    return client_of(person("boss", is_staff=True, is_superuser=True))


def act(client, noun: str, name: str, *things, **more):
    """Run an admin list action and return the response."""
    return client.post(f"/admin/runs/{noun}/", {"action": name, "_selected_action": [item.pk for item in things]} | more, follow=True)


@pytest.mark.proof
def test_run_search_matches_owner_title_and_scenario(boss, person, scenario_of):
    zoe = Who(person("zoe"))
    scenario = scenario_of(zoe, title="Nine lives")
    run = create_run(scenario.document, zoe, scenario=scenario)
    other = create_run(DOCUMENT, Who(person("bob")))
    for words in ("zoe", "Nine lives", scenario.key, str(run.pk)):
        page = boss.get("/admin/runs/run/", {"q": words}).content.decode()
        assert str(run.pk) in page and str(other.pk) not in page, words


@pytest.mark.proof
def test_stop_action_cancels_active_jobs(boss, person):
    ada = Who(person("ada"))
    run, hunt = create_run(DOCUMENT, ada), create_hunt(PROTOCOL, ada, 10)
    comparison = create_comparison(DOCUMENT, [{"title": "a", "config": {}}, {"title": "b", "config": {}}], ada)
    for noun, thing in (("run", run), ("hunt", hunt), ("comparison", comparison)):
        assert "Stopped: 1" in act(boss, noun, "stop", thing).content.decode()
        assert "Stopped: 0" in act(boss, noun, "stop", thing).content.decode()
    assert set(Run.objects.values_list("state", flat=True)) == {State.CANCELLED} and Hunt.objects.get().state == State.CANCELLED


@pytest.mark.proof
def test_active_jobs_can_be_deleted(boss, person):
    ada = Who(person("ada"))
    run, hunt = create_run(DOCUMENT, ada), create_hunt(PROTOCOL, ada, 10)
    for noun, thing in (("run", run), ("hunt", hunt)):
        assert str(thing.pk) in act(boss, noun, "delete_selected", thing).content.decode()
        act(boss, noun, "delete_selected", thing, post="yes")
    assert not Run.objects.exists() and not Hunt.objects.exists()


def test_deleting_run_keeps_its_branches(boss, person, run_of):
    ada = Who(person("ada"))
    run = run_of(ada, 1, State.DONE)
    branch = guarded.branch(run, 0, {"kind": "crash", "target": "server-1"}, ada)
    assert "Branches: 1. They will be kept" in act(boss, "run", "delete_selected", run).content.decode()
    act(boss, "run", "delete_selected", run, post="yes")
    assert Run.objects.get() == branch


@pytest.mark.proof
def test_deleting_account_deletes_only_its_own_objects(boss, person, run_of, recording_of):
    ada, bob = Who(person("ada")), Who(person("bob"))
    run = run_of(ada, 1, State.DONE, visibility="public")
    recording = recording_of(ada, visibility="public")
    config = {"arrivals": {"law": "recorded", "recording": recording.key}}
    replay = create_run({**DOCUMENT, "title": "Bob's Monday", "config": config}, bob)
    branch = guarded.branch(run, 0, {"kind": "crash", "target": "server-1"}, bob)
    url = f"/admin/auth/user/{ada.user.pk}/delete/"
    page = boss.get(url).content.decode()
    assert "Runs: 1" in page and "Branches created by other users: 1. They will be kept." in page and "Bob&#x27;s Monday" in page
    assert boss.post(url, {"post": "yes"}).status_code == 302
    assert set(Run.objects.all()) == {branch, replay} and not Recording.objects.exists()


def test_account_with_active_jobs_can_be_deleted(boss, person):
    ada = Who(person("ada"))
    create_run(DOCUMENT, ada), create_hunt(PROTOCOL, ada, 10)
    boss.post("/admin/auth/user/", {"action": "delete_selected", "_selected_action": [ada.user.pk], "post": "yes"})
    assert not Run.objects.exists() and not Hunt.objects.exists()


def test_lane_is_deleted_only_with_its_comparison(boss, person):
    ada = Who(person("ada"))
    comparison = create_comparison(DOCUMENT, [{"title": "a", "config": {}}, {"title": "b", "config": {}}], ada)
    page = act(boss, "run", "delete_selected", comparison.runs.first(), post="yes")
    assert f"/admin/runs/comparison/{comparison.pk}/change/" in page.content.decode() and Run.objects.count() == 2
    boss.post(f"/admin/runs/comparison/{comparison.pk}/delete/", {"post": "yes"})
    assert not Comparison.objects.exists() and not Run.objects.exists()
