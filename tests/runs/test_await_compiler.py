"""A task that needs a kernel still being compiled waits without holding a worker, and reports compilation progress."""

import pytest

from simulator.engine.runtime.compiled import NotCompiled
from simulator.runs import service
from simulator.runs.experiments import worker as experiment_worker
from simulator.runs.runs import worker as run_worker
from simulator.runs.scheduling import compiler, task_queue
from tests.runs.conftest import DOCUMENT
from tests.runs.test_experiments import WANTED


def refuse(*_arguments):
    """Stub for a computation whose kernel is not compiled yet."""
    raise NotCompiled


@pytest.fixture
def again(monkeypatch):
    """The requeued tasks."""
    found = []
    monkeypatch.setattr(task_queue, "queue_again", lambda *task: found.append(task))
    monkeypatch.setattr("simulator.runs.runs.requeue.announce", lambda *_what: None)
    return found


@pytest.mark.proof
def test_run_is_requeued_and_reports_compile_progress(db, who, again, monkeypatch):
    run = service.create_run(DOCUMENT, who)
    assert service.run_json(run, who)["compiled"] is None
    monkeypatch.setattr(run_worker, "prepare", refuse)
    monkeypatch.setattr(compiler, "done", lambda: 0.4)
    run_worker.execute(run.pk, "task")
    run.refresh_from_db()
    assert (run.state, run.attempts, again) == ("queued", 0, [(task_queue.RUN, str(run.pk))])
    assert service.run_json(run, who)["compiled"] == 0.4
    seen = service.status_key(run)
    monkeypatch.undo()
    run_worker.execute(run.pk, "another task")
    run.refresh_from_db()
    assert (run.state, service.run_json(run, who)["compiled"]) == ("done", None)
    assert seen not in ("queued", service.status_key(run))


def test_experiment_step_releases_its_chunk(db, who, again, monkeypatch):
    experiment = service.create_experiment(DOCUMENT, who, WANTED)
    monkeypatch.setattr(experiment_worker, "play", refuse)
    type(experiment).objects.update(lease_until=compiler.WAITING)
    for _time in range(2 * experiment_worker.ATTEMPTS_AT_MOST):
        experiment_worker.conduct(experiment.pk, experiment.generation)
    experiment.refresh_from_db()
    assert experiment.unfinished and experiment.chunks.count() == 1
    assert experiment.lease_until > experiment.created, "the reconciler would take it for abandoned"
    monkeypatch.setattr(compiler, "done", lambda: 0.4)
    assert service.experiment_entry(experiment, who)["compiled"] == 0.4
    assert set(again) == {(task_queue.EXPERIMENT, str(experiment.pk), experiment.generation)}


def test_compiler_progress_can_be_read_back(tmp_path, settings):
    settings.VAR = tmp_path
    assert compiler.done() == 0.0
    compiler.report_progress(0.256)
    assert compiler.done() == 0.26
