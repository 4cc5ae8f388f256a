"""A minimal replay of servers that have several workers and may differ. Times are floats in ns."""

from collections.abc import Callable
from dataclasses import dataclass
from heapq import heappop, heappush, heapreplace

import numpy as np

from simulator.scenarios.recordings.queues import Floats, draws
from simulator.scenarios.recordings.visits import Indices, Visits

_FAMILIES = (
    (("round_robin",), "round_robin"),
    (("power_of_two", "least_request", "haproxy_random", "ewma", "prequal"), "power_of_two"),
    (("least", "idle", "first"), "least_connections"),
)


def family(strategy: str) -> str:
    """The one of the four basic strategies that queues most like `strategy`. Hashing queues like random selection."""
    return next((name for words, name in _FAMILIES if any(word in strategy for word in words)), "random")


def is_hashing(strategy: str | None) -> bool:
    """Whether `strategy` assigns requests by a key."""
    return strategy is not None and strategy != "random" and family(strategy) == "random"


@dataclass(frozen=True)
class Pool:
    """The workers, speed and weight of each server, and one of the four basic strategies.

    limit: how many requests a server may have before further ones go elsewhere or wait in the proxy; None for no limit.
    """

    workers: Indices
    speeds: Floats
    weights: Floats
    strategy: str
    limit: int | None = None

    @classmethod
    def equal(cls, servers: int, workers: int, strategy: str) -> "Pool":
        """Identical servers."""
        return cls(np.full(servers, workers), np.ones(servers), np.ones(servers), strategy)

    def serve(self, start: Floats, work: Floats, seed: int = 0) -> Visits:
        """Replay requests that are sorted by `start`."""
        free = [[float(start[0])] * int(count) for count in self.workers]
        load, share, speeds = [0.0] * len(free), (1 / self.weights).tolist(), self.speeds.tolist()
        active = [0] * len(free)
        choose = self._chooser(len(start), load, seed)
        counts_load = self.limit is not None or self.strategy in ("least_connections", "power_of_two")
        limit, now = self.limit or len(start), float(start[0])
        total = limit * len(free)
        leaving: list[tuple[float, int]] = []
        ends, servers = [], []
        for number, (arrival, length) in enumerate(zip(start.tolist(), work.tolist(), strict=True)):
            now = arrival if arrival > now else now
            if len(leaving) == total:
                now = max(now, leaving[0][0])
            while leaving and leaving[0][0] <= now:
                server = heappop(leaving)[1]
                active[server] -= 1
                load[server] = active[server] * share[server]
            server = choose(number)
            while active[server] >= limit:
                server = (server + 1) % len(free)
            workers = free[server]
            end = (workers[0] if workers[0] > now else now) + length / speeds[server]
            heapreplace(workers, end)
            if counts_load:
                heappush(leaving, (end, server))
                active[server] += 1
                load[server] = active[server] * share[server]
            ends.append(end)
            servers.append(server)
        return Visits(start, np.array(ends) - start, np.array(servers, np.int64))

    def _chooser(self, count: int, load: list[float], seed: int) -> Callable[[int], int]:
        """The function that picks the server for each request number, given the current `load`."""
        shares = self.weights / self.weights.sum()
        if self.strategy == "round_robin":
            return _list_turns(shares, count).__getitem__
        first, second = _draw_pairs(shares, count, seed)

        def choose_least_loaded(number: int) -> int:
            """The search starts at a random server, so that ties do not always go to the first."""
            fewest = min(load)
            try:
                return load.index(fewest, first[number])
            except ValueError:
                return load.index(fewest)

        def choose_better_of_two(number: int) -> int:
            return second[number] if load[second[number]] < load[first[number]] else first[number]

        choosers = {"least_connections": choose_least_loaded, "power_of_two": choose_better_of_two}
        return choosers.get(self.strategy, first.__getitem__)


def _list_turns(shares: Floats, count: int) -> list[int]:
    """The servers of at least `count` requests under smooth weighted round robin.

    A server with share s is due every 1 / s requests, in the middle of each such period. Sorting all due times interleaves the servers.
    """
    turn_counts = [int(count * share) + 2 for share in shares]  # with a reserve for the rounding
    due = [(np.arange(turn_count) + 0.5) / share for turn_count, share in zip(turn_counts, shares, strict=True)]
    servers = np.repeat(np.arange(len(shares)), turn_counts)
    order = np.argsort(np.concatenate(due), kind="stable")
    turns: list[int] = servers[order].tolist()
    return turns


def _draw_pairs(shares: Floats, count: int, seed: int) -> tuple[list[int], list[int]]:
    """Two different servers for each request, drawn by their shares.

    Each server owns an arc of a circle of length 1. The first is the owner of a random point. The second point lies on the rest of the
    circle, which begins where the first server's arc ends, so it needs no redraw.
    """
    arc_ends = np.cumsum(shares)
    boundaries = arc_ends[:-1]  # without the last, whose rounding could leave a point with no owner
    first = np.searchsorted(boundaries, draws(f"pool/first/{seed}", count))
    offsets = draws(f"pool/second/{seed}", count) * (1 - shares[first])
    second = np.searchsorted(boundaries, (arc_ends[first] + offsets) % 1.0)
    return first.tolist(), second.tolist()
