"""A SimPy model of an entry service on an event loop. A span starts or ends only when the loop turns to its request."""

import random

import simpy

from simulator.importers.traces.span import Origin, Peer, Span


class EventLoop:
    """`spans` as the service exports them, and the `latencies_ms` that its users see. A request computes, and queries twice in between."""

    QUERY_MS = 10

    def __init__(self, rate_per_s, requests, seed=1):
        self.env, self.random = simpy.Environment(), random.Random(seed)
        self.core = simpy.Resource(self.env)
        self.spans, self.latencies_ms = [], []
        self.env.process(self.clients(rate_per_s, requests))
        self.env.run()

    def clients(self, rate_per_s, requests):
        for number in range(1, requests + 1):
            yield self.env.timeout(self.random.expovariate(rate_per_s / 1000))
            self.env.process(self.request(f"{number:x}"))

    def compute(self, mean_ms):
        """Returns when the work began."""
        time_ms = self.random.gammavariate(6, mean_ms / 6)
        with self.core.request() as turn:
            yield turn
            began = self.env.now
            yield self.env.timeout(time_ms)
        return began

    def request(self, trace):
        arrived = self.env.now
        began = yield from self.compute(3)
        for span, work_ms in (("2", 2), ("3", 15)):
            sent = self.env.now
            yield self.env.timeout(self.random.gammavariate(4, self.QUERY_MS / 4))
            resumed = yield from self.compute(work_ms)
            self.record(trace, span, sent, resumed, Peer("postgresql", "store"))
        self.record(trace, "1", began, self.env.now)
        self.latencies_ms.append(self.env.now - arrived)

    def record(self, trace, span, start, end, peer=None):
        parent, name, kind = ("1", "SELECT", "client") if peer else ("", "GET /", "server")
        times = (round((10**9 + time) * 10**6) for time in (start, end))
        origin = Origin("process", "host", "" if peer else "80", True)
        self.spans.append(Span(trace, span, parent, "web", name, kind, *times, False, peer=peer, origin=origin))
