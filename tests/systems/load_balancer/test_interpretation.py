"""In plain Python the kernel produces an identical Trace."""

import random
from dataclasses import replace

import pytest

from simulator.engine.clock import S
from simulator.parts.balancing.strategies import named
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from simulator.systems.load_balancer import simulation
from tests.proof import proof_seeds, soak_seeds
from tests.systems.load_balancer.twins import STRATEGIES, balancer, compare, drawn_actions, drawn_options, requests


@pytest.fixture(autouse=True)
def uncompiled(monkeypatch):
    monkeypatch.setenv("DISTVIZ_BACKEND", "python")


def after_a_second(options):
    """A run of `options`, one second in."""
    run = balancer(options)
    run.advance(S)
    return run


@pytest.mark.proof
def test_summary_only_run_is_same_interpreted_and_compiled(monkeypatch):
    told = []
    for backend in ("python", "wasm"):
        monkeypatch.setenv("DISTVIZ_BACKEND", backend)
        playing = play.prepare(builtin()["bounded-queues"], keep=False)
        playing.rush()
        told.append(playing.summary())
        assert playing.measuring.backend == backend
    assert told[0] == told[1]


def test_interpreted_strategy_can_use_numpy_methods(monkeypatch):
    def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
        return servers[in_flight[servers[:count]].argmin()]

    lowest = {"strategy": {"name": "least_connections", "tie": "lowest"}}
    told = requests(after_a_second(lowest))
    monkeypatch.setattr(simulation, "named", lambda name: replace(named(name), pick=pick))
    assert requests(after_a_second(lowest)) == told != []


@pytest.mark.soak_except("least_request-seeds 1-1", "nginx_hash-ip-seeds 1-1")
@pytest.mark.parametrize("tried", [*proof_seeds(1), *soak_seeds(20)])
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: "-".join(map(str, strategy.values())))
def test_interpreted_kernel_matches_oracle_under_faults(strategy, tried):
    over = 0
    for seed in range(tried[0], tried[-1] + 10):
        if seed in tried or over <= 5 * len(tried):  # in some random setups no request has finished by then
            draw = random.Random(f"interpreted {strategy} {seed}")
            over += compare(drawn_options(draw, strategy), seed, drawn_actions(draw, S // 4, 8), S // 4)
    assert over > 5 * len(tried)


@pytest.mark.parametrize("is_compiled", [False, True])
def test_a_long_backlog_does_not_overflow_the_areas(monkeypatch, is_compiled):
    """Requests in the system times the clock exceed 64 bits here."""
    if is_compiled:
        monkeypatch.undo()
    days, rate_per_s = 80, 0.001
    options = {
        "arrivals": {"law": "poisson", "rate_per_s": rate_per_s},
        "service": {"law": "deterministic", "mean_ms": 86_400_000},
        "servers": [{"count": 1}],
    }
    playing = play.prepare(
        parse({"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": days * 86_400, "config": options}), keep=False
    )
    playing.rush()
    assert playing.summary()["little"]["l"] == pytest.approx((rate_per_s * 86_400 - 1) * days / 2, rel=0.05)
