"""Creation pages offer the eligible scenarios; hunt and experiment lists show the user's own."""

import re

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from simulator.engine.system import registered
from simulator.runs.experiments.creation import create_experiment
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.scheduling import task_queue
from simulator.scenarios.library import builtin
from tests.builtin_rows import load_builtin
from tests.runs.conftest import PROTOCOL
from tests.web.conftest import DOCUMENT, who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
ABLE = {
    "/compare/new/": lambda system: True,
    "/hunts/new/": lambda system: system != "load_balancer",
    "/experiments/new/": lambda system: (
        system in ("load_balancer", "architecture") or bool(registered()[system].experiments.experiment_metrics)
    ),
}
GRID = {"axes": [{"path": "strategy", "values": [{"name": "random"}]}], "seeds": 2}


@pytest.fixture(autouse=True)
def no_worker(monkeypatch):
    """Experiments are created but not queued."""
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *what: None)


def offered(client, url: str) -> list[str]:
    """The keys of the Scenarios that a page links to."""
    return re.findall(rf'href="{url}\?scenario=([^"&]+)"', client.get(url).content.decode())


@pytest.mark.proof_rows("/compare/new/")
@pytest.mark.parametrize("url", ABLE)
def test_every_eligible_scenario_is_offered(visitor, scenario_of, url):
    load_builtin()
    own = scenario_of(who_of(visitor)).key
    wanted = {key for key, document in builtin().items() if ABLE[url](document.system)} | ({own} if ABLE[url]("load_balancer") else set())
    assert set(offered(visitor, url)) == wanted and len(offered(visitor, url)) == len(wanted)


@pytest.mark.parametrize("url", [*ABLE, "/compare/new/?scenario={}"])
def test_more_scenarios_need_no_more_queries(visitor, scenario_of, url):
    url = url.format(scenario_of(who_of(visitor)).key)

    def asked() -> int:
        with CaptureQueriesContext(connection) as queries:
            assert visitor.get(url).status_code == 200
        return len(queries)

    few = asked()
    load_builtin()
    assert asked() == few


@pytest.mark.parametrize("url", [*ABLE, "/hunts/", "/experiments/"])
def test_no_document_is_read_for_a_list(visitor, monkeypatch, url):
    load_builtin()
    monkeypatch.setattr("simulator.runs.shelf.parse", lambda _scenario: pytest.fail("a document was read"))
    assert visitor.get(url).status_code == 200


@pytest.fixture
def made(visitor):
    """{list: (URL of an item titled Ten servers, URL of an item with a bilingual title)}, all owned by the visitor."""
    who = who_of(visitor)
    both = {"title": {"en": "Nine lives", "zh-hans": "九条命"}}
    hunts = [create_hunt({**PROTOCOL, **more}, who, 10) for more in ({"title": "Ten servers"}, both)]
    experiments = [create_experiment({**DOCUMENT, **more}, who, GRID) for more in ({}, both)]
    return {noun: [f"/{noun}/{row.pk}/" for row in some] for noun, some in (("hunts", hunts), ("experiments", experiments))}


@pytest.mark.parametrize("noun", ["hunts", "experiments"])
def test_search_matches_title_in_either_language(visitor, made, noun):
    plain, both = made[noun]
    searches = {
        "": {plain, both},
        "servers TEN": {plain},
        "nine": {both},
        "九条": {both},
        "hans": set(),
        "nine servers": set(),
        "%": set(),
        "\0": {plain, both},
    }
    for words, found in searches.items():
        page = visitor.get(f"/{noun}/", {"q": words}).content.decode()
        assert {address for address in (plain, both) if address in page} == found, words


@pytest.mark.parametrize("noun", ["hunts", "experiments"])
def test_list_links_to_new_page_not_to_scenarios(visitor, noun):
    load_builtin()
    page = visitor.get(f"/{noun}/").content.decode()
    assert f'href="/{noun}/new/"' in page and "?scenario=" not in page


def test_recording_page_lists_scenarios_that_replay_it(visitor, scenario_of, recording_of):
    who = who_of(visitor)
    recording = recording_of(who)
    scenario_of(who, title="Without it")
    replaying = {"arrivals": {"law": "recorded", "recording": recording.key}, "servers": [{"count": 4}]}
    scenario_of(who, title="With it", config=replaying)
    cards = visitor.get(f"/recordings/{recording.key}/").context["scenarios"]
    assert [card["title"] for card in cards] == ["A log: traffic replay", "With it"]


def test_staff_are_offered_only_what_others_have_made_public(visitor, scenario_of, client_of, person):
    keys = {visibility: scenario_of(who_of(visitor), visibility).key for visibility in ("private", "unlisted", "public")}
    staff = client_of(person(is_staff=True))
    [shared] = staff.get("/").context["home"]["own"]
    assert [line.key for line in shared["lines"]] == offered(staff, "/compare/new/") == [keys["public"]]
