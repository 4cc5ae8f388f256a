"""Serving data from a worker's disk: splits to remote map tasks, and partitions to reducers.

A transfer takes its disk time plus its network time, and is rescheduled if the disk's speed changes.
"""

from __future__ import annotations

from simulator.engine.clock import ns_from_s
from simulator.systems.map_reduce import data_flow
from simulator.systems.map_reduce.messages import Fetch, Pieces, PiecesComing, SplitComes
from simulator.systems.map_reduce.shuffle import partition_mb
from simulator.systems.map_reduce.worker_state import Transfer, TransferKey, WorkerState


def begin(worker: WorkerState, name: str, about: TransferKey, other: str, mb: float) -> None:
    """Start a transfer to `other`; the timer `name` fires with `about` when it ends. A repeated request does not restart it."""
    transfer = worker.transfers.get((name, about))
    if transfer is None:
        wire_ns = worker.wire_ns(mb, other)
        cost_ns = round(mb * worker.mb_ns()) + wire_ns
        transfer = worker.transfers[name, about] = Transfer(mb, wire_ns, worker.cluster.now_ns + cost_ns, cost_ns)
        worker.set_timer(name, cost_ns, about)
    _announce(worker, about, transfer)


def _announce(worker: WorkerState, about: TransferKey, transfer: Transfer) -> None:
    """Announce when the transfer will end: always for a split, and for partitions if the reducer might otherwise time out."""
    if isinstance(about[1], str):
        worker.send(about[1], SplitComes(about[0], transfer.until_ns))
        return
    data_flow.record_transfer(worker, about[1], transfer.until_ns - transfer.cost_ns, transfer.until_ns)
    if 2 * transfer.cost_ns >= ns_from_s(worker.options.failures.answer_s):
        worker.send(about[0], PiecesComing(about[1].attempt, transfer.until_ns))


def reschedule(worker: WorkerState) -> None:
    """Reschedule the remainder of each transfer after a change in disk speed."""
    now = worker.cluster.now_ns
    for (name, about), transfer in worker.transfers.items():
        cost_ns = round(transfer.mb * worker.mb_ns()) + transfer.wire_ns
        if cost_ns == transfer.cost_ns or transfer.until_ns <= now:
            continue
        left_ns = round((transfer.until_ns - now) / transfer.cost_ns * cost_ns)
        transfer.until_ns, transfer.cost_ns = now + left_ns, cost_ns
        worker.set_timer(name, left_ns, about)
        _announce(worker, about, transfer)


def fetch_response(worker: WorkerState, m: Fetch) -> Pieces:
    """The response to a fetch: the requested partitions that this worker stores, and the map tasks whose output is missing."""
    found, missing, mb = [], [], 0.0
    for number in m.maps:
        stored = worker.stored_output(number)
        if stored is None:
            missing.append(number)
        else:
            found.append((number, stored.output.attempt, stored.partitions[m.part] if stored.partitions is not None else ()))
            mb += partition_mb(worker.cluster, stored, m.part)
    return tuple.__new__(Pieces, (m.attempt, tuple(found), mb, tuple(missing)))
