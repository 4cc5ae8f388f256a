"""A minimal replay of FIFO servers, and its inverse, without a compiled kernel.

It is the bare load balancer model: servers of speed 1 with one slot, and no delays. Times are floats in ns.
"""

from collections import deque
from collections.abc import Callable
from heapq import heappop, heappush

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import key
from simulator.engine.draws import uniforms

Floats = NDArray[np.float64]


def draws(name: str, count: int) -> Floats:
    """`count` uniform draws in (0, 1) of the stream `name`."""
    return uniforms(key(0, name), count)


def _pairs(name: str, count: int, servers: int) -> tuple[list[int], list[int]]:
    """Two distinct servers for each request; the same one twice if there is only one."""
    first = (draws(f"{name}/first", count) * servers).astype(int)
    second = (first + 1 + (draws(f"{name}/second", count) * (servers - 1)).astype(int)) % servers
    return first.tolist(), second.tolist()


def power_of_two(start: Floats, work: Floats, servers: int) -> Floats:
    """Response times when each request goes to the less loaded of two random servers."""
    ends: list[deque[float]] = [deque() for _ in range(servers)]
    found = []
    for now, length, first, second in zip(start.tolist(), work.tolist(), *_pairs("play", len(start), servers), strict=True):
        queue, rival = ends[first], ends[second]
        while queue and queue[0] <= now:
            queue.popleft()
        while rival and rival[0] <= now:
            rival.popleft()
        if len(rival) < len(queue):
            queue = rival
        end = (queue[-1] if queue else now) + length
        queue.append(end)
        found.append(end - now)
    return np.array(found)


def least_connections(start: Floats, work: Floats, servers: int) -> Floats:
    """Response times when each request goes to the server with the fewest requests."""
    free, count = [0.0] * servers, [0] * servers
    ends: list[tuple[float, int]] = []
    found = []
    for now, length in zip(start.tolist(), work.tolist(), strict=True):
        while ends and ends[0][0] <= now:
            count[heappop(ends)[1]] -= 1
        server = count.index(min(count))
        free[server] = end = max(free[server], now) + length
        count[server] += 1
        heappush(ends, (end, server))
        found.append(end - now)
    return np.array(found)


def round_robin(start: Floats, work: Floats, servers: int) -> Floats:
    """Response times under round robin."""
    return _assigned(start, work, np.arange(len(start)) % servers)


def random(start: Floats, work: Floats, servers: int) -> Floats:
    """Response times when each request goes to a random server."""
    return _assigned(start, work, np.array(_pairs("play", len(start), servers)[0]))


STRATEGIES: dict[str, Callable[[Floats, Floats, int], Floats]] = {
    "power_of_two": power_of_two,
    "least_connections": least_connections,
    "round_robin": round_robin,
    "random": random,
}
"""Keyed by the load balancer's strategy names."""


def _assigned(start: Floats, work: Floats, server: NDArray[np.int64]) -> Floats:
    """Response times for a fixed assignment to servers, by Lindley's recursion (1952): last idle time plus the work since then."""
    order = np.argsort(server, kind="stable")
    done = np.cumsum(work[order])
    offsets = server[order] * (2.0 * (start[-1] + done[-1]))  # an offset that keeps the servers' running maxima separate
    begun = np.maximum.accumulate(start[order] - (done - work[order]) + offsets) - offsets
    response = np.empty(len(start))
    response[order] = begun + done - start[order]
    return response


def reconstructed(start: Floats, response: Floats, servers: int, strategy: str) -> tuple[Floats, float]:
    """Reconstruct demand: service starts at the later of arrival and the server's previous completion.

    Returns the demands and the fraction of requests that contradict the strategy. The result is exact for a deterministic strategy;
    otherwise it uses a feasible server that the strategy would prefer.
    """
    end = start + response
    if strategy == "round_robin":
        free = np.concatenate([np.full(servers, -1.0), end])[: len(end)]
    else:
        free = np.array(_last_ends(start.tolist(), end.tolist(), servers, strategy))
    return np.maximum(end - np.maximum(start, free), 0.0), float(np.mean(free > end))


def _last_ends(start: list[float], end: list[float], servers: int, strategy: str) -> list[float]:
    """The previous completion time on each request's server. It is after the request's end if no server of the strategy's choice fits."""
    free, count = [-1.0] * servers, [0] * servers
    in_flight: list[tuple[float, int]] = []
    found = []
    for now, until, first, second in zip(start, end, *_pairs("unwind", len(start), servers), strict=True):
        while in_flight and in_flight[0][0] <= now:
            count[heappop(in_flight)[1]] -= 1
        server = count.index(min(count)) if strategy == "least_connections" else first
        if strategy == "power_of_two" and (free[second] > until, count[second]) < (free[first] > until, count[first]):
            server = second
        found.append(free[server])
        if free[server] > until:  # fall back to the feasible server that was busy last
            server = max(range(servers), key=lambda each: free[each] if free[each] <= until else -2.0)
            if strategy != "least_connections":
                found[-1] = free[server]
        free[server] = max(until, free[server])
        count[server] += 1
        heappush(in_flight, (free[server], server))
    return found
