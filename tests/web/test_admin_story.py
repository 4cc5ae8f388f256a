"""Nothing that the admin's form shows is lost by copying, editing, duplicating, restoring or importing a scenario."""

import json

import pytest

from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.models import Run, Scenario
from simulator.scenarios.library import builtin
from tests.web.test_admin import act, upload

pytestmark = pytest.mark.django_db
WARNING = "written for a different setup"


def save(boss, url, document, **more):
    response = boss.post(url, {"key": "mine", "document": json.dumps(document), "visibility": "private", **more}, follow=True)
    return response.content.decode()


def stored(key="mine"):
    """The stored document, as pages and runs read it."""
    found = service.parsed(Scenario.objects.get(key=key)).document()
    return {name: value for name, value in found.items() if name != "keep_beats"}


@pytest.mark.proof
@pytest.mark.parametrize(("key", "option"), [("raft-isolated-leader", {"servers": 7}), ("one-slow-server", {})])
def test_document_survives_every_admin_operation(boss, key, option):
    original = builtin()[key].document()
    service.save_scenario(original, Who(boss.user), "original")
    copy = original | {"title": {"en": "Mine", "zh-hans": "我的"}, "config": original["config"] | option, "seed": 77}
    assert copy["beats"] and WARNING in save(boss, "/admin/runs/scenario/add/?from=original", copy)
    assert stored() == copy
    row = Scenario.objects.get(key="mine")
    url = f"/admin/runs/scenario/{row.pk}/"
    assert WARNING not in save(boss, f"{url}change/", row.document | {"text": "Other words"})
    assert WARNING in save(boss, f"{url}change/", copy | {"seed": 78})
    assert stored() == copy | {"seed": 78}
    boss.post(f"{url}history/", {"version": row.versions.last().pk})
    assert stored() == copy
    act(boss, "duplicate", row)
    assert stored(Scenario.objects.get(origin=row).key) | {"title": copy["title"]} == copy
    upload(boss, json.dumps({"key": "imported", "document": copy}).encode())
    assert stored("imported") == copy
    act(boss, "run_now", row)
    assert Run.objects.get().document["beats"] == copy["beats"]


def test_reordered_actions_count_as_the_same_setup(boss):
    original = builtin()["raft-isolated-leader"].document()
    original["actions"] = [{"at_ns": at_ns, "kind": "crash", "target": f"server-{at_ns}", "params": {}} for at_ns in (2, 1)]
    save(boss, "/admin/runs/scenario/add/", original, key="original")
    assert WARNING not in save(boss, "/admin/runs/scenario/add/?from=original", original | {"actions": original["actions"][::-1]})
    assert stored()["beats"] == original["beats"]


@pytest.mark.proof
def test_out_of_range_beat_is_an_error_and_stays_in_the_form(boss):
    original = builtin()["raft-isolated-leader"].document()
    last = original["beats"][-1]
    page = save(boss, "/admin/runs/scenario/add/", original | {"duration_s": last["at_ns"] / 1e9, "actions": []})
    assert f"beats.{len(original['beats']) - 1}.at_ns must be within the run" in page
    assert not Scenario.objects.exists() and str(last["at_ns"]) in page
