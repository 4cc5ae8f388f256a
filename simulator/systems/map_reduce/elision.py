"""Heartbeat elision for workers: heartbeats without news are computed instead of sent, and the history stays the same.

A worker's periodic messages are suspended while none of them would change anything: it sets no timer and sends nothing, and the time of
its last heartbeat follows from its schedule. They resume on any change at the worker or in the master's view of it, and on every action.
Messages that would be in flight are then put in flight. See engine/heartbeat_elision.py.

This module replaces those messages, so it reads the state of both the master and the workers.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from simulator.engine.agenda import BIRTH
from simulator.systems.map_reduce import heartbeats
from simulator.systems.map_reduce.heartbeats import Periodic

if TYPE_CHECKING:
    from simulator.engine.cluster import Cluster
    from simulator.systems.map_reduce.master import Master
    from simulator.systems.map_reduce.state import Host
    from simulator.systems.map_reduce.worker import Worker


class Rest(NamedTuple):
    """The messages that a suspended worker would send in every interval, starting at since_ns."""

    since_ns: int
    messages: list[Periodic]


def may_rest(worker: Worker, messages: list[Periodic]) -> bool:
    """Whether these messages, which are due now, and their repetitions can be skipped."""
    if worker.options.failures.heartbeats == "single" or worker.handling_ns or worker.drift_ppm:
        return False
    return not heartbeats.since_due_ns(worker, worker.clock()) and all(_is_needless(worker, item) for item in messages)


def _is_needless(worker: Worker, item: Periodic) -> bool:
    node = worker.cluster.nodes[item.dst]
    if not heartbeats.is_plain(worker, item.dst):
        return False
    if node.state in ("down", "removed"):
        return True
    if node.state == "paused" or node.handling_ns or BIRTH in node.timers:
        return False
    return node.role == "master" and not heartbeats.is_news(node, worker.id, item.message)


def last_heard_ns(master: Master, host: Host) -> int:
    """The arrival time of the worker's last heartbeat, sent or skipped."""
    worker = master.cluster.nodes[host.id]
    if worker.rests is None:
        return host.heard_ns
    arrived_ns: int = _next_arrival_ns(worker, worker.rests, master.id) - heartbeats.period_ns(worker)
    return max(host.heard_ns, arrived_ns) if arrived_ns >= worker.rests.since_ns + heartbeats.delay_ns(worker, master.id) else host.heard_ns


def _next_arrival_ns(worker: Worker, rest: Rest, dst: str) -> int:
    """The arrival time of the first skipped message that has not arrived yet."""
    first_ns, period_ns = rest.since_ns + heartbeats.delay_ns(worker, dst), heartbeats.period_ns(worker)
    arrived: int = max(0, (worker.cluster.now_ns - first_ns) // period_ns + 1)
    return first_ns + arrived * period_ns


def wake(worker: Worker) -> None:
    """Resume the worker's periodic messages, as if they had never stopped."""
    rest, cluster = worker.rests, worker.cluster
    if rest is None:
        return
    for master in cluster.of("master"):
        if master.active and master.state == "up" and worker.id in master.job.hosts:
            host = master.job.hosts[worker.id]
            host.heard_ns = last_heard_ns(master, host)
    worker.rests = None
    for item in rest.messages:
        latest_ns = cluster.now_ns + heartbeats.delay_ns(worker, item.dst)
        for arrives_ns in range(_next_arrival_ns(worker, rest, item.dst), latest_ns + 1, heartbeats.period_ns(worker)):
            heartbeats.put_in_flight(worker, item, arrives_ns)
    heartbeats.schedule(worker)


def wake_host(master: Master, worker: str) -> None:
    """Resume a worker's heartbeats because the master's view of it is changing."""
    wake(master.cluster.nodes[worker])


def wake_workers(cluster: Cluster) -> None:
    """Resume the heartbeats of every worker."""
    for worker in cluster.playing["worker"]:
        wake(worker)


def wake_all(cluster: Cluster) -> None:
    """Called before an action: resume all heartbeats, and check disk speeds right after it."""
    cluster.ghost.pop("unwell", None)
    wake_workers(cluster)
    cluster.later(cluster.now_ns, lambda: _look_at_disks(cluster))


def _look_at_disks(cluster: Cluster) -> None:
    """Make the workers whose disk speed an action has changed reschedule their work."""
    workers: list[Worker] = cluster.playing["worker"]
    for worker in workers:
        if worker.disk.fsync_ns != worker.fsync_ns:
            worker.fsync_ns = worker.disk.fsync_ns
            if worker.state in ("up", "paused"):
                worker.check_at(cluster.now_ns)
