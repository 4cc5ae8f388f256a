"""Multi-Paxos with everything breaking: many seeds keep every promise."""

import pytest

from simulator.engine.system import registered
from tests.proof import fixed_soak_seeds, proof_seeds, seeds
from tests.systems.paxos.test_paxos_nemesis import EVERYTHING
from tests.systems.paxos.trying import hunt

QUICK = {"clients": 3, "think_ms": 20, "client_timeout_ms": 100, "election_minimum_ms": 40, "election_maximum_ms": 100,
         "heartbeat_ms": 20, "log_kept": 4}
NEAR = {"delay": {"law": "exponential", "minimum_ms": 1, "mean_ms": 5}, "loss": 0.05, "duplicate": 0.02}
NEMESIS = {"rate_per_s": 15, "mean_duration_ms": 100, "faults": EVERYTHING, "spare": "nobody"}


@pytest.mark.parametrize("tried", [*proof_seeds(100, first=41), *fixed_soak_seeds(1000, first=41)])  # one seed in fifty fills a gap
def test_every_promise_is_kept_and_everything_comes_about(tried):
    config = QUICK | {"clients": 2, "think_ms": 40, "heartbeat_ms": 30}
    broken, reached = hunt("multi_paxos", tried, 1, network=NEAR, disk={"fsync_ms": 1}, nemesis=NEMESIS, **config)
    assert broken == {}
    assert reached["a_command_is_executed"] > 0.98 * len(tried)
    assert set(reached) == {one.key for one in registered()["multi_paxos"].actors.properties if not one.always}


@pytest.mark.quick_rows("shape2-5 seeds", "shape3-5 seeds")
@pytest.mark.parametrize("tried", [*seeds(5, 0), *fixed_soak_seeds(25)])
@pytest.mark.parametrize("shape", [{"servers": 5}, {"servers": 4, "keys": 1}, {"servers": 1}, {"log_kept": 1, "disk": {"fsync_ms": 20}}])
def test_every_shape_keeps_every_promise_and_goes_on_when_all_is_mended(shape, tried):
    config = {"network": NEAR, "nemesis": NEMESIS, **QUICK} | shape
    broken, reached = hunt("multi_paxos", tried, 2, **config)
    assert broken == {} and reached["a_command_is_executed"] == len(tried)
