"""A teacher assigns chapters to a class, and is the only one who sees its progress, as a table and as CSV."""

import csv
import random
from datetime import UTC, date, datetime

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.course import classes, learners, outlines
from simulator.runs.models import Answer, CourseClass, Membership
from tests.web.classroom import FORM, exported, table
from tests.web.classroom import join as join
from tests.web.classroom import teacher as teacher
from tests.web.conftest import who_of
from tests.web.small_course import answer, attempt, course_of, small_course  # noqa: F401  (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db", "small_course")]


def test_opening_the_link_informs_but_does_not_join(teacher, visitor):
    assert "its teacher sees your name and your progress" in visitor.get(teacher.link).content.decode()
    assert not Membership.objects.exists()


def test_a_member_sees_the_assigned_chapters_until_they_leave(teacher, join):
    learner = join("Ada")
    chapters = outlines.outline(who_of(learner)).chapters
    assert [(chapter.key, chapter.assigned, chapter.due) for chapter in chapters] == [
        ("balancing", True, date(2030, 3, 1)),
        ("agreement", False, None),
        ("copies", True, None),
    ]
    answer(learner, "quorum", "yes")
    learner.post(f"{teacher.link}leave/")
    assert outlines.outline(who_of(learner)) == outlines.builtin_outline()
    assert exported(teacher) == []
    assert learners.progress(who_of(learner)).answers == {"quorum": "yes"}


def test_the_course_of_the_latest_class_comes_before_the_sites(teacher, join):
    course_of("Site", is_default=True, balancing=["tail-latency"], copies=["quorum"])
    own = course_of("Own", agreement=["raft"])
    second = teacher.post(f"/classes/new/?course={own.pk}", {"title": "Autumn", "assign-agreement": "on"}).url
    learner = join("Ada")
    assert outlines.outline(who_of(learner)).title == "Site"
    learner.post(f"{second}join/", {"name": "Ada"})
    assert outlines.outline(who_of(learner)).title == "Own"
    assert "Switch to this class" in learner.get(teacher.link).content.decode()
    learner.post(f"{teacher.link}join/", {"name": "Ada"})
    assert (outlines.outline(who_of(learner)).title, Membership.objects.count()) == ("Site", 2)


def test_the_table_counts_answers_and_challenges(teacher, join, person, visitor):
    user = person("s17", first_name="Grace", last_name="Hopper")
    grace, ada = join(user=user), join("ada")
    for concept, choice in {"load-balancing": "yes", "tail-latency": "no", "maglev": "yes", "raft": "yes"}.items():
        answer(grace, concept, choice)
    attempt(Who(user), "slow-server")
    attempt(Who(user), "slow-server")
    answer(ada, "quorum", "yes")
    attempt(who_of(ada), "store-quorums", met=False)
    answer(visitor, "quorum", "no")
    assert table(teacher) == [
        ["Learner", "Questions answered", "Right answers", "Challenges solved", "Balancing Due: March 1", "Copies"],
        ["ada", "1/3", "1", "0/2", "0/2", "1/1 1 right"],
        ["Grace Hopper s17", "2/3", "1", "1/2", "2/2 ✓ 1 right", "0/1"],
        ["Whole class", "3/6", "2", "1/4", "1 complete 50% right", "0 complete 100% right"],
    ]


@pytest.mark.parametrize(("hour", "overdue"), [(11, False), (12, True)])
def test_a_chapter_is_overdue_once_its_day_has_ended_everywhere(teacher, join, monkeypatch, hour, overdue):
    join("Ada")
    monkeypatch.setattr(timezone, "now", lambda: datetime(2030, 3, 2, hour, 30, tzinfo=UTC))
    teacher.force_login(CourseClass.objects.get().owner)
    assert table(teacher)[1][4:] == ["0/2 overdue" if overdue else "0/2", "0/1"]
    teacher.post(f"{teacher.link}join/")
    chapters = teacher.get("/learn/").content.decode().split(" data-chapter>")[1:]
    assert ["chapter-overdue" in chapter for chapter in chapters] == [overdue, False, False]


@pytest.mark.proof
def test_many_learners_match_a_recount_and_need_no_more_queries(teacher, join, person):
    def queries() -> list[int]:
        counts = []
        for address in (teacher.link, teacher.csv):
            with CaptureQueriesContext(connection) as captured:
                assert teacher.get(address).status_code == 200
            counts.append(len(captured))
        return counts

    join(user=person("zz"))
    few, rng, expected, row = queries(), random.Random(1), [], CourseClass.objects.get()
    for number in range(30):
        name = f"learner{number:03d}"
        who = Who(person(name)) if number % 10 == 0 else Who(session_key=f"browser-{number:032d}", open_mode=True)
        classes.join_class(row, who, name)
        choices, met = [rng.choice(["yes", "no", None]) for _ in range(2)], rng.random() < 0.5
        Answer.objects.bulk_create(
            Answer(concept=concept, choice=choice, **who.marks())
            for concept, choice in zip(["load-balancing", "tail-latency"], choices, strict=True)
            if choice
        )
        attempt(who, "slow-server", met)
        expected.append([name, *map(str, (2 - choices.count(None), choices.count("yes"), int(met)))])
    assert queries() == few
    columns = ("name", "balancing_answered", "balancing_right", "balancing_solved")
    assert [[line[column] for column in columns] for line in exported(teacher)[:30]] == expected


def test_names_stay_text_in_the_page_and_the_csv(teacher, join):
    for name in ("=1+1", "王小明", 'O"Neil, <b>Pat</b>'):
        join(name)
    assert teacher.get(teacher.csv).content.startswith(b"\xef\xbb\xbf")
    assert [line["name"] for line in exported(teacher)] == ["'=1+1", 'O"Neil, <b>Pat</b>', "王小明"]
    assert "<b>Pat" not in teacher.get(teacher.link).content.decode()
    join("a;=1+1")
    cells = [cell for line in csv.reader(teacher.get(teacher.csv).content.decode().splitlines(), delimiter=";") for cell in line]
    assert not [cell for cell in cells if cell.startswith("=")], "Excel splits at semicolons in many locales"


@pytest.mark.parametrize("name", ["", "  ", "x" * 81, "a\0b"])
def test_a_visitor_needs_a_valid_name(teacher, visitor, name):
    assert "Your name must be" in visitor.post(f"{teacher.link}join/", {"name": name}, follow=True).content.decode()
    assert not Membership.objects.exists()


@pytest.mark.proof
def test_nobody_but_the_teacher_sees_or_changes_the_class(teacher, join, visitor, boss):
    join("Secret Name")
    removal = {"learner": Membership.objects.get().pk}
    for other in (visitor, join("Classmate"), boss):
        assert "Secret Name" not in other.get(teacher.link).content.decode()
        responses = [
            other.get(teacher.csv),
            other.get(f"{teacher.link}edit/"),
            other.post(f"{teacher.link}edit/", FORM),
            other.post(f"{teacher.link}remove/", removal),
            other.post(f"{teacher.link}delete/"),
        ]
        assert [response.status_code for response in responses] == [403] * 5
    for page in ("", f"{CourseClass.objects.get().pk}/change/", f"{CourseClass.objects.get().pk}/delete/"):
        shown = boss.get(f"/admin/runs/courseclass/{page}").content.decode()
        assert "Spring" in shown and "Secret Name" not in shown


def test_a_learner_who_joins_twice_and_signs_in_is_one_row(teacher, join, person, boss, monkeypatch):
    answer(join(user=person("ada")), "quorum", "no")
    browser = join("Ada")
    answer(browser, "quorum", "yes")
    answer(browser, "tail-latency", "yes")
    browser.post("/accounts/login/", {"username": "ada", "password": "secret"})
    assert [(line["name"], line["account"], line["answered"], line["right"]) for line in exported(teacher)] == [("Ada", "ada", "2", "1")]
    monkeypatch.setattr(classes, "MAX_LEARNERS", 2)
    join("Bob")
    assert [row.learners for row in teacher.get("/classes/").context["taught"]] == [2]
    assert '"field-learners">2<' in boss.get("/admin/runs/courseclass/").content.decode()
    teacher.post(f"{teacher.link}remove/", {"learner": Membership.objects.filter(name="Ada").first().pk})
    assert [line["name"] for line in exported(teacher)] == ["Bob"]


def test_a_class_that_was_deleted_during_the_request_stays_deleted(teacher, visitor):
    stale = CourseClass.objects.select_related("owner").get()
    teacher.post(f"{teacher.link}delete/")
    with pytest.raises(Mistake, match="has been deleted"):
        classes.join_class(stale, who_of(visitor), "Ada")
    with pytest.raises(Mistake, match="has been deleted"):
        classes.save_class(Who(stale.owner), "Spring", None, {"copies": None}, stale)
    assert not CourseClass.objects.exists()


def test_editing_keeps_the_link_and_deleting_keeps_the_progress(teacher, join):
    answer(join("Ada"), "raft", "yes")
    assert 'value="2030-03-01"' in teacher.get(f"{teacher.link}edit/").content.decode()
    assert teacher.post(f"{teacher.link}edit/", {"title": "Spring", "assign-agreement": "on"}).url == teacher.link
    assert exported(teacher)[0]["agreement_right"] == "1"
    teacher.post(f"{teacher.link}delete/")
    assert (CourseClass.objects.count(), Membership.objects.count(), Answer.objects.count()) == (0, 0, 1)


@pytest.mark.parametrize(
    ("form", "message"),
    [
        ({"title": "A"}, "at least one chapter"),
        (FORM | {"title": " "}, "required"),
        (FORM | {"due-copies": "2030-02-30"}, "valid date"),
        (FORM | {"due-agreement": "2030-03-01"}, "Select this chapter"),
    ],
)
def test_an_invalid_class_is_rejected_with_the_reason(visitor, form, message):
    response = visitor.post("/classes/new/", form)
    assert response.status_code == 400 and message in response.content.decode()
    assert not CourseClass.objects.exists()


def test_a_full_class_rejects_new_learners_only(teacher, join, visitor, monkeypatch):
    monkeypatch.setattr(classes, "MAX_LEARNERS", 1)
    member = join("Ada")
    assert "This class is full" in visitor.post(f"{teacher.link}join/", {"name": "Bob"}, follow=True).content.decode()
    member.post(f"{teacher.link}join/", {"name": "Ada L."})
    assert [line["name"] for line in exported(teacher)] == ["Ada L."]


def test_a_deployment_asks_visitors_to_sign_in(teacher, settings, client_of):
    settings.DISTVIZ_OPEN = False
    assert "Sign in to join" in client_of().get(teacher.link).content.decode()
    assert client_of().get("/classes/new/").url.startswith("/accounts/login/")
    client_of().post(f"{teacher.link}join/", {"name": "Ada"})
    assert not Membership.objects.exists()
