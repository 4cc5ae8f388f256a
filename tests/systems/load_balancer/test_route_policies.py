"""Routes of one pool: each request gets its route's timeouts and retries, and all of them share the servers and the balancer's state."""

import random
from math import exp

import numpy as np
import pytest
from pydantic import ValidationError

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.parts.load.laws import InputMissing, recorded_requests
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.kernel import initial_state
from simulator.systems.load_balancer.kernel.route_state import new_routes
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.load_balancer.drawn import drawn_proxy, drawn_routes
from tests.systems.load_balancer.faulty_runs import finish
from tests.systems.load_balancer.twins import Recording, compare, drawn_actions, drawn_options

KEY = "0" * 16
IDLE = {
    "arrivals": {"law": "poisson", "rate_per_s": 300},
    "service": {"law": "exponential", "mean_ms": 10},
    "servers": [{"count": 3, "slots": 100}],
    "strategy": {"name": "round_robin"},
    "detection_ms": None,
    "classes": [{}, {"route": 1}, {"route": 2}],
}


def measure_failures(options, *actions, duration_s=4):
    classes = finish(IDLE | options, actions, duration_ns=duration_s * S).summary["classes"]
    return [kind["failed"] / (kind["ok"] + kind["failed"]) for kind in classes]


def compare_drawn(seed):
    draw = random.Random(f"routes {seed}")
    options = drawn_options(draw, {"name": draw.choice(["round_robin", "least_connections", "random"])})
    options = drawn_routes(draw, drawn_proxy(draw, options) if seed % 2 else options)
    return compare(options, seed, drawn_actions(draw, 2 * S, 16), 2 * S)


@pytest.mark.slow
@pytest.mark.parametrize("tried", [*proof_seeds(6), *fixed_soak_seeds(16)])
def test_kernel_and_oracle_agree_on_routes(tried):
    assert sum(compare_drawn(seed) for seed in tried) > 40


@pytest.mark.slow
@pytest.mark.parametrize("field", ["timeout", "try_timeout", "tries", "target"])
def test_the_oracle_catches_routes_that_take_a_value_of_the_main_route(field, monkeypatch):
    def plant_bug(config):
        routes = new_routes(config)
        routes[field] = routes[field][0]
        return routes

    monkeypatch.setattr(initial_state, "new_routes", plant_bug)
    with pytest.raises(AssertionError):
        for seed in range(16):
            compare_drawn(seed)


@pytest.mark.slow
def test_a_timeout_cuts_off_the_tail_of_its_own_route():
    """Without queueing, a request outlasts t with probability exp(-t / mean)."""
    shares = measure_failures({"timeout_ms": 5, "routes": [{"timeout_ms": 15}, {}]}, duration_s=20)
    assert shares == pytest.approx([exp(-0.5), exp(-1.5), 0], abs=0.03) and shares[2] == 0


@pytest.mark.slow
def test_a_route_retries_by_its_own_rule_and_the_idempotency_of_the_class():
    retries = {"retries": 1, "target": "untried", "statuses": [500], "idempotent_only": True}
    classes = [{}, {"route": 1}, {"route": 1, "non_idempotent_share": 1}]
    errors = Action(0, "errors", "server-0", {"share": 1, "status": 500})
    options = {"routes": [{"retries": retries}], "classes": classes, "strategy": {"name": "random"}}
    assert measure_failures(options, errors, duration_s=20) == pytest.approx([1 / 3, 0, 1 / 3], abs=0.03)


@pytest.mark.slow
def test_a_connect_timeout_is_that_of_the_route():
    retries = {"retries": 1, "target": "untried", "backoff_ms": 0}
    routes = [{"retries": retries | {"connect_timeout_ms": timeout_ms}} for timeout_ms in (300, 700)]
    options = {"retries": retries | {"connect_timeout_ms": 100}, "routes": routes, "service": {"law": "deterministic", "mean_ms": 1}}
    run = finish(IDLE | options, [Action(0, "unreachable", "server-0", {})], duration_ns=2 * S)
    assert [kind["latency_ms"]["max"] for kind in run.summary["classes"]] == pytest.approx([101, 301, 701], rel=0.01)


@pytest.mark.slow
def test_a_streamed_response_is_limited_by_its_idle_time_and_by_the_total_timeout():
    retries = {"try_timeout_ms": 20}
    options = {
        "service": {"law": "deterministic", "mean_ms": 50},
        "routes": [{"retries": retries}, {"retries": retries, "timeout_ms": 40}],
        "classes": [{"route": 1}, {"route": 1, "streamed_above_ms": 20}, {"route": 2, "streamed_above_ms": 20}],
    }
    assert measure_failures(options, duration_s=1) == [1, 0, 1]


@pytest.mark.slow
def test_a_route_that_no_class_takes_changes_nothing():
    routes = [{"timeout_ms": 1, "retries": {"retries": 2, "target": "same"}}]
    plain, with_route = (finish(IDLE | {"classes": [{}, {}]} | more, duration_ns=S).summary for more in ({}, {"routes": routes}))
    assert (plain["events"], plain["classes"]) == (with_route["events"], with_route["classes"])


def classify(classes, kinds):
    recording = Recording(np.arange(4) * MS)
    recording.kind = None if kinds is None else np.array(kinds, np.uint16)
    config = Config.model_validate({"arrivals": {"law": "recorded", "recording": KEY}, "classes": classes})
    return recorded_requests(config, {KEY: recording})[2].tolist()


def test_a_recorded_request_gets_the_class_of_its_kind():
    assert classify([{"kind": 2}, {"kind": 0}, {"kind": 9}, {}], [0, 2, 1, 0]) == [1, 0, -1, 1]


@pytest.mark.parametrize("kinds", [None, [0, 0, 1, 0]])
def test_a_recorded_request_without_a_class_is_refused(kinds):
    with pytest.raises(InputMissing):
        classify([{"kind": 0}], kinds)


@pytest.mark.parametrize("options", [{"classes": [{"route": 1}]}, {"classes": [{"kind": 0}]}])
def test_a_class_needs_its_route_and_its_recording(options):
    with pytest.raises(ValidationError):
        Config.model_validate(options)
