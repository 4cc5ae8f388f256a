"""A teacher reorders and trims the course in the admin, and learners see the result."""

import re

import pytest
from django.contrib.auth.models import Permission

from simulator.runs.access import Who
from simulator.runs.course import classes, outlines
from simulator.runs.models import Course
from tests.web.course_forms import ADD, checked_boxes
from tests.web.small_course import course_of, small_course  # noqa: F401  (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db", "small_course")]

TRIMMED = {
    "title": "Short",
    "chapter": ["copies", "balancing"],
    "concepts-copies": ["quorum"],
    "concepts-balancing": ["maglev", "load-balancing"],
    "concepts-agreement": ["raft"],
}


def listed(who: Who) -> list[tuple[str, tuple[str, ...]]]:
    return [(chapter.key, chapter.concepts) for chapter in outlines.outline(who).chapters]


def test_a_new_course_is_a_copy_of_the_builtin_one(boss):
    form = boss.get(ADD)
    assert 'value="maglev">' in form.content.decode()
    assert boss.post(ADD, checked_boxes(form) | {"title": "Copy", "site_default": "on"}).status_code == 302
    assert outlines.outline(Who()) == outlines.Outline("Copy", outlines.builtin_outline().chapters)
    assert Course.objects.get().author == boss.user


def test_order_and_selection_are_stored_and_shown_again(boss):
    boss.post(ADD, TRIMMED)
    assert outlines.outline(Who()) == outlines.builtin_outline()
    address = f"/admin/runs/course/{Course.objects.get().pk}/change/"
    shown = checked_boxes(boss.get(address))
    assert (shown["chapter"], shown["concepts-balancing"]) == (TRIMMED["chapter"], TRIMMED["concepts-balancing"])
    boss.post(address, shown | {"title": "Short", "site_default": "on"})
    assert listed(Who()) == [("copies", ("quorum",)), ("balancing", ("maglev", "load-balancing"))]
    assert 'name="site_default" checked' in boss.get(address).content.decode()
    boss.post(address, shown | {"title": "Short"})
    assert outlines.outline(Who()) == outlines.builtin_outline()


def test_a_new_default_replaces_the_previous_one(boss):
    course_of("Before", is_default=True, copies=["quorum"])
    boss.post(ADD, TRIMMED | {"site_default": "on"})
    assert dict(Course.objects.values_list("title", "is_default")) == {"Before": False, "Short": True}


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"chapter": []}, "at least one chapter"),
        ({"concepts-copies": []}, "at least one concept in “Copies”"),
        ({"chapter": ["copies", "copies"]}, "listed twice"),
        ({"chapter": ["nothing"]}, "“nothing” is unknown"),
        ({"concepts-copies": ["raft"]}, "“raft” is unknown"),
        ({"title": ""}, "This field is required"),
    ],
)
def test_an_invalid_course_is_rejected_with_the_reason(boss, change, message):
    assert message in boss.post(ADD, TRIMMED | change).content.decode()
    assert not Course.objects.exists()


def test_a_rejected_form_keeps_the_teachers_order(boss):
    assert checked_boxes(boss.post(ADD, TRIMMED | {"title": ""}))["chapter"] == TRIMMED["chapter"]


def test_chapters_and_concepts_of_another_version_are_left_out():
    Course.objects.create(
        title="Old",
        is_default=True,
        chapters=[
            {"key": "gone", "concepts": ["raft"]},
            {"key": "agreement", "concepts": ["gone", "raft"]},
            {"key": "copies", "concepts": ["gone"]},
        ],
    )
    assert listed(Who()) == [("agreement", ("raft",))]


def test_view_permission_shows_the_course_but_cannot_change_it(person, client_of):
    course, user = course_of("Fixed", copies=["quorum"]), person(is_staff=True)
    address, viewer = f"/admin/runs/course/{course.pk}/change/", client_of(user)
    assert viewer.get(address).status_code == 403
    user.user_permissions.add(Permission.objects.get(codename="view_course"))
    assert checked_boxes(viewer.get(address))["chapter"] == ["copies"]
    assert viewer.post(address, TRIMMED).status_code == 403


def test_a_course_in_use_cannot_be_deleted_and_outlives_its_author(boss, person):
    boss.post(ADD, TRIMMED)
    course = Course.objects.get()
    classes.save_class(Who(person()), "Spring", course, {"copies": None})
    assert "protected" in boss.post(f"/admin/runs/course/{course.pk}/delete/", {"post": "yes"}).content.decode()
    boss.user.delete()
    assert Course.objects.get().author is None


def test_the_navigation_leads_to_everything_for_teaching(boss):
    bar = re.search(r'<nav class="admin-bar".*?</nav>', boss.get("/admin/").content.decode(), re.DOTALL)[0]
    for model in ("course", "courseclass", "challenge", "assignment"):
        assert f'href="/admin/runs/{model}/"' in bar
        assert boss.get(f"/admin/runs/{model}/").status_code == 200
    assert boss.get("/admin/runs/courseclass/add/").url == "/classes/new/"
