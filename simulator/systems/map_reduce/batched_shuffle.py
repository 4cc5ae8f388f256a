"""The shuffle of large jobs, computed in batches instead of one fetch at a time.

A reducer learns of many completed map tasks at once and copies their partitions in the total time that the fetches would take. Nothing
depends on their order. Partitions on a worker affected by any fault are still fetched with messages.

This module replaces those messages, so it reads the state of both the reducer and the other workers.
"""

from dataclasses import dataclass
from math import ceil
from typing import Any

from simulator.engine.agenda import BIRTH
from simulator.engine.clock import S
from simulator.systems.map_reduce import shuffle
from simulator.systems.map_reduce.messages import MapOutput, MapOutputs
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.state import Job
from simulator.systems.map_reduce.task_attempt import COPY, Errand, Worker

PIECES = 20_000
"""Jobs with up to this many partitions announce and fetch each one individually."""


def batch(config: Any) -> int:
    """The number of completed map tasks announced to a reducer at a time."""
    return max(1, ceil(config.splits * config.reducers / PIECES))


def is_large(config: Any) -> bool:
    """Whether the job has too many partitions to announce individually."""
    return batch(config) > 1


def is_worth_telling(job: Job, first: int) -> bool:
    """Whether enough map tasks have completed for a reducer that has seen the `first` ones."""
    news = len(job.told) - first
    return news >= batch(job.plan.config) or (news > 0 and bool(job.mapped_ns))


@dataclass(slots=True)
class Bundle:
    """Map outputs announced together: a bit mask of their tasks, the workers that store them, and their total size."""

    outputs: tuple[MapOutput, ...]
    mask: int
    workers: dict[str, None]
    mb: float


def bundle(worker: Worker, first: int, until: int) -> Bundle:
    """A batch of the worker's current job, computed once for all reducers."""
    cluster = worker.cluster
    known, key = cluster.ghost.setdefault("bundles", {}), (worker.epoch, first, until)
    if key not in known:
        # a map task may have been re-executed
        latest = {output.map: output for output in cluster.nodes[worker.master].job.told[first:until]}
        outputs = tuple(latest.values())
        mask = 0
        for output in outputs:
            mask |= 1 << output.map
        known[key] = Bundle(outputs, mask, dict.fromkeys(output.worker for output in outputs), sum(output.mb for output in outputs))
    return known[key]


def told(worker: Worker, errand: Errand, m: MapOutputs) -> None:
    """Schedule the batched copy from all healthy workers, and fetch the rest individually."""
    if not shuffle.is_news(errand, m):
        return
    first, until = m.first, m.until
    found, cluster, config = bundle(worker, first, until), worker.cluster, worker.options
    _fetch_apart(worker, errand, found)
    mb = found.mb * plan(cluster).shares[errand.number]
    each_ns = S / config.disk_mb_s + S / min(config.network_mb_s, config.rack_mb_s)
    worker.set_timer("together", round(mb * each_ns / config.shuffle.parallel_copies), (errand.id, first, until))
    shuffle.ask_for_maps(worker, errand)
    shuffle.fetch(worker, errand)


def _fetch_apart(worker: Worker, errand: Errand, found: Bundle) -> dict[str, None]:
    """Queue individual fetches from the workers affected by a fault, and return those workers."""
    cluster = worker.cluster
    ill = {id: None for id in unwell(cluster) if id in found.workers}
    if cluster.cut or cluster.altered:
        ill |= {id: None for id in found.workers if not is_calm(cluster, worker, id)}
    for output in found.outputs if ill else ():
        if output.worker in ill:
            shuffle.learn(worker, errand, output)
    return ill


def arrived(worker: Worker, errand: Errand, first: int, until: int) -> None:
    """Store the batch, except the partitions on workers that have been affected by a fault since it started."""
    if errand.phase != COPY:
        return
    found, nodes = bundle(worker, first, until), worker.cluster.nodes
    ill, mask, state = _fetch_apart(worker, errand, found), found.mask, errand.copying
    has_records = plan(worker.cluster).has_records
    for output in found.outputs if ill or has_records else ():
        held = nodes[output.worker]._held.get(output.map)
        if output.worker in ill or held is None:
            mask &= ~(1 << output.map)
            if output.worker not in ill:
                shuffle.learn(worker, errand, output)
        elif held.pieces is not None and held.pieces[errand.number] and not shuffle.has(errand, output.map):
            state.pieces[output.map] = held.pieces[errand.number]
    shuffle.weigh(worker, errand, found.mb * plan(worker.cluster).shares[errand.number])
    shuffle.take(errand, mask)
    shuffle.fetch(worker, errand)
    shuffle.go_on(worker, errand)


def is_calm(cluster: Any, worker: Worker, other: str) -> bool:
    """Whether a request from `worker` to `other` and its response are certain to arrive."""
    node = cluster.nodes[other]
    if node is worker:
        return True
    return node.state == "up" and not node.handling_ns and BIRTH not in node.timers and not (
        cluster.link(worker, other).special or cluster.link(node, worker.id).special)


def unwell(cluster: Any) -> dict[str, None]:
    """The workers that are not up, or are slow. Cached, because only an action changes the set."""
    if "unwell" not in cluster.ghost:
        usual_ns = cluster.setup.fsync_ns
        cluster.ghost["unwell"] = {worker.id: None for worker in cluster.of("worker")
                                   if worker.state != "up" or worker.handling_ns or worker.disk.fsync_ns != usual_ns}
    return cluster.ghost["unwell"]
