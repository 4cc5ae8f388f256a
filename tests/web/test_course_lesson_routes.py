"""The routes of a course's lesson."""

import gzip
import json
from unittest.mock import Mock

import pytest

from simulator.course import library
from simulator.runs.course import lesson_cache, lesson_prefetch
from simulator.runs.models import Run
from simulator.studies.single_flight import SingleFlight
from simulator.web.course.pages import LINKS
from tests.lessons.counted_builds import builds as builds
from tests.lessons.fixture import CHAPTER, TEXT
from tests.web.small_course import course_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.usefixtures("custom_lesson")]

PAGE = f"/learn/lessons/{CHAPTER}/"
BROWSER = {"Accept": "text/html,*/*;q=0.8"}


def built():
    return lesson_cache.built(library.lesson(CHAPTER, "en"))


def runs_url():
    return LINKS.lesson_runs(built(), built()["steps"][1])


def stage_url(index):
    return LINKS.lesson_stage(built(), built()["playground"], index)


def test_a_page_has_the_progress_and_stores_no_run(client):
    response = client.get(PAGE, headers={"Accept-Language": "zh-hans"})
    assert "A small lesson" in response.text and response.context["page_data"]["progress"]["answers"] == {}
    assert not Run.objects.exists()


def test_runs_are_compressed_immutable_and_the_same_for_everyone(client):
    url = runs_url()
    response = client.get(url, headers={"Accept-Encoding": "gzip, br"})
    runs = json.loads(gzip.decompress(response.content))
    assert runs == client.get(url).json() and len(runs) == 2 and "scenario" not in runs[0]
    assert "immutable" in response["Cache-Control"] and "Cookie" not in response["Vary"]
    assert "Cache-Control" not in client.get(url.partition("?")[0])


def test_an_edit_shows_on_reload_and_an_open_page_gets_no_mismatched_runs(client, custom_lesson):
    runs, stage, step = runs_url(), stage_url(0), LINKS.lesson_step(library.lesson(CHAPTER, "en"), "overload")
    custom_lesson.write_text(TEXT.replace("A small lesson", "An edited lesson"))
    assert "An edited lesson" in client.get(PAGE).text
    assert client.get(runs).status_code == client.post(stage).status_code == client.get(step).status_code == 409


def test_the_playground_opens_its_run_on_the_stage(client):
    response = client.post(stage_url(2), follow=True)
    config = Run.objects.get().document["config"]
    assert (config["arrivals"]["rate_per_s"], config["servers"][0]["count"]) == (20, 1)
    assert "A small lesson · Rate: 20 · Servers: 1" in response.text


def test_a_visitor_of_a_deployment_reads_but_signs_in_for_the_stage(client, settings):
    settings.DISTVIZ_OPEN = False
    assert client.get(PAGE).context["page_data"]["progress"] is None
    assert client.post(stage_url(0))["Location"].startswith("/accounts/login/?next=/learn/lessons/")


def test_unknown_names_are_not_found(client):
    for url in ("/learn/lessons/other/", f"{PAGE}en/runs/other/", f"{PAGE}en/steps/other/", f"{PAGE}fr/runs/overload/"):
        assert client.get(url).status_code == 404
    assert client.post(stage_url(4)).status_code == 404


@pytest.mark.parametrize("text", ["<b>", TEXT.replace("from: base}", "from: <b>}")], ids=["parse", "build"])
def test_a_broken_file_breaks_only_its_own_page(client, custom_lesson, text):
    custom_lesson.write_text(text)
    response = client.get(PAGE)
    assert response.status_code == 409 and "error in load-balancing.en.md, line" in response.text
    assert str(custom_lesson.parent) not in response.text and "scenario <b>" not in response.text
    assert client.get("/learn/").status_code == 200


def test_the_overview_names_the_files_whose_steps_it_cannot_count(client, custom_lesson):
    assert "invalid or misnamed" not in client.get("/learn/").text
    custom_lesson.write_text("# No front matter")
    custom_lesson.with_name("<b>.md").touch()
    assert "invalid or misnamed: &lt;b&gt;.md, load-balancing.en.md." in client.get("/learn/").text


def test_a_contradicted_claim_is_shown_in_the_readers_language(client, custom_lesson):
    custom_lesson.write_text(TEXT.replace("rate_per_s == rate", "rate_per_s > rate"))
    for language, message in (
        ("zh-hans", "运行结果与“gets {rate} requests”矛盾。rate 为 4。（当 rate = 4 时。）"),
        ("en", "The run contradicts &quot;gets {rate} requests&quot;. rate is 4. (With rate = 4.)"),
    ):
        response = client.get(PAGE, headers={"Accept-Language": language})
        assert response.status_code == 409 and message in response.text


def test_only_a_build_counts_as_heavy(client, custom_lesson, settings, monkeypatch):
    monkeypatch.setattr(lesson_cache, "_entries", SingleFlight(8))
    settings.DISTVIZ_THROTTLES = {"heavy-visitor": (1, 3600)}
    assert {client.get(f"{PAGE}en/runs/overload/").status_code for _student in range(30)} == {200}
    custom_lesson.write_text(f"{TEXT}\nMore.")
    assert client.get(PAGE).status_code == 429


def test_a_browser_gets_the_page_at_once_and_then_the_same_content_step_by_step(client, builds, monkeypatch):
    monkeypatch.setattr(library, "is_builtin", lambda _lesson: True)
    pending, late = client.get(PAGE, headers=BROWSER), []
    assert "Queues in two steps" in pending.text and "· 2 steps" in pending.text
    for step in pending.context["page_data"]["steps"]:
        assert builds.call_count == len(late)
        late.append(client.get(step["url"]).json())
        assert client.get(late[-1]["step"]["runs_url"]).status_code == 200
    whole = client.get(PAGE, headers=BROWSER)
    assert whole.context["page_data"]["steps"] == [part["step"] for part in late]
    assert all(part["html"] in whole.text for part in late)


@pytest.mark.parametrize(("is_builtin", "query", "headers"), [(True, "", {}), (True, "?wait", BROWSER), (False, "", BROWSER)])
def test_scripts_and_authors_get_the_whole_page(client, builds, monkeypatch, is_builtin, query, headers):
    monkeypatch.setattr(library, "is_builtin", lambda _lesson: is_builtin)
    assert "The backlog is" in client.get(PAGE + query, headers=headers).text


def test_the_next_lesson_is_that_of_the_learners_course(client, monkeypatch):
    monkeypatch.setattr(lesson_prefetch, "start", Mock())
    course_of("Short", is_default=True, **{CHAPTER: ["load-balancing"], "consensus": ["raft"]})
    client.get(PAGE)
    lesson_prefetch.start.assert_called_once_with(library.lesson(CHAPTER, "en"), "consensus", "en")


def test_other_pages_of_the_course_build_nothing(builds, client_of, person):
    client = client_of(person("teacher"))
    table = client.post("/classes/new/", {"title": "Spring", f"assign-{CHAPTER}": "on"}).url
    for url in ("/learn/", LINKS.glossary(), LINKS.concept("raft"), "/api/course/progress/", table, f"/api{table}progress.csv"):
        assert client.get(url).status_code == 200
    assert not builds.called


def test_a_lesson_is_not_ready_while_it_is_being_built(monkeypatch):
    build, ready = lesson_cache.build_step, []

    def watched(lesson, step, simulate):
        ready.append(lesson_cache.is_ready(lesson))
        return build(lesson, step, simulate)

    monkeypatch.setattr(lesson_cache, "_entries", SingleFlight(8))
    monkeypatch.setattr(lesson_cache, "build_step", watched)
    built()
    assert ready == [False] * 3
