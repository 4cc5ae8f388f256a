"""Finds thread pool deadlocks in the wait-for graph of the kernel's tasks.

An instance is stuck if each of its threads waits, directly or through other calls, for a call that is queued at a stuck instance.
Timeouts free such threads, but the next queued calls take them and block in the same way. At any moment a few of them are then still on
their way to the blocking call, so where most calls fail, it is enough that half of the threads are blocked.
"""

from collections.abc import Collection
from graphlib import CycleError, TopologicalSorter

import numpy as np

from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.kernel.enums import NodeState, Stage
from simulator.systems.architecture.kernel.layout import State


def deadlocked_components(state: State, failing: Collection[int]) -> set[int]:
    """The components that are part of a deadlock, without those that only wait for one. failing: most calls on a link to them fail."""
    if not _may_deadlock(state):
        return set()
    nodes = state.nodes
    holders, awaited = _blocked_threads(state, forever=False)
    needed = np.where(np.isin(nodes["component"], list(failing)), (nodes["threads"] + 1) // 2, nodes["threads"])
    stuck, at = _stuck(state, holders, awaited, needed), state.tasks["node"][holders]
    while not np.array_equal(stuck, is_awaited := np.isin(np.arange(len(nodes)), awaited[stuck[at] & stuck[awaited]])):
        stuck = is_awaited
    return set(nodes["component"][stuck].tolist())


def deadlocked_calls(state: State) -> Ints:
    """The rows of the calls that are queued behind a deadlock which no timeout will break."""
    if not _may_deadlock(state):
        return np.zeros(0, np.int64)
    stuck, rows = _stuck(state, *_blocked_threads(state, forever=True), state.nodes["threads"]), _queued(state)
    calls: Ints = rows[stuck[state.tasks["node"][rows]]]
    return calls


def _may_deadlock(state: State) -> bool:
    """Whether calls are queued for a thread, and components call each other in a cycle."""
    if not state.nodes["thread_queue"].any():
        return False
    graph = TopologicalSorter[int]()
    for source, target in zip(state.links["source"].tolist(), state.links["target"].tolist(), strict=True):
        graph.add(source, target)
    try:
        graph.prepare()
    except CycleError:
        return True
    return False


def _queued(state: State) -> Ints:
    """The rows of the calls that are queued for a thread, except messages, for which no caller waits."""
    tasks = state.tasks[: state.cells["used_rows"][0]]
    return np.flatnonzero((tasks["stage"] == Stage.QUEUED_FOR_THREAD.value) & (tasks["parent"] >= 0))


def _blocked_threads(state: State, forever: bool) -> tuple[Ints, Ints]:
    """The edges of the graph: rows of tasks that hold a thread, and the node at which each waits for one. forever: without a timeout."""
    tasks, rows = state.tasks, _queued(state)
    awaited = tasks["node"][rows]
    edges = [np.zeros((2, 0), np.int64)]
    while len(rows):
        callers = tasks["parent"][rows]
        waits = (
            (callers >= 0)
            & (tasks["id"][callers] == tasks["parent_id"][rows])
            & ((tasks["awaited_id"][callers] == tasks["id"][rows]) | (tasks["frame"][rows] != rows))
        )
        if forever:
            waits &= tasks["timer"][callers] < 0
        rows, awaited = callers[waits], awaited[waits]
        edges.append(np.array([rows, awaited])[:, tasks["holds_thread"][rows] > 0])
    holders, nodes = np.concatenate(edges, axis=1)
    return holders, nodes


def _stuck(state: State, holders: Ints, awaited: Ints, needed: Ints) -> Bools:
    """[node]: the largest set of running instances at each of which `needed` threads wait for an instance of the set."""
    nodes = state.nodes
    stuck: Bools = (nodes["thread_queue"] > 0) & (nodes["state"] == NodeState.UP.value)
    while True:
        blocked = np.bincount(state.tasks["node"][np.unique(holders[stuck[awaited]])], minlength=len(nodes))
        if not (stuck & (blocked < needed)).any():
            return stuck
        stuck &= blocked >= needed
