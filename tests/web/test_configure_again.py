"""Configure for a run without a scenario, for a comparison, and for a new scenario."""

import pytest

from simulator.runs.challenges import guarded
from simulator.runs.models import Run
from simulator.runs.runs import creation
from simulator.runs.shelf import change_scenario
from tests.web.conftest import DOCUMENT, who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def test_a_run_returns_to_the_form_that_it_came_from_whatever_its_title(visitor, scenario_of, client_of, person):
    who = who_of(visitor)
    _namesake, scenario = scenario_of(who), scenario_of(who)
    body, page = {"document": DOCUMENT | {"duration_s": 3}}, {"referer": f"/scenarios/{scenario.key}/"}
    first = Run.objects.get(pk=visitor.post("/api/runs/", body, content_type="application/json", headers=page).json()["id"])
    creation.cancel(first, who)
    edited = guarded.branch(first, 1000, {"kind": "crash", "target": "server-0", "params": {}}, who)
    other = creation.create_run(DOCUMENT, who)
    url, blank = (visitor.get(f"/runs/{run.pk}/").context["page_data"]["configure_url"] for run in (edited, other))
    assert (url, blank) == (f"/scenarios/{scenario.key}/?run={edited.pk}", f"/new/load_balancer/?run={other.pk}")
    assert visitor.get(blank).context["scenario"]["unsaved"]
    data = visitor.get(url).context["page_data"]
    assert (data["edited"]["duration_s"], data["scenario"]["document"]["duration_s"]) == (3, DOCUMENT["duration_s"])

    stranger = client_of(person())
    theirs = scenario_of(who_of(stranger))
    assert [stranger.get(f"/scenarios/{theirs.key}/", {"run": run}).status_code for run in (edited.pk, "no uuid")] == [404, 404]


def test_a_run_of_an_earlier_version_opens_its_own_options_without_the_current_revision(visitor, scenario_of):
    who = who_of(visitor)
    scenario = scenario_of(who)
    run = creation.create_run(scenario.document, who, scenario=scenario)
    creation.cancel(run, who)
    branch = guarded.branch(run, 1000, {"kind": "crash", "target": "server-0", "params": {}}, who)
    page, form = f"/runs/{branch.pk}/", f"/scenarios/{scenario.key}/?run={branch.pk}"
    data = visitor.get(form).context["page_data"]
    assert data["edited_from"] == {"id": str(run.pk), "revision": data["scenario"]["revision"]}
    assert visitor.get(page).context["page_data"]["configure_url"] is None

    change_scenario(scenario, who, scenario.document | {"duration_s": 7})
    assert visitor.get(page).context["page_data"]["configure_url"] == form
    data = visitor.get(form).context["page_data"]
    assert (data["edited"]["duration_s"], data["edited_from"]["revision"]) == (DOCUMENT["duration_s"], None)


def test_the_form_of_a_comparison_has_its_lanes_seed_and_faults(visitor, client_of, person):
    who, names = who_of(visitor), ("random", "peak_ewma")
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in names]
    crash = {"kind": "crash", "target": "server-0", "params": {}}
    branch = creation.branch_comparison(creation.create_comparison(DOCUMENT, lanes, who, seed=9), 1000, crash, who)
    url = f"/new/load_balancer/?comparison={branch.pk}"
    data = visitor.get(url).context["page_data"]
    document = data["scenario"]["document"]
    assert (document["seed"], document["actions"][0]) == (9, crash | {"at_ns": 1000})
    assert [(lane["title"], [*lane["config"]], lane["config"]["strategy"]["name"]) for lane in data["edited_lanes"]] == [
        (name, ["strategy"], name) for name in names
    ]
    assert client_of(person()).get(url).status_code == 404


def test_every_offered_system_has_a_form_whose_setup_can_be_run(visitor):
    offered = [system["key"] for system in visitor.get("/new/").context["systems"]]
    assert {"load_balancer", "raft", "architecture"} < set(offered)
    for key in offered:
        card = visitor.get(f"/new/{key}/").context["scenario"]
        assert all(visitor.get(url).status_code == 200 for url in (card["compare_url"], card["experiment_url"]) if url)
        creation.cancel(creation.create_run(card["document"], who_of(visitor)), who_of(visitor))
    assert [visitor.get(f"/new/{key}/").status_code for key in ("maelstrom", "unknown")] == [404, 404]


@pytest.mark.parametrize("path", ["/experiments/new/?run=", "/experiments/new/?experiment=", "/hunts/new/?hunt="])
def test_other_forms_do_not_find_a_key_that_is_no_uuid(visitor, path):
    assert visitor.get(f"{path}abc").status_code == 404


@pytest.mark.parametrize("is_shared", [False, True])
def test_the_form_of_a_comparison_repeats_a_lane_that_omits_a_default(visitor, is_shared):
    def choose(is_on: bool) -> dict:
        return {"equal_weights": is_on, "strategy": {"name": "power_of_two", "weighted": is_on}}

    who, lanes = who_of(visitor), [{"title": str(is_on), "config": choose(is_on)} for is_on in (True, False)]
    first = creation.create_comparison(DOCUMENT | {"config": choose(is_shared)}, lanes, who)
    data = visitor.get(f"/new/load_balancer/?comparison={first.pk}").context["page_data"]
    again = creation.create_comparison(data["scenario"]["document"], data["edited_lanes"], who)
    before, after = ([run.document["config"] for run in each.runs.order_by("lane")] for each in (first, again))
    assert after == before
