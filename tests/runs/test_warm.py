"""On its first start, a worker can run all common tasks immediately while one process compiles."""

from fcntl import LOCK_EX, LOCK_NB, flock

import pytest

from distviz import compiler as process
from simulator.engine.runtime import compiled
from simulator.runs import kernel_cache, warm
from simulator.runs.experiments import speed
from simulator.runs.scheduling import compiler
from simulator.systems.architecture.kernel import compilation as architectures
from simulator.systems.load_balancer import series
from simulator.systems.load_balancer.kernel import compilation


@pytest.mark.proof
def test_worker_starts_without_compiling(tmp_path, settings, monkeypatch):
    settings.VAR = tmp_path
    monkeypatch.setattr(compiled, "elsewhere", [False])
    monkeypatch.setattr(compilation, "is_there", lambda _strategy, _state: False)
    monkeypatch.setattr(architectures, "are_available", lambda _units: False)
    monkeypatch.setattr("simulator.parts.jit.compilation.compile_unit", None)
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
    monkeypatch.setattr(kernel_cache, "has_event_loops", lambda: False)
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
def test_quick_compilation_runs_first(monkeypatch):
    monkeypatch.setattr(compiled, "quickly", [False])
    monkeypatch.setattr(warm, "begin", lambda: 0.0)
    monkeypatch.setattr(warm, "replay", lambda: None)
    monkeypatch.setattr(warm, "replicate", lambda: None)
    asked = []
    monkeypatch.setattr(warm.play, "prepare", lambda _document: asked.append(compiled.quickly[0]))
    warm.warm()
    assert asked == sorted(asked, reverse=True) and set(asked) == {True, False}


def test_killed_compiler_is_restarted_until_it_succeeds(monkeypatch):
    codes = [-9, -9, 0, 1]
    monkeypatch.setattr(process, "BACKOFF_S", (0.0,))
    monkeypatch.setattr(process, "run", lambda: codes.pop(0))
    process.supervise().join(60)
    assert codes == [1]


def test_first_runs_need_only_the_lean_kernel(monkeypatch):
    from simulator.systems.load_balancer.kernel import lean

    plain, asked = lean.is_plain, []
    monkeypatch.setattr(lean, "is_plain", lambda state: asked.append(plain(state)) or asked[-1])
    warm.begin()
    assert asked and all(asked)


def test_per_endpoint_replay_warms_up_a_lean_kernel(monkeypatch):
    from simulator.systems.load_balancer.kernel import lean

    settled, asked = lean.settled, []
    monkeypatch.setattr(lean, "settled", lambda state: asked.append(settled(state)) or asked[-1])
    warm.replay()
    assert [dict(rules).get("kinds", "counted") for rules in asked] == ["counted"] and asked[0]


@pytest.mark.proof
def test_experiment_measurement_kernel_is_precompiled(monkeypatch):
    asked = []
    monkeypatch.setattr(compiled, "quickly", [False])
    monkeypatch.setattr(warm, "begin", lambda: 0.0)
    monkeypatch.setattr(warm, "replay", lambda: None)
    monkeypatch.setattr(warm.play, "prepare", lambda _document: None)
    monkeypatch.setattr(series, "compiled_measure", lambda state: asked.append(state) or compilation.compiled_measure(state))
    warm.warm()
    monkeypatch.setattr(compiled, "elsewhere", [True])
    assert len(asked) == 1 and compilation.compiled_measure(asked[0])
