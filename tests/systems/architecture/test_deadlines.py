"""Work still running at its client's deadline is cancelled in every kind of component, unless the scenario disables cancellation."""

import pytest

from tests.systems.architecture.diagrams import at_rate, built, chain, clients, constant, go, service

pytestmark = pytest.mark.slow

LONG = constant(500)
BACKENDS = {
    "service": service("back", LONG),
    "store": {"kind": "store", "name": "back", "cores": 1, "read": LONG},
    "function": {"kind": "function", "name": "back", "limit": 1, "start": constant(0.001), "steps": [{"do": "work", "time": LONG}]},
    "branch": {
        "kind": "service",
        "name": "back",
        "endpoints": [{"steps": [{"do": "together", "branches": [[{"do": "work", "time": LONG}]]}]}],
    },
}


def behind_a_front(back, client=None, **more):
    """One request a second with a deadline of 200 ms, of which the front takes 150."""
    users = {"kind": "clients", "arrivals": {"law": "deterministic", "rate_per_s": 1}, "patience_ms": 200, **(client or {})}
    return built({"parts": [users, service("front", constant(150), "back"), back], "links": chain(["clients", "front", "back"]), **more})


@pytest.mark.parametrize("kind", BACKENDS)
@pytest.mark.parametrize(("finishes", "busy_s", "answered"), [(False, 0.05, 0), (True, 0.5, 10)])
def test_the_backend_works_until_the_deadline(kind, finishes, busy_s, answered):
    back = go(behind_a_front(BACKENDS[kind], finishes_late_work=finishes), 10.9).summary()["parts"][-1]
    assert back["utilisation"] == pytest.approx(10 * busy_s / 10.9, rel=1e-4)
    assert (back["answered"], back["failed"]) == (answered, 10 - answered)


def test_pause_releases_its_thread_at_the_deadline():
    run = behind_a_front({"kind": "service", "name": "back", "threads": 1, "endpoints": [{"steps": [{"do": "pause", "time": LONG}]}]})
    assert [int(go(run, until).state.nodes["free_threads"][-1]) for until in (1.199, 1.2)] == [0, 1]


def test_no_call_is_sent_after_the_deadline():
    steps = [{"do": "call", "part": "slow", "needed": False}, {"do": "call", "part": "next"}]
    users = {"kind": "clients", "arrivals": {"law": "deterministic", "rate_per_s": 1}, "patience_ms": 20}
    parts = [users, {"kind": "service", "endpoints": [{"steps": steps}]}, service("slow", LONG), service("next")]
    assert [(part["answered"], part["failed"]) for part in go(built({"parts": parts}), 10.9).summary()["parts"][2:]] == [(0, 10), (0, 0)]


def test_work_ending_exactly_at_the_deadline_succeeds():
    assert go(behind_a_front(service("back", constant(50))), 1.9).summary()["parts"][-1]["answered"] == 1


@pytest.mark.parametrize(
    ("actions", "busy_ms", "answered"),
    [
        ([(1.16, "slower", "back-0", {"factor": 100})], 50, 0),
        ([(1.16, "pause", "back-0"), (1.3, "resume", "back-0")], 10, 0),
        ([(1.16, "pause", "back-0"), (1.17, "resume", "back-0")], 20, 1),
        ([(1.16, "pause", "back-0"), (1.17, "crash", "back-0")], 10, 0),
    ],
    ids=["slowed", "paused past it", "paused briefly", "crashed"],
)
def test_a_fault_moves_the_end_of_the_work_but_not_the_deadline(actions, busy_ms, answered):
    """Cores of a paused instance are not busy."""
    back = go(behind_a_front(service("back", constant(20))), 1.9, *actions).summary()["parts"][-1]
    assert (back["utilisation"] * 1900, back["answered"]) == (pytest.approx(busy_ms), answered)


@pytest.mark.parametrize("kind", BACKENDS)
def test_without_propagation_the_backend_finishes_abandoned_requests(kind):
    summary = go(behind_a_front(BACKENDS[kind], {"propagates_deadline": False}), 10.9).summary()
    assert summary["parts"][-1]["utilisation"] == pytest.approx(10 * 0.5 / 10.9, rel=1e-4)
    assert (summary["operations"]["fail"], summary["parts"][-1]["answered"], summary["breaches"]) == (10, 10, [])


@pytest.mark.parametrize(("propagates", "goodput"), [(True, 50), (False, 0)])
def test_overload_leaves_goodput_only_if_the_deadline_is_propagated(propagates, goodput):
    """Exponential work is memoryless, so a busy core completes 50 requests a second however many it cancels."""
    parts = [clients(60, patience_ms=1000, propagates_deadline=propagates), service("app", at_rate(50))]
    summary = go(built({"parts": parts, "links": chain(["clients", "app"])}, keep=False, warm_up_s=20), 60).summary()
    assert summary["throughput_per_s"] == pytest.approx(goodput, rel=0.06)


@pytest.mark.parametrize(("finishes", "busy_ms"), [(False, 50), (True, 500)])
def test_work_in_time_slices_is_cancelled_or_finished_like_any_other(finishes, busy_ms):
    back = go(behind_a_front(service("back", LONG, time_slice_ms=7), finishes_late_work=finishes), 1.9).summary()["parts"][-1]
    assert (back["utilisation"] * 1900, back["answered"]) == (pytest.approx(busy_ms), finishes)


@pytest.mark.parametrize(
    ("actions", "latency_ms"),
    [([], 170), ([(1.155, "slower", "back-0", {"factor": 2})], 185), ([(1.155, "pause", "back-0"), (1.165, "resume", "back-0")], 180)],
    ids=["no fault", "slowed", "paused"],
)
def test_a_fault_moves_all_remaining_time_slices(actions, latency_ms):
    summary = go(behind_a_front(service("back", constant(20), time_slice_ms=3)), 1.9, *actions).summary()
    assert summary["latency_ms"]["max"] == pytest.approx(latency_ms)
