"""Whatever breaks, the output is that of a single machine."""

import pytest

from simulator.engine.nemesis import PALETTE
from simulator.systems.map_reduce import batched_shuffle
from simulator.systems.map_reduce.plan import plan
from tests.systems.map_reduce.running import document, output, played, rough


def whole(cluster) -> dict:
    """What the output must be."""
    return {key: value for part in plan(cluster).result for key, value in part}


@pytest.mark.proof
def test_a_job_that_everything_happens_to_ends_with_the_right_output():
    """Clients that crash run it again, so that more than one job may have ended."""
    found = [played(rough(faults=tuple(PALETTE)), 40, seed=seed) for seed in range(1, 21)]
    done = [cluster for cluster in found if cluster.of("client")[0].outcome == "done"]
    assert len(done) >= 19
    assert all(output(cluster) == whole(cluster) for cluster in done)


@pytest.mark.proof
@pytest.mark.parametrize("seeds", [range(first, first + 50) for first in range(1, 1001, 50)], ids=lambda seeds: f"{seeds[0]}")
@pytest.mark.parametrize("job", ["word_count", "inverted_index", "sort", "mean"])
def test_a_thousand_seeds_of_everything_break_no_promise(job, seeds):
    for seed in seeds:
        played(rough(faults=tuple(PALETTE)) | {"job": job}, 40, seed=seed)


def test_pieces_copied_together_give_the_same_output(monkeypatch):
    """As in a job with very many of them, whatever breaks meanwhile."""
    monkeypatch.setattr(batched_shuffle, "MAX_PARTITIONS", 10)
    assert batched_shuffle.is_large(document().options)
    for seed in range(1, 21):
        cluster = played(rough(faults=tuple(PALETTE)), 40, seed=seed)
        if cluster.of("client")[0].outcome == "done":
            assert output(cluster) == whole(cluster)
    peaceful = played(rough(rate_per_s=0), 40)
    assert output(peaceful) == whole(peaceful) and peaceful.sent_kinds()["Fetch"] == 0
