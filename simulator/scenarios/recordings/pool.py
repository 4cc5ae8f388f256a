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
            turns = [(np.arange(int(count * share) + 2) + 0.5) / share for share in shares]
            owners = np.repeat(np.arange(len(turns)), [len(due) for due in turns])
            in_turn: list[int] = owners[np.argsort(np.concatenate(turns), kind="stable")].tolist()
            return in_turn.__getitem__
        edges = np.cumsum(shares)
        drawn = np.searchsorted(edges[:-1], draws(f"pool/first/{seed}", count))
        rest = draws(f"pool/second/{seed}", count) * (1 - shares[drawn])
        first: list[int] = drawn.tolist()
        second: list[int] = np.searchsorted(edges[:-1], (edges[drawn] + rest) % 1.0).tolist()

        def least(number: int) -> int:
            fewest = min(load)
            try:
                return load.index(fewest, first[number])
            except ValueError:
                return load.index(fewest)

        def better(number: int) -> int:
            return second[number] if load[second[number]] < load[first[number]] else first[number]

        return {"least_connections": least, "power_of_two": better}.get(self.strategy, first.__getitem__)
