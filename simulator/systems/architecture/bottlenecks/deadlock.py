"""Finds deadlocks of thread pools and connection pools in the wait-for graph of the kernel's tasks.

A resource is the threads of an instance, or a connection pool; the pools are numbered after the nodes. One is stuck if each of its holders
waits, directly or through other calls, for a task that is queued for a stuck resource.
Timeouts free such threads, but the next queued calls take them and block in the same way. At any moment a few of them are then still on
their way to the blocking call, so where most calls fail, it is enough that half of the threads are blocked.
"""

from collections.abc import Collection
from functools import lru_cache
from graphlib import CycleError, TopologicalSorter
from typing import NamedTuple

import numpy as np

from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.kernel.enums import NodeState, Stage
from simulator.systems.architecture.kernel.layout import State


class Edges(NamedTuple):
    """Of the wait-for graph: the row of a task, a resource that it holds, and one that it waits for."""

    holders: Ints
    held: Ints
    awaited: Ints


def wait_for_graph(state: State) -> Edges | None:
    """The graph now, or None if there can be no deadlock."""
    return _edges(state, forever=False) if _may_deadlock(state) else None


def deadlocked_components(state: State, failing: Collection[int], edges: Edges | None = None) -> set[int]:
    """The components that are part of a deadlock, without those that only wait for one. failing: most calls on a link to them fail.

    If no thread is part of it, the pooled links that are, numbered after the components. edges: the graph, if `state` is an earlier one.
    """
    edges = edges or wait_for_graph(state)
    if edges is None:
        return set()
    nodes, links, sizes = state.nodes, state.connection_pools["link"], _sizes(state)
    is_failing = np.isin(np.concatenate([nodes["component"], state.links["target"][links]]), list(failing))
    stuck = _stuck(state, edges, np.where(is_failing, (sizes + 1) // 2, sizes))
    while not np.array_equal(stuck, is_awaited := np.isin(np.arange(len(sizes)), edges.awaited[stuck[edges.held] & stuck[edges.awaited]])):
        stuck = is_awaited
    pooled_links = len(state.components) + np.searchsorted(np.unique(links), links[stuck[len(nodes) :]])
    return set(nodes["component"][stuck[: len(nodes)]].tolist() or pooled_links.tolist())


def deadlocked_calls(state: State) -> Ints:
    """The rows of the calls that are queued behind a deadlock, or a pool without connections, which no timeout will end."""
    pools = state.connection_pools
    if not (_may_deadlock(state) or ((pools["queued"] > 0) & (pools["opened"] == 0)).any()):
        return np.zeros(0, np.int64)
    stuck, (rows, awaited) = _stuck(state, _edges(state, forever=True), _sizes(state)), _queued(state, forever=True)
    calls: Ints = rows[stuck[awaited] & (state.tasks["parent"][rows] >= 0)]
    return calls


def _may_deadlock(state: State) -> bool:
    """Whether calls are queued for a thread or a connection, and components call each other in a cycle or hold transactions."""
    if not (any(state.nodes["thread_queue"].tolist()) or any(state.connection_pools["queued"].tolist())):
        return False
    if state.ops["keeps_connection"].any():
        return True
    return _has_cycle(tuple(zip(state.links["source"].tolist(), state.links["target"].tolist(), strict=True)))


@lru_cache(maxsize=16)
def _has_cycle(links: tuple[tuple[int, int], ...]) -> bool:
    graph = TopologicalSorter[int]()
    for source, target in links:
        graph.add(source, target)
    try:
        graph.prepare()
    except CycleError:
        return True
    return False


def _sizes(state: State) -> Ints:
    """[resource]: its threads or open connections."""
    return np.concatenate([state.nodes["threads"], state.connection_pools["opened"]])


def _pool_of(state: State, rows: Ints) -> Ints:
    """The resource from which the current call of each task takes its connection."""
    tasks = state.tasks
    instance = tasks["node"][rows] - state.components["first_node"][tasks["component"][rows]]
    pools: Ints = len(state.nodes) + state.links["first_pool"][state.ops["link"][tasks["pc"][rows]]] + instance
    return pools


def _queued(state: State, forever: bool) -> tuple[Ints, Ints]:
    """(rows, resources) of the queued tasks, except messages that wait for a thread, for which no caller waits."""
    tasks = state.tasks[: state.cells["used_rows"][0]]
    for_thread = np.flatnonzero((tasks["stage"] == Stage.QUEUED_FOR_THREAD.value) & (tasks["parent"] >= 0))
    for_connection = np.flatnonzero((tasks["stage"] == Stage.QUEUED_FOR_CONNECTION.value) & ((tasks["timer"] < 0) | (not forever)))
    return np.concatenate([for_thread, for_connection]), np.concatenate([tasks["node"][for_thread], _pool_of(state, for_connection)])


def _edges(state: State, forever: bool) -> Edges:
    """forever: only the waits without a timeout."""
    tasks, (rows, awaited) = state.tasks, _queued(state, forever)
    edges = [np.zeros((3, 0), np.int64)]
    while len(rows):
        has_thread, has_connection = tasks["holds_thread"][rows] > 0, tasks["holds_connection"][rows] > 0
        edges.append(np.array([rows, tasks["node"][rows], awaited])[:, has_thread])
        edges.append(np.array([rows[has_connection], _pool_of(state, rows[has_connection]), awaited[has_connection]]))
        edges.append(np.array([rows, len(state.nodes) + tasks["kept_pool"][rows], awaited])[:, tasks["kept_pool"][rows] >= 0])
        callers = tasks["parent"][rows]
        waits = (
            (callers >= 0)
            & (tasks["id"][callers] == tasks["parent_id"][rows])
            & ((tasks["awaited_id"][callers] == tasks["id"][rows]) | (tasks["frame"][rows] != rows))
        )
        if forever:
            waits &= tasks["timer"][callers] < 0
        rows, awaited = callers[waits], awaited[waits]
    return Edges(*np.concatenate(edges, axis=1))


def _stuck(state: State, edges: Edges, needed: Ints) -> Bools:
    """[resource]: the largest set at running instances, of each of which `needed` holders wait for one of the set."""
    nodes, pools, count = state.nodes, state.connection_pools, len(needed)
    is_up = nodes["state"] == NodeState.UP.value
    stuck: Bools = np.concatenate([(nodes["thread_queue"] > 0) & is_up, (pools["queued"] > 0) & is_up[pools["node"]]])
    while True:
        blocked = np.bincount(np.unique((edges.holders * count + edges.held)[stuck[edges.awaited]]) % count, minlength=count)
        if not (stuck & (blocked < needed)).any():
            return stuck
        stuck &= blocked >= needed
