"""The estimate of a diagram multiplies along its call graph, and agrees with the events of real runs."""

import pytest

from simulator.engine.runtime import standstill
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.library import builtin
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import prepare, simulate
from simulator.scenarios.size import expected_work
from simulator.systems.architecture.estimates.costs import EVENTS_PER_CALL
from tests.extremes.diagrams import call, chain, clients, every_kind, fan_out, loop, service, together

pytestmark = pytest.mark.slow

REQUESTS = 10
WORK = {"do": "work", "time": {"law": "deterministic", "mean_ms": 10}}
RETRIES = {"tries": 3, "backoff_ms": 1}


def document(config: dict, duration_s: float = REQUESTS, **more):
    return parse({"format": FORMAT, "system": "architecture", "config": config, "duration_s": duration_s, **more})


def calls_of_a_request(config: dict) -> float:
    """The estimated calls per request, excluding the request itself."""
    return expected_work(document(config), [], {}) / EVENTS_PER_CALL / REQUESTS - 1


def before_database(*parts: dict) -> dict:
    return {"parts": [clients(), *parts, {"kind": "store", "name": "store"}]}


CASES = {
    "parallel": (fan_out(8, 16), sum(16**layer for layer in range(8))),
    "repeated": (chain(4, lambda following: [call(following, times=10)]), 1111),
    "sometimes": (chain(3, lambda following: [together(*[call(following, share=0.25)] * 8)]), 1 + 2 + 4),
    "retries that nothing causes": (chain(4, lambda following: [call(following)], 0, RETRIES), 4),
    "retries in every layer": (chain(4, lambda following: [call(following)], 1, RETRIES), 3 + 9 + 27 + 81),
    "a retry budget": (chain(4, lambda following: [call(following)], 1, RETRIES | {"budget": 10}), 4),
    "a failure ends the repeats": (chain(2, lambda following: [call(following, times=1000)], 0.5), 1 + 2),
    "cache hits": (before_database({"kind": "cache", "name": "cache", "target": "store", "hit_share": 0.9}), 1.1),
    "an unused service": (before_database(service("used"), service("unused", call("store", times=1000))), 1),
    "a queue loop that dies out": (loop(1, 0.5), 2 * 3),
    "sagas run once": (chain(3, lambda following: [{"do": "saga", "steps": [{"part": following}] * 10}]), 1 + 10 + 10),
}


@pytest.mark.parametrize("case", CASES)
def test_calls_per_request(case):
    config, calls = CASES[case]
    assert calls_of_a_request(config) == pytest.approx(calls, rel=0.01)


@pytest.mark.parametrize(
    ("parts", "calls"),
    [
        (
            [
                {"kind": "balancer", "routes": [{"target": "heavy"}, {"target": "store", "weight": 3}]},
                service("heavy", call("store", times=8)),
            ],
            2 + 8 / 4,
        ),
        ([service("app", call("store", cache="cache", times=5)), {"kind": "cache", "hit_share": 0.9}], 1 + 5 * (1 + 2 * 0.1)),
        ([service("app", call("store", endpoint="write", cache="cache")), {"kind": "cache", "hit_share": 0.9}], 3),
        (
            [
                {
                    "kind": "service",
                    "name": "a",
                    "endpoints": [{"steps": [call("b", times=2)]}, {"name": "back", "steps": [call("store")]}],
                },
                service("b", call("a", endpoint="back")),
            ],
            1 + 2 * 3,
        ),
    ],
    ids=["routes", "cache-aside", "invalidation", "callback"],
)
def test_calls_per_request_of_patterns(parts, calls):
    assert calls_of_a_request(before_database(*parts)) == pytest.approx(calls, rel=0.01)


def test_a_saturated_layer_passes_on_only_what_it_serves():
    config = chain(8, lambda following: [WORK, together(*[call(following)] * 16)])
    assert calls_of_a_request(config) * REQUESTS < 8 * 16 * 100 * REQUESTS


def test_deadline_limits_repeated_calls():
    config = chain(3, lambda following: [{**WORK, "do": "pause"}, call(following, times=1000)], link={"timeout_ms": None})
    patient = calls_of_a_request(config)
    config["parts"][0]["patience_ms"] = 100
    assert calls_of_a_request(config) == pytest.approx(patient / 100, rel=0.2)


def test_queue_hops_back_to_the_same_service_are_not_a_loop():
    endpoints = [{"name": f"step{hop}", "steps": [call(f"queue{hop}")] if hop < 3 else []} for hop in range(4)]
    queues = [{"kind": "queue", "name": f"queue{hop}", "target": "app", "endpoint": f"step{hop + 1}"} for hop in range(3)]
    assert calls_of_a_request({"parts": [clients(), {"kind": "service", "name": "app", "endpoints": endpoints}, *queues]}) == 1 + 3 * 3


def test_a_queue_loop_that_grows_runs_at_the_capacity_of_its_queue():
    assert calls_of_a_request(loop(2)) * REQUESTS > REQUESTS / 0.0001


@pytest.mark.parametrize("key", [key for key, doc in builtin().items() if doc.system == "architecture" and not doc.recordings()])
def test_built_in_diagrams_have_about_the_estimated_events(key):
    """Storms that follow a fault are not estimated, so the lower bound is wide."""
    playing = prepare(builtin()[key], keep=False)
    playing.rush()
    assert 0.1 < expected_work(builtin()[key], builtin()[key].deeds(), {}) / playing.events < 2.5


@pytest.mark.proof
@pytest.mark.parametrize("threat", ["replayed", "stolen", "forged"])
def test_threat_with_zero_delay_runs(threat):
    config = every_kind()
    options = {"replayed": {"after_s": 0, "share": 1}, "stolen": {"refresh_ms": 0}, "forged": {"check_ms": 1e-6, "authenticated": True}}
    config["threats"][threat] = config["threats"].get(threat, {}) | options[threat]
    assert simulate(document(config, 0.5))["events"] > 0


@pytest.mark.proof
def test_failing_compensation_without_backoff_raises_stall_error(monkeypatch):
    monkeypatch.setattr(standstill, "MAX_RETRIES", 30_000)
    config = chain(2, lambda following: [{"do": "saga", "steps": [{"part": following, "undo": "get"}]}], 1, {"backoff_ms": 0})
    with pytest.raises(Mistake, match="Simulated time stalled at"):
        list(prepare(document(config)).segments())


@pytest.mark.proof
def test_closed_loop_clients_of_crashed_service_raise_stall_error():
    config = {"parts": [clients(arrivals={"law": "closed", "clients": 2, "think_ms": 0}), service("app", WORK)]}
    with pytest.raises(Mistake, match="Simulated time stalled at"):
        list(prepare(document(config, actions=[{"at_ns": 10**9, "kind": "crash", "target": "app-0"}])).segments())


@pytest.mark.parametrize("work_ms", [100, 5000])
def test_time_slices_count_as_events_up_to_what_the_cores_can_do(work_ms):
    work = {"do": "work", "time": {"law": "deterministic", "mean_ms": work_ms}}
    sliced = document({"parts": [clients(arrivals={"law": "deterministic", "rate_per_s": 1}), service("app", work) | {"time_slice_ms": 2}]})
    assert expected_work(sliced, [], {}) == pytest.approx(simulate(sliced)["events"], rel=0.2)


def test_warm_cache_spares_the_first_miss_of_each_key():
    cache = {"kind": "cache", "name": "cache", "target": "store", "ttl_s": None}
    assert calls_of_a_request(before_database(cache)) > 1
    assert calls_of_a_request(before_database(cache | {"warm_lookups_per_s": 1000})) == pytest.approx(1)
