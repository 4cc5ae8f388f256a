"""Remote reads of a split by a map attempt."""

from __future__ import annotations

from typing import TYPE_CHECKING

from simulator.engine.clock import ns_from_s
from simulator.systems.map_reduce.messages import ReadSplit
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.task_attempt import READ, Errand

if TYPE_CHECKING:
    from simulator.systems.map_reduce.worker import Worker


def request(worker: Worker, errand: Errand) -> None:
    """Request the split from the nearest replica; each further attempt starts with the next one.

    If no replica responds, other workers are tried: the file system is assumed to have re-replicated the split.
    """
    holders = [f"worker-{holder}" for holder in plan(worker.cluster).holders[errand.number]]
    order = sorted(holders, key=lambda id: worker.cluster.nodes[id].rack != worker.rack)
    order += [id for id in worker.roster["worker"] if id not in holders]
    errand.phase, errand.from_ns, errand.until_ns = READ, worker.cluster.now_ns, 0
    worker.ask(errand, order[errand.turn % len(order)], ReadSplit(errand.id, errand.number))
    worker.show(errand)
    worker.check_at(_deadline_ns(worker, errand))


def look_after(worker: Worker, errand: Errand) -> None:
    """Try the next replica if the read has timed out; otherwise keep waiting."""
    if worker.cluster.now_ns < _deadline_ns(worker, errand):
        worker.check_at(_deadline_ns(worker, errand))
    else:
        errand.turn += 1
        request(worker, errand)


def _deadline_ns(worker: Worker, errand: Errand) -> int:
    return max(errand.from_ns, errand.until_ns) + ns_from_s(worker.options.failures.answer_s)
