"""In plain Python an architecture has the same trace, also with random faults and every strategy."""

import pytest

from tests.systems.architecture.diagrams import (
    PROBED_ACTIONS,
    ROUGH,
    at_rate,
    built,
    chain,
    clients,
    fortress,
    go,
    pooled,
    probed,
    service,
    shop,
)
from tests.systems.load_balancer.twins import STRATEGIES

pytestmark = pytest.mark.proof


def both_ways(monkeypatch, config, seconds, *actions):
    """The summaries, each with its digest, of the interpreted and of the compiled kernel."""
    for backend in ("python", "wasm"):
        monkeypatch.setenv("DISTVIZ_BACKEND", backend)
        run = go(built(config | {"nemesis": ROUGH}, 2, seconds), seconds, *actions)
        assert run.backend == backend
        yield run.summary()


@pytest.mark.soak_except("fortress")
@pytest.mark.parametrize("drawing", [shop, fortress, pooled])
def test_faults_have_the_same_effect(monkeypatch, drawing):
    plain, compiled = both_ways(monkeypatch, drawing(), 10)
    assert plain == compiled


def test_probes_errors_and_slow_start_have_the_same_effect(monkeypatch):
    plain, compiled = both_ways(monkeypatch, probed(), 15, *PROBED_ACTIONS)
    assert plain == compiled


@pytest.mark.soak_except("maglev", "prequal0")
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: strategy["name"])
def test_strategies_match_when_interpreted(monkeypatch, strategy):
    parts = [clients(50, people=20), {"kind": "balancer", "target": "app", "strategy": strategy}, service("app", at_rate(20), instances=4)]
    plain, compiled = both_ways(monkeypatch, {"parts": parts, "links": chain(["clients", "balancer", "app"])}, 4)
    assert plain == compiled
