"""Request classes defined by the endpoints of a recording."""

import random
from typing import Any

import numpy as np
import pytest

from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.importers.logs import Recording
from simulator.parts.load.laws import InputMissing
from simulator.systems.load_balancer.kernel import lean
from simulator.systems.load_balancer.replicate import replicate
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.load_balancer.twins import balancer, compare, drawn_actions, drawn_options, requests

pytestmark = pytest.mark.slow

KEY = "0" * 16
ENDPOINTS = ("GET /orders/{id}", "GET /", "POST /orders", "other")
SHARES = (0.5, 0.3, 0.15, 0.05)
REPLAY = {"arrivals": {"law": "recorded", "recording": KEY}, "service": {"law": "recorded"}}
BY_ENDPOINT = [{"endpoint": "POST /orders", "priority": 5}, {"endpoint": "GET /orders/{id}"}, {"name": "other"}]


def recording(rows: int = 1000, **changes: Any) -> Recording:
    """One second of requests for ENDPOINTS. A request's demand identifies its endpoint's position: 1 ms, 2 ms, ..."""
    draw = np.random.default_rng(1)
    endpoint = draw.choice(len(ENDPOINTS), rows, p=SHARES)
    known = {"demand_ns": (1 + endpoint) * MS, "endpoint": endpoint, "endpoints": ENDPOINTS} | changes
    return Recording("a log", np.arange(rows) * (S // rows), **known)


def played(options: dict[str, Any], made: Recording, seed: int = 1) -> Any:
    run = balancer(REPLAY | options, 3 * S, seed, {KEY: made})
    run.advance(3 * S)
    return run


def test_a_class_has_exactly_the_requests_for_its_endpoint() -> None:
    made = recording()
    run = played({"servers": [{"count": 8}], "classes": BY_ENDPOINT}, made)
    places = {0: {2}, 1: {0}, 2: {1, 3}}
    assert made.endpoint is not None
    rows = requests(run)
    assert len(rows) == made.rows and all(made.endpoint[row["k"]] in places[row["kind"]] for row in rows)
    told = run.summary()["classes"]
    counts = np.bincount(made.endpoint)
    assert [(row["name"], row["sent"]) for row in told] == [
        ("POST /orders", counts[2]),
        ("GET /orders/{id}", counts[0]),
        ("other", counts[1] + counts[3]),
    ]
    assert [row["latency_ms"]["p50"] >= work for row, work in zip(told, (3, 1, 2), strict=True)] == [True] * 3


def test_class_demand_scales_recorded_service_time() -> None:
    run = played(
        {
            "servers": [{"count": 500}],
            "strategy": {"name": "least_connections"},
            "classes": [{"endpoint": "POST /orders", "demand": 10}, {"name": "other"}],
        },
        recording(),
    )
    assert run.summary()["classes"][0]["latency_ms"]["max"] == pytest.approx(30)


def test_unmatched_requests_are_split_among_catch_all_classes() -> None:
    run = played(
        {
            "servers": [{"count": 8}],
            "classes": [{"name": "few", "share": 1}, {"endpoint": "GET /", "share": 9}, {"name": "many", "share": 3}],
        },
        recording(8000),
    )
    few, root, many = (row["sent"] for row in run.summary()["classes"])
    assert root == np.count_nonzero(recording(8000).endpoint == 1) and few / (few + many) == pytest.approx(0.25, abs=0.03)


def test_endpoint_can_have_dedicated_servers() -> None:
    run = played(
        {
            "servers": [{"count": 3}, {"count": 2}],
            "strategy": {"name": "round_robin"},
            "classes": [{"endpoint": "POST /orders", "group": 2}, {"name": "other", "group": 1}],
        },
        recording(),
    )
    assert {(row["kind"], row["server"]) for row in requests(run)} == {(0, 3), (0, 4), (1, 0), (1, 1), (1, 2)}


@pytest.mark.soak_except("power_of_two-seeds 0-0", "join_idle_queue-seeds 0-0")
@pytest.mark.parametrize("tried", [*proof_seeds(1, first=0), *fixed_soak_seeds(4, first=0)])
@pytest.mark.parametrize("strategy", ["power_of_two", "round_robin", "least_connections", "join_idle_queue"])
def test_kernel_and_oracle_agree_on_endpoints(strategy: str, tried: range) -> None:
    draw, made = random.Random(f"endpoints {strategy}"), recording()
    for seed in tried:
        options = (
            drawn_options(draw, {"name": strategy})
            | REPLAY
            | {
                "scaling": {},
                "classes": [
                    {"endpoint": "POST /orders", "priority": draw.randint(0, 9), "demand": draw.choice([1, 2.5])},
                    {"endpoint": "GET /", "group": draw.choice([None, 1])},
                    {"share": 2},
                    {"name": "other", "priority": 3},
                ],
            }
        )
        assert compare(options, seed, drawn_actions(draw, S, 10), S, {KEY: made}) > 10


def test_label_only_classes_use_lean_kernel_and_do_not_affect_experiments(monkeypatch: pytest.MonkeyPatch) -> None:
    made, plain = recording(), {"servers": [{"count": 3}], "classes": [{"endpoint": "GET /"}, {"name": "other"}]}
    run = played(plain, made)
    assert lean.select_rules(run.state)[0] and compare(REPLAY | plain, 1, [], S, {KEY: made}) > 900
    order = Order(S, 0, 32, inputs={KEY: made})
    alike, told = (replicate(run.config.model_copy(update={"classes": classes}), 1, order) for classes in ([], run.config.classes))
    assert alike.scalars == told.scalars and alike.latencies.tolist() == told.latencies.tolist()
    monkeypatch.setattr("simulator.systems.load_balancer.replicate.only_told_apart", lambda _config: False)
    assert replicate(run.config, 1, order).scalars == alike.scalars


def test_recorded_load_includes_class_demand_factors() -> None:
    """Total demand is 1.75 s per second: two servers suffice, unless one endpoint's demand is multiplied by ten."""

    def stable(demand: float) -> bool:
        classes = [{"endpoint": "GET /", "demand": demand}, {"name": "other"}]
        return bool(played({"servers": [{"count": 3}], "classes": classes}, recording()).summary()["stable"])

    assert stable(1) and not stable(10)


@pytest.mark.parametrize(
    ("classes", "changes", "field", "said"),
    [
        ([{"endpoint": "GET /"}, {}], {"endpoint": None, "endpoints": ()}, "config.classes", "this recording have no endpoints"),
        ([{"endpoint": "GET /"}, {"endpoint": "GET /nothing"}, {}], {}, "config.classes.1.endpoint", "no requests for GET /nothing"),
        ([{"endpoint": "GET /"}], {}, "config.classes", "Add a catch-all class"),
    ],
)
def test_recording_incompatible_with_classes_is_rejected(classes: list, changes: dict, field: str, said: str) -> None:
    with pytest.raises(InputMissing, match=said) as wrong:
        played({"classes": classes}, recording(**changes))
    assert wrong.value.field == field


@pytest.mark.parametrize(
    ("options", "said"),
    [
        ({"classes": [{"endpoint": "GET /"}, {}]}, "only if the arrivals come from a recording"),
        (REPLAY | {"classes": [{"endpoint": "GET /"}, {"endpoint": "GET /"}, {}]}, "Two classes have the same endpoint"),
        (REPLAY | {"classes": [{"endpoint": "GET /", "share": 1}, {"share": 0}]}, "share above 0"),
    ],
)
def test_invalid_classes_are_rejected(options: dict, said: str) -> None:
    with pytest.raises(ValueError, match=said):
        balancer(options)


def test_unset_endpoint_is_not_serialized() -> None:
    written = balancer({"classes": [{"name": "page"}]}).config.model_dump(mode="json")["classes"]
    assert written == [{"name": "page", "share": 1.0, "demand": 1.0, "priority": 0, "group": None}]
