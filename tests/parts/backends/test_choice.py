"""Numba is chosen only where it saves more time than it takes to load or compile."""

import sys
from collections import defaultdict
from dataclasses import replace

import pytest

import distviz
from simulator.engine.runtime import compiled
from simulator.parts.backends import choice, wasm_kernel
from simulator.parts.backends.definition import NumbaCost
from simulator.scenarios.kernels import NOTICE, compile_on_demand
from simulator.systems.load_balancer.kernel.compiled_kernel import KERNEL

EXAMPLE = replace(KERNEL, variants={(): NumbaCost(compile_s=100, saved_s=1)})


@pytest.fixture(autouse=True)
def _fresh_process(monkeypatch):
    monkeypatch.delenv(choice.VARIABLE, raising=False)
    monkeypatch.setattr(compiled, "POSSIBLE", True)
    monkeypatch.setattr(choice, "_saving_s", defaultdict(float))
    monkeypatch.setattr(choice, "_is_prepared", lambda *_kernel: False)


def choose(work):
    return choice.choose_backend(EXAMPLE, (), (), work)


def test_a_server_never_waits_for_numba():
    with compiled.expect_runs(1000):
        assert choose(10**9) == "wasm"


def test_a_prepared_kernel_is_loaded_once_the_work_adds_up(monkeypatch):
    monkeypatch.setattr(choice, "_is_prepared", lambda *_kernel: True)
    assert [choose(0.4 * choice.NUMBA_LOAD_S) for _ in range(4)] == ["wasm", "wasm", "numba", "numba"]


@pytest.mark.parametrize("terminal", [True, False])
def test_a_command_compiles_only_for_the_work_ahead_and_reports_it_once(terminal, monkeypatch, capsys):
    monkeypatch.setattr(sys.stderr, "isatty", lambda: terminal)
    monkeypatch.delitem(sys.modules, "ipykernel", raising=False)
    with compile_on_demand():
        assert [choose(work) for work in (99, 99, 101)] == ["wasm", "wasm", "numba"]
        with compile_on_demand(), compiled.expect_runs(101):
            assert choose(1) == "numba"
    assert capsys.readouterr().err == f"\r{NOTICE}\n" * terminal


def test_an_experiment_declares_all_its_runs(monkeypatch):
    workloads = []
    monkeypatch.setattr(choice, "choose_backend", lambda *_run: workloads.append(compiled.current_workload()) or "wasm")
    distviz.experiment("calm", {"strategy.name": ["random", "round_robin"]}, seeds=3, warm_up_s=0, jobs=1)
    assert workloads[-1].runs == 6 and workloads[-1].on_compile


def test_without_numba_large_work_uses_webassembly(monkeypatch):
    monkeypatch.setattr(compiled, "POSSIBLE", False)
    with compile_on_demand():
        assert choose(10**9) == "wasm"


def test_the_environment_overrides_the_choice(monkeypatch):
    monkeypatch.setenv(choice.VARIABLE, "Numba")
    assert choose(0) == "numba"
    monkeypatch.setenv(choice.VARIABLE, "gpu")
    with pytest.raises(compiled.BackendError, match="DISTVIZ_BACKEND must be auto, wasm, numba or python, not gpu"):
        choose(0)


@pytest.mark.parametrize(("is_cached", "specialized"), [(False, [False, False, True, True]), (True, [True] * 4)])
def test_webassembly_is_specialized_once_the_work_adds_up_or_if_it_was_before(monkeypatch, is_cached, specialized):
    kernel, flags = replace(KERNEL), (("several", 1),)
    monkeypatch.setattr(wasm_kernel, "is_cached", lambda *_kernel: is_cached)
    monkeypatch.setattr(choice, "_load", lambda _backend, _kernel, rules, _strategies: rules)
    assert [choice.load_kernel(kernel, (), (), 0.4 * choice.SPECIALIZED_WORK, flags) == flags for _ in range(4)] == specialized
