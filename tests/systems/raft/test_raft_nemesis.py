"""Many seeds with a nemesis: nothing is ever broken, and everything that can come about does."""

import pytest

from simulator.engine.clock import S
from simulator.engine.system import registered
from tests.proof import fixed_soak_seeds, proof_seeds, soak_seeds
from tests.systems.raft.bench import built
from tests.systems.raft.hunting import RIGHT, TWINS

SPAN_NS = 3 * S
TWIN_SPAN_NS = 10 * S


def run(config: dict, seed: int, span_ns: int):
    """What a run told."""
    protocol = built(config, seed, span_ns)
    protocol.advance(span_ns)
    return protocol.cluster.telling


@pytest.mark.soak_except("0-seeds 1-50", "1-seeds 1-50", "2-seeds 1-50")
@pytest.mark.parametrize("tried", [*proof_seeds(50), *soak_seeds(250)])
@pytest.mark.parametrize("place", range(len(RIGHT)))
def test_nothing_is_broken_and_everything_comes_about(place, tried):
    reached = set()
    for seed in tried:
        telling = run(RIGHT[place], seed, SPAN_NS)
        assert not telling.breaches, (seed, telling.breaches)
        reached |= set(telling.reached)
    everything = {one.key for one in registered()["raft"].actors.properties if not one.always}
    if "change_every_s" not in RIGHT[place]:
        everything -= {"membership_changed", "snapshot_installed"}
    assert everything - reached == set()


@pytest.mark.quick_rows("counts_itself_twice")
@pytest.mark.parametrize("twin", ["votes_for_shorter_logs", "takes_entries_without_checking", "counts_itself_twice"])
def test_a_bad_twin_goes_on_after_its_breach(twin):
    for seed in range(1, 4):
        run(TWINS[twin] | {"faulty": twin}, seed, TWIN_SPAN_NS)


@pytest.mark.parametrize("tried", [*proof_seeds(1), *fixed_soak_seeds(10)])
@pytest.mark.parametrize("config", RIGHT)
def test_once_the_nemesis_is_over_the_cluster_answers_again(config, tried):
    """It is over after half of the time: in the last second every client is answered."""
    calm = {"nemesis": config["nemesis"] | {"until_share": 0.5}, "network": {}, "change_every_s": None}
    for seed in tried:
        protocol = built(config | calm, seed, 6 * S)
        protocol.advance(6 * S)
        late = [one for one in protocol.cluster.telling.operations if one.completed_ns and one.completed_ns > 5 * S]
        assert {one.client for one in late if one.outcome == "ok"} == set(protocol.cluster.roster["client"]), seed
