"""The course's pages on a server, and the traces of their live pictures."""

import json
import re
import zlib
from html import unescape
from itertools import pairwise

import pytest

from simulator.runs import Mistake
from simulator.runs.course import live
from simulator.runs.models import Comparison, Run
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import in_language
from simulator.scenarios.course import library
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.stage import codec
from simulator.studies.single_flight import SingleFlight
from tests.builtin_rows import load_builtin

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

PARTS = 20
"""One template renders all concepts, so the proofs take a sample from across the course."""


def data_of(response):
    return json.loads(re.search(r'<script id="page-data"[^>]*>(.*?)</script>', response.content.decode(), re.DOTALL)[1])


def with_lanes(count):
    return next(key for key in library.chapter_keys() if len(library.page(key).question.lanes) == count)


@pytest.mark.proof
@pytest.mark.soak_except("en-0", "zh-hans-1")
@pytest.mark.parametrize("part", range(PARTS))
@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_every_concept_page_has_all_its_parts(client, language, part):
    glossary = client.get("/learn/glossary/", headers={"Accept-Language": language}).content.decode()
    for key, concept in list(concepts().items())[part::PARTS]:
        response, page = client.get(f"/learn/{key}/", headers={"Accept-Language": language}), library.page(key)
        text = unescape(response.content.decode())
        wanted = [
            in_language(concept.definition, language),
            page.reading[0].title,
            f"/challenges/{page.challenge}/",
            *(in_language(builtin()[name].title, language) for name in page.scenarios),
            *(f"/learn/{name}/" for name in page.related),
        ]
        assert [item for item in wanted if item not in text] == [], key
        assert data_of(response)["question"]["ask"] == in_language(page.question.ask, language)
        assert f'href="/learn/{key}/"' in glossary


@pytest.mark.proof
def test_next_links_lead_through_concepts_and_exercises_in_order(client):
    chapters = [chapter.concepts for chapter in library.chapters().values()]
    order = [key for keys in chapters for key in keys]
    following = {key: [f"/learn/{after}/"] for key, after in pairwise(order)}
    assert re.search(r'href="([^"]+)" data-concept=', client.get("/learn/").content.decode())[1] == f"/learn/{order[0]}/"
    for key in (key for keys in (chapters[0], *chapters[-2:]) for key in (keys[0], keys[-1])):
        assert re.findall(r'rel="next" href="([^"]+)"', client.get(f"/learn/{key}/").content.decode()) == following.get(key, []), key


@pytest.mark.proof
def test_the_last_concept_of_a_chapter_leads_to_its_challenge(client):
    for chapter in (chapter for chapter in library.chapters().values() if chapter.challenge):
        turn = client.get(f"/learn/{chapter.concepts[-1]}/").content.decode().partition('class="concept-turn"')[2].partition("</nav>")[0]
        assert f'href="/challenges/{chapter.challenge}/"' in turn


@pytest.mark.proof
def test_the_live_picture_is_the_scenarios_own_run_and_stores_nothing(client, settings):
    settings.DISTVIZ_OPEN = False  # a visitor without the right to create runs
    question = library.page("leader-election").question
    data = data_of(client.get("/learn/leader-election/"))
    assert (data["progress"], data["runs"][0]["summary"]) == (None, None)
    response = client.get(data["traces"][0])
    segments = [segment for segment in prepare(builtin()[question.scenario]).segments() if segment.from_ns <= question.until_ns]
    contents = [codec.thinned(codec.pack(segment), {"requests": 1, "messages": 1, "timers": 1}) for segment in segments]
    assert zlib.decompress(response.content) == b"".join(len(content).to_bytes(4, "little") + content for content in contents)
    assert data["runs"][0]["segments"] == len(segments)
    assert "immutable" in response["Cache-Control"]
    assert "Cache-Control" not in client.get("/learn/leader-election/trace/0/?v=older")
    assert not Run.objects.exists()


@pytest.mark.proof
def test_a_live_picture_that_fails_is_not_cached(client, monkeypatch):
    def fail(_run):
        raise Mistake("", "The server is busy.", status=503)

    monkeypatch.setattr(live, "_traces", SingleFlight(1))
    url = data_of(client.get("/learn/leader-election/"))["traces"][0]
    with monkeypatch.context() as broken:
        broken.setattr(live, "prepare", fail)
        response = client.get(url)
    assert (response.status_code, response.get("Cache-Control")) == (503, None)
    assert client.get(url).status_code == 200


@pytest.mark.parametrize("path", ["/learn/nothing/", "/learn/nothing/trace/0/", "/learn/leader-election/trace/2/"])
def test_unknown_concepts_and_lanes_are_not_found(client, path):
    assert client.get(path).status_code == 404


@pytest.mark.quick_rows("1")
@pytest.mark.parametrize("lanes", [0, 1, 2])
def test_the_full_stage_opens_the_live_pictures_setup_at_the_question(client, lanes):
    load_builtin()
    key = with_lanes(lanes)
    shown = data_of(client.get(f"/learn/{key}/"))["runs"]
    address = client.post(f"/learn/{key}/start/")["Location"]
    assert [run.document["config"] for run in Run.objects.order_by("lane")] == [run["config"] for run in shown]
    assert Comparison.objects.exists() == (lanes == 2)
    assert data_of(client.get(address))["t_ns"] == pytest.approx(library.page(key).question.pause_ns, abs=1000)


def test_a_listed_scenario_opens_with_the_way_back_to_its_concept(client):
    load_builtin()
    scenario = library.page("raft").scenarios[0]
    data = data_of(client.post("/learn/raft/start/", {"scenario": scenario}, follow=True))
    assert (data["story_of"], data["concept"]["url"]) == (scenario, "/learn/raft/")
    assert client.post("/learn/raft/start/", {"scenario": "calm"}).status_code == 404


def test_a_visitor_who_may_not_create_runs_is_asked_to_sign_in(client, settings):
    settings.DISTVIZ_OPEN = False
    assert client.post("/learn/raft/start/")["Location"] == "/accounts/login/?next=/learn/raft/"
