"""No save replaces a newer version unless the user chooses that, and a refused form keeps what was typed."""

import json
import re

import pytest
from django.contrib import admin
from django.contrib.auth.models import Group
from django.test import RequestFactory

from simulator.runs.challenges import repository
from simulator.runs.course import classes
from simulator.runs.course.courses import builtin_chapters
from simulator.runs.gallery import home_choice
from simulator.runs.models import Challenge, Course, CourseClass, Run, Scenario
from simulator.runs.runs.creation import create_run
from simulator.runs.shelf import load_builtin, parsed, save_scenario
from simulator.web.admin.revisions import RevisionAdmin
from tests.web.conftest import DOCUMENT, who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

JSON = "application/json"


def revisions(page) -> list[str]:
    """The hidden one, and that of the checkbox if there is one."""
    return re.findall(r'name="revision" value="(\w+)"', page.content.decode())


def check_two_tabs(client, url: str, fields, read) -> None:
    """fields(text): the form with that text in it. read(): the stored text."""
    opened = revisions(client.get(url))
    assert len(opened) == 1
    assert client.post(url, fields("First") | {"revision": opened}).status_code == 302
    for _save in range(2):
        refused = client.post(url, fields("Second") | {"revision": opened})
        assert read() == "First" and b"Second" in refused.content
        assert revisions(refused)[0] == opened[0]
    assert client.post(url, fields("Second") | {"revision": revisions(refused)}).status_code == 302
    assert read() == "Second"


def test_every_admin_that_edits_checks_the_revision(boss):
    request = RequestFactory().get("/")
    request.user = boss.user
    editing = [page for page in admin.site._registry.values() if page.has_change_permission(request)]
    assert editing and [page for page in editing if not isinstance(page, RevisionAdmin)] == []


def test_the_admin_of_a_scenario(boss, scenario_of):
    row = scenario_of(who_of(boss, boss.user))
    check_two_tabs(
        boss,
        f"/admin/runs/scenario/{row.pk}/change/",
        lambda text: {"key": row.key, "visibility": "private", "document": json.dumps(DOCUMENT | {"title": text})},
        lambda: Scenario.objects.get().document["title"],
    )


def test_a_stale_admin_tab_does_not_unpublish(boss, scenario_of):
    row = scenario_of(who_of(boss, boss.user))
    url = f"/admin/runs/scenario/{row.pk}/change/"
    form = {"key": row.key, "visibility": "private", "document": json.dumps(DOCUMENT), "revision": revisions(boss.get(url))}
    boss.patch(f"/api/scenarios/{row.key}/", {"visibility": "public"}, content_type=JSON)
    assert boss.post(url, form).status_code == 200 and Scenario.objects.get().visibility == "public"


def test_the_admin_of_a_course(boss):
    chapter = builtin_chapters()[0]
    row = Course.objects.create(title="Old", chapters=[chapter])
    chosen = {"chapter": chapter["key"], f"concepts-{chapter['key']}": chapter["concepts"]}
    check_two_tabs(boss, f"/admin/runs/course/{row.pk}/change/", lambda text: chosen | {"title": text}, lambda: Course.objects.get().title)


def test_the_admin_of_an_account_and_of_a_group(boss, person):
    user, group = person("ada"), Group.objects.create(name="Old")
    url, joined = f"/admin/auth/user/{user.pk}/change/", {"username": "ada", "date_joined_0": "2020-01-01", "date_joined_1": "00:00"}
    check_two_tabs(boss, url, lambda text: joined | {"first_name": text}, lambda: type(user).objects.get(pk=user.pk).first_name)
    check_two_tabs(boss, f"/admin/auth/group/{group.pk}/change/", lambda text: {"name": text}, lambda: Group.objects.get(pk=group.pk).name)
    before = revisions(boss.get(url))
    user.groups.add(group)
    assert revisions(boss.get(url)) != before


def test_the_home_page(boss):
    usual = home_choice.dump_choice(home_choice.default_choice())
    url = "/admin/runs/scenario/home/"
    check_two_tabs(boss, url, lambda text: {"choice": json.dumps(usual | {"order": [text]})}, lambda: home_choice.choice().order[0])
    twice = usual | {"featured": [usual["featured"][0]] * len(usual["featured"])}
    assert boss.post(url, {"choice": json.dumps(twice)}).context["page_data"]["choice"] == twice


def test_a_class(boss):
    chapter = builtin_chapters()[0]["key"]
    row = classes.save_class(who_of(boss, boss.user), "Old", None, {chapter: None})
    url = f"/classes/{row.pk}/edit/"
    check_two_tabs(boss, url, lambda text: {"title": text, f"assign-{chapter}": "on"}, lambda: CourseClass.objects.get().title)


def test_a_challenge(boss, visitor, monkeypatch):
    monkeypatch.setattr(repository, "_validated", lambda document, _run: repository.parse(document))
    document = repository.challenges()["commit-in-doubt"].document()
    Challenge.objects.create(key="own", document=document, owner=boss.user, visibility="unlisted")
    opened = boss.get("/api/challenges/own/").json()["revision"]
    check_two_tabs(
        boss,
        "/challenges/own/edit/",
        lambda text: {"title_en": text, "text_en": "Why?", "level": 1},
        lambda: Challenge.objects.get().document["title"],
    )
    assert boss.patch("/api/challenges/own/", {"document": document, "revision": opened}, content_type=JSON).status_code == 409
    assert visitor.get("/api/challenges/own/").json()["revision"] is None


def test_a_scenario_over_rest(visitor, scenario_of):
    url = f"/api/scenarios/{scenario_of(who_of(visitor)).key}/"

    def save(seed: int, **seen):
        return visitor.patch(url, {"document": DOCUMENT | {"seed": seed}, **seen}, content_type=JSON)

    opened = visitor.get(url).json()["revision"]
    saved, stale = save(1, revision=opened), save(2, revision=opened)
    assert (stale.status_code, stale.json()["field"], Scenario.objects.get().document["seed"]) == (409, "revision", 1)
    assert save(3, revision=saved.json()["revision"]).status_code == save(4).status_code == 200


def test_the_layout_of_a_diagram(visitor):
    parts = [{"kind": "clients", "name": "users"}, {"kind": "service", "name": "api"}]
    run = create_run(DOCUMENT | {"system": "architecture", "config": {"parts": parts}}, who_of(visitor))

    def save(name: str, value: object, seen: object) -> int:
        return visitor.patch(f"/api/runs/{run.pk}/layout/", {name: value, "replaces": {name: seen}}, content_type=JSON).status_code

    assert [save("positions", {"api": [x, 0]}, {}) for x in (1, 1, 2)] == [200, 200, 409]
    assert [save("title", title, DOCUMENT["title"]) for title in ("First", "Second")] == [200, 409]
    stored = Run.objects.get().document
    assert (stored["title"], stored["positions"]) == ("First", {"api": [1, 0]})


def test_a_new_built_in_scenario_does_not_overwrite_one_with_its_key(visitor, monkeypatch):
    own = save_scenario(DOCUMENT, who_of(visitor), "ten-servers")
    monkeypatch.setattr("simulator.runs.shelf.builtin", lambda: {"ten-servers": parsed(DOCUMENT | {"seed": 1})})
    load_builtin()
    own.refresh_from_db()
    assert (own.builtin, own.visibility, own.document["seed"]) == (False, "private", 7)
    assert Scenario.objects.get(key="ten-servers").builtin
