"""The batched shuffle of large jobs sends fetch requests only to workers that are affected by a fault."""

import pytest

from simulator.systems.map_reduce import batched_shuffle, shuffle
from tests.systems.map_reduce.running import equal_tasks, played


@pytest.mark.parametrize("slow", [[], ["worker-1"]], ids=["healthy", "slow"])
def test_only_outputs_on_impaired_workers_are_fetched_individually(monkeypatch, slow):
    sources, queue_fetch = set(), shuffle.queue_fetch

    def recording(worker, attempt, output):
        sources.add(output.worker)
        queue_fetch(worker, attempt, output)

    monkeypatch.setattr(batched_shuffle, "MAX_PARTITIONS", 1)
    monkeypatch.setattr(shuffle, "queue_fetch", recording)
    cluster = played(equal_tasks(6, 3, 1), 15, [(0.5, "slow", worker) for worker in slow])
    assert sorted(sources) == slow
    assert cluster.of("file_system")[0].store.output
