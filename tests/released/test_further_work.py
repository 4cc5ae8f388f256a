"""Work can continue on a release's data: branches, runs from experiment cells, and unfinished runs."""

from unittest.mock import patch

from distviz.celery import app
from simulator.engine import ENGINE_VERSION
from simulator.runs.models import Run
from simulator.runs.reconcile import reconcile
from simulator.runs.scheduling import task_queue
from tests.released.asking import download, post
from tests.released.conftest import FULLEST, copies


def ends_of(server, id: str) -> list[bytes]:
    """The first and the last segment of a run."""
    listed = server.client().get(f"/api/runs/{id}/segments/").json()
    return [download(server.client(), segment["url"]) for segment in (listed[0], listed[-1])]


def last_action(journal: list[dict]) -> dict:
    """The body of the request that made a branch."""
    action = dict(journal[-1])
    return {"at_ns": action.pop("at_ns"), "action": action}


@copies(quick=[], proof=["fccde2f", FULLEST])
def test_recreating_branch_leaves_parent_unchanged(server):
    """With the same engine, the branch has the same digest and shares the stored prefix. With another, it reports the older engine
    version.
    """
    Run.objects.update(trace_key=None)  # simulate it, instead of sharing the trace of the stored branch
    for name in (name for name in ("branch", "protocol-branch", "workbench-branch", "scale-branch") if name in server.release.runs):
        branch = server.finished(server.release.runs[name]["id"])
        parent, segments = server.finished(branch["parent"]), ends_of(server, branch["parent"])
        made = server.finished(post(server.client(), f"/api/runs/{parent['id']}/branch/", last_action(branch["journal"]))["id"])
        assert (server.finished(parent["id"]), ends_of(server, parent["id"])) == (parent, segments)
        if server.same_engine:
            assert (made["digest"], ends_of(server, made["id"])[0]) == (branch["digest"], segments[0])
        else:
            assert made["older"]["engine_version"] == server.release.engine


@copies(since="fccde2f", quick=[], proof=["fccde2f", FULLEST])
def test_comparison_branch_is_recreated(server):
    Run.objects.update(trace_key=None)
    ids = server.release.kept["comparisons"]
    stored = server.release.rows("SELECT * FROM runs_run WHERE comparison_id = ? ORDER BY lane", ids["branch"].replace("-", ""))
    made = post(server.client(), f"/api/comparisons/{ids['comparison']}/branch/", last_action(Run.objects.get(pk=stored[0]["id"]).journal))
    lanes = Run.objects.filter(comparison=made["id"]).order_by("lane")
    assert [lane.state for lane in lanes] == ["done"] * len(stored)
    assert not server.same_engine or [lane.digest for lane in lanes] == [row["digest"] for row in stored]


@copies(quick=[], proof=["dea996b", FULLEST])
def test_a_cell_of_every_stored_experiment_becomes_a_run(server):
    for id in server.release.experiments(server.release.author):
        server.finished(post(server.client(), f"/api/experiments/{id}/cells/0/run/", {})["run"]["id"])


def check_completed(server, id: str) -> None:
    run = Run.objects.get(pk=id)
    assert (run.state, run.engine_version) == ("done", ENGINE_VERSION)
    assert run.digest.startswith(server.release.unfinished[id]) == server.same_engine
    assert list(run.segments.order_by("number").values_list("number", flat=True)) == list(range(run.segment_count))


@copies(large=False, quick=[], proof=["dea996b", "fccde2f", "5c6fa7dc"])
def test_the_reconciler_completes_queued_and_half_done_runs(server):
    """Other tests complete the unfinished stress tests and searches of later releases."""
    with patch.object(task_queue, "waiting", return_value=0):  # the queue in Redis was lost
        assert reconcile() == len(server.release.unfinished) + len(server.release.unfinished_experiments) > 0
    for id in server.release.unfinished:
        check_completed(server, id)


@copies(since="fccde2f", quick=[], proof=["fccde2f", FULLEST])
def test_task_queued_by_release_completes_partial_run(server):
    """Redis holds a task name and a run id."""
    id = next(iter(server.release.unfinished))
    assert Run.objects.get(pk=id).segment_count > 0
    app.tasks["simulator.runs.simulate"].apply([id], throw=True)
    check_completed(server, id)


def test_released_task_names_are_registered():
    import simulator.runs.tasks  # noqa: F401  (registers the tasks)

    assert {"simulator.runs.simulate", "simulator.runs.hunt", "simulator.runs.experiment"} <= app.tasks.keys()
