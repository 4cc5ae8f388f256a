"""The strategies held to TRUTH.md, "Queues and balancing": who stands a slow server."""

import pytest

from simulator.parts.balancing.strategies import strategies
from tests.systems.truth import config, replications

pytestmark = pytest.mark.slow


@pytest.mark.proof_rows("source_hash-True", "weighted_least_connections-True", "least_request-True", "prequal-True", "bounded_ring_hash-True", "rendezvous-True")
@pytest.mark.parametrize(("strategy", "stable"), [
    ("random", False), ("round_robin", False), ("source_hash", True), ("smooth_weighted_round_robin", True), ("power_of_two", True),
    ("peak_ewma", True), ("least_connections", True), ("weighted_least_connections", True), ("least_request", True),
    ("least_work_left", True), ("prequal", True), ("bounded_ring_hash", True), ("rendezvous", True),
])
def test_a_server_that_is_known_to_be_five_times_slower(strategy, stable):
    """One of ten, load 60 % of the total capacity: who knows its weight, or looks at load, can serve that."""
    assert strategy in strategies()
    options = config(0.6 * 9.2, [{"count": 9}, {"count": 1, "speed": 0.2}], strategy)
    for summary in replications(options, 2_000, 200, seeds=(1, 2)):
        assert summary["stable"] is stable, summary["stability"]


@pytest.mark.proof_rows("least_response_time-True", "join_idle_queue-True", "client_side_weighted_round_robin-True")
@pytest.mark.parametrize(("strategy", "stable"), [
    ("smooth_weighted_round_robin", False), ("rendezvous", False), ("power_of_two", True), ("least_connections", True),
    ("peak_ewma", True), ("least_response_time", True), ("prequal", True), ("join_idle_queue", True), ("client_side_weighted_round_robin", True),
])
def test_a_server_that_turns_five_times_slower(strategy, stable):
    """Weights do not notice; load, latency and reports do."""
    slow = [{"at_ns": 0, "kind": "slow", "target": "server-9", "params": {"factor": 5.0}}]
    for summary in replications(config(0.6 * 9.2, [{"count": 10}], strategy), 2_000, 200, seeds=(1, 2), actions=slow):
        assert summary["stable"] is stable, summary["stability"]
