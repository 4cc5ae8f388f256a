"""Under faults, the output equals that of a sequential run."""

import pytest

from simulator.engine.nemesis import PALETTE
from simulator.systems.map_reduce import batched_shuffle
from simulator.systems.map_reduce.plan import plan
from tests.proof import proof_seeds, soak_seeds
from tests.systems.map_reduce.running import document, output, played, rough


def whole(cluster) -> dict:
    """The expected output."""
    return {key: value for part in plan(cluster).result for key, value in part}


@pytest.mark.proof
def test_job_output_is_correct_under_all_faults():
    """A client that crashes resubmits the job, so more than one job may have finished."""
    found = [played(rough(faults=tuple(PALETTE)), 40, seed=seed) for seed in range(1, 21)]
    done = [cluster for cluster in found if cluster.of("client")[0].outcome == "done"]
    assert len(done) >= 19
    assert all(output(cluster) == whole(cluster) for cluster in done)


@pytest.mark.parametrize("seeds", [*proof_seeds(8), *soak_seeds(1000, pieces=4)])
@pytest.mark.parametrize("job", ["word_count", "inverted_index", "sort", "mean"])
def test_invariants_hold_under_all_faults(job, seeds):
    for seed in seeds:
        played(rough(faults=tuple(PALETTE)) | {"job": job}, 40, seed=seed)


@pytest.mark.proof
def test_batched_shuffle_gives_the_same_output(monkeypatch):
    """Forces the batched shuffle that jobs with very many partitions use, under all faults."""
    monkeypatch.setattr(batched_shuffle, "MAX_PARTITIONS", 10)
    assert batched_shuffle.is_large(document().options)
    for seed in range(1, 21):
        cluster = played(rough(faults=tuple(PALETTE)), 40, seed=seed)
        if cluster.of("client")[0].outcome == "done":
            assert output(cluster) == whole(cluster)
    peaceful = played(rough(rate_per_s=0), 40)
    assert output(peaceful) == whole(peaceful) and peaceful.sent_kinds()["Fetch"] == 0
