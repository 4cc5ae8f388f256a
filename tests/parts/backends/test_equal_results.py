"""WebAssembly, Numba and the interpreter give the same digests, summaries and replications."""

import random
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

from simulator.engine.action import ActionRefused
from simulator.engine.clock import S
from simulator.engine.runtime import compiled
from simulator.parts.backends.definition import Backend
from simulator.scenarios import play
from simulator.scenarios.document import bare, parse
from simulator.scenarios.replication import record
from simulator.systems.load_balancer import series
from tests.builtin import builtin
from tests.scenarios import digests
from tests.systems.architecture.diagrams import ROUGH, at_rate, built, chain, clients, go, service
from tests.systems.load_balancer.twins import STRATEGIES, balancer, drawn_actions, drawn_options

pytestmark = pytest.mark.slow

SCENARIOS = [key for key, document in builtin().items() if document.system in ("load_balancer", "architecture")]


def assert_equal_results(monkeypatch, backends, compute):
    """compute(backend) is the same for each of these backends as for WebAssembly."""
    if Backend.NUMBA in backends and not compiled.POSSIBLE:
        pytest.skip("needs Numba")
    results = {}
    for backend in (Backend.WASM, *backends):
        monkeypatch.setenv("DISTVIZ_BACKEND", backend)
        monkeypatch.setattr(series, "_latest", [])  # it keeps the kernel of its first replication
        results[backend] = compute(backend)
    assert results == dict.fromkeys(results, results[Backend.WASM])
    return results[Backend.WASM]


def summarize(document, backend):
    playing = play.prepare(document, 1)
    assert playing.measuring.backend == backend
    return play.finish(playing)


def shorten(key):
    return parse(bare(builtin()[key].document()) | {"duration_s": 2, "warm_up_s": 0.5, "actions": []})


@pytest.mark.proof
@pytest.mark.soak_except("keep-alive-race", "architecture-slow-headers")
@pytest.mark.parametrize("key", SCENARIOS)
def test_a_built_in_scenario_has_one_summary_and_its_recorded_digest(monkeypatch, key):
    summary = assert_equal_results(monkeypatch, (Backend.NUMBA, Backend.PYTHON), lambda backend: summarize(builtin()[key], backend))
    assert summary["digest"] == digests.frozen()["digests"][key]["1"]


@pytest.mark.proof_rows("numba")
@pytest.mark.parametrize("other", ["python", "numba"])
def test_short_runs_and_replications_are_equal(monkeypatch, other):
    documents = [shorten("calm"), shorten("architecture-account-limit")]

    def compute(backend):
        return [(summarize(document, backend), repr(record(document, seed, S // 2, {}))) for document in documents for seed in (1, 2)]

    assert_equal_results(monkeypatch, (other,), compute)


@pytest.mark.proof
@pytest.mark.soak_except("peak_ewma-50", "maglev-251")
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: "-".join(map(str, strategy.values())))
def test_numba_agrees_for_each_strategy_with_random_options_and_faults(monkeypatch, strategy):
    def run_balancer(seed):
        draw = random.Random(f"backends {strategy} {seed}")
        run = balancer(drawn_options(draw, strategy), 3 * S, seed)
        for action in drawn_actions(draw, 3 * S, 8):
            run.advance(action.at_ns)
            with suppress(ActionRefused):
                run.apply(action)
        run.advance(3 * S)
        return run

    def compute(backend):
        proxy = {"kind": "balancer", "target": "app", "strategy": strategy}
        parts = [clients(50, people=20), proxy, service("app", at_rate(20), instances=4)]
        diagram = {"parts": parts, "links": chain(["clients", "balancer", "app"]), "nemesis": ROUGH}
        runs = [*map(run_balancer, range(3)), go(built(diagram, 2, 10), 10)]
        assert {run.backend for run in runs} == {backend}
        return [run.summary() for run in runs]

    assert_equal_results(monkeypatch, (Backend.NUMBA,), compute)


def test_threads_share_a_kernel():
    document = shorten("calm")

    def simulate(seed):
        return play.simulate(document, seed)["digest"]

    with ThreadPoolExecutor(4) as pool:
        assert list(pool.map(simulate, range(4))) == list(map(simulate, range(4)))
