"""Work waits for the compiler only while one is alive and unfinished, and an experiment reports the wait."""

import os
import signal

import pytest

from distviz import compiler as process
from simulator.engine.runtime import compiled
from simulator.engine.runtime.compiled import NotCompiled
from simulator.runs import kernel_cache, service, warm
from simulator.runs.experiments import speed, worker
from simulator.runs.scheduling import compiler, task_queue
from tests.runs.test_experiments import DOCUMENT, SIZING


@pytest.fixture(autouse=True)
def installation(tmp_path, settings, monkeypatch):
    settings.VAR = tmp_path
    monkeypatch.setattr(compiled, "elsewhere", [False])
    monkeypatch.setattr(compiled, "begun", None)
    monkeypatch.setattr(warm, "begin", lambda: 0.0)
    monkeypatch.setattr(speed, "measure", lambda: None)
    monkeypatch.setattr(kernel_cache, "has_event_loops", lambda: False)
    yield
    compiler.withdraw()


def waits():
    warm.before_task()
    return compiled.elsewhere[0]


def compile_something(*_arguments):
    """Update the progress report as Numba would."""
    if compiled.begun:
        compiled.begun("function")


def test_late_or_failed_strategy_compilation_does_not_block_tasks(monkeypatch):
    during, after = [], []

    def strategy(_document):
        compile_something()
        after.append(waits())
        if len(after) == 1:
            raise TypeError("Numba cannot compile this custom strategy")

    monkeypatch.setattr(warm, "warm", lambda: (compile_something(), during.append(waits())))
    monkeypatch.setattr(warm.play, "prepare", strategy)
    warm.ready()
    assert waits(), "the compiler is about to start"
    warm.compile_all()
    assert during == [True] and after == [False] * len(warm.strategies())
    assert compiler.done() == 1.0 and not waits()


def test_nothing_waits_if_the_event_loops_are_cached(monkeypatch):
    during = []
    monkeypatch.setattr(kernel_cache, "has_event_loops", lambda: True)
    monkeypatch.setattr(warm, "warm", lambda: (compile_something(), during.append(waits())))
    monkeypatch.setattr(warm.play, "prepare", lambda _document: None)
    warm.ready()
    assert compiler.done() == 1.0 and not waits(), "the compiler has not started yet"
    warm.compile_all()
    assert during == [False]


def test_completion_of_an_earlier_start_does_not_count():
    compiler.report_progress(1.0)
    warm.ready()
    assert waits()


@pytest.mark.parametrize("left", [None, "0.99", "0.0", "", "null", "{"])
def test_stale_progress_file_does_not_block_tasks(tmp_path, left):
    if left is not None:
        (tmp_path / "compiler.json").write_text(left)
    assert not waits()


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_killed_compiler_does_not_block_tasks():
    reading, writing = os.pipe()
    pid = os.fork()
    if not pid:
        try:
            with compiler.exclusive():
                compiler.report_progress(0.5)
                os.write(writing, b".")
                signal.pause()
        finally:
            os._exit(1)
    os.close(writing)
    try:
        assert os.read(reading, 1) and waits()
    finally:
        os.kill(pid, signal.SIGKILL)
        os.waitpid(pid, 0)
        os.close(reading)
    assert not waits()


@pytest.mark.parametrize(("codes", "expected"), [([0], [True]), ([1, 1, 1, 1, 0], [True, True, True, False, False])])
def test_tasks_wait_for_at_most_two_compiler_restarts(monkeypatch, codes, expected):
    waited, left = [], iter(codes)
    monkeypatch.setattr(process, "BACKOFF_S", (0.0,))
    monkeypatch.setattr(process, "run", lambda: waited.append(waits()) or next(left))
    warm.ready()
    process.supervise().join(60)
    assert waited == expected and not waits()


def test_started_sizing_reports_wait_and_resumes_after_compiler_exits(db, who, monkeypatch):
    def play(experiment, chunk, beat, real=worker.play):
        if waits():
            raise NotCompiled
        return real(experiment, chunk, beat)

    def step():
        worker.conduct(experiment.pk, experiment.generation)
        experiment.refresh_from_db()
        return service.experiment_json(experiment, who)

    monkeypatch.setattr(task_queue, "queue_again", lambda *_task: None)
    monkeypatch.setattr(worker, "play", play)
    experiment = service.create_experiment(DOCUMENT, who, SIZING)
    begun = step()
    assert begun["done"] and begun["compiled"] is None
    warm.ready()
    compiler.report_progress(0.4)
    waiting = step()
    assert (waiting["done"], waiting["compiled"], waiting["remaining_s"]) == (begun["done"], 0.4, None)
    compiler.withdraw()
    resumed = step()
    assert resumed["done"] > begun["done"] and resumed["compiled"] is None
