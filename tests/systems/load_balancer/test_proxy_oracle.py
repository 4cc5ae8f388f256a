"""The kernel agrees with its reference implementation, request by request, on everything that models NGINX and HAProxy."""

import random

import numpy as np
import pytest

from simulator.engine.clock import MS, S
from tests.proof import proof_seeds, soak_seeds
from tests.systems.load_balancer.drawn import drawn_proxy
from tests.systems.load_balancer.twins import STRATEGIES, Recording, compare, drawn_actions, drawn_options


@pytest.mark.soak_except(
    "smooth_weighted_round_robin-seeds 1-1",
    "traefik_round_robin-seeds 1-1",
    "caddy_random_choose-seeds 1-1",
    "haproxy_leastconn-seeds 1-1",
)
@pytest.mark.parametrize("tried", [*proof_seeds(1), *soak_seeds(2)])
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: "-".join(map(str, strategy.values())))
def test_kernel_and_oracle_agree_on_proxy_options(strategy, tried):
    finished = 0
    for seed in range(tried.start, tried.stop + 10):  # in some random setups, few requests finish
        if seed not in tried and finished > 40:
            break
        draw = random.Random(f"proxy {strategy} {seed}")
        finished += compare(drawn_proxy(draw, drawn_options(draw, strategy)), seed, drawn_actions(draw, 2 * S, 16), 2 * S)
    assert finished > 40


@pytest.mark.quick_rows("nginx_hash-hashed", "haproxy_hash-hashed")
@pytest.mark.parametrize("column", ["asked", "hashed"])
@pytest.mark.parametrize("strategy", ["nginx_hash", "haproxy_hash", "ring_hash"])
def test_kernel_and_oracle_agree_on_recorded_sources(strategy, column):
    draw = np.random.default_rng(1)
    arrival = np.sort(draw.integers(0, S, 600))
    recording = Recording(arrival - arrival[0], draw.integers(1, 10 * MS, 600))
    setattr(recording, column, draw.integers(0, 40, 600) * 100_000_007 + (1 << 32))
    options = {
        "arrivals": {"law": "recorded", "recording": "0" * 16},
        "service": {"law": "recorded"},
        "recorded_sources": True,
        "strategy": {"name": strategy},
    }
    assert compare(options, 1, [], 60 * S, {"0" * 16: recording}) == 600
