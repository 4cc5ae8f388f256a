"""No run shows that another user has run the same setup, unless that setup is public."""

import pytest

from simulator.runs.challenges import guarded
from simulator.runs.models import Run, Scenario, Segment
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_comparison, create_run
from tests.runs.conftest import CRASH
from tests.runs.stub_runs import DOCUMENT, WHOLE, assert_whole, at_once, quick, work
from tests.runs.test_execute import after

__all__ = ["at_once", "quick"]

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
MS = 1_000_000
LANES = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "least_connections")]


@pytest.fixture
def scenario() -> Scenario:
    return Scenario.objects.create(key="public", document=DOCUMENT | {"compare": LANES}, visibility="public")


@pytest.fixture
def shared(who, queued) -> Run:
    run = create_run(DOCUMENT, who, visibility="unlisted")
    work(queued)
    return Run.objects.get(pk=run.pk)


def test_only_the_owner_reuses_a_finished_run(shared, who, other, member):
    assert [create_run(DOCUMENT, user).state for user in (who, other, member)] == ["done", "queued", "queued"]


def test_another_users_running_run_changes_nothing(who, other, queued, monkeypatch):
    first, second = (create_run(DOCUMENT, user) for user in (who, other))
    with monkeypatch.context() as patch:
        after(patch, 10, lambda: (patch.undo(), worker.execute(second.pk, "another task", alone=False)))
        worker.execute(first.pk, "task", alone=False)
    assert_whole(first, second)
    assert Segment.objects.count() == 2 * WHOLE
    assert create_run(DOCUMENT, other).state == "done"


@pytest.mark.parametrize(
    ("change", "state"),
    [
        ({}, "done"),
        ({"seed": 8}, "queued"),
        ({"journal": [{"at_ns": MS, **CRASH}]}, "queued"),
        ({"document": DOCUMENT | {"warm_up_s": 0.01}}, "queued"),
    ],
    ids=["unchanged", "seed", "action", "option"],
)
def test_a_public_scenario_is_reused_only_if_unchanged(scenario, who, other, queued, change, state):
    wanted = {"document": DOCUMENT, "scenario": scenario} | change
    create_run(who=who, **wanted)
    work(queued)
    assert create_run(who=other, **wanted).state == state


def test_a_scenario_that_is_shared_by_link_is_not_public(scenario, who, other, queued):
    scenario.visibility = "unlisted"
    scenario.save()
    create_run(DOCUMENT, who, scenario=scenario)
    work(queued)
    assert create_run(DOCUMENT, other, scenario=scenario).state == "queued"


def test_only_suggested_lanes_are_reused(scenario, who, other, queued):
    lanes = [LANES[0], {"title": "Mine", "config": {"servers": [{"count": 5}]}}]
    create_comparison(scenario.document, lanes, who, scenario)
    work(queued)
    again = create_comparison(scenario.document, lanes, other, scenario)
    assert [run.state for run in again.runs.order_by("lane")] == ["done", "queued"]


def test_branches_of_different_users_are_shared_only_before_a_worker_begins(shared, who, other, member, staff, queued, monkeypatch):
    first, together = (guarded.branch(shared, 4 * MS, CRASH, user) for user in (who, other))
    late = []
    with monkeypatch.context() as patch:
        after(patch, 8, lambda: late.append(guarded.branch(shared, 4 * MS, CRASH, member)))
        worker.execute(first.pk, "task", alone=False)
    work(queued)
    later = guarded.branch(shared, 4 * MS, CRASH, staff)
    assert [(run.state, run.follows_id) for run in (together, *late, later)] == [("queued", first.pk), ("queued", None), ("queued", None)]
    assert_whole(first, together, *late)
