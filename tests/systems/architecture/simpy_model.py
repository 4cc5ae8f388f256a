"""A reference implementation of architectures in SimPy, written from docs/reference/systems/architecture.md and the option texts.

It shares only the option classes with the product, for their defaults. Times are integer nanoseconds. It has no faults, sagas, gateways,
zones or threats, and its balancers use round robin.

Each call has its own `request`: the key, the deadline, and whether the call is `over`, which the other branches of a failed `together`
check.
"""

import itertools
import random
from collections import Counter, OrderedDict, defaultdict, deque
from math import inf
from statistics import fmean
from types import SimpleNamespace

import numpy as np
import simpy

from simulator.systems.architecture.options.diagram import Ask, Link
from tests.systems.architecture.simpy_draws import Call, Draws

MS, S = 10**6, 10**9
QUEUE_CORES = 4
HIT = "hit"


class Pool:
    """A FIFO pool of cores, threads or deliveries. It integrates the number in use over time."""

    def __init__(self, env, size):
        self.env, self.size, self.used, self.waiting, self.area = env, size or inf, 0, deque(), 0

    def acquire(self):
        if self.used < self.size:
            self.used += 1
            self.area -= self.env.now
        else:
            self.waiting.append(self.env.event())
            yield self.waiting[-1]

    def release(self):
        if self.waiting:
            self.waiting.popleft().succeed()
        else:
            self.used -= 1
            self.area += self.env.now

    def mean_used(self):
        return self.area / self.env.now + self.used


class Model:
    """One run of a diagram. Generators that stand for a call or a step return whether it succeeded."""

    def __init__(self, config, seed):
        self.config, self.env, self.rng = config, simpy.Environment(), random.Random(seed)
        self.parts = {part.name: part for part in config.parts}
        self.links = defaultdict(Link, {(link.source, link.target): link for link in config.links})
        self.instances = {part.name: [self.instance(part) for _ in range(getattr(part, "instances", 1))] for part in config.parts}
        self.turn, self.spent_tokens, self.count, self.latencies = Counter(), Counter(), Counter(), []
        for part in config.parts:
            if part.kind == "clients":
                weights = list(itertools.accumulate(rank**-part.skew for rank in range(1, part.things + 1)))
                for _ in range(getattr(part.arrivals, "clients", 1)):
                    self.env.process(self.client(part, weights))

    def instance(self, part):
        threads = getattr(part, "threads", None) or getattr(part, "connections", None)
        cores = None if part.kind == "function" else getattr(part, "cores", QUEUE_CORES)
        return SimpleNamespace(
            part=part,
            cores=Pool(self.env, cores),
            threads=Pool(self.env, threads),
            backlog=getattr(part, "backlog", 0),
            deliveries=Pool(self.env, getattr(part, "at_once", None)),
            environments=Pool(self.env, getattr(part, "limit", None)),
            idle_since=[],
            entries=OrderedDict(),
            fetches={},
        )

    # Random draws

    def duration(self, law):
        if law.law == "deterministic":
            return law.mean_ms * MS
        stages = getattr(law, "stages", 1)
        return sum(self.rng.expovariate(stages / law.mean_ms) for _ in range(stages)) * MS

    def demand(self, law, request):
        return request.draws.take(id(law), lambda: self.duration(law))

    def travel(self, delay):
        if delay.law == "constant":
            yield self.env.timeout(round(delay.delay_ms * MS))
        elif delay.law == "uniform":
            yield self.env.timeout(round(self.rng.uniform(delay.minimum_ms, delay.maximum_ms) * MS))
        elif delay.law == "exponential":
            yield self.env.timeout(round((delay.minimum_ms + self.rng.expovariate(1 / delay.mean_ms)) * MS))

    def back_off(self, link, retry):
        longest = min(link.backoff_ms * link.multiplier ** (retry - 1), link.backoff_most_ms) * MS
        return round(longest * (self.rng.uniform(0.8, 1.2) if link.grpc_jitter else self.rng.random()))

    def fails(self, endpoint, request):
        return self.rng.random() < endpoint.errors

    # Callers

    def client(self, part, weights):
        arrivals = part.arrivals
        closed = arrivals.law == "closed"
        mean = arrivals.think_ms * MS if closed else S / arrivals.rate_per_s
        even = arrivals.think == "constant" if closed else arrivals.law == "deterministic"
        while True:
            yield self.env.timeout(round(mean if even else self.rng.expovariate(1 / mean)))
            request = self.env.process(self.request(part, weights))
            if closed:
                yield request

    def request(self, part, weights):
        asks = part.asks or [Ask(part=next(other.name for other in self.config.parts if other.kind != "clients"))]
        ask, began = self.rng.choices(asks, [ask.share for ask in asks])[0], self.env.now
        request = SimpleNamespace(
            key=self.rng.choices(range(part.things), cum_weights=weights)[0],
            deadline=began + round(part.patience_ms * MS) if part.patience_ms else inf,
            over=False,
            draws=Draws(),
        )
        if (yield from self.call(part.name, ask.part, ask.endpoint, request)):
            self.latencies.append((self.env.now - began) / MS)
        else:
            self.count["failed"] += 1

    def call(self, source, target, endpoint, request, tries=None):
        """All attempts of a call, with their timeouts, back-off and retry budget. Without a target, each attempt draws a route."""
        env, named = self.env, (target, endpoint)
        request = Call(request, request.draws.take(named, dict))
        for attempt in itertools.count(1):
            if request.over or env.now >= request.deadline:
                return False
            target, endpoint = named if named[0] else self.route(self.parts[source], named[1])
            link = self.links[source, target]
            ok = yield from self.send(source, target, endpoint, request, attempt > 1)
            if ok is None or not self.may_retry(source, target, ok) or attempt >= (tries or link.tries):
                return ok
            yield env.timeout(min(self.back_off(link, attempt), request.deadline - env.now))

    def send(self, source, target, endpoint, request, is_retry):
        """One attempt with its timeout. A subclass returns None for one that it did not make."""
        timeout_ms = self.links[source, target].timeout_ms
        self.count["retries"] += is_retry
        limit = min(round(timeout_ms * MS) if timeout_ms else inf, request.deadline - self.env.now)
        return (yield from self.within(limit, self.attempt(source, target, endpoint, request)))

    def route(self, part, endpoint):
        routes = [route for route in part.routes if route.path == endpoint] or [route for route in part.routes if not route.path]
        route = self.rng.choices(routes, [route.weight for route in routes])[0]
        offered = [offer.name for offer in getattr(self.parts[route.target], "endpoints", [])]
        return route.target, route.endpoint or (endpoint if endpoint in offered else "")

    def may_retry(self, source, target, ok):
        """Charge the outcome of an attempt to the link's budget, which is counted in thousandths as in gRPC."""
        link = self.links[source, target]
        spent = self.spent_tokens[source, target] + (-round(link.ratio * 1000) if ok else 1000)
        self.spent_tokens[source, target] = spent = min(max(spent, 0), link.budget * 1000)
        return not ok and (not link.budget or spent < link.budget * 500)

    def within(self, limit, generator):
        """The generator's result, or False after `limit`; it continues in either case."""
        if limit == inf:
            return (yield from generator)
        process, end = self.env.process(generator), self.env.now + limit
        yield process | self.env.timeout(limit)
        return self.env.now < end and process.value

    def attempt(self, source, target, endpoint, request):
        part, instances, delay = self.parts[target], self.instances[target], self.links[source, target].delay
        if part.kind == "store" and (endpoint == "write" or part.reads == "leader"):
            instance = instances[0]
        elif part.kind == "cache" and not part.target:
            instance = instances[request.key % len(instances)]
        else:
            instance = instances[self.turn[source, target] % len(instances)]
            self.turn[source, target] += 1
        yield from self.travel(delay)
        ok = yield from self.serve(instance, endpoint, request)
        self.count[target, "answered" if ok else "failed"] += 1
        yield from self.travel(delay)
        return ok

    # Servers

    def serve(self, instance, endpoint, request):
        threads = instance.threads
        if threads.used >= threads.size and instance.backlog is not None and len(threads.waiting) >= instance.backlog:
            return False
        yield from threads.acquire()
        request = SimpleNamespace(key=request.key, instance=instance, deadline=request.deadline, over=False, draws=Draws(request.known))
        kind = instance.part.kind
        ok = (self.env.now <= request.deadline or kind == "function") and (yield from getattr(self, kind)(instance, endpoint, request))
        request.over = True
        threads.release()
        return ok

    def spend(self, duration, request):
        """Let time pass, but not beyond the deadline."""
        left = request.deadline - self.env.now
        ok = duration <= left or self.config.finishes_late_work
        yield self.env.timeout(duration if ok else max(left, 0))
        return ok

    def work(self, instance, law, request):
        yield from instance.cores.acquire()
        duration = round(self.demand(law, request) / getattr(instance.part, "speed", 1))
        ok = not request.over and self.env.now <= request.deadline and (yield from self.spend(duration, request))
        instance.cores.release()
        return ok

    def steps(self, instance, steps, request):
        for step in steps:
            if step.do == "work":
                ok = yield from self.work(instance, step.time, request)
            elif step.do == "pause":
                ok = yield from self.spend(round(self.demand(step.time, request)), request)
            elif step.do == "together":
                ok = yield from self.together(instance, step.branches, request)
            else:
                ok = yield from self.repeated(instance, step, request)
            if not ok or request.over:
                request.over = True
                return False
        return True

    def repeated(self, instance, step, request):
        for _ in range(step.times):
            is_skipped = request.draws.take(id(step), self.rng.random) >= step.share
            ok = is_skipped or (yield from self.access(instance.part.name, step, request))
            if not ok and step.needed:
                return False
        return True

    def access(self, source, step, request):
        """One call of a step, with cache-aside if it names a cache."""
        cache, is_write = self.parts.get(step.cache), step.endpoint == "write"
        if cache and not is_write:
            response = yield from self.look_aside(source, step, request)
            if response == HIT or not (response or cache.passed_over or not step.needed):
                return bool(response)
        ok = yield from self.call(source, step.part, step.endpoint, request)
        if cache and is_write and cache.forgets and (ok or not step.needed):
            yield from self.call(source, cache.name, "delete", request)
        elif cache and not is_write and ok:
            yield from self.call(source, cache.name, "set", request)
        return ok

    def look_aside(self, source, step, request):
        return self.call(source, step.cache, "get", request)

    def together(self, instance, branches, request):
        running = [self.env.process(self.steps(instance, branch, request)) for branch in branches]
        while running:
            yield self.env.any_of(running)
            if any(branch.triggered and not branch.value for branch in running):
                return False
            running = [branch for branch in running if not branch.triggered]
        return True

    def service(self, instance, name, request):
        endpoint = next(endpoint for endpoint in instance.part.endpoints if name in ("", endpoint.name))
        return (yield from self.steps(instance, endpoint.steps, request)) and not self.fails(endpoint, request)

    def store(self, instance, endpoint, request):
        return (yield from self.work(instance, instance.part.write if endpoint == "write" else instance.part.read, request))

    def balancer(self, instance, endpoint, request):
        part = instance.part
        return (yield from self.work(instance, part.work, request)) and (yield from self.call(part.name, part.target, endpoint, request))

    def cache(self, instance, endpoint, request):
        part, key = instance.part, request.key
        if not (yield from self.work(instance, part.work, request)):
            return False
        if endpoint == "set":
            self.keep(instance, key)
            return True
        if endpoint == "delete":
            instance.entries.pop(key, None)
            return True
        hit = self.look_up(instance, key) if part.hit_share is None else request.draws.take("hit", self.rng.random) < part.hit_share
        if not hit and key in instance.fetches:
            instance.fetches[key].append(turn := self.env.event())
            hit = yield turn
        self.count["hits" if hit else "misses"] += 1
        if hit:
            return self.respond_to_hit(instance, endpoint, request)
        return not part.target or (yield from self.fetch(instance, endpoint, request))

    def respond_to_hit(self, instance, endpoint, request):
        return HIT

    def fetch(self, instance, endpoint, request):
        part, key = instance.part, request.key
        waiters = instance.fetches.setdefault(key, []) if part.shared else []
        ok = yield from self.call(part.name, part.target, endpoint, request)
        if ok:
            self.keep(instance, key)
        if waiters and not ok:
            waiters.pop(0).succeed(False)
        else:
            for waiter in instance.fetches.pop(key, []):
                waiter.succeed(True)
        return ok

    def keep(self, instance, key):
        part = instance.part
        instance.entries[key] = self.env.now + (round(part.ttl_s * S) if part.ttl_s else inf)
        instance.entries.move_to_end(key)
        if len(instance.entries) > (part.capacity or inf):
            instance.entries.popitem(last=False)

    def look_up(self, instance, key):
        hit = instance.entries.get(key, 0) > self.env.now
        if hit:
            instance.entries.move_to_end(key)
        return hit

    def queue(self, instance, endpoint, request):
        ok = yield from self.work(instance, instance.part.work, request)
        if ok:
            self.count[instance.part.name, "accepted"] += 1
            message = SimpleNamespace(key=request.key, deadline=inf, over=False, draws=Draws(request.draws.take("message", dict)))
            self.env.process(self.deliver(instance, message))
        return ok

    def deliver(self, instance, message):
        part = instance.part
        yield from instance.deliveries.acquire()
        ok = yield from self.call(part.name, part.target, part.endpoint, message, part.tries)
        instance.deliveries.release()
        self.count[part.name, "processed" if ok else "dead_letters"] += 1

    def function(self, instance, endpoint, request):
        part, pool, env = instance.part, instance.environments, self.env
        if pool.used >= pool.size and not part.wait_s:
            return False
        if pool.used < pool.size:
            yield from pool.acquire()
        else:
            pool.waiting.append(turn := env.event())
            yield turn | env.timeout(round(part.wait_s * S))
            if not turn.triggered:
                pool.waiting.remove(turn)
                return False
        instance.idle_since = [since for since in instance.idle_since if env.now - since < part.keep_alive_s * S]
        if instance.idle_since:
            instance.idle_since.pop()
        else:
            yield env.timeout(round(self.duration(part.start)))
        ok = env.now <= request.deadline and (yield from self.steps(instance, part.steps, request))
        instance.idle_since.append(env.now)
        pool.release()
        return ok

    # Results

    def figures(self, seconds):
        """Run the model and return its figures under the same names as `differential.figures`."""
        self.env.run(round(seconds * S) + 1)
        count, latencies = self.count, self.latencies
        found = {"ok": len(latencies), "failed": count["failed"], "retries": count["retries"]}
        if latencies:
            found |= {"mean_ms": fmean(latencies), "max_ms": max(latencies)}
            found |= {f"p{rank}_ms": float(np.percentile(latencies, rank)) for rank in (50, 90, 99)}
        if count["hits"] + count["misses"]:
            found["hit_share"] = count["hits"] / (count["hits"] + count["misses"])
        for name, part in self.parts.items():
            if part.kind != "clients":
                pools = [instance.environments if part.kind == "function" else instance.cores for instance in self.instances[name]]
                found[f"{name}.utilisation"] = fmean(pool.mean_used() / pool.size for pool in pools)
                outcomes = ("answered", "failed", *(("accepted", "processed", "dead_letters") if part.kind == "queue" else ()))
                found |= {f"{name}.{outcome}": count[name, outcome] for outcome in outcomes}
        return found
