"""Logs of the load balancer itself: what its clients saw, with the work that only it knows."""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.scenarios.recordings.requests import Reading, Requests

MS = 1_000_000


@dataclass(frozen=True)
class Played:
    """Requests in order of their start, in ns: when they began, how long they took, and their work."""

    start: NDArray[np.int64]
    duration: NDArray[np.int64]
    work: NDArray[np.int64]

    def log(self, **known) -> Requests:
        """As a log has them that tells durations in ms."""
        reading = Reading("csv", {}, duration_is="response")
        return Requests(self.start - self.start[0], reading, **{"duration_ns": self.duration // MS * MS} | known)


def played(strategy: str, servers: int, load: float, seed: int, count: int = 8000, law: str = "exponential") -> Played:
    """About `count` requests of 50 ms on so many servers, each busy for the share `load` of the time."""
    rate = load * servers / 0.05
    document = parse({
        "format": "distviz-scenario/1", "system": "load_balancer", "title": "a log", "duration_s": int(count / rate) + 1, "seed": seed,
        "config": {"arrivals": {"law": "poisson", "rate_per_s": rate}, "service": {"law": law, "mean_ms": 50},
                   "servers": [{"count": servers}], "strategy": {"name": strategy}}})
    parts = [part for part in play.prepare(document).columns("requests")]
    names = ("k", "outcome", "sent_ns", "done_ns", "start_ns", "depart_ns")
    number, outcome, *times = (np.concatenate([np.asarray(part[name]) for part in parts]) for name in names)
    over = np.flatnonzero(outcome == "ok")
    sent, done, start, depart = (column[over[np.argsort(number[over])]].astype(np.int64) for column in times)
    return Played(sent, done - sent, depart - start)
