"""Reconstructs service times from the requests that each server received.

A server has c workers and one FIFO queue. Its request number i, in order of arrival, gets a worker when it arrives or when departure
number i - c occurs, whichever is later. The rest of its stay is service time. Times are floats in ns.
"""

from dataclasses import dataclass, replace
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from simulator.scenarios.recordings.queues import Floats

Indices = NDArray[np.int64]

ROTATION_LAG = 30
"""After how many requests of a server its position in the rotation is compared."""

MAX_DRIFT = 1.1
"""The median drift over ROTATION_LAG requests, in turns, below which the servers are taking turns. Random selection drifts by 3.5."""


@dataclass(frozen=True)
class Visits:
    """When each request reached its server, how long it stayed there, and the server's index."""

    start: Floats
    stay: Floats
    server: Indices

    def moved(self, start: Floats) -> "Visits":
        """The same requests at other times."""
        return replace(self, start=start)

    @cached_property
    def arrivals(self) -> Indices:
        """The requests by server and then by arrival."""
        return self._by_server(self.start)

    @cached_property
    def departures(self) -> Indices:
        """The requests by server and then by departure."""
        return self._by_server(self.start + self.stay)

    @cached_property
    def position(self) -> Indices:
        """For each place in `arrivals` or `departures`, the number of earlier places of the same server."""
        counts = np.bincount(self.server)
        return np.arange(len(self.server)) - np.repeat(np.cumsum(counts) - counts, counts)

    def predecessors(self, workers: Indices) -> Indices:
        """For each request, the one whose departure frees a worker for it; -1 for the first requests of a server."""
        lag = workers[self.server[self.arrivals]]
        found = np.empty(len(lag), np.int64)
        found[self.arrivals] = np.where(self.position >= lag, self.departures[np.maximum(np.arange(len(lag)) - lag, 0)], -1)
        return found

    def work(self, workers: Indices) -> Floats:
        """The service time of each request, given the workers of each server. It is negative where the log contradicts them."""
        end, before = self.start + self.stay, self.predecessors(workers)
        return np.where(before >= 0, np.minimum(self.stay, end - end[before]), self.stay)

    def found_in_flight(self, slack: float = 0.0) -> Indices:
        """How many other requests each one found at its server, without those that left within `slack`."""
        start = self.start + self._offsets() + self.server * slack
        left = np.searchsorted((start + self.stay)[self.departures], start[self.arrivals] + slack, "right")
        found = np.empty(len(left), np.int64)
        found[self.arrivals] = np.maximum(np.arange(len(left)) - left, 0)
        return found

    def drift(self) -> float:
        """How far the servers drift from a fixed rotation, in turns: near 0 for round robin, with or without weights."""
        ranks = ranked(np.argsort(self.start, kind="stable"))[self.arrivals]
        last = np.flatnonzero(self.position >= 2 * ROTATION_LAG)
        if len(last) < ROTATION_LAG:
            return float("inf")
        earlier, later = ranks[last - ROTATION_LAG] - ranks[last - 2 * ROTATION_LAG], ranks[last] - ranks[last - ROTATION_LAG]
        return float(np.median(np.abs(later - earlier) / (later + earlier))) * 2**0.5 * ROTATION_LAG

    def rotation(self) -> Indices | None:
        """For each place in `arrivals`, its rank among all arrivals under round robin; None if the rotation is interrupted."""
        server, counts = self.server[self.arrivals], np.maximum(np.bincount(self.server), 1)
        ranks = ranked(np.argsort(self.start, kind="stable"))[self.arrivals]
        turn = len(server) / counts
        if turn.max() < 1.02 * turn.min():
            turn = np.full(len(counts), float(len(counts)))
        expected = self.position * turn[server]
        expected += (np.bincount(server, ranks - expected) / counts)[server]
        if np.quantile(np.abs(ranks - expected) / turn[server], 0.9) > 3:
            return None
        return ranked(np.argsort(expected, kind="stable"))

    def _offsets(self) -> Floats:
        """Time shifts that keep the servers apart, so that one sort orders the requests of all of them."""
        offsets: Floats = self.server.astype(np.float64) * (float(np.ptp(self.start)) + float(self.stay.max()) + 1.0)
        return offsets

    def _by_server(self, times: Floats) -> Indices:
        order = np.argsort(times, kind="stable")
        return order[np.argsort(self.server[order].astype(np.int16), kind="stable")]


def ranked(order: Indices) -> Indices:
    """The inverse of the permutation `order`."""
    ranks = np.empty(len(order), np.int64)
    ranks[order] = np.arange(len(order))
    return ranks
