"""A story that its author keeps is not lost by copying, editing, duplicating, restoring or importing a scenario."""

import json

import pytest

from simulator.runs.access import Who
from simulator.runs.models import Run, Scenario
from simulator.runs.shelf import parsed, save_scenario
from simulator.scenarios.library import builtin
from tests.web.test_admin import act, upload

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def save(boss, url, document, **more):
    response = boss.post(url, {"key": "mine", "document": json.dumps(document), "visibility": "private", **more}, follow=True)
    return response.content.decode()


def stored(key="mine"):
    """The stored document, as pages and runs read it."""
    return parsed(Scenario.objects.get(key=key)).document()


@pytest.mark.proof
@pytest.mark.parametrize(("key", "option"), [("raft-isolated-leader", {"servers": 7}), ("one-slow-server", {})])
def test_document_survives_every_admin_operation(boss, key, option):
    original = builtin()[key].document()
    save_scenario(original, Who(boss.user), "original")
    copy = original | {"title": {"en": "Mine", "zh-hans": "我的"}, "config": original["config"] | option, "seed": 77}
    copy["keep_beats"] = True
    save(boss, "/admin/runs/scenario/add/?from=original", copy)
    assert copy["beats"] and stored() == copy
    row = Scenario.objects.get(key="mine")
    url = f"/admin/runs/scenario/{row.pk}/"
    save(boss, f"{url}change/", row.document | {"text": "Other words"})
    save(boss, f"{url}change/", copy | {"seed": 78})
    assert stored() == copy | {"seed": 78}
    boss.post(f"{url}history/", {"version": row.versions.last().pk})
    assert stored() == copy
    act(boss, "duplicate", row)
    assert stored(Scenario.objects.get(origin=row).key) | {"title": copy["title"]} == copy
    upload(boss, json.dumps({"key": "imported", "document": copy}).encode())
    assert stored("imported") == copy
    act(boss, "run_now", row)
    assert Run.objects.get().document["beats"] == copy["beats"]


def test_a_built_in_story_is_left_out_of_another_setup(boss):
    save(boss, "/admin/runs/scenario/add/", builtin()["calm"].document() | {"seed": 77})
    assert not stored().get("beats")


def test_the_form_knows_the_source_of_a_story_that_was_copied_outside_the_admin(boss):
    original = builtin()["calm"].document()
    Scenario.objects.update_or_create({"document": original, "builtin": True}, key="calm")
    row = save_scenario(original | {"title": "Mine"}, Who(boss.user))
    assert boss.get(f"/admin/runs/scenario/{row.pk}/change/").context["page_data"]["origin"]["document"] == original


def test_reordered_actions_count_as_the_same_setup(boss):
    documents = (each.document() for each in builtin().values() if each.beats)
    original = next(each for each in documents if len({action["at_ns"] for action in each["actions"]}) == len(each["actions"]) > 1)
    save(boss, "/admin/runs/scenario/add/", original | {"actions": original["actions"][::-1]})
    assert stored()["beats"] == original["beats"]


@pytest.mark.proof
def test_out_of_range_beat_is_an_error_and_stays_in_the_form(boss):
    original = builtin()["raft-isolated-leader"].document()
    last = original["beats"][-1]
    page = save(boss, "/admin/runs/scenario/add/", original | {"duration_s": last["at_ns"] / 1e9, "actions": [], "keep_beats": True})
    assert f"beats.{len(original['beats']) - 1}.at_ns must be within the run" in page
    assert not Scenario.objects.exists() and str(last["at_ns"]) in page
