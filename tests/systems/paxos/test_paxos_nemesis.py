"""Paxos with everything breaking: many seeds keep every promise."""

import pytest

from simulator.engine.system import registered
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.paxos.trying import hunt

RESTLESS = {"proposers": 3, "clients": 3, "client_gap_ms": 20, "retry_ms": 60, "backoff_ms": 40, "ask_ms": 200}
NETWORK = {"delay": {"law": "exponential", "minimum_ms": 1, "mean_ms": 10}, "loss": 0.05, "duplicate": 0.02}
EVERYTHING = ["crash", "crash_at", "pause", "isolate", "partition", "cut", "slow", "slow_disk", "skew", "drift", "delay_link", "lose", "duplicate_link"]
NEMESIS = {"rate_per_s": 10, "mean_duration_ms": 200, "faults": EVERYTHING, "spare": "nobody"}
CRASHES = {"rate_per_s": 40, "mean_duration_ms": 20, "faults": ["crash"], "spare": "nobody"}


@pytest.mark.parametrize("tried", [*proof_seeds(200), *fixed_soak_seeds(1000)])
def test_every_promise_is_kept_and_everything_comes_about(tried):
    broken, reached = hunt("paxos", tried, 3, network=NETWORK, disk={"fsync_ms": 2}, nemesis=NEMESIS, **RESTLESS)
    assert broken == {}
    assert reached["a_value_is_chosen"] == len(tried) and reached["all_have_learned"] > 0.98 * len(tried), "a long back-off may outlast the run"
    assert set(reached) == {one.key for one in registered()["paxos"].actors.properties if not one.always}


@pytest.mark.parametrize("tried", [*proof_seeds(20), *fixed_soak_seeds(100)])
@pytest.mark.parametrize("shape", [
    {"together": True, "acceptors": 5}, {"acceptors": 4}, {"acceptors": 5, "promise_quorum": 4, "accept_quorum": 2},
    {"acceptors": 1}, {"learners": 0, "acceptors": 7, "proposers": 5, "clients": 5},
])
def test_every_shape_keeps_every_promise(shape, tried):
    broken, reached = hunt("paxos", tried, 3, network=NETWORK, disk={"fsync_ms": 20}, nemesis=NEMESIS, **RESTLESS | shape)
    assert broken == {} and reached["all_have_learned"] == len(tried)
