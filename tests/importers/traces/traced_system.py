"""A SimPy model of a gateway, a service and a database with known limits, which writes spans as OpenTelemetry would."""

import random
from dataclasses import dataclass
from functools import cache
from itertools import count

import simpy

from simulator.importers.traces.span import Origin, Peer, Span

MANY = 10_000
DATABASE, CACHE, TAX = Peer("db", "store"), Peer("redis", "cache"), Peer("tax", "service")


@dataclass(frozen=True)
class Setup:
    """Times are in ms. Threads, cores and pools are those of one process.

    pool_wait: where the wait for a connection lies: "before" the query's span, "inside" it, or in a "span" of its own.
    shares_cores: time slices instead of FIFO. event_loop: spans too start and end only when the one core is free, on a clock of whole ms.
    workers: the processes of an instance accept from one socket, one request each. http_pool: of the gateway, inside its client span.
    is_transaction: the queries keep one connection. commit_ms: it is kept for so long after the last one, without a span.
    call_ms: an external service is called between the queries.
    """

    rate: float = 20
    requests: int = 1500
    arrivals: str = "poisson"
    instances: int = 1
    is_named: bool = True
    workers: int = 0
    threads: int = MANY
    cores: int = MANY
    shares_cores: bool = False
    event_loop: bool = False
    work_ms: float = 10
    query_ms: float = 50
    queries: int = 1
    between_ms: float = 10
    commit_ms: float = 0
    call_ms: float = 0
    is_transaction: bool = True
    pool: int = MANY
    pool_wait: str = "before"
    http_pool: int = MANY
    has_gateway: bool = True
    keys: int = 0
    ttl_s: float = 30
    shows_keys: bool = True
    slow_spells: bool = False
    sampling: float = 1.0
    seed: int = 1


class System:
    def __init__(self, setup):
        self.setup, self.env, self.random = setup, simpy.Environment(), random.Random(setup.seed)
        self.spans, self.latencies, self.ids, self.turn, self.cached = [], [], count(1), count(), {}
        self.http_pool = simpy.Resource(self.env, setup.http_pool)
        self.threads, self.cores, self.pools = (
            [simpy.Resource(self.env, limit) for _ in range(setup.instances)]
            for limit in (setup.workers or setup.threads, 1 if setup.event_loop else setup.cores, setup.pool)
        )
        self.idle_workers = [list(range(setup.workers)) for _ in range(setup.instances)]
        self.env.process(self.users() if setup.arrivals == "closed" else self.clients())
        self.env.run()

    def draw(self, mean_ms):
        is_slow = self.setup.slow_spells and self.env.now % 5000 < 700
        return self.random.gammavariate(4, mean_ms / 4) * (3 if is_slow else 1)

    def span(self, trace, parent, service, name, kind, origin, body, peer=None, subject=0):
        """Runs `body(span id)` inside a span."""
        start, number = self.env.now, f"{next(self.ids):x}"
        yield from body(number)
        shift = start % 1 if self.setup.event_loop and service == "api" else 0
        times = (round((10**9 + time - shift) * 10**6) for time in (start, self.env.now))
        if random.Random(trace).random() < self.setup.sampling:
            self.spans.append(Span(trace, number, parent, service, name, kind, *times, False, peer=peer, origin=origin, subject=subject))

    def sleep(self, time_ms):
        yield self.env.timeout(time_ms)

    def clients(self):
        for _ in range(self.setup.requests):
            yield self.env.timeout(1000 / self.setup.rate * (self.random.expovariate(1) if self.setup.arrivals == "poisson" else 1))
            self.env.process(self.request())

    def users(self):
        def user():
            for _ in range(self.setup.requests // 4):
                yield from self.request()
                yield self.env.timeout(0.2)

        yield self.env.all_of([self.env.process(user()) for _ in range(4)])

    def request(self):
        trace, start, origin = f"{next(self.ids):x}", self.env.now, Origin("gateway")
        key = self.random.choices(range(self.setup.keys), _weights(self.setup.keys))[0] if self.setup.keys else 0

        def call(parent):
            with self.http_pool.request() as connection:
                yield connection
                yield from self.sleep(self.draw(0.5))
                yield from self.serve(trace, parent, key)
                yield from self.sleep(self.draw(0.5))

        def handle(parent):
            yield from self.sleep(self.draw(0.3))
            yield from self.span(trace, parent, "gateway", "GET", "client", origin, call)

        yield from self.span(trace, "", "gateway", "GET /", "server", origin, handle) if self.setup.has_gateway else call("")
        self.latencies.append(self.env.now - start)

    def serve(self, trace, parent, key):
        setup, instance = self.setup, next(self.turn) % self.setup.instances
        with self.threads[instance].request() as thread:
            yield thread
            yield from self.sleep(0.2)
            yield from self.on_the_loop(instance)
            worker = self.idle_workers[instance].pop(0) if setup.workers else 0
            origin = Origin(f"{instance} {worker}", f"host {instance}", "80") if setup.is_named else Origin()

            def handle(number):
                yield from self.compute(instance)
                yield from (self.read_through_cache if setup.keys else self.query)(trace, number, instance, origin, key)

            yield from self.span(trace, parent, "api", "GET /item", "server", origin, handle, subject=key + 1 if setup.shows_keys else 0)
            self.idle_workers[instance] += [worker] * bool(setup.workers)

    def on_the_loop(self, instance):
        if self.setup.event_loop:
            with self.cores[instance].request() as core:
                yield core

    def compute(self, instance):
        left = self.draw(self.setup.work_ms)
        while left > 0:
            with self.cores[instance].request() as core:
                yield core
                time_ms = min(left, self.setup.work_ms / 10) if self.setup.shares_cores else left
                yield self.env.timeout(time_ms)
            left -= time_ms

    def read_through_cache(self, trace, parent, instance, origin, key):
        yield from self.span(trace, parent, "api", "GET", "client", origin, lambda _: self.sleep(0.5), CACHE)
        if self.cached.setdefault(key, self.random.uniform(0, 1000 * self.setup.ttl_s)) < self.env.now:
            yield from self.query(trace, parent, instance, origin, key)
            yield from self.span(trace, parent, "api", "SETEX", "client", origin, lambda _: self.sleep(0.5), CACHE)
            self.cached[key] = self.env.now + 1000 * self.setup.ttl_s

    def query(self, trace, parent, instance, origin, _key):
        setup, connection = self.setup, self.pools[instance].request()

        def acquire(_number=None):
            yield connection
            yield from self.sleep(0.1)

        def execute(_number):
            yield from acquire() if setup.pool_wait == "inside" else ()
            yield from self.sleep(self.draw(setup.query_ms / setup.queries))
            yield from self.on_the_loop(instance)

        if setup.pool_wait == "span":
            yield from self.span(trace, parent, "api", "pg-pool.connect", "client", origin, acquire, DATABASE)
        elif setup.pool_wait == "before":
            yield from acquire()
        for number in range(setup.queries):
            yield from self.sleep(self.draw(setup.between_ms) if number else 0)
            if number and setup.call_ms:
                yield from self.span(trace, parent, "api", "GET", "client", origin, lambda _: self.sleep(self.draw(setup.call_ms)), TAX)
            if number and not setup.is_transaction:
                connection = self.pools[instance].request()
                yield from acquire()
            yield from self.span(trace, parent, "api", "SELECT", "client", origin, execute, DATABASE)
            if not setup.is_transaction:
                self.pools[instance].release(connection)
        if setup.commit_ms:
            yield from self.sleep(self.draw(setup.commit_ms))
        if setup.is_transaction:
            self.pools[instance].release(connection)


@cache
def _weights(keys):
    return [rank**-0.8 for rank in range(1, keys + 1)]
