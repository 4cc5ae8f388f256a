"""In pools whose indexes have several levels, the kernel agrees with the reference implementation, which scans all servers."""

import random

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.parts.balancing.strategies import named
from tests.proof import soak_seeds
from tests.systems.load_balancer.drawn import drawn_proxy, drawn_resilience
from tests.systems.load_balancer.twins import STRATEGIES, compare

pytestmark = pytest.mark.slow

INDEXED = [strategy for strategy in STRATEGIES if named(strategy["name"]).index]
COSTLY_VARIANTS = ("least_request-5-0.5", "sticky_cookie", "power_of_two-3-True")
"""In the soak. Each of these strategies has another row."""
DURATION_NS = 1500 * MS


def make_row(strategy: dict):
    name = "-".join(map(str, strategy.values()))
    return pytest.param(strategy, id=name, marks=pytest.mark.soak if name in COSTLY_VARIANTS else ())


def draw_pool(draw: random.Random, strategy: dict) -> dict:
    """Weights are sums of powers of two. With others, the order of additions decides how ties are rounded."""
    groups = [{"count": draw.randint(1, 30), "weight": draw.choice([1, 1, 2, 3, 7, 0.5]), "slots": 2} for _ in range(draw.randint(2, 5))]
    servers = sum(group["count"] for group in groups)
    options = {
        "strategy": strategy,
        "servers": groups,
        "arrivals": {"law": "poisson", "rate_per_s": servers * draw.choice([5, 12, 25])},
        "service": {"law": "exponential", "mean_ms": 80},
        "sources": {"population": draw.choice([0, 300])},
        "balancers": {"count": draw.choice([1, 1, 2])},
        "detection_ms": draw.choice([0, 200]),
        **drawn_resilience(draw),
    }
    for name in ("slow_start", "rate_limit", "breakers"):
        options.pop(name, None)
    return drawn_proxy(draw, options) | {"queue": {"on": draw.random() < 0.4}} if draw.random() < 0.6 else options


def draw_faults(draw: random.Random, servers: int) -> list[Action]:
    actions = [Action(draw.randrange(DURATION_NS), "add_server", "", {"speed": 1, "slots": 2}) for _ in range(3)]
    for server in (servers - 1, *draw.sample(range(servers), servers // 4)):
        begin, end = draw.choice([("crash", "restart"), ("pause", "resume"), ("drain", "undrain")])
        at_ns = draw.randrange(S)
        actions += [Action(at_ns, begin, f"server-{server}", {}), Action(at_ns + 400 * MS, end, f"server-{server}", {})]
    return sorted(actions, key=lambda action: action.at_ns)


@pytest.mark.parametrize("tried", [pytest.param(range(1, 2), id="1 seeds"), *soak_seeds(20)])
@pytest.mark.parametrize("strategy", [make_row(strategy) for strategy in INDEXED])
def test_an_index_chooses_what_a_scan_chooses(strategy, tried):
    for seed in tried:
        draw = random.Random(f"large {strategy} {seed}")
        options = draw_pool(draw, strategy)
        assert compare(options, seed, draw_faults(draw, sum(group["count"] for group in options["servers"])), DURATION_NS) > 0
