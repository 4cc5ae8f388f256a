"""A Config without optional features runs the lean kernel, and large work one for its flags. Both equal the full kernel."""

import random
from typing import Any

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.parts.backends import choice
from simulator.systems.load_balancer.kernel import lean
from simulator.systems.load_balancer.simulation import LoadBalancer
from tests.systems.load_balancer.twins import ARRIVALS, DELAYS, SERVICES, balancer, compare, do, drawn_actions, drawn_options

pytestmark = pytest.mark.slow

STRATEGIES = ("random", "round_robin", "power_of_two", "least_connections", "peak_ewma")


def drawn(draw: random.Random, strategy: str) -> dict[str, Any]:
    """A random Config that uses only features of the lean kernel."""
    servers = [
        {
            "count": draw.randint(1, 8),
            "slots": draw.randint(1, 3),
            "speed": draw.choice([0.5, 1, 2]),
            "queue_limit": draw.choice([None, 0, 5]),
        }
        for _ in range(draw.randint(1, 3))
    ]
    return {
        "arrivals": draw.choice(ARRIVALS[:4]),
        "service": draw.choice(SERVICES),
        "strategy": {"name": strategy},
        "servers": servers,
        "client_delay": draw.choice(DELAYS),
        "server_delay": draw.choice(DELAYS),
        "timeout_ms": draw.choice([None, 30]),
        "detection_ms": draw.choice([0, 50]),
        "balancers": {"count": draw.choice([1, 1, 3])},
    }


def story(options: dict[str, Any], actions: list[Action]) -> tuple[Any, ...]:
    """All observable results of a run, and which Actions were refused."""
    run: LoadBalancer = balancer(options, S)
    refused = [do(run, action.at_ns, action.kind, action.target, **action.params) for action in actions]
    run.advance(S)
    return refused, run.summary(), run.keyframe(), run.finished


@pytest.mark.proof
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_lean_kernel_matches_oracle_and_full_kernel(strategy: str, monkeypatch: pytest.MonkeyPatch) -> None:
    draw = random.Random(f"lean {strategy}")
    for seed in range(2):
        options, actions = drawn(draw, strategy), drawn_actions(draw, S, 12)
        assert lean.select_rules(balancer(options, S).state)[0]
        assert compare(options, seed, actions, S) > 20
        told = story(options, actions)
        with monkeypatch.context() as patched:
            patched.setattr(lean, "select_rules", lambda _state: ((), ()))
            assert story(options, actions) == told


@pytest.mark.proof_rows("1")
@pytest.mark.soak_except("1", "0")
@pytest.mark.parametrize("seed", range(24))
def test_kernel_for_the_flags_matches_oracle(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(choice.VARIABLE, "wasm")
    monkeypatch.setattr(choice, "SPECIALIZED_WORK", 0)
    draw = random.Random(f"flags {seed}")
    options = drawn_options(draw, {"name": STRATEGIES[seed % len(STRATEGIES)]})
    assert compare(options, seed, drawn_actions(draw, S, 8), S) > 0


def test_balancer_crash_switches_to_full_kernel() -> None:
    options = {"balancers": {"count": 2}}
    crashes = [Action(S // 2, "crash", "balancer-1", {}), Action(S * 3 // 4, "restart", "balancer-1", {})]
    assert compare(options, 1, crashes, S) > 100
