"""Heartbeat elision for workers: heartbeats without news are computed instead of sent, and the history stays the same.

A worker's periodic messages are suspended while none of them would change anything: it sets no timer and sends nothing, and the time of
its last heartbeat follows from its schedule. They resume on any change at the worker or in the master's view of it, and on every action.
Messages that would be in flight are then put in flight. See engine/heartbeat_elision.py.

This module replaces those messages, so it reads the state of both the master and the workers.
"""

from __future__ import annotations

from itertools import repeat
from typing import cast

from simulator.engine.cluster import Cluster
from simulator.engine.heartbeat_elision import is_punctual, is_responsive, put_in_flight
from simulator.systems.map_reduce import heartbeats
from simulator.systems.map_reduce.master_state import MasterState
from simulator.systems.map_reduce.state import Host
from simulator.systems.map_reduce.worker_state import Periodic, WorkerState


def may_suspend(worker: WorkerState, messages: list[Periodic]) -> bool:
    """Whether these messages, which are due now, and their repetitions can be skipped."""
    if worker.options.failures.heartbeats == "single" or not is_punctual(worker):
        return False
    return not heartbeats.since_due_ns(worker, worker.clock()) and all(map(_is_redundant, repeat(worker), messages))


def _is_redundant(worker: WorkerState, item: Periodic) -> bool:
    node = worker.cluster.nodes[item.dst]
    if not heartbeats.has_fixed_delay(worker, item.dst):
        return False
    if node.engine_state in ("down", "removed"):
        return True
    return is_responsive(node) and node.role == "master" and not heartbeats.is_news(cast("MasterState", node), worker.id, item.message)


def last_heartbeat_ns(master: MasterState, host: Host) -> int:
    """The arrival time of the worker's last heartbeat, sent or skipped."""
    worker = cast("WorkerState", master.cluster.nodes[host.id])
    if worker.suspension is None:
        return host.heartbeat_ns
    now_ns, first_ns = master.cluster.now_ns, worker.suspension.since_ns + heartbeats.delay_ns(worker, master.id)
    arrived_ns = now_ns - (now_ns - first_ns) % worker.period_ns
    return arrived_ns if arrived_ns >= first_ns and arrived_ns > host.heartbeat_ns else host.heartbeat_ns


def resume(worker: WorkerState) -> None:
    """Resume the worker's periodic messages, as if they had never stopped."""
    suspension, cluster = worker.suspension, worker.cluster
    if suspension is None:
        return
    for master in cluster.of(MasterState):
        if master.active and master.engine_state == "up" and worker.id in master.job.hosts:
            host = master.job.hosts[worker.id]
            host.heartbeat_ns = last_heartbeat_ns(master, host)
    worker.suspension = None
    for item in suspension.messages:
        delay_ns = heartbeats.delay_ns(worker, item.dst)
        next_ns = suspension.since_ns + delay_ns  # the first skipped message that has not arrived yet
        if next_ns <= cluster.now_ns:
            next_ns = cluster.now_ns + worker.period_ns - (cluster.now_ns - next_ns) % worker.period_ns
        for arrives_ns in range(next_ns, cluster.now_ns + delay_ns + 1, worker.period_ns):
            put_in_flight(cluster.link(worker, item.dst), item.message, arrives_ns)
    heartbeats.schedule(worker)


def resume_host(master: MasterState, worker: str) -> None:
    """Resume a worker's heartbeats because the master's view of it is changing."""
    resume(cast("WorkerState", master.cluster.nodes[worker]))


def resume_workers(cluster: Cluster) -> None:
    """Resume the heartbeats of every worker."""
    for worker in cluster.of(WorkerState):
        resume(worker)


def resume_before_action(cluster: Cluster) -> None:
    """Called before an action: resume all heartbeats, and check disk speeds right after it."""
    cluster.ghost.pop("impaired", None)
    resume_workers(cluster)
    cluster.later(cluster.now_ns, lambda: _check_disks(cluster))


def _check_disks(cluster: Cluster) -> None:
    """Make the workers whose disk speed an action has changed reschedule their work."""
    for worker in cluster.of(WorkerState):
        if worker.disk.fsync_ns != worker.fsync_ns:
            worker.fsync_ns = worker.disk.fsync_ns
            if worker.engine_state in ("up", "paused"):
                worker.check_at(cluster.now_ns)
