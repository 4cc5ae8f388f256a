"""Queue lengths at servers and at balancer cores. A request in service is not queued, however long it takes."""

import numpy as np

from simulator.systems.load_balancer.actions import PAUSED
from simulator.systems.load_balancer.layout import IN_SYSTEM, NOWHERE, SHARING, State


def can_queue(state: State) -> bool:
    """Whether requests can wait in the queues of kernel/proxy_queue.py."""
    if not state.rules["selects"][0]:
        return False
    policy = state.policy[0]
    return bool(policy["max_in_flight"] >= 0 or (policy["queues"] and state.groups["max_connections"].any()))


def at_balancers(state: State) -> np.ndarray:
    """int64[b]: requests queued for a core of each balancer."""
    return np.maximum(state.fronts["inside"] - state.cores.shape[1], 0)


def of_levels(levels: np.ndarray, state: State) -> np.ndarray:
    """The queue lengths from samples [i, n] of all requests at each server, queued or in service. Valid only if known_by_levels().

    A paused server starts no requests, so its idle slots stay idle even if requests are queued.
    """
    nodes = state.nodes
    idle = np.where((nodes["state"] == PAUSED) & (nodes["discipline"] != SHARING), nodes["free"], 0)
    return np.maximum(levels - (nodes["slots"] - idle), 0)


def known_by_levels(state: State) -> bool:
    """Whether requests can be queued only at servers."""
    return not state.rules["pooled"][0] and state.cores.shape[1] == 0 and not can_queue(state)


def find_older_than(state: State, now_ns: int, warm_ns: int, than_ns: int) -> np.ndarray:
    """The rows of the requests sent after the warm-up that have been in the system for longer than `than_ns`."""
    if not state.cells["in_system"][0]:  # as usual after a graceful stop
        return np.zeros(0, np.intp)
    in_flight = np.flatnonzero((state.pool["stage"] != NOWHERE) & (state.pool["attempt"] == 0) & (state.pool["outcome"] == IN_SYSTEM))
    sent = state.pool["sent"][in_flight]
    return in_flight[(sent >= warm_ns) & (sent < now_ns - than_ns)]


def count_older_than(state: State, now_ns: int, warm_ns: int, than_ns: int) -> int:
    """The number of those requests."""
    return len(find_older_than(state, now_ns, warm_ns, than_ns))
