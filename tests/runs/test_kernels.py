"""Commands and the Python API interpret small runs whose kernel is not compiled, and compile for large ones."""

import json
import sys

import pytest

from simulator.engine.runtime import compiled
from simulator.scenarios import play
from simulator.scenarios.document import bare, parse
from simulator.scenarios.experiments.replication import record
from simulator.scenarios.library import builtin_scenario
from simulator.standalone.kernels import NOTICE, compile_on_demand
from simulator.systems.architecture import simulation as architecture
from simulator.systems.load_balancer import deferral
from simulator.systems.load_balancer import simulation as load_balancer
from simulator.systems.load_balancer.kernel import compiled_kernel
from tests.terminal.screens import piped

pytestmark = pytest.mark.skipif(not compiled.POSSIBLE, reason="needs Numba")


@pytest.fixture(params=["calm", "architecture-account-limit"])
def document(request):
    return parse(bare(builtin_scenario(request.param).document()) | {"duration_s": 2, "warm_up_s": 0, "actions": []})


@pytest.fixture
def cold(monkeypatch, document):
    """Pretend that no kernel is cached, and that the budget covers two and a half runs. "Compiling" loads the cached kernel."""
    limit = 2.5 * document.facts.estimate(document.options, document.duration_ns, {})
    monkeypatch.setattr(compiled, "elsewhere", [False])
    for module in (compiled_kernel, architecture):
        monkeypatch.setattr(module, "has_event_loop", lambda _state: False)
    monkeypatch.setattr(deferral, "MAX_LEAN_REQUESTS", limit)
    monkeypatch.setattr(load_balancer, "WORTH_A_LOOK", 0)
    monkeypatch.setattr(architecture, "MAX_INTERPRETED_EVENTS", limit)


@pytest.mark.proof
@pytest.mark.parametrize("terminal", [True, False])
def test_runs_are_interpreted_until_the_budget_is_spent(cold, document, terminal, monkeypatch, capsys):
    monkeypatch.setattr(sys.stderr, "isatty", lambda: terminal)
    monkeypatch.delitem(sys.modules, "ipykernel", raising=False)
    with compile_on_demand():
        runs = [play.prepare(document) for _ in range(4)]
    summaries = [play.finish(run) for run in runs]  # outside the block: a run keeps its kernel
    assert [run.measuring.interpreted for run in runs] == [True, True, False, False]
    assert summaries[0] == summaries[3]
    assert capsys.readouterr().err == f"\r{NOTICE}\n" * terminal


def test_replications_are_interpreted_with_the_same_result(cold, document):
    expected = record(document, 1, 0, {})
    with compile_on_demand():
        assert repr(record(document, 1, 0, {})) == repr(expected)


@pytest.mark.proof_rows("words1-architecture-account-limit")
@pytest.mark.parametrize("document", ["architecture-account-limit"], indirect=True)
@pytest.mark.parametrize("words", [("hunt", "--seeds", "1"), ("experiment", "--seeds", "3", "--vary", "parts.0.arrivals.rate_per_s=50,90")])
def test_commands_report_that_they_compile(cold, document, words, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    (file := tmp_path / "scenario.json").write_text(json.dumps(document.document()))
    piped(words[0], file, *words[1:], "--jobs", "1")
    assert capsys.readouterr().err == f"\r{NOTICE}\n"


def test_a_cached_kernel_is_used(document):
    assert not play.prepare(document).measuring.interpreted
    with compile_on_demand():
        assert not play.prepare(document).measuring.interpreted
