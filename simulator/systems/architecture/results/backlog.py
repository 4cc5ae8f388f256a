"""Reads from the kernel's tasks where requests and messages are queued at this moment, and which of them hang.

This code runs at every sample, so it reads columns and compares them with plain integers.
"""

from typing import NamedTuple

import numpy as np

from simulator.judges.service import HANG_FACTOR
from simulator.parts.jit.tables import Ints, Table
from simulator.systems.architecture.bottlenecks.deadlock import deadlocked_calls
from simulator.systems.architecture.kernel.enums import NodeState, Opcode, Outcome, Recovery, RetryMode, Stage
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.kernel.records import Task

IS_QUEUED = np.isin(
    np.arange(len(Stage)), (Stage.QUEUED_FOR_CORE, Stage.QUEUED_FOR_THREAD, Stage.QUEUED_FOR_ENVIRONMENT, Stage.QUEUED_FOR_CONNECTION)
)
"""By stage: whether a task is in a queue whose length the kernel maintains."""
IS_HELD = np.isin(np.arange(len(Stage)), (Stage.SLEEPING, Stage.BLOCKED))
_OPEN, _PAUSED, _LOST, _AWAITING = Outcome.OPEN.value, NodeState.PAUSED.value, Stage.LOST.value, Stage.AWAITING_RESPONSE.value


class Backlog(NamedTuple):
    """The calls that wait for each instance, by cause."""

    cores: Ints  # queued for a core
    threads: Ints  # queued for a thread, or at a function for an environment
    deferred: Ints  # throttled events awaiting redelivery, honest calls that a rate limit delays, and waiters of a single-flight fetch
    paused: Ints  # at a paused instance, and still awaited by their callers
    unreachable: Ints  # lost on the way there or back, and still awaited
    total: Ints  # all of the above, each call once
    abandoned: Ints  # at a paused instance, which will work on them when it resumes although their callers have timed out
    connections: Ints | int = 0  # queued there for a connection of one of its pools; `total` includes them

    @property
    def length(self) -> Ints:
        """The queue length that is displayed, which includes abandoned calls."""
        return self.total + self.abandoned


class Unfinished(NamedTuple):
    """The work that has no outcome yet."""

    backlog: Backlog
    open: Ints  # the rows of open_requests()
    hanging: Ints  # those of them that wait, without any timeout, for a paused instance, a lost message or a pool that is stuck


def current_backlog(state: State) -> Backlog:
    """The backlog of each instance now."""
    nodes, cells = state.nodes, state.cells
    cores, threads = nodes["core_queue"].copy(), nodes["thread_queue"].copy()
    if len(state.pools):
        threads[nodes["pool"] >= 0] = state.pools["queued_calls"]
    deferred = paused = unreachable = np.zeros(len(nodes), np.int64)
    connections = frozen = abandoned = none = deferred  # frozen: the paused calls that are in no queue
    if len(pooled := state.connection_pools):
        connections = np.bincount(pooled["node"], pooled["queued"], len(nodes)).astype(np.int64)
    if cells["may_defer"][0]:
        deferred = _count_by_node(state, _deferred(state))
    if cells["lost_calls"][0] or (cells["degraded"][0] and _is_any_paused(state)):
        at_paused, lost = _stalled(state)
        if len(at_paused):
            paused = _count_by_node(state, at_paused)
            frozen = _count_by_node(state, at_paused[~IS_QUEUED[state.tasks["stage"][at_paused]]])
        if len(lost):
            unreachable = _count_by_node(state, lost)
        if _is_any_paused(state):
            abandoned = _count_by_node(state, _frozen(state)) - frozen
    total = cores + threads
    for count in (connections, deferred, frozen, unreachable):
        if count is not none:
            total += count
    return Backlog(cores, threads, deferred, paused, unreachable, total, abandoned, connections)


def unfinished(state: State) -> Unfinished:
    """The unfinished work now."""
    rows = open_requests(state)
    return Unfinished(current_backlog(state), rows, np.intersect1d(_hanging(state), rows))


def open_requests(state: State) -> Ints:
    """The rows of the requests of non-hostile clients that were sent after the warm-up and have no outcome yet."""
    tasks = _used_tasks(state)
    rows = np.flatnonzero((tasks["id"] >= 0) & (tasks["request_type"] >= 0) & (tasks["parent"] < 0) & (tasks["outcome"] == _OPEN))
    return _measured(state, rows)


def _hanging(state: State) -> Ints:
    """The root tasks that wait for a stalled or deadlocked call through a chain of callers without timers."""
    tasks, rows = _used_tasks(state), np.concatenate([*_stalled(state), deadlocked_calls(state)])
    roots = [rows[:0]]
    while len(rows):
        callers = tasks["parent"][rows]
        is_awaited = (
            (tasks["id"][callers] == tasks["parent_id"][rows])
            & (tasks["timer"][callers] < 0)
            & ((tasks["awaited_id"][callers] == tasks["id"][rows]) | (tasks["frame"][rows] != rows))
        )
        callers = np.unique(callers[is_awaited])
        roots.append(callers[tasks["parent"][callers] < 0])
        rows = callers[tasks["parent"][callers] >= 0]
    return np.concatenate(roots)


def open_messages(state: State) -> tuple[Ints, Ints]:
    """By instance, the (pending, overdue) measured messages of queues and outboxes. Overdue: much older than any processed one."""
    tasks, now_ns = state.tasks, int(state.cells["now"][0])
    rows = _measured(state, _undelivered_messages(state))
    longest = state.nodes["longest_processing"]
    limits = np.where(state.endpoints["delivers_message"][tasks["endpoint"][rows]] > 0, longest[tasks["node"][rows]], longest.max())
    return _count_by_node(state, rows), _count_by_node(state, rows[now_ns - tasks["sent"][rows] > HANG_FACTOR * limits])


def _measured(state: State, rows: Ints) -> Ints:
    """The rows that belong to non-hostile clients and were sent after the warm-up."""
    tasks = _used_tasks(state)
    is_hostile = state.clients["hostile"][tasks["request"][rows] % max(1, len(state.clients))] > 0
    measured: Ints = rows[~is_hostile & (tasks["sent"][rows] >= state.cells["warm_up_end"][0])]
    return measured


def _undelivered_messages(state: State) -> Ints:
    """The rows of the messages that a queue or the relay of an outbox has yet to deliver."""
    tasks = _used_tasks(state)
    rows = np.flatnonzero((tasks["id"] >= 0) & (tasks["request_type"] < 0) & (tasks["parent"] < 0) & (tasks["outcome"] == _OPEN))
    endpoints = state.endpoints[tasks["endpoint"][rows]]
    messages: Ints = rows[(endpoints["delivers_message"] > 0) | (endpoints["recovery"] != Recovery.NONE.value)]
    return messages


def _deferred(state: State) -> Ints:
    tasks = _used_tasks(state)
    rows = IS_HELD[tasks["stage"]].nonzero()[0]
    if not len(rows):
        return rows
    held = tasks[rows]
    codes, is_hostile = state.ops["code"][held["pc"]], state.clients["hostile"][held["request"] % len(state.clients)] > 0
    # The backoff after an error is as configured, and no sign of overload; that after a throttle or a refusal is.
    is_throttled_event = (state.ops["retry"][held["pc"]] == RetryMode.REDELIVER.value) & (held["attempts"] > held["delivery_errors"])
    deferred: Ints = rows[is_throttled_event | (codes == Opcode.CACHE_GET.value) | ((codes == Opcode.RATE_LIMIT.value) & ~is_hostile)]
    return deferred


def _stalled(state: State) -> tuple[Ints, Ints]:
    """The rows of awaited calls (at a paused instance, lost). A loss that a timeout will soon repair counts only on a failed link."""
    tasks = _used_tasks(state)
    is_stalled = tasks["stage"] == _LOST
    if _is_any_paused(state):
        is_stalled |= (state.nodes["state"] == _PAUSED)[tasks["node"]]
    rows = is_stalled.nonzero()[0]
    rows = rows[tasks["parent"][rows] >= 0]
    callers = tasks["parent"][rows]
    is_awaited = (tasks["stage"][callers] == _AWAITING) & (tasks["awaited_id"][callers] >= 0) & (tasks["awaited_row"][callers] == rows)
    rows, callers = rows[is_awaited], callers[is_awaited]
    is_lost = tasks["stage"][rows] == _LOST
    node, caller = tasks["node"][rows], tasks["node"][callers]
    is_running = (tasks["arrived"][rows] >= 0) & (tasks["outcome"][rows] == _OPEN)
    is_cut = (state.cut[caller, node] > 0) | (state.cut[node, caller] > 0)
    return rows[is_running & (state.nodes["state"][node] == _PAUSED)], rows[is_lost & (is_cut | (tasks["timer"][callers] < 0))]


def _is_any_paused(state: State) -> bool:
    return _PAUSED in state.nodes["state"].tolist()


def _frozen(state: State) -> Ints:
    """The rows of the calls at paused instances that are in no queue of the kernel."""
    tasks = _used_tasks(state)
    rows = np.flatnonzero(tasks["id"] >= 0)
    rows = rows[state.nodes["state"][tasks["node"][rows]] == _PAUSED]
    is_call = (tasks["frame"][rows] == rows) & (tasks["parent"][rows] >= 0) & ~IS_QUEUED[tasks["stage"][rows]]
    frozen: Ints = rows[is_call & (tasks["arrived"][rows] >= 0) & (tasks["outcome"][rows] == _OPEN)]
    return frozen


def _used_tasks(state: State) -> Table[Task]:
    """The tasks without the rows that were never used, which are usually the majority."""
    return state.tasks[: state.cells["used_rows"][0]]


def _count_by_node(state: State, rows: Ints) -> Ints:
    return np.bincount(state.tasks["node"][rows], minlength=len(state.nodes))
