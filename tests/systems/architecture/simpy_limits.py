"""Adds connection pools, time slices, deadlines that are not propagated, TTL jitter and stale-while-revalidate to `simpy_model.py`."""

from collections import Counter, deque
from math import inf
from types import SimpleNamespace

from tests.systems.architecture.simpy_draws import Draws
from tests.systems.architecture.simpy_model import HIT, MS, Model, S

FIRST_STALE_HIT = "first stale hit"


class LimitsModel(Model):
    """A `request` also has the instance at which it runs."""

    def __init__(self, config, seed):
        super().__init__(config, seed)
        self.open_to, self.pools = Counter(), {}
        for link in config.links:
            for instance in self.instances[link.source] if link.pool_size else ():
                pool = self.pools[id(instance), link.target] = SimpleNamespace(link=link, opened=0, idle=0, waiting=deque())
                while not link.pool_lazy and self.connect(pool):
                    pass

    def instance(self, part):
        instance = super().instance(part)
        instance.refreshing = set()
        return instance

    # Connection pools

    def spare_connections(self, instance):
        return instance.threads.size - instance.threads.used - self.open_to[instance.part.name]

    def connect(self, pool):
        target = pool.link.target
        is_refused = self.parts[target].kind == "store" and min(map(self.spare_connections, self.instances[target])) < 1
        if is_refused or pool.opened == pool.link.pool_size:
            return False
        pool.opened += 1
        pool.idle += 1
        self.open_to[target] += 1
        return True

    def hand_out(self, pool):
        while pool.waiting and (pool.idle or self.connect(pool)):
            pool.idle -= 1
            pool.waiting.popleft().succeed()

    def acquisition_limit(self, link):
        return round(link.pool_timeout_ms * MS) if link.pool_timeout_ms else inf

    def send(self, source, target, endpoint, request, is_retry):
        if not self.links[source, target].pool_size:
            return (yield from super().send(source, target, endpoint, request, is_retry))
        pool, turn = self.pools[id(request.instance), target], self.env.event()
        pool.waiting.append(turn)
        self.hand_out(pool)
        if not turn.triggered:
            limit = min(self.acquisition_limit(pool.link), request.deadline - self.env.now)
            yield turn if limit == inf else turn | self.env.timeout(limit)
        if not turn.triggered:
            pool.waiting.remove(turn)
            if self.env.now >= request.deadline:
                return None
            self.count["retries"] += is_retry
            return False
        is_needless = request.over or self.env.now >= request.deadline
        ok = None if is_needless else (yield from super().send(source, target, endpoint, request, is_retry))
        pool.idle += 1
        self.hand_out(pool)
        return ok

    def attempt(self, source, target, endpoint, request):
        keeps_deadline = getattr(self.parts[source], "propagates_deadline", True)
        is_pooled = bool(self.links[source, target].pool_size)
        deadline = request.deadline if keeps_deadline else inf
        sent = SimpleNamespace(key=request.key, deadline=deadline, is_pooled=is_pooled, known=request.known)
        return super().attempt(source, target, endpoint, sent)

    def serve(self, instance, endpoint, request):
        if instance.part.kind == "store" and request.is_pooled:
            query = SimpleNamespace(deadline=request.deadline, over=False, draws=Draws(request.known))
            return (yield from self.store(instance, endpoint, query))
        if instance.part.kind == "store" and self.spare_connections(instance) < 1:
            return False
        return (yield from super().serve(instance, endpoint, request))

    # Time slices

    def work(self, instance, law, request):
        if not getattr(instance.part, "time_slice_ms", None):
            return (yield from super().work(instance, law, request))
        left, may_be_late = round(self.demand(law, request) / getattr(instance.part, "speed", 1)), False
        while left:
            yield from instance.cores.acquire()
            piece = min(left, round(instance.part.time_slice_ms * MS))
            ok = not request.over and (may_be_late or self.env.now <= request.deadline) and (yield from self.spend(piece, request))
            instance.cores.release()
            if not ok or request.over:
                return False
            left, may_be_late = left - piece, self.config.finishes_late_work
        return True

    # Caches

    def keep(self, instance, key):
        super().keep(instance, key)
        part = instance.part
        if part.ttl_s:
            instance.entries[key] += round((part.ttl_s * part.ttl_jitter * self.rng.uniform(-1, 1) + (part.stale_s or 0)) * S)
        instance.refreshing.discard(key)

    def respond_to_hit(self, instance, endpoint, request):
        part, key = instance.part, request.key
        is_stale = part.hit_share is None and instance.entries.get(key, inf) - round((part.stale_s or 0) * S) <= self.env.now
        if not is_stale or key in instance.refreshing:
            return HIT
        instance.refreshing.add(key)
        if not part.target:
            return FIRST_STALE_HIT
        self.env.process(self.refresh_own(instance, endpoint, self.background(request)))
        return HIT

    def background(self, request):
        return SimpleNamespace(
            key=request.key, instance=request.instance, deadline=inf, over=False, draws=Draws(request.draws.take("refresh", dict))
        )

    def refresh_own(self, instance, endpoint, request):
        if (yield from self.call(instance.part.name, instance.part.target, endpoint, request)):
            self.keep(instance, request.key)
        instance.refreshing.discard(request.key)

    def look_aside(self, source, step, request):
        response = yield from super().look_aside(source, step, request)
        if response == FIRST_STALE_HIT and not request.over:
            self.env.process(self.refresh(source, step, self.background(request)))
        return HIT if response == FIRST_STALE_HIT else response

    def refresh(self, source, step, request):
        is_fetched = yield from self.call(source, step.part, step.endpoint, request)
        if not (is_fetched and (yield from self.call(source, step.cache, "set", request))):
            yield from self.call(source, step.cache, "unlock", request)

    def cache(self, instance, endpoint, request):
        if endpoint != "unlock":
            return (yield from super().cache(instance, endpoint, request))
        if ok := (yield from self.work(instance, instance.part.work, request)):
            instance.refreshing.discard(request.key)
        return ok
