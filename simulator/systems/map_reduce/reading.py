"""Remote reads of a split by a map attempt."""

from __future__ import annotations

from simulator.engine.clock import ns_from_s
from simulator.systems.map_reduce import phases
from simulator.systems.map_reduce.messages import ReadSplit
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.task_attempt import READ, TaskAttempt
from simulator.systems.map_reduce.worker_state import WorkerState


def request(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Request the split from the nearest replica; each further attempt starts with the next one.

    If no replica responds, other workers are tried: the file system is assumed to have re-replicated the split.
    """
    holders = [f"worker-{holder}" for holder in plan(worker.cluster).holders[attempt.number]]
    order = sorted(holders, key=lambda id: worker.peer(id).rack != worker.rack)
    order += [id for id in worker.roster["worker"] if id not in holders]
    attempt.phase, attempt.from_ns, attempt.until_ns = READ, worker.cluster.now_ns, 0
    phases.send_request(worker, attempt, order[attempt.turn % len(order)], ReadSplit(attempt.id, attempt.number))
    phases.update_view(worker, attempt)
    worker.check_at(_deadline_ns(worker, attempt))


def check_timeouts(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Try the next replica if the read has timed out; otherwise keep waiting."""
    if worker.cluster.now_ns < _deadline_ns(worker, attempt):
        worker.check_at(_deadline_ns(worker, attempt))
    else:
        attempt.turn += 1
        request(worker, attempt)


def _deadline_ns(worker: WorkerState, attempt: TaskAttempt) -> int:
    return max(attempt.from_ns, attempt.until_ns) + ns_from_s(worker.options.failures.answer_s)
