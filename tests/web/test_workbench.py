"""The page /draw/, who gets the editor, and saving the layout of a run."""

import pytest

from simulator.runs.models import Run
from simulator.runs.runs import ahead, worker
from tests.systems.architecture.unusual_names import NAMES, scenario

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

WORKBENCH = "systems/architecture/workbench"


def create(client, visibility: str = "private") -> str:
    run = client.post("/api/runs/", {"document": scenario()}, content_type="application/json").json()["id"]
    Run.objects.filter(pk=run).update(visibility=visibility)
    return run


def patch(client, run: str, body: dict | str):
    return client.patch(f"/api/runs/{run}/layout/", body, content_type="application/json")


@pytest.mark.proof
def test_the_home_page_leads_to_an_empty_workbench(visitor):
    assert 'href="/draw/"' in visitor.get("/").text
    page = visitor.get("/draw/")
    assert WORKBENCH in page.text and page.context["page_data"]["runs"] == []
    assert not Run.objects.exists()


@pytest.mark.proof
def test_those_who_may_not_create_runs_sign_in_or_only_watch(person, client_of, settings):
    settings.DISTVIZ_OPEN = False
    owner, stranger = client_of(person()), client_of()
    run = create(owner, visibility="unlisted")
    assert stranger.get("/draw/").url.endswith("?next=/draw/")
    assert WORKBENCH in owner.get(f"/runs/{run}/").text
    watched = stranger.get(f"/runs/{run}/")
    assert watched.status_code == 200 and WORKBENCH not in watched.text


def test_a_layout_changes_nothing_but_title_and_positions(visitor):
    run = create(visitor)
    before = Run.objects.get()
    assert patch(visitor, run, {"positions": {NAMES[0]: [16, -32]}}).json()["positions"] == {NAMES[0]: [16, -32]}
    assert patch(visitor, run, {"title": "商店"}).json()["title"] == "商店"
    after = Run.objects.get()
    assert after.document == before.document | {"title": "商店", "positions": {NAMES[0]: [16, -32]}}
    copy = visitor.post("/api/runs/", {"document": after.document}, content_type="application/json").json()
    assert Run.objects.get(pk=copy["id"]).trace_key == before.trace_key


def test_an_invalid_layout_is_refused_with_its_cause(visitor):
    run = create(visitor)
    before = Run.objects.get().document
    coordinate = "positions.a.0 must be an integer from -1,000,000 to 1,000,000."
    not_finite = "The body contains NaN, Infinity or a number that is too large."
    for body, error in [
        ({"positions": {str(name): [0, 0] for name in range(201)}}, "positions must be an object of 0 to 200 entries."),
        ({"positions": {"a" * 41: [0, 0]}}, "Each key of positions must be a string of 0 to 40 characters."),
        ({"positions": {"a": [1]}}, "positions.a must be a list of 2 items."),
        *(({"positions": {"a": [x, 2]}}, coordinate) for x in (10**30, 1e300, 1.5, "x", None, True)),
        *((f'{{"positions": {{"a": [{x}, 2]}}}}', not_finite) for x in ("NaN", "1e999")),
        ({"positions": [1, 2]}, "positions must be an object."),
        ({"title": ""}, "title must be a string of 1 to 200 characters."),
    ]:
        response = patch(visitor, run, body)
        assert (response.status_code, response.json()["error"]) == (400, error)
    assert Run.objects.get().document == before
    assert patch(visitor, run, {"positions": {"a": [16.0, 0]}}).status_code == 200  # as in a scenario file


def test_only_the_owner_saves_a_layout(person, client_of):
    run = create(client_of(person()), visibility="unlisted")
    assert patch(client_of(person()), run, {"title": "Mine"}).status_code == 403
    assert Run.objects.get().document["title"] != "Mine"


def test_a_segment_ahead_is_the_one_that_the_worker_stores(visitor, client_of):
    run = create(visitor)
    path = f"/api/runs/{run}/segments/40/"
    early = visitor.get(f"{path}ahead/")
    assert (early.status_code, visitor.get(path).status_code, client_of().get(f"{path}ahead/").status_code) == (200, 404, 404)
    assert visitor.get(f"/api/runs/{run}/segments/100/ahead/").status_code == 204
    worker.execute(Run.objects.get().pk, "test")
    assert (visitor.get(path).content, visitor.get(f"{path}ahead/").status_code) == (early.content, 204)


def test_a_segment_far_ahead_is_left_to_the_worker(visitor, monkeypatch):
    monkeypatch.setattr(ahead, "MAX_EVENTS", 10)
    assert visitor.get(f"/api/runs/{create(visitor)}/segments/40/ahead/").status_code == 204
