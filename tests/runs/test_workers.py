"""Waiting users are notified when no worker is available, and when one is available again."""

import pytest

from simulator.runs import announce
from simulator.runs.experiments.creation import create_experiment
from simulator.runs.experiments.presentation import experiment_entry
from simulator.runs.hunts.creation import create_hunt, hunt_json
from simulator.runs.models import Experiment, Hunt, Run
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.presentation import run_json, status_key
from simulator.runs.scheduling import workers
from tests.runs.conftest import BUG, DOCUMENT, PROTOCOL
from tests.runs.test_experiments import WANTED

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _asked_anew(monkeypatch):
    """Disable caching of the worker count."""
    monkeypatch.setattr(workers, "CACHE_S", 0)


def test_worker_is_counted_once_until_heartbeat_expires(valkey, monkeypatch):
    assert workers.live_count() == 0
    for name in ("one", "other", "one"):
        workers.heartbeat(name)
    assert workers.live_count() == 2
    seconds, _micros = announce.connection().time()
    announce.connection().zadd(workers.KEY, {"one": seconds - workers.TIMEOUT_S - 1})
    assert workers.live_count() == 1
    workers.heartbeat("other")
    assert announce.connection().zcard(workers.KEY) == 1, "whoever is gone is forgotten"


@pytest.mark.parametrize(("cores", "chains"), [((), 4), ((2,), 2), ((2, 1), 3), ((3, 3), 4)])
def test_a_study_has_no_more_chains_than_the_workers_have_cores(valkey, who, db, steps, django_capture_on_commit_callbacks, cores, chains):
    for number, count in enumerate(cores):
        workers.heartbeat(f"worker-{number}", count)
    with django_capture_on_commit_callbacks(execute=True):
        create_hunt(PROTOCOL, who, 10)
    assert len(steps) == chains


def test_queued_work_reports_worker_availability(valkey, who, db):
    hunt = create_hunt(PROTOCOL, who, 10, config=BUG)
    made = (create_run(DOCUMENT, who), hunt, create_experiment(DOCUMENT, who, WANTED))
    shown = {Run: run_json, Hunt: hunt_json, Experiment: experiment_entry}

    def told():
        return [shown[type(row)](type(row).objects.get(pk=row.pk), who)["unattended"] for row in made]

    assert told() == [True, True, True]
    run = Run.objects.get(pk=made[0].pk)
    before = status_key(run)
    workers.heartbeat("one")
    assert told() == [False, False, False]
    assert status_key(run) == before, "a row that was read is not asked about again: that could take a while"
    assert status_key(Run.objects.get(pk=run.pk)) != before, "who follows the run is told"


def test_running_or_done_run_is_not_unattended(run):
    for state, expected in (("queued", True), ("running", False), ("done", False)):
        run.state = state
        assert workers.unattended(run) == expected
