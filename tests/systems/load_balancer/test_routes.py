"""Routing with dedicated server groups, zones and weights: traffic shares and round-robin order."""

import json
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from simulator.engine.clock import S
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.simulation import LoadBalancer
from tests.systems.load_balancer.twins import balancer, requests

pytestmark = pytest.mark.slow

CASES = Path(__file__).resolve().parents[2] / "cases"
LIGHT = {"arrivals": {"law": "poisson", "rate_per_s": 200}, "service": {"law": "deterministic", "mean_ms": 0.01}}
"""No request is ever queued, so the rotation alone determines routing."""
SERVICES = {"servers": [{"count": 4}, {"count": 3}], "classes": [{"share": 1, "group": 1}, {"share": 1, "group": 2}, {"share": 1}]}
IN_TURN = (
    {"name": "round_robin"},
    {"name": "smooth_weighted_round_robin"},
    {"name": "weighted_least_connections"},
    {"name": "least_connections", "tie": "rotating"},
    {"name": "sticky_cookie"},
)


def played(options: dict[str, Any], seconds: int = 30) -> LoadBalancer:
    """A completed run."""
    run: LoadBalancer = balancer(LIGHT | options, seconds * S)
    run.advance(seconds * S)
    return run


def is_even(counts: list[int]) -> bool:
    """Whether the counts are consistent with round robin: they differ by at most one."""
    return min(counts) > 50 and max(counts) - min(counts) <= 1


@pytest.mark.parametrize("strategy", IN_TURN, ids=lambda strategy: str(strategy["name"]))
def test_rotation_is_per_group(strategy: dict[str, str]) -> None:
    found = Counter((row["kind"], row["server"]) for row in requests(played(SERVICES | {"strategy": strategy})))
    assert is_even([found[0, server] for server in range(4)])
    assert is_even([found[1, server] for server in range(4, 7)])
    assert is_even([found[2, server] for server in range(7)])


def test_rotation_is_per_zone() -> None:
    options = {
        "servers": [{"count": 4, "zone": 1}, {"count": 3, "zone": 2}],
        "strategy": {"name": "round_robin"},
        "zones": {"count": 2, "routing": "aware"},
        "balancers": {"count": 2},
    }
    found = Counter((row["balancer"], row["server"]) for row in requests(played(options)))
    assert is_even([found[0, server] for server in range(4)])
    assert is_even([found[1, server] for server in range(4)]) and is_even([found[1, server] for server in range(4, 7)])


def test_session_affinity_is_per_group() -> None:
    options = SERVICES | {"strategy": {"name": "sticky_cookie"}, "sources": {"population": 20}}
    met: dict[tuple[int, int], set[int]] = {}
    for row in requests(played(options)):
        met.setdefault((row["kind"], row["source"]), set()).add(row["server"])
    assert len(met) == 60 and all(len(servers) == 1 for servers in met.values())


def test_two_services_behind_one_balancer_are_evenly_balanced() -> None:
    path = CASES / "two-services-in-turn.json"
    run = balancer(json.loads(path.read_text())["config"], 60 * S)
    run.advance(60 * S)
    assert [int(count) // 10 for count in run.state.nodes["sent"][:4]] == [224] * 4


WEIGHED = {"servers": [{"count": 4, "weight": 1}, {"count": 1, "weight": 3}]}


@pytest.mark.proof_rows("least_request-0.42857142857142855")
@pytest.mark.parametrize(
    ("strategy", "share"),
    [
        ("smooth_weighted_round_robin", 3 / 7),
        ("least_request", 3 / 7),
        ("source_hash", 3 / 7),
        ("rendezvous", 3 / 7),
        ("round_robin", 1 / 5),
    ],
)
def test_weight_sets_traffic_share_not_speed(strategy: str, share: float) -> None:
    run = played(WEIGHED | {"strategy": {"name": strategy}})
    sent = run.state.nodes["sent"]
    assert sent[4] / sent.sum() == pytest.approx(share, abs=0.02)
    assert run.state.nodes["speed"].tolist() == [1.0] * 5


def test_weight_defaults_to_capacity() -> None:
    run = played({"servers": [{"count": 1, "speed": 2.0, "slots": 3}, {"count": 1, "speed": 2.0, "slots": 3, "weight": 1.5}]}, 1)
    assert run.state.weight.tolist() == [[6.0, 1.5]]


def test_unset_weight_is_not_serialized() -> None:
    written = Config.model_validate(WEIGHED | {"outliers": {"on": True}}).model_dump(mode="json")
    bare = Config.model_validate({"outliers": {"always_one": True}}).model_dump(mode="json")
    assert [group["weight"] for group in written["servers"]] == [1.0, 3.0] and "always_one" not in written["outliers"]
    assert "weight" not in bare["servers"][0] and bare["outliers"]["always_one"]
    assert Config.model_validate(written).model_dump(mode="json") == written
