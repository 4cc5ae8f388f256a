"""A SimPy model of a web application on one machine. It has no client span, and its workers are busy outside their spans."""

import random
from dataclasses import dataclass
from functools import cache
from itertools import count

import numpy as np
import simpy

from simulator.importers.traces.span import Origin, Peer, Span

SLICE_MS = 1.5


@dataclass(frozen=True)
class Application:
    """Times are in ms. `processes` accept from one socket, each with `threads`, and all share `cores`.

    outside_ms: CPU time before and after the span. wait_ms: a wait without a span.
    after_ms: a call after the response, whose span has no parent.
    database: the system that gets two queries of `query_ms` in total. is_local: they run on the same cores.
    is_single_core: a process computes on one core at a time, and its spans say so.
    """

    processes: int = 1
    threads: int = 1
    cores: int = 1
    work_ms: float = 20
    outside_ms: float = 3
    wait_ms: float = 0
    after_ms: float = 0
    query_ms: float = 0
    database: str = "postgresql"
    is_local: bool = False
    is_single_core: bool = True
    host: str = ""


class Run:
    """`spans` as the application exports them, and the `latencies_ms` that its users see."""

    def __init__(self, application, rate, requests=1200, seed=1):
        self.application, self.env, self.random = application, simpy.Environment(), random.Random(seed)
        self.spans, self.latencies_ms, self.ids = [], [], count(1)
        self.cores = simpy.Resource(self.env, application.cores)
        self.locks = [simpy.Resource(self.env, 1 if application.is_single_core else 1000) for _ in range(application.processes)]
        self.workers = simpy.Store(self.env)
        self.workers.items = [*range(application.processes)] * application.threads
        self.env.process(self.clients(rate, requests))
        self.env.run()

    def clients(self, rate, requests):
        for _ in range(requests):
            yield self.env.timeout(self.random.expovariate(rate / 1000))
            self.env.process(self.request())

    def draw(self, mean_ms):
        return self.random.gammavariate(6, mean_ms / 6) if mean_ms else 0

    def compute(self, time_ms, process=None):
        while time_ms > 0:
            with (simpy.Resource(self.env) if process is None else self.locks[process]).request() as lock:
                yield lock
                with self.cores.request() as core:
                    yield core
                    yield self.env.timeout(min(time_ms, SLICE_MS))
            time_ms -= SLICE_MS

    def request(self):
        application, arrived = self.application, self.env.now
        process = yield self.workers.get()
        yield from self.compute(self.draw(application.outside_ms / 2), process)
        trace, start = f"{next(self.ids):x}", self.env.now
        for _query in range(2 * bool(application.query_ms)):
            yield from self.compute(self.draw(application.work_ms / 3), process)
            sent, time_ms = self.env.now, self.draw(application.query_ms / 2)
            yield self.env.process(self.compute(time_ms)) if application.is_local else self.env.timeout(time_ms)
            self.record(trace, f"{next(self.ids):x}", process, sent, Peer(application.database, "store"))
        yield self.env.timeout(self.draw(application.wait_ms))
        yield from self.compute(self.draw(application.work_ms / (3 if application.query_ms else 1)), process)
        self.record(trace, trace, process, start)
        yield from self.compute(self.draw(application.outside_ms / 2), process)
        self.latencies_ms.append(self.env.now - arrived)
        if application.after_ms:
            sent = self.env.now
            yield self.env.timeout(self.draw(application.after_ms))
            self.record(f"{next(self.ids):x}", "1", process, sent, Peer("analytics", "service"))
            self.spans[-1] = self.spans[-1]._replace(parent="")
        self.workers.put(process)

    def record(self, trace, number, process, start, peer=None):
        origin = Origin(f"worker {process}", self.application.host, "" if peer else "8000", self.application.is_single_core)
        parent, name, kind = (trace, "SELECT", "client") if peer else ("", "GET /", "server")
        times = (round((10**9 + time) * 10**6) for time in (start, self.env.now))
        self.spans.append(Span(trace, number, parent, "web", name, kind, *times, False, peer=peer, origin=origin))


@cache
def find_highest_load(application, slo_ms):
    """The rate at which p99 reaches the SLO, to within 3 %."""
    low, high = 5.0, 640.0
    for _halving in range(8):
        rate = (low * high) ** 0.5
        is_met = np.quantile(Run(application, rate, 4000, seed=7).latencies_ms, 0.99) <= slo_ms
        low, high = (rate, high) if is_met else (low, rate)
    return low
