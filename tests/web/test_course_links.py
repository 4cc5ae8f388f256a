"""Links between the course, its challenges, its classes and its editor."""

import pytest

from simulator.runs.access import Who
from simulator.runs.challenges.attempts import start_attempt
from simulator.runs.course import classes, outlines
from simulator.runs.course.sequence import Step, next_step, opens
from simulator.runs.models import Challenge
from simulator.scenarios.course import library
from tests.builtin_rows import load_builtin
from tests.web.conftest import who_of
from tests.web.small_course import attempt, course_of, small_course  # noqa: F401  (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db")]
small = pytest.mark.usefixtures("small_course")


def challenge_data(client, key: str) -> dict:
    attempt(Who(), key, met=False)
    run = start_attempt(Challenge.objects.get(key=key), who_of(client))
    return client.get(f"/runs/{run.pk}/").context["page_data"]["challenge"]


def warnings_of(boss, course, **chapters: list[str]) -> list[str]:
    """Save the course, or a new one, with these chapters as the site's default."""
    form = {"title": "T", "site_default": "on", "chapter": list(chapters), **{f"concepts-{key}": keys for key, keys in chapters.items()}}
    response = boss.post(f"/admin/runs/course/{course.pk}/change/" if course else "/admin/runs/course/add/", form, follow=True)
    return [str(message) for message in response.context["messages"] if message.level_tag == "warning"]


@pytest.mark.proof
def test_the_stage_gets_the_allowed_kinds_of_action(visitor):
    assert challenge_data(visitor, "remote-call-timeout")["allowed_kinds"] == []
    data = challenge_data(visitor, "raft-two-leaders")
    assert "isolate" in set(data["allowed_kinds"]) - set(data["free_kinds"]) and "heal" in data["free_kinds"]


@small
@pytest.mark.parametrize(
    ("key", "url", "chapter"),
    [("store-quorums", "/learn/raft/", "Agreement"), ("raft-two-leaders", "/learn/", ""), ("commit-in-doubt", "/learn/", "")],
)
def test_a_challenge_leads_on_in_the_learners_course(visitor, key, url, chapter):
    course_of("Reversed", is_default=True, copies=["quorum"], agreement=["raft", "paxos"])
    assert challenge_data(visitor, key)["course"] == {"url": url, "chapter": chapter}


@pytest.mark.proof
def test_every_questions_stage_leads_back_to_its_concept(visitor):
    load_builtin()
    pages = {key: library.page(key) for key in library.chapter_keys()}
    assert all(opens(key, page.question.scenario) for key, page in pages.items())
    unlisted = {len(page.question.lanes or ()) > 1: key for key, page in pages.items() if page.question.scenario not in page.scenarios}
    assert unlisted
    for key in unlisted.values():
        assert visitor.post(f"/learn/{key}/start/", follow=True).context["page_data"]["concept"]["url"] == f"/learn/{key}/"
        assert next_step(pages[key].question.scenario, outlines.builtin_outline(), [], key) == Step(
            "scenario", pages[key].scenarios[0], key
        )


@pytest.mark.proof
@small
def test_the_editor_names_the_classes_that_a_change_affects(boss, person):
    course, teacher = course_of("Own", copies=["quorum"], agreement=["raft", "paxos"]), Who(person())
    classes.save_class(teacher, "<Spring>", course, {"copies": None})
    classes.save_class(teacher, "Autumn", course, {"agreement": None})
    assert "Assigned to: &lt;Spring&gt;. " in boss.get(f"/admin/runs/course/{course.pk}/change/").content.decode()
    assert warnings_of(boss, course, agreement=["paxos", "raft"], copies=["quorum"]) == []
    assert warnings_of(boss, course, agreement=["paxos", "raft"]) == [
        "This changes the progress table of the class “<Spring>”: Copies. The learners' answers are kept."
    ]
    assert ["“Autumn”: Agreement" in text for text in warnings_of(boss, course, agreement=["raft"])] == [True]
    classes.save_class(teacher, "Site", None, {"agreement": None})
    assert ["“Site”: Agreement" in text for text in warnings_of(boss, None, copies=["quorum"])] == [True]


@pytest.mark.proof
@small
@pytest.mark.parametrize("from_list", [False, True])
def test_deleting_the_sites_course_names_the_classes_that_it_affects(boss, person, from_list):
    course = course_of("Site", is_default=True, copies=["quorum"], agreement=["raft"])
    classes.save_class(Who(person()), "Spring", None, {"copies": None, "agreement": None})
    address = "/admin/runs/course/" if from_list else f"/admin/runs/course/{course.pk}/delete/"
    response = boss.post(address, {"post": "yes", "action": "delete_selected", "_selected_action": course.pk}, follow=True)
    assert "the class “Spring”: Agreement. " in response.content.decode()
    assert outlines.course_outline(None) == outlines.builtin_outline()


@small
def test_the_class_form_links_to_the_editor_of_its_course(boss, visitor):
    def link(address: str) -> str:
        return boss.get(address).content.decode().split('">Reorder or trim')[0].rsplit('"', 1)[-1]

    own = course_of("Own", copies=["quorum"])
    edit = boss.post(f"/classes/new/?course={own.pk}", {"title": "Spring", "assign-copies": "on"}).url + "edit/"
    assert (link(edit), link("/classes/new/")) == (f"/admin/runs/course/{own.pk}/change/", "/admin/runs/course/add/")
    site = course_of("Site", is_default=True, copies=["quorum"])
    assert link("/classes/new/") == f"/admin/runs/course/{site.pk}/change/"
    assert "Reorder or trim" not in visitor.get("/classes/new/").content.decode()
