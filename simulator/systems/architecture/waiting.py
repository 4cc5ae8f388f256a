"""Where requests and messages wait at this moment, and which of them hang: read from the kernel's tasks."""

from typing import NamedTuple

import numpy as np

from simulator.judges.service import PATIENCE
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array, State

IS_QUEUED = np.isin(np.arange(at.WANTING + 1), (at.QUEUED, at.OUTSIDE, at.WANTING))
"""By stage: whether a task is in a queue that the kernel counts itself."""
IS_HELD = np.isin(np.arange(at.WANTING + 1), (at.PAUSING, at.WAITING))


class Waiting(NamedTuple):
    """int64[n], by instance.

    cores, threads: calls queued for one; of a function, for an environment. deferred: events that a queue will deliver again because its
    target throttled them, calls of non-hostile clients that a rate limit delays, and calls that wait for another's fetch at a cache.
    paused, unreachable: calls that their caller still awaits from an instance that is paused, or that they or their
    response did not reach. total: all of them, each once. abandoned: further calls at a paused instance, whose callers have timed out; it
    will work on them when it resumes, but nobody waits for them.
    """

    cores: Array
    threads: Array
    deferred: Array
    paused: Array
    unreachable: Array
    total: Array
    abandoned: Array

    @property
    def length(self) -> Array:
        """The queue length that is shown: with the abandoned calls."""
        found: Array = self.total + self.abandoned
        return found


class Unfinished(NamedTuple):
    """What has no outcome yet. open: the rows of the requests of non-hostile clients that were sent after the warm-up.

    hanging: those of them that wait, without any timeout, for a paused instance or for a message that was lost.
    """

    waiting: Waiting
    open: Array
    hanging: Array


def waiting(state: State) -> Waiting:
    """What waits for each instance now."""
    nodes = state.nodes
    cores, threads = nodes["queued"].copy(), nodes["outside"].copy()
    if len(state.pools):
        threads[nodes["pool"] >= 0] = state.pools["wanting"]
    deferred = paused = unreachable = frozen = abandoned = np.zeros(len(nodes), np.int64)
    if state.cells["defers"][0]:
        deferred = _by_node(state, _deferred(state))
    if state.cells["ailing"][0] or state.cells["lost"][0] or state.cells["cut"][0]:
        at_paused, lost = _stalled(state)
        if len(at_paused):
            paused, frozen = _by_node(state, at_paused), _by_node(state, at_paused[~IS_QUEUED[state.tasks["stage"][at_paused]]])
        if len(lost):
            unreachable = _by_node(state, lost)
        if (nodes["state"] == at.HALTED).any():
            abandoned = _by_node(state, _frozen(state)) - frozen
    return Waiting(cores, threads, deferred, paused, unreachable, cores + threads + deferred + frozen + unreachable, abandoned)


def unfinished(state: State) -> Unfinished:
    """As things stand now."""
    rows = open_requests(state)
    return Unfinished(waiting(state), rows, np.intersect1d(_hanging(state), rows))


def open_requests(state: State) -> Array:
    """The rows of the requests of non-hostile clients that were sent after the warm-up and have no outcome yet."""
    tasks = _tasks(state)
    rows = np.flatnonzero((tasks["id"] >= 0) & (tasks["ask"] >= 0) & (tasks["parent"] < 0) & (tasks["outcome"] == at.UNDECIDED))
    return _counted(state, rows)


def _hanging(state: State) -> Array:
    tasks, rows = _tasks(state), np.concatenate(_stalled(state))
    found = [rows[:0]]
    while len(rows):
        callers = tasks["parent"][rows]
        is_awaited = (tasks["id"][callers] == tasks["parent_id"][rows]) & (tasks["timer"][callers] < 0) & (
            (tasks["awaits"][callers] == tasks["id"][rows]) | (tasks["frame"][rows] != rows))
        callers = np.unique(callers[is_awaited])
        found.append(callers[tasks["parent"][callers] < 0])
        rows = callers[tasks["parent"][callers] >= 0]
    return np.concatenate(found)


def open_messages(state: State) -> tuple[Array, Array]:
    """By instance, the (pending, overdue) messages of queues and outboxes that count. Overdue: much older than any processed one."""
    tasks, now_ns = state.tasks, int(state.cells["now"][0])
    rows = _counted(state, _background(state))
    longest = state.nodes["longest"]
    limits = np.where(state.endpoints["accepted"][tasks["endpoint"][rows]] > 0, longest[tasks["node"][rows]], longest.max())
    return _by_node(state, rows), _by_node(state, rows[now_ns - tasks["sent"][rows] > PATIENCE * limits])


def _counted(state: State, rows: Array) -> Array:
    tasks = _tasks(state)
    is_hostile = state.clients["hostile"][tasks["request"][rows] % max(1, len(state.clients))] > 0
    found: Array = rows[~is_hostile & (tasks["sent"][rows] >= state.cells["warm"][0])]
    return found


def _background(state: State) -> Array:
    """The rows of the messages that a queue or the relay of an outbox has yet to deliver."""
    tasks = _tasks(state)
    rows = np.flatnonzero((tasks["id"] >= 0) & (tasks["ask"] < 0) & (tasks["parent"] < 0) & (tasks["outcome"] == at.UNDECIDED))
    endpoints = state.endpoints[tasks["endpoint"][rows]]
    found: Array = rows[(endpoints["accepted"] > 0) | (endpoints["durable"] > 0)]
    return found


def _deferred(state: State) -> Array:
    tasks = _tasks(state)
    rows = IS_HELD[tasks["stage"]].nonzero()[0]
    if not len(rows):
        return rows
    held = tasks[rows]
    codes, is_hostile = state.ops["code"][held["pc"]], state.clients["hostile"][held["request"] % len(state.clients)] > 0
    # The pause after an error is as configured, and no sign of overload; that after a throttle or a refusal is.
    is_event = (state.ops["persistent"][held["pc"]] == at.AS_EVENT) & (held["tries"] > held["errors"])
    found: Array = rows[is_event | (codes == at.LOOK) | ((codes == at.LIMIT) & ~is_hostile)]
    return found


def _stalled(state: State) -> tuple[Array, Array]:
    """The rows of awaited calls (at a paused instance, lost). A loss that a timeout will soon repair counts only on a link that is cut."""
    tasks = _tasks(state)
    callers = (tasks["stage"] == at.ASKING).nonzero()[0]
    callers = callers[tasks["awaits"][callers] >= 0]
    rows = tasks["awaited"][callers]
    if not ((tasks["stage"][rows] == at.LOST).any() or (state.nodes["state"] == at.HALTED).any()):
        return rows[:0], rows[:0]
    node, caller, is_lost = tasks["node"][rows], tasks["node"][callers], tasks["stage"][rows] == at.LOST
    is_there = (tasks["arrived"][rows] >= 0) & (tasks["outcome"][rows] == at.UNDECIDED)
    is_cut = (state.cut[caller, node] > 0) | (state.cut[node, caller] > 0)
    return rows[is_there & (state.nodes["state"][node] == at.HALTED)], rows[is_lost & (is_cut | (tasks["timer"][callers] < 0))]


def _frozen(state: State) -> Array:
    """The rows of the calls at paused instances that are in no queue of the kernel."""
    tasks = _tasks(state)
    rows = np.flatnonzero(tasks["id"] >= 0)
    rows = rows[state.nodes["state"][tasks["node"][rows]] == at.HALTED]
    is_call = (tasks["frame"][rows] == rows) & (tasks["parent"][rows] >= 0) & ~IS_QUEUED[tasks["stage"][rows]]
    found: Array = rows[is_call & (tasks["arrived"][rows] >= 0) & (tasks["outcome"][rows] == at.UNDECIDED)]
    return found


def _tasks(state: State) -> Array:
    """Without the rows that were never used: these functions run at every sample, and most rows are never needed."""
    return state.tasks[:state.cells["used_rows"][0]]


def _by_node(state: State, rows: Array) -> Array:
    return np.bincount(state.tasks["node"][rows], minlength=len(state.nodes))
