"""Scenario version history with authors, reverting, and the initial content of new scenarios."""

import json

import pytest

from simulator.runs.access import Who
from simulator.runs.models import Run, Scenario
from simulator.runs.shelf import change_scenario, parsed
from simulator.stage.systems import systems
from tests.builtin_rows import load_builtin
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def save(client, scenario, document: dict, **more):
    """Submit the change form and return the response."""
    body = {"key": scenario.key, "document": json.dumps(document), "visibility": "private", "owner": scenario.owner_id or ""}
    return client.post(f"/admin/runs/scenario/{scenario.pk}/change/", body | more)


def test_revert_restores_full_document(boss, person, scenario_of):
    ada = person("ada")
    scenario = scenario_of(Who(ada))
    before = scenario.document
    save(boss, scenario, {**DOCUMENT, "seed": 99, "title": "Other", "actions": [{"at_ns": 5, "kind": "crash", "target": "server-1"}]})
    url = f"/admin/runs/scenario/{scenario.pk}/history/"
    now, first = boss.get(url).context["versions"]
    assert (now["author"], first["author"], now["now"]) == ("boss", "ada", True)
    boss.post(url, {"version": first["id"]})
    scenario.refresh_from_db()
    assert scenario.document == before and len(boss.get(url).context["versions"]) == 3


def test_owner_edits_are_versioned_only_if_document_changes(boss, person, scenario_of):
    ada = Who(person("ada"))
    scenario = scenario_of(ada)
    change_scenario(scenario, ada, visibility="public")
    assert not scenario.versions.exists()
    change_scenario(scenario, ada, {**DOCUMENT, "seed": 8})
    assert [version.author.username for version in scenario.versions.all()] == ["ada", "ada"]


@pytest.mark.parametrize("version", ["", "x", "0", "9" * 30])
def test_restoring_unknown_version_returns_404(boss, scenario_of, version):
    scenario = scenario_of(Who(boss.user))
    assert boss.post(f"/admin/runs/scenario/{scenario.pk}/history/", {"version": version}).status_code == 404


def test_read_only_access_cannot_revert(boss, person, client_of, scenario_of):
    load_builtin()
    builtin = Scenario.objects.get(key="calm")
    assert boss.get(f"/admin/runs/scenario/{builtin.pk}/history/").status_code == 200
    assert boss.post(f"/admin/runs/scenario/{builtin.pk}/history/", {"version": "1"}).status_code == 403


@pytest.mark.proof
def test_copied_scenario_records_its_origin(boss):
    load_builtin()
    url = "/admin/runs/scenario/add/?from=calm"
    page = boss.get(url)
    assert page.context["page_data"]["origin"]["title"] == "Steady load: queueing at 60 % utilisation"
    body = {"key": "calmer", "document": page.context["text"], "visibility": "public"}
    assert boss.post(url, body).status_code == 302
    assert Scenario.objects.get(key="calmer").origin.key == "calm"


def test_blank_key_is_generated_from_title(boss):
    for title, key in (("Nine lives", "nine-lives"), ("Nine lives", "nine-lives-2"), ("九条命", "scenario"), ("九条命", "scenario-2")):
        body = {"key": "", "document": json.dumps({**DOCUMENT, "title": title}), "visibility": "private"}
        assert boss.post("/admin/runs/scenario/add/", body).status_code == 302
        assert Scenario.objects.latest("pk").key == key
    kept = Scenario.objects.get(key="nine-lives")
    save(boss, kept, {**DOCUMENT, "title": "Ten lives"}, key="")
    kept.refresh_from_db()
    assert kept.key == "nine-lives" and kept.document["title"] == "Ten lives"


@pytest.mark.proof
def test_add_form_opens_for_every_system(boss):
    for system in systems():
        page = boss.get(f"/admin/runs/scenario/add/?system={system['key']}")
        assert page.context["page_data"]["card"]["system"] == system["key"]
    assert boss.get("/admin/runs/scenario/add/?system=nothing").context["card"] is None


def test_save_and_run_opens_the_stage(boss, scenario_of):
    scenario = scenario_of(Who(boss.user))
    answer = save(boss, scenario, {**DOCUMENT, "seed": 5}, _run="1")
    run = Run.objects.get()
    assert answer["Location"] == f"/runs/{run.pk}/" and run.seed == 5 and run.scenario == scenario


def test_input_is_preserved_on_validation_error(boss, scenario_of):
    scenario = scenario_of(Who(boss.user))
    page = save(boss, scenario, {**DOCUMENT, "seed": 5}, key="not a key")
    assert json.loads(page.context["text"])["seed"] == 5 and "id_key-error" in page.content.decode()


def test_clients_of_a_new_diagram_do_not_propagate_their_deadline(boss):
    text = boss.get("/admin/runs/scenario/add/?system=architecture").context["text"]
    assert [clients.propagates_deadline for clients in parsed(json.loads(text)).options.clients] == [False]
