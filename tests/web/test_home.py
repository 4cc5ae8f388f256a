"""The home page is small, complete in both languages, and at most two clicks from anything that can be done with a scenario."""

import re
from collections import Counter

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from simulator.runs.models import Run
from simulator.scenarios.home import home
from simulator.scenarios.library import builtin
from tests.builtin_rows import load_builtin
from tests.web.conftest import who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
BYTES_AT_MOST = 65_000


@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_the_page_with_every_built_in_scenario_is_small(visitor, language):
    load_builtin()
    page = visitor.get("/", headers={"accept-language": language}).content.decode()
    assert len(page.encode()) < BYTES_AT_MOST
    assert [key for key in builtin() if f'formaction="/scenarios/{key}/"' not in page] == []
    assert [entry.scenario for entry in home().featured if page.count(f'formaction="/scenarios/{entry.scenario}/"') != 2] == []


def unfolded(page: str) -> dict[str, list[str]]:
    """The keys of the scenarios that show before "All" is pressed, by the id of their section."""
    sections = re.findall(r'<section id="([\w-]+)" data-kernel(.*?)(?:<details>|</section>)', page, re.DOTALL)
    return {name: re.findall('formaction="/scenarios/(.*?)/"', html) for name, html in sections}


def test_each_system_shows_three_scenarios_and_load_balancing_is_first(visitor):
    load_builtin()
    page = visitor.get("/").content.decode()
    assert list(unfolded(page).items()) == [(f"system-{system}", keys) for system, keys in home().first.items()]
    assert next(iter(unfolded(page))) == "system-load_balancer"
    totals = Counter(document.system for document in builtin().values())
    assert re.findall(r"<summary>All (\d+)<", page) == [str(totals[system]) for system in home().first]


def test_own_scenarios_are_never_folded(visitor, scenario_of):
    keys = [scenario_of(who_of(visitor)).key for _ in range(5)]
    assert sorted(unfolded(visitor.get("/").content.decode())["mine"]) == sorted(keys)


def test_more_scenarios_need_no_more_queries(visitor, scenario_of):
    def asked() -> int:
        with CaptureQueriesContext(connection) as queries:
            assert visitor.get("/").status_code == 200
        return len(queries)

    scenario_of(who_of(visitor))
    few = asked()
    load_builtin()
    assert asked() == few


def test_own_scenarios_are_listed_before_shared_ones(visitor, client_of, person, scenario_of):
    ada = person("ada")
    scenario_of(who_of(visitor), title="Mine <b>")
    scenario_of(who_of(client_of(ada), ada), visibility="public", title="Theirs")
    scenario_of(who_of(client_of(ada), ada), title="Secret")
    page = visitor.get("/").content.decode()
    assert page.index('id="mine"') < page.index(">Mine &lt;b&gt;</button>") < page.index('id="shared"') < page.index(">Theirs</button>")
    assert "Secret" not in page


@pytest.mark.parametrize("title", ["2026", "true", "null", '"quoted"', "{x}", "{}", "[1]"])
def test_json_like_title_is_shown_verbatim(visitor, scenario_of, title):
    scenario_of(who_of(visitor), title=title, text=title)
    (line,) = visitor.get("/").context["home"]["own"][0]["lines"]
    assert (line.title, line.about) == (title, title)


def test_missing_recording_prompts_for_import(visitor, scenario_of, recording_of):
    who = who_of(visitor)
    recording = recording_of(who)
    config = {"arrivals": {"law": "recorded", "recording": recording.key}, "servers": [{"count": 4}]}
    key = scenario_of(who, title="Replay", config=config).key
    assert f'formaction="/scenarios/{key}/"' in visitor.get("/").content.decode()
    recording.delete()
    page = visitor.get("/").content.decode()
    assert "Replay: Import the recording" in page and f'formaction="/scenarios/{key}/"' not in page


def test_search_gets_full_scenario_text_in_page_language(visitor):
    load_builtin()
    for language in ("en", "zh-hans"):
        texts = visitor.get("/texts/", headers={"accept-language": language}).json()
        told = builtin()["raft-stale-read"].told(language)
        assert texts["/scenarios/raft-stale-read/"] == " ".join([told["title"], told["text"], *told["watch_for"]])
        assert len(texts) == len(builtin())


def test_legacy_anchors_still_exist(visitor, scenario_of):
    load_builtin()
    scenario_of(who_of(visitor))
    ids = re.findall(r'id="([\w-]+)"', visitor.get("/").content.decode())
    assert {"mine", "own-log", *(f"system-{document.system}" for document in builtin().values())} <= set(ids)
    assert len(ids) == len(set(ids))


def test_a_click_on_a_server_opens_the_comparison_at_that_moment(visitor):
    load_builtin()
    answer = visitor.post("/demonstration/", {"server": "server-4", "at_ns": "6500000000"})
    run = Run.objects.filter(parent__isnull=False).first()
    assert answer["Location"] == f"/compare/{run.comparison_id}/?t=6.500000"
    assert run.journal[0]["target"] == "server-4"


def test_demo_without_server_opens_at_start(visitor):
    load_builtin()
    answer = visitor.post("/demonstration/")
    assert answer["Location"] == f"/compare/{Run.objects.first().comparison_id}/"


@pytest.mark.parametrize(
    "wrong",
    [
        {"server": "server-99"},
        {"server": "server-1", "at_ns": "-1"},
        {"at_ns": "9" * 5000},
        {"at_ns": "²"},
        {"server": "server-1", "at_ns": "9" * 19},
    ],
)
def test_invalid_input_gets_400(visitor, wrong):
    load_builtin()
    answer = visitor.post("/demonstration/", wrong)
    assert answer.status_code == 400 and answer.context["sentence"]


def test_demo_requires_sign_in_when_deployed(client, settings):
    settings.DISTVIZ_OPEN = False
    assert client.post("/demonstration/", {"server": "server-4"})["Location"] == "/accounts/login/?next=/"
    assert client.get("/demonstration/").status_code == 405
