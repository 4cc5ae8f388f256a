"""Lessons are the course's main path: their steps are progress, for a learner and for a class, beside the concepts' questions."""

import re

import pytest

from simulator.runs.course import learners
from simulator.runs.course.outlines import outline
from simulator.runs.models import Answer, Challenge
from simulator.scenarios.course import library
from simulator.web.course.next_step import after_solving
from tests.lessons.fixture import CHAPTER, CHINESE, TEXT, write_lesson
from tests.web.classroom import exported, table
from tests.web.conftest import who_of
from tests.web.small_course import answer, attempt, course_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db", "custom_lesson")]

PLAIN, ASKED = f"{CHAPTER}/one-server", f"{CHAPTER}/overload"
LESSON = f"/learn/lessons/{CHAPTER}/"
CONCEPT = "load-balancing"


@pytest.fixture
def teacher(person, client_of):
    """The client of a teacher whose class has the lesson and one concept, past its due date."""
    course_of("Short", is_default=True, **{CHAPTER: [CONCEPT]})
    client = client_of(person("teacher"))
    client.link = client.post("/classes/new/", {"title": "Spring", f"assign-{CHAPTER}": "on", f"due-{CHAPTER}": "2020-01-01"}).url
    client.csv = f"/api{client.link}progress.csv"
    return client


@pytest.fixture
def learner(teacher, visitor):
    visitor.post(f"{teacher.link}join/", {"name": "Ada"})
    return visitor


def own_chapter(teacher, learner) -> dict:
    return learner.get(teacher.link).context["chapters"][0]


@pytest.mark.parametrize(("choice", "right"), [("grows", True), ("empty", False), ("_done", None)])
def test_the_first_answer_to_a_step_counts_until_it_is_reset(visitor, choice, right):
    for given in (choice, "grows"):
        assert answer(visitor, ASKED, given).json() == {"concept": ASKED, "choice": choice, "right": right}
    assert visitor.get("/api/course/progress/").json()["answers"] == {ASKED: choice}
    visitor.delete("/api/course/progress/")
    assert not Answer.objects.exists()


def test_unknown_steps_and_choices_are_rejected(visitor):
    keys = [f"{CHAPTER}/playground", f"{CHAPTER}/", f"{ASKED}/more", "nowhere/overload", "build-your-own/overload", "/", CONCEPT]
    for key, choice in [(PLAIN, "grows"), (ASKED, "other"), *((key, "_done") for key in keys)]:
        assert answer(visitor, key, choice).status_code == 400, key
    assert not Answer.objects.exists()


def test_signing_in_merges_steps_and_keeps_the_earlier_prediction(visitor, person, client_of):
    user = person("ada")
    answer(client_of(user), ASKED, "empty")
    answer(visitor, ASKED, "grows")
    answer(visitor, PLAIN, "_done")
    visitor.force_login(user)
    assert visitor.get("/api/course/progress/").json()["answers"] == {ASKED: "empty", PLAIN: "_done"}


@pytest.mark.parametrize("by_lesson", [True, False])
def test_a_chapter_needs_its_challenge_and_either_its_lesson_or_its_questions(teacher, learner, by_lesson):
    def finish():
        answer(learner, PLAIN, "_done")
        assert own_chapter(teacher, learner)["cell"].state == "overdue"
        answer(learner, *((ASKED, "_done") if by_lesson else (CONCEPT, library.question(CONCEPT).answer)))
        return own_chapter(teacher, learner)["cell"].state

    assert finish() == "overdue"
    learners.reset_progress(who_of(learner))
    attempt(who_of(learner), library.chapters()[CHAPTER].challenge)
    assert finish() == "complete"
    assert table(teacher)[-1][-1].startswith("1 complete")


def test_the_table_and_the_csv_count_steps_apart_from_questions(teacher, learner):
    answer(learner, PLAIN, "_done")
    answer(learner, ASKED, "empty")
    answer(learner, CONCEPT, library.question(CONCEPT).answer)
    assert table(teacher)[1:] == [
        ["Ada", "2/2", "0/1", "1/1", "1", "0/1", "2/2 overdue 0 of 1 right Glossary: 1/1, 1 right"],
        ["Whole class", "2/2", "0/1", "1/1", "1", "0/1", "0 complete 0% right Glossary: 100% right"],
    ]
    (row,) = exported(teacher)
    lesson = [("steps_done", "2"), ("predictions", "1"), ("predictions_right", "0")]
    assert list(row.values())[:10] == ["Ada", "", "1", "1", "1", "1", "0", "1", "1", "0"]
    assert list(row.items())[10:] == [("steps", "2"), *lesson, *((f"{CHAPTER}_{name}", count) for name, count in lesson)]


def test_answers_outlive_the_steps_and_choices_of_an_edited_lesson(teacher, learner, custom_lesson):
    answer(learner, PLAIN, "_done")
    answer(learner, ASKED, "grows")
    write_lesson(custom_lesson.parent, TEXT.replace("#one-server", "#first").replace("grows", "lengthens"))
    assert table(teacher)[1][1:3] == ["1/2", "0/0"]
    assert answer(learner, ASKED, "lengthens").json() == {"concept": ASKED, "choice": "grows", "right": None}
    write_lesson(custom_lesson.parent)
    assert table(teacher)[1][1:3] == ["2/2", "1/1"]


def test_an_assigned_chapter_opens_at_its_first_unfinished_step(teacher, learner):
    assert own_chapter(teacher, learner)["url"] == LESSON
    answer(learner, PLAIN, "_done")
    assert f'href="{LESSON}#overload"' in learner.get(teacher.link).content.decode()


def test_a_teachers_order_decides_the_first_lesson_and_the_one_after_a_challenge(visitor, custom_lesson):
    write_lesson(custom_lesson.parent, chapter="consensus")
    exercise = library.chapters()["build-your-own"].concepts[0]
    course_of("Own", is_default=True, **{"consensus": ["raft"], CHAPTER: [CONCEPT], "build-your-own": [exercise]})
    html = visitor.get("/learn/").content.decode()
    assert re.findall(r'data-continue href="(.*?)"', html) == [LESSON.replace(CHAPTER, "consensus")]
    assert "2 steps · about 3 minutes" in html and 'href="/learn/raft/"' in html and 'href="/learn/paxos/"' not in html
    solved = [Challenge(key=library.chapters()[chapter].challenge) for chapter in ("consensus", CHAPTER)]
    assert [after_solving(challenge.key, outline(who_of(visitor)))["url"] for challenge in solved] == [LESSON, f"/learn/{exercise}/"]


def test_a_concept_links_to_its_lesson_even_outside_the_course(visitor):
    course_of("Own", is_default=True, consensus=["raft"])
    assert f'href="{LESSON}"' in visitor.get(f"/learn/{CONCEPT}/").content.decode()


def test_step_titles_are_text_in_the_learners_language(visitor, custom_lesson):
    write_lesson(custom_lesson.parent, CHINESE.replace("## Overload", "## <b>过载"), language="zh-hans")
    assert "&lt;b&gt;过载" in visitor.get("/learn/", headers={"Accept-Language": "zh-hans"}).content.decode()
