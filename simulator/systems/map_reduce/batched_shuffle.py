"""The shuffle of large jobs, computed in batches instead of one fetch at a time.

A reducer learns of many completed map tasks at once and copies their partitions in the total time that the fetches would take. Nothing
depends on their order. Partitions on a worker affected by any fault are still fetched with messages.

This module replaces those messages, so it reads the state of both the reducer and the other workers.
"""

from __future__ import annotations

from dataclasses import dataclass
from math import ceil
from typing import cast

from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.engine.heartbeat_elision import is_plain, is_responsive, round_trip
from simulator.parts.sums import plain_sum
from simulator.systems.map_reduce import shuffle
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.master_state import MasterState
from simulator.systems.map_reduce.messages import MapOutput, MapOutputs
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.state import Job
from simulator.systems.map_reduce.task_attempt import COPY, TaskAttempt
from simulator.systems.map_reduce.worker_state import WorkerState

MAX_PARTITIONS = 20_000
"""Jobs with up to this many partitions announce and fetch each one individually."""


def batch_size(config: Config) -> int:
    """The number of completed map tasks announced to a reducer at a time."""
    return ceil(config.splits * config.reducers / MAX_PARTITIONS) or 1


def is_large(config: Config) -> bool:
    """Whether the job has too many partitions to announce individually."""
    return batch_size(config) > 1


def has_enough_outputs(job: Job, first: int) -> bool:
    """Whether enough map tasks have completed for a reducer that has seen the `first` ones."""
    unseen = len(job.map_outputs) - first
    return unseen >= batch_size(job.plan.config) or (unseen > 0 and bool(job.mapped_ns))


@dataclass(slots=True)
class Batch:
    """Map outputs announced together: a bit mask of their tasks, the workers that store them, and their total size."""

    outputs: tuple[MapOutput, ...]
    mask: int
    workers: dict[str, None]
    mb: float


def batch_of(worker: WorkerState, first: int, until: int) -> Batch:
    """A batch of the worker's current job, computed once for all reducers."""
    cluster = worker.cluster
    cache: dict[tuple[int, int, int], Batch] = cluster.ghost.setdefault("batches", {})
    key = worker.epoch, first, until
    if key not in cache:
        master = cast("MasterState", cluster.nodes[worker.master])
        # A map task may have been re-executed.
        latest = {output.map: output for output in master.job.map_outputs[first:until]}
        outputs = tuple(latest.values())
        mask = 0
        for output in outputs:
            mask |= 1 << output.map
        cache[key] = Batch(outputs, mask, dict.fromkeys(output.worker for output in outputs), plain_sum(output.mb for output in outputs))
    return cache[key]


def on_map_outputs(worker: WorkerState, attempt: TaskAttempt, m: MapOutputs) -> None:
    """Schedule the batched copy from all healthy workers, and fetch the rest individually."""
    if not shuffle.advance(attempt, m):
        return
    first, until = m.first, m.until
    batch, cluster, config = batch_of(worker, first, until), worker.cluster, worker.options
    _fetch_individually(worker, attempt, batch)
    mb = batch.mb * plan(cluster).shares[attempt.number]
    each_ns = S / config.disk_mb_s + S / min(config.network_mb_s, config.rack_mb_s)
    worker.set_timer("together", round(mb * each_ns / config.shuffle.parallel_copies), (attempt.id, first, until))
    shuffle.poll_map_outputs(worker, attempt)
    shuffle.fetch(worker, attempt)


def _fetch_individually(worker: WorkerState, attempt: TaskAttempt, batch: Batch) -> dict[str, None]:
    """Queue individual fetches from the workers affected by a fault, and return those workers."""
    cluster = worker.cluster
    impaired = {id: None for id in impaired_workers(cluster) if id in batch.workers}
    if cluster.cut or cluster.altered:
        impaired |= {id: None for id in batch.workers if not is_reachable(worker, id)}
    for output in batch.outputs if impaired else ():
        if output.worker in impaired:
            shuffle.queue_fetch(worker, attempt, output)
    return impaired


def finish_batch(worker: WorkerState, attempt: TaskAttempt, first: int, until: int) -> None:
    """Store the batch, except the partitions on workers that have been affected by a fault since it started."""
    if attempt.phase != COPY:
        return
    batch = batch_of(worker, first, until)
    impaired, mask, state = _fetch_individually(worker, attempt, batch), batch.mask, attempt.shuffle
    has_records = plan(worker.cluster).has_records
    for output in batch.outputs if impaired or has_records else ():
        stored = worker.peer(output.worker).stored_output(output.map)
        if output.worker in impaired or stored is None:
            mask &= ~(1 << output.map)
            if output.worker not in impaired:
                shuffle.queue_fetch(worker, attempt, output)
        elif stored.partitions is not None and stored.partitions[attempt.number] and not shuffle.has_fetched(attempt, output.map):
            state.partitions[output.map] = stored.partitions[attempt.number]
    shuffle.count_shuffled(worker, attempt, batch.mb * plan(worker.cluster).shares[attempt.number])
    shuffle.mark_fetched(attempt, mask)
    shuffle.fetch(worker, attempt)
    shuffle.reduce_if_complete(worker, attempt)


def is_reachable(worker: WorkerState, other: str) -> bool:
    """Whether a request from `worker` to `other` and its response are certain to arrive."""
    node = worker.cluster.nodes[other]
    return node is worker or (is_responsive(node) and all(map(is_plain, round_trip(worker, other))))


def impaired_workers(cluster: Cluster) -> dict[str, None]:
    """The workers that are not up, or are slow. Cached, because only an action changes the set."""
    if "impaired" not in cluster.ghost:
        normal_ns = cluster.setup.fsync_ns
        cluster.ghost["impaired"] = {
            worker.id: None
            for worker in cluster.of("worker")
            if worker.engine_state != "up" or worker.handling_ns or worker.disk.fsync_ns != normal_ns
        }
    return cluster.ghost["impaired"]
