"""Until the kernel is compiled, an architecture runs in plain Python, with the same trace."""

import pytest

from simulator.engine.runtime.compiled import NotCompiled
from simulator.scenarios import play
from simulator.scenarios.experiments.replication import record
from simulator.systems.architecture.kernel import compilation
from tests.builtin import builtin
from tests.scenarios import digests
from tests.systems.architecture.diagrams import ROUGH, at_rate, built, chain, clients, fortress, go, pooled, service, shop
from tests.systems.load_balancer.twins import STRATEGIES

pytestmark = pytest.mark.xdist_group("architecture")
DRAWINGS = [key for key, document in builtin().items() if document.system == "architecture"]


@pytest.fixture(autouse=True)
def machine_code(monkeypatch):
    """Pretend that another process is compiling. The list's single element controls whether the compiled kernel is available."""
    there = [False]
    monkeypatch.setattr(compilation, "are_available", lambda _units: there[0])
    return there


def both_ways(machine_code, config, seconds):
    """The summaries, each with its digest, of the interpreted and of the compiled kernel."""
    for machine_code[0] in (False, True):
        run = go(built(config | {"nemesis": ROUGH}, 2, seconds), seconds)
        assert run.interpreted != machine_code[0]
        yield run.summary()


@pytest.mark.proof
@pytest.mark.parametrize("key", DRAWINGS)
def test_interpreted_kernel_gives_the_same_trace(key):
    assert play.simulate(builtin()[key], 1)["digest"] == digests.frozen()["digests"][key]["1"]


@pytest.mark.proof
@pytest.mark.parametrize("drawing", [shop, fortress, pooled])
def test_faults_have_the_same_effect(machine_code, drawing):
    plain, compiled = both_ways(machine_code, drawing(), 10)
    assert plain == compiled


@pytest.mark.proof
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: strategy["name"])
def test_strategies_match_when_interpreted(machine_code, strategy):
    parts = [clients(50, people=20), {"kind": "balancer", "target": "app", "strategy": strategy}, service("app", at_rate(20), instances=4)]
    plain, compiled = both_ways(machine_code, {"parts": parts, "links": chain(["clients", "balancer", "app"])}, 4)
    assert plain == compiled


@pytest.mark.proof
def test_run_switches_to_compiled_kernel_between_windows(machine_code):
    playing, found = play.prepare(builtin()["architecture-account-limit"]), []
    for segment in playing.segments():
        found.append(playing.measuring.interpreted)
        machine_code[0] = segment.number >= 9
    assert found[8:12] == [True, True, False, False]
    assert playing.digest() == digests.frozen()["digests"]["architecture-account-limit"]["1"]


def test_run_too_large_to_interpret_raises():
    with pytest.raises(NotCompiled):
        built({"parts": [clients(100_000), service("app")]})


def test_experiment_requires_compiled_kernel():
    with pytest.raises(NotCompiled):
        record(builtin()["architecture-hotel-search"], 1, 0, {})
