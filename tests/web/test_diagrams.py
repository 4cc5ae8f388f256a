"""A diagram is saved as it is drawn, and My work, its addresses and its saved scenario follow it."""

import pytest

from simulator.runs.models import Run, Scenario
from simulator.runs.my_work.models import Diagram
from simulator.runs.owners.ownership import adopt
from simulator.runs.shelf import parsed
from tests.web.conftest import DOCUMENT
from tests.web.diagram_tabs import QUEUE, Tab, drawn
from tests.web.making_work import JSON, alone, crash, diagram, listed, post  # noqa: F401  `alone` is a fixture
from tests.web.my_work import rows

pytestmark = pytest.mark.slow


def open_row(client) -> dict:
    return Tab(client, rows(client)[0].lead.url).saved["document"]


@pytest.mark.parametrize(
    "parts", [[], [QUEUE], [{"kind": "service", "name": "api", "cores": "many"}]], ids=["empty", "no client", "invalid"]
)
def test_a_diagram_that_cannot_run_is_kept_and_listed(visitor, client_of, person, parts):
    tab, document = Tab(visitor), drawn("api") | {"config": {"parts": parts}, "duration_s": None}
    assert tab.save(document).status_code == 200
    assert listed(visitor) == [("My system", "diagram", "1 diagram")] and not Run.objects.exists()
    stranger = client_of(person())
    assert stranger.get(tab.saved["url"]).status_code == stranger.delete(tab.saved["api"]).status_code == 404
    assert stranger.put(tab.saved["api"], {"document": drawn("api")}, content_type=JSON).status_code == 403
    adopt(visitor.session.session_key, user := person())
    assert open_row(owner := client_of(user)) == document
    assert owner.delete(tab.saved["api"]).status_code == 204 and not rows(owner)


@pytest.mark.parametrize("fields", [{"title": 1}, {"config": {}}, {"config": {"parts": [1]}}, {"positions": {"api": []}}, {"actions": 1}])
def test_a_document_that_no_canvas_could_show_is_refused(visitor, fields):
    assert Tab(visitor).save(drawn("api") | fields).status_code == 400 and not Diagram.objects.exists()


def test_opening_an_earlier_version_does_not_make_it_the_latest(visitor):
    tab = Tab(visitor)
    first, _second = tab.edit("api"), tab.edit("api", "cart", loose=(QUEUE,))
    earlier = Tab(visitor, first["url"])
    crash(visitor, first, "api-0", 1)
    visitor.get("/runs/", headers={"referer": first["url"]})
    assert (earlier.saved["version"], earlier.saved["document"]) == ("earlier", drawn("api"))
    assert open_row(visitor) == drawn("api", "cart", loose=(QUEUE,))
    assert listed(visitor) == [("My system", "diagram", "1 diagram, 2 runs, 1 branch")]
    assert earlier.save(drawn("shop")).status_code == 409


def test_the_runs_of_an_earlier_release_keep_their_order_too(visitor):
    first = post(visitor, "runs", {"document": diagram("api")}, "/draw/")
    second = post(visitor, "runs", {"document": diagram("api", "cart")}, first["url"])
    visitor.get(first["url"])
    assert [row.lead.url for row in rows(visitor)] == [second["url"]]


@pytest.mark.parametrize("is_saved", [True, False], ids=["saved diagram", "only a run"])
def test_the_second_of_two_tabs_is_refused_until_it_replaces_the_first(visitor, is_saved):
    run = Tab(visitor).edit("api") if is_saved else post(visitor, "runs", {"document": diagram("api")})
    first, second = Tab(visitor, run["url"]), Tab(visitor, run["url"])
    first.edit("api", "cart")
    assert second.save(drawn("shop")).json()["field"] == "revision" and open_row(visitor) == drawn("api", "cart")
    assert second.save(drawn("shop"), revision=None).status_code == 200 and open_row(visitor) == drawn("shop")
    assert first.save(drawn("api")).status_code == 409 and Diagram.objects.count() == 1


def test_a_run_that_arrives_after_a_further_edit_still_opens_the_diagram(visitor):
    tab = Tab(visitor)
    late = post(visitor, "runs", {"document": drawn("api", "cart")}, tab.edit("api")["url"])
    tab.save(drawn("shop"), late, is_simulated=False)
    assert Tab(visitor, late["url"]).saved["document"] == drawn("shop") and not rows(visitor)[0].lead.lanes


def test_a_save_whose_response_was_lost_can_be_repeated(visitor):
    tab = Tab(visitor)
    assert [tab.save(drawn("api"), revision="").status_code for _attempt in range(2)] == [200, 200]


def test_a_shared_run_shows_what_was_drawn_with_it_and_no_later_edit(visitor, client_of, person):
    tab = Tab(visitor)
    run = tab.edit("api", loose=(QUEUE,))
    visitor.patch(f"/api/runs/{run['id']}/", {"visibility": "unlisted"}, content_type=JSON)
    tab.save(drawn("api", loose=(QUEUE | {"name": "secret"},)), run)
    tab.save(drawn("secret"))
    reader = Tab(client_of(person()), run["url"])
    assert reader.saved["document"] == drawn("api", loose=(QUEUE,))
    assert reader.save(drawn("api") | {"title": "Theirs"}, run).status_code == 200
    assert open_row(visitor) == drawn("secret") and Run.objects.get().document["title"] == "My system"


def test_the_saved_scenario_follows_until_it_is_shared_or_changed_elsewhere(visitor):
    def names() -> list[str]:
        return [part["name"] for part in Scenario.objects.get().document["config"]["parts"][1:]]

    run = Tab(visitor).edit("api", loose=(QUEUE,))
    key = post(visitor, "scenarios", {"document": drawn("api") | {"title": "Kept"}}, run["url"])["key"]
    tab = Tab(visitor, post(visitor, "runs", {"scenario": key}, f"/scenarios/{key}/")["url"])
    assert tab.saved["document"] == drawn("api", loose=(QUEUE,))
    tab.edit("api", "cart")
    assert names() == ["api", "cart"] and Scenario.objects.get().document["title"] == "Kept" and len(rows(visitor)) == 1

    Scenario.objects.update(visibility="unlisted")
    tab.edit("shared")
    assert names() == ["api", "cart"]
    visitor.patch(f"/api/scenarios/{key}/", {"document": drawn("form"), "visibility": "private"}, content_type=JSON)
    tab.edit("later")
    assert names() == ["form"]


def test_each_edited_built_in_diagram_has_its_own_row(visitor):
    Scenario.objects.create(key="shop", builtin=True, document=parsed(diagram("api", title="Shop")).document())
    for name in ("cart", "stock"):
        Tab(visitor, post(visitor, "runs", {"scenario": "shop"})["url"]).edit("api", name)
    assert sorted(contents for *_, contents in listed(visitor)) == ["1 diagram, 1 run", "1 diagram, 1 run", "2 runs"]


def test_renaming_elsewhere_reaches_the_diagram_and_deleting_the_row_deletes_it(visitor):
    run = Tab(visitor).edit("api", loose=(QUEUE,))
    visitor.patch(f"/api/runs/{run['id']}/layout/", {"title": "By a script"}, content_type=JSON)
    assert open_row(visitor)["title"] == "By a script"
    visitor.patch(f"/runs/rows/{rows(visitor)[0].key}/", {"title": "Shop"}, content_type=JSON)
    assert open_row(visitor)["title"] == "Shop" and [str(lane.pk) for lane in rows(visitor)[0].lead.lanes] == [run["id"]]
    visitor.delete(f"/runs/rows/{rows(visitor)[0].key}/")
    assert not Diagram.objects.exists() and not Run.objects.exists()


@pytest.mark.parametrize("query", ["", "?run={id}"], ids=["went back to the form", "pressed Configure"])
def test_a_run_made_before_saving_shares_the_row_of_the_scenario(visitor, query):
    post(visitor, "runs", {"document": DOCUMENT | {"seed": 99, "title": "Other"}}, "/new/load_balancer/")
    run = post(visitor, "runs", {"document": DOCUMENT}, "/new/load_balancer/")
    key = post(visitor, "scenarios", {"document": DOCUMENT | {"title": "Kept"}}, f"/new/load_balancer/{query.format(**run)}")["key"]
    post(visitor, "runs", {"scenario": key})
    assert [contents for *_, contents in listed(visitor)] == ["2 runs, 1 saved scenario", "1 run"]


def test_a_copy_takes_only_the_runs_of_its_setup_from_the_row_of_the_original(visitor):
    key = post(visitor, "scenarios", {"document": DOCUMENT}, "/new/load_balancer/")["key"]
    post(visitor, "runs", {"scenario": key})
    crash(visitor, post(visitor, "runs", {"document": DOCUMENT | {"seed": 99}}, f"/scenarios/{key}/"))
    post(visitor, "scenarios", {"document": DOCUMENT | {"seed": 99}}, f"/scenarios/{key}/")
    assert [contents for *_, contents in listed(visitor)] == ["1 run, 1 branch, 1 saved scenario", "1 run, 1 saved scenario"]


def test_runs_have_the_same_name_only_if_they_have_the_same_setup(visitor):
    base = parsed(DOCUMENT).document()
    config, fault = base["config"], {"at_ns": 10**9, "kind": "crash", "target": "server-1"}
    changes = [
        *({"config": config | {"arrivals": {"law": "poisson", "rate_per_s": rate}}} for rate in (90, 140)),
        {"config": config | {"service": {"law": "deterministic", "mean_ms": 3}}},
        {"config": config | {"servers": config["servers"] * 2}},
        {"duration_s": 3},
        {"objective": {"below_ms": 50}},
        *({"actions": [fault | {"target": target}]} for target in ("server-1", "server-2")),
    ]
    page = post(visitor, "runs", {"document": base})["url"]
    for change in [{}, *changes]:
        post(visitor, "runs", {"document": base | change}, page)
    [section] = rows(visitor, open=rows(visitor)[0].key)[0].details.sections
    names = [line.entry.name for line in section.lines]
    assert len(set(names)) == len(changes) + 1 and names[-1] == names[-2]


def test_the_saved_scenario_keeps_the_faults_of_the_canvas(visitor):
    tab = Tab(visitor)
    branch = crash(visitor, tab.edit("api"), "api-0", at_s=1)
    tab.save(drawn("api"), branch)
    post(visitor, "scenarios", {"document": drawn("api") | {"actions": branch["journal"]}}, branch["url"])
    assert tab.save(drawn("api") | {"positions": {"api": [5, 5]}}, branch).status_code == 200
    stored = Scenario.objects.get().document
    assert stored["positions"] == {"api": [5, 5]} and [action["kind"] for action in stored["actions"]] == ["crash"]


def test_diagrams_count_against_the_quota(visitor, settings):
    settings.DISTVIZ_QUOTA_MB = 1e-5
    first = Tab(visitor)
    assert first.save(drawn("api")).status_code == first.save(drawn("cart")).status_code == 200
    assert Tab(visitor).save(drawn("api")).status_code == 413
