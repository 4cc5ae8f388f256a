"""A worker that starts for the first time can do all that is usual at once, while one process compiles."""

from fcntl import LOCK_EX, LOCK_NB, flock
from types import SimpleNamespace

import pytest

from distviz import compiler as process
from simulator.engine import compiled
from simulator.runs import warm
from simulator.runs.experiments import speed
from simulator.runs.scheduling import compiler
from simulator.systems.architecture.kernel import compilation as architectures
from simulator.systems.load_balancer import series
from simulator.systems.load_balancer.kernel import compilation


def test_a_worker_begins_without_compiling(tmp_path, settings, monkeypatch):
    settings.VAR = tmp_path
    monkeypatch.setattr(compiled, "elsewhere", [False])
    monkeypatch.setattr(compilation, "is_there", lambda _strategy, _state: False)
    monkeypatch.setattr(architectures, "are_available", lambda _units: False)
    monkeypatch.setattr("simulator.parts.jit.compilation.machine_code", None)
    warm.ready()
    compiler.withdraw()
    assert compiled.elsewhere == [True]


def test_only_one_process_compiles_at_a_time(tmp_path, settings, monkeypatch):
    settings.VAR = tmp_path

    def busy():
        with open(tmp_path / "compiler.lock", "a") as lock, pytest.raises(BlockingIOError):
            flock(lock, LOCK_EX | LOCK_NB)
        compiled.begun("run")

    monkeypatch.setattr(compiled, "begun", None)
    monkeypatch.setattr(warm, "warm", busy)
    monkeypatch.setattr(warm.play, "prepare", lambda _document: None)
    monkeypatch.setattr(speed, "measure", lambda: None)
    monkeypatch.setattr(compiled, "elsewhere", [False])
    compiler.report_progress(0.5)
    with compiler.exclusive():
        warm.before_task()
    assert compiled.elsewhere == [True]
    warm.compile_all()
    warm.before_task()
    assert compiled.elsewhere == [False]


@pytest.mark.proof
def test_what_is_compiled_quickly_comes_first(monkeypatch):
    monkeypatch.setattr(compiled, "quickly", [False])
    monkeypatch.setattr(warm, "begin", lambda: 0.0)
    monkeypatch.setattr(warm, "replay", lambda: None)
    monkeypatch.setattr(warm, "replicate", lambda: None)
    asked = []
    monkeypatch.setattr(warm.play, "prepare", lambda _document: asked.append(compiled.quickly[0]))
    warm.warm()
    assert asked == sorted(asked, reverse=True) and set(asked) == {True, False}


def test_a_compiler_that_was_killed_is_started_again_until_it_is_done(monkeypatch):
    codes = [-9, -9, 0, 1]
    monkeypatch.setattr(process, "BACKOFF_S", (0.0,))
    monkeypatch.setattr(process, "start", lambda: SimpleNamespace(wait=lambda: codes.pop(0)))
    process.supervise().join(60)
    assert codes == [1]


@pytest.mark.proof
def test_the_first_runs_need_no_more_than_the_lean_kernel(monkeypatch):
    from simulator.systems.load_balancer.kernel import lean
    plain, asked = lean.is_plain, []
    monkeypatch.setattr(lean, "is_plain", lambda state: asked.append(plain(state)) or asked[-1])
    warm.begin()
    assert asked and all(asked)


def test_what_plays_a_log_by_endpoint_is_lean_and_ready_before_the_rest(monkeypatch):
    from simulator.systems.load_balancer.kernel import lean
    settled, asked = lean.settled, []
    monkeypatch.setattr(lean, "settled", lambda state: asked.append(settled(state)) or asked[-1])
    warm.replay()
    assert [dict(rules).get("kinds", "counted") for rules in asked] == ["counted"] and asked[0]


def test_what_measures_experiments_is_ready_before_anybody_asks_for_one(monkeypatch):
    asked = []
    monkeypatch.setattr(compiled, "quickly", [False])
    monkeypatch.setattr(warm, "begin", lambda: 0.0)
    monkeypatch.setattr(warm, "replay", lambda: None)
    monkeypatch.setattr(warm.play, "prepare", lambda _document: None)
    monkeypatch.setattr(series, "compiled_measure", lambda state: asked.append(state) or compilation.compiled_measure(state))
    warm.warm()
    monkeypatch.setattr(compiled, "elsewhere", [True])
    assert len(asked) == 1 and compilation.compiled_measure(asked[0])
