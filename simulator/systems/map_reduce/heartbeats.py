"""A worker's periodic messages: their content, schedule and delay, and whether they carry news for the receiver.

All of this is the same whether every message is sent or elision.py skips some.
"""

from __future__ import annotations

from simulator.engine.chance import Stream
from simulator.engine.clock import ns_from_s
from simulator.engine.cluster import Cluster
from simulator.engine.heartbeat_elision import is_plain, put_in_flight
from simulator.engine.world import once_per_run
from simulator.systems.map_reduce.master_state import MasterState
from simulator.systems.map_reduce.messages import GetMapOutputs, Heartbeat
from simulator.systems.map_reduce.task_attempt import READ
from simulator.systems.map_reduce.worker_state import Periodic, WorkerState

ROUNDING_NS = 4
"""A drifting clock can show slightly less than the time at which a timer was due."""
DELAYS_DRAWN = 64
"""The number of network delays sampled to estimate a high percentile."""


def period_ns(worker: WorkerState) -> int:
    """The heartbeat interval minus 1 ns, so that a heartbeat arrives just before a timeout of whole intervals and never ties with it."""
    return ns_from_s(worker.options.failures.heartbeat_s) - 1


def draw_phase_ns(worker: WorkerState) -> int:
    """The offset of this worker's heartbeat within each interval, by its own clock."""
    return Stream(worker.cluster.seed, f"heartbeat/{worker.id}").below(worker.period_ns)


def since_due_ns(worker: WorkerState, clock_ns: int) -> int:
    """The time since the last heartbeat was due, at this reading of the worker's clock; 0 if one is due now."""
    return (clock_ns - worker.phase_ns) % worker.period_ns


def schedule(worker: WorkerState) -> None:
    """Set the timer for the next heartbeat."""
    slack_ns = ROUNDING_NS if worker.drift_ppm else 0
    worker.set_timer("heartbeat", worker.period_ns - since_due_ns(worker, worker.clock() + slack_ns) + slack_ns)


def periodic(worker: WorkerState) -> tuple[list[Periodic], bool]:
    """The messages to send now, and whether they stay the same until the worker's state changes.

    A request to write, commit or rename is repeated only once it is an interval old.
    """
    heartbeat, steady = worker.heartbeat(), True
    messages = []
    for master in worker.roster["master"]:
        messages.append(tuple.__new__(Periodic, (master, heartbeat)))
    for attempt in worker.attempts.values():
        request = attempt.request
        if request is None or attempt.phase == READ:
            continue
        if isinstance(request.message, GetMapOutputs) or worker.cluster.now_ns - request.at_ns >= worker.period_ns:
            messages.append(tuple.__new__(Periodic, (request.dst, request.message)))
        else:
            steady = False
    return messages, steady


def has_fixed_delay(worker: WorkerState, dst: str) -> bool:
    """Whether a message to `dst` leaves immediately and is affected only by the link's delay."""
    return not worker.held_ns and is_plain(worker.links.get(dst) or worker.cluster.link(worker, dst))


def delay_ns(worker: WorkerState, dst: str) -> int:
    """The delay of periodic messages on a plain link. It is drawn once from a separate stream, so other messages' delays do not shift."""
    try:
        known: int = worker.cluster.ghost["periodic_delays"][worker.id, dst]
    except KeyError:
        stream = Stream(worker.cluster.seed, f"heartbeat/{worker.id}->{dst}")
        known = worker.cluster.link(worker, dst).delay(stream.uniform)
        worker.cluster.ghost.setdefault("periodic_delays", {})[worker.id, dst] = known
    return known


def send(worker: WorkerState, item: Periodic) -> None:
    """Send a periodic message now."""
    if has_fixed_delay(worker, item.dst):
        put_in_flight(worker.cluster.link(worker, item.dst), item.message, worker.cluster.now_ns + delay_ns(worker, item.dst))
    else:
        worker.send(item.dst, item.message)


@once_per_run
def round_trip_ns(cluster: Cluster) -> int:
    """A round-trip time that the configured network rarely exceeds."""
    stream = Stream(cluster.seed, "heartbeat/round trip")
    return 2 * max(cluster.network.delay(stream.uniform) for _draw in range(DELAYS_DRAWN))


def is_news(master: MasterState, src: str, m: tuple[object, ...]) -> bool:
    """Whether this periodic message would do more at the master than show that the worker is alive."""
    if isinstance(m, Heartbeat) and m.epoch > master.epoch:
        return True
    if not master.active:
        return False
    if isinstance(m, Heartbeat):
        return m.epoch < master.epoch or _differs(master, src, m)
    return not isinstance(m, GetMapOutputs) or master.job.pollers.get(m.attempt) != (src, m.first)


def _differs(master: MasterState, src: str, m: Heartbeat) -> bool:
    """Whether the heartbeat differs from the master's view of the worker, or reports a hung attempt."""
    host = master.job.hosts.get(src)
    if host is None or host.lost or host.born_ns != m.born_ns or len(host.attempts) != len(m.running):
        return True
    for progress in m.running:
        attempt = host.attempts.get(progress.attempt)
        if attempt is None or attempt.missed or attempt.ends_ns != progress.ends_ns or progress.moved_ns or attempt.id in m.committed:
            return True
    return bool(m.outputs) and tuple([master.job.maps[output.map].output for output in m.outputs]) != m.outputs
