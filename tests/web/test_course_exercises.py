"""The chapter "Build your own" on a server: its pages, its answers, and its place in adapted courses and classes."""

import csv
import io
import re
from html import unescape

import pytest

from simulator.runs.access import Who
from simulator.runs.course import content, exercise_content, learners, outlines
from simulator.runs.course.class_progress import tally
from simulator.runs.course.listings import difference, listing
from simulator.runs.course.sequence import Step, after_challenge, next_step
from simulator.scenarios.content import in_language
from simulator.scenarios.exercises.library import exercises
from simulator.scenarios.exercises.starter_kit import kit_files
from simulator.web.templatetags.inline_code import inline_code
from tests.builtin_rows import load_builtin
from tests.web.conftest import who_of
from tests.web.course_forms import ADD, checked_boxes
from tests.web.small_course import answer, attempt, course_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

CHAPTER = "build-your-own"


def text_of(html):
    return unescape(re.sub("<[^>]+>", "", html))


@pytest.mark.proof
@pytest.mark.soak_except("zh-hans")
@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_every_exercise_page_has_all_its_parts(client, language):
    files = kit_files("python")
    for key, exercise in exercises().items():
        html, page = client.get(f"/learn/{key}/", headers={"Accept-Language": language}).content.decode(), exercise.page
        texts = [*page.idea, page.task, page.question.explanation, *(choice.label for choice in page.question.choices)]
        wanted = [
            *(in_language(text, language).replace("`", "") for text in texts),
            exercise.command("./starter.py"),
            exercise.bug_command(),
            files["starter.py"],
            kit_files("rust")["starter.rs"],
            files[f"bugs/{exercise.step.name}.py"],
        ]
        assert [part for part in wanted if part not in text_of(html)] == [], key
        assert [concept for concept in page.concepts if f'href="/learn/{concept}/"' not in html] == []


def test_the_targets_of_efficient_broadcast_are_the_published_ones():
    page = exercise_content.page("build-broadcast-batched")
    assert [[limit for _measure, limit in check.targets] for check in page.checks[1:]] == [
        ["< 30", "< 400 ms", "< 600 ms"],
        ["< 20", "< 1000 ms", "< 2000 ms"],
    ]
    assert "Gossip Glomers" in page.credit[0]


@pytest.mark.proof
def test_the_scenario_of_an_exercise_leads_back_to_it(visitor):
    load_builtin()
    scenario = exercises()["build-kafka"].page.scenario
    data = visitor.post("/learn/build-kafka/start/", {"scenario": scenario}, follow=True).context["page_data"]
    assert (data["story_of"], data["concept"]["title"], data["concept"]["url"]) == (scenario, "Kafka-style log", "/learn/build-kafka/")
    assert [visitor.post("/learn/build-kafka/start/", form).status_code for form in ({}, {"scenario": "calm"})] == [404, 404]
    assert visitor.get("/learn/build-kafka/trace/0/").status_code == 404


def test_the_first_answer_counts_until_progress_is_reset(visitor):
    assert answer(visitor, "build-echo", "absent").status_code == 400
    assert answer(visitor, "build-echo", "threads").json() == {"concept": "build-echo", "choice": "threads", "right": False}
    assert answer(visitor, "build-echo", "key").json()["right"] is False
    visitor.delete("/api/course/progress/")
    assert answer(visitor, "build-echo", "key").json()["right"] is True


@pytest.mark.proof
def test_a_class_completes_the_chapter_without_a_challenge(person, client_of):
    teacher, learner = client_of(person("teacher")), client_of(person("learner"))
    link = teacher.post("/classes/new/", {"title": "Spring", f"assign-{CHAPTER}": "on"}).url
    learner.post(f"{link}join/")
    assert f'href="{link}#own-programs"' in learner.get("/learn/build-echo/").content.decode()
    for key, exercise in exercises().items():
        assert "chapter complete" not in learner.get(link).content.decode()
        answer(learner, key, exercise.page.question.answer)
    assert "chapter complete" in learner.get(link).content.decode()
    assert '<td class="complete">11/11' in teacher.get(link).content.decode()
    (row,) = csv.DictReader(io.StringIO(teacher.get(f"/api{link}progress.csv").content.decode("utf-8-sig")))
    assert (row[f"{CHAPTER}_right"], row["challenges"], row["solved"]) == ("11", "0", "0")


@pytest.mark.proof
def test_a_stored_course_stays_as_it_is_until_its_teacher_adds_the_chapter(boss, visitor):
    course = course_of("Stored", is_default=True, security=["authentication"])
    answer(visitor, "authentication", content.page("authentication").question["answer"])
    attempt(who_of(visitor), "login-under-attack")
    (chapter,) = outlines.outline(Who()).chapters
    done = learners.progress(who_of(visitor))
    assert tally(chapter, done.answers, done.challenges).complete
    assert visitor.get("/learn/build-echo/").status_code == 200
    address = f"/admin/runs/course/{course.pk}/change/"
    form = checked_boxes(boss.get(address))
    assert (form["chapter"], form[f"concepts-{CHAPTER}"]) == (["security"], list(exercises()))
    boss.post(
        address, form | {"title": "Stored", "site_default": "on", "chapter": ["security", CHAPTER], f"concepts-{CHAPTER}": ["build-kafka"]}
    )
    assert after_challenge("login-under-attack", outlines.outline(Who())).concepts[0] == "build-kafka"
    assert checked_boxes(boss.get(ADD))["chapter"][-1] == CHAPTER


def test_a_course_may_have_only_exercises(visitor):
    course_of("Practice", is_default=True, **{CHAPTER: ["build-lin-kv", "build-echo"]})
    assert 'data-continue href="/learn/build-lin-kv/"' in visitor.get("/learn/").content.decode()
    assert next_step("calm", outlines.outline(Who()), ["calm"]) == Step("concept", "build-lin-kv")


def test_a_listing_keeps_the_text_and_marks_the_lines_of_an_excerpt():
    lines = listing('"""Two\nlines."""\nif x == "#":  # <b>\n    pass\n', "python", {"a": "# <b>\n    pass"})
    assert [line.tokens for line in lines[1:3]] == [
        (("comment", 'lines."""'),),
        (("keyword", "if"), ("", " x == "), ("string", '"#"'), ("", ":  "), ("comment", "# <b>")),
    ]
    assert [line.marks for line in lines] == [(), (), ("a",), ("a",)]
    assert difference("a\nb\n", "a\nc\n") == [(" ", "a"), ("-", "b"), ("+", "c")]
    assert inline_code("<i> `<b>`") == '&lt;i&gt; <code translate="no">&lt;b&gt;</code>'
