"""A link's overall timeout ends a call, whatever attempts remain."""

import pytest

from tests.systems.architecture.diagrams import answered, built, clients, constant, go, link, service


@pytest.mark.parametrize(
    ("work_ms", "errors", "options", "attempts", "latency_ms"),
    [
        (500, 0, {"timeout_ms": 100, "total_timeout_ms": 250}, 3, 250),
        (500, 0, {"total_timeout_ms": 250}, 1, 250),
        (10, 1, {"total_timeout_ms": 250}, 5, 50),
        (10, 1, {"total_timeout_ms": 250, "backoff_ms": 1000, "grpc_jitter": True}, 1, 250),
    ],
    ids=["in the third attempt", "in the first", "not reached", "in a backoff"],
)
def test_a_call_ends_at_the_overall_timeout(work_ms, errors, options, attempts, latency_ms):
    """The caller does without the response, so its latency is the time until the call failed."""
    front = {"kind": "service", "name": "front", "endpoints": [{"steps": [{"do": "call", "part": "back", "needed": False}]}]}
    parts = [clients(20), front, service("back", constant(work_ms), errors=errors, cores=200)]
    run = go(built({"parts": parts, "links": [link("front", "back", **{"tries": 5, "backoff_ms": 0} | options)]}), 60)
    assert answered(run, "back") / answered(run, "front") == pytest.approx(attempts, rel=0.02)
    assert run.summary()["latency_ms"]["mean"] == pytest.approx(latency_ms, rel=0.01)
