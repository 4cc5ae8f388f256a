"""The bottleneck: the component that limits throughput, which need not be the one where requests wait.

A full pool (threads, connections, environments, deliveries) is often a symptom: its calls wait for something further on. So a pool's
utilisation is taken net of the time that its calls spend queued elsewhere (by Little's law), and compared with the utilisation of what they
are queued for; the highest is the cause, as in the asymptotic bounds of a closed network (Denning and Buzen, 1978). Of several causes, the
one is named whose removal would let most requests through. Where nothing is saturated, it is the resource that would saturate first.
A component that is too slow for its callers' timeouts, or fills a pool with failed attempts, is a cause too (failures.py).
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import product
from typing import NamedTuple

from simulator.systems.architecture.bottlenecks.failures import ASYNCHRONOUS, FAILING, MIN_FAILURES, Failures, Origin
from simulator.systems.architecture.bottlenecks.usage import POOLS, Call, Usage

RESOURCES = (
    "cores",
    "threads",
    "connections",
    "concurrency",
    "deliveries",
    "rate_limit",
    "scaling",
    "paused",
    "unreachable",
    "down",
    "account",
    "memory",
    "streams",
    "single_flight",
    "slow",
    "errors",
    "network",
    "deadlock",
    "connection_pool",
    "max_connections",
)
"""The resources that can limit a component. Traces store the index, so new ones are appended."""
FAULTS = ("paused", "unreachable", "down", "deadlock")
SATURATED = 0.95
MATERIAL = 0.1
"""The share of a pool that another component must hold to be a possible cause."""
TIE_BREAK_WEIGHT = 0.01
"""The weight of a queue that does not grow, or of calls that would only be queued elsewhere: enough to break a tie."""
WASTING = 1.5
"""The rank of a component that is slow or returns errors: above any utilisation, below a fault."""
TIE = 0.02
"""Between a pool and what it waits for, a difference in utilisation this small is decided against the pool."""


class PoolTimeouts(NamedTuple):
    """A link, and the share of its attempts that get no connection in time."""

    source: int
    target: int
    share: float


@dataclass(frozen=True, slots=True)
class Bottleneck:
    """component, queued_at, refused_at: numbers of components, or -1. saturated: it limits throughput now.

    queued: requests or messages that wait at `queued_at`, the component with most; blocked: all that wait because of it.
    refused_share: of the calls of `refused_at`. failing_share: of the calls to `failing_at`, those that time out or fail because it is
    slow or returns errors. target: of the link, if it is a connection pool of `component`.
    queued_for: the target of a link, if most of those at `queued_at` wait for one of its connections.
    """

    component: int
    resource: str
    utilisation: float
    saturated: bool
    queued_at: int = -1
    queued: int = 0
    blocked: int = 0
    refused_at: int = -1
    refused_share: float = 0.0
    failing_at: int = -1
    failing_share: float = 0.0
    target: int = -1
    queued_for: int = -1
    pool_timeouts: PoolTimeouts | None = None
    since_ns: int = 0  # set if a summary describes only the end of the run


class Cause(NamedTuple):
    """A resource that may limit throughput. Of several, that with the highest `rank` does."""

    rank: float
    component: int
    resource: str


class Symptom(NamedTuple):
    """A component at which requests queue or are refused; `excess`: about how many it has not served in the window."""

    component_id: int
    cause: Cause
    excess: float


class Diagnosis:
    """The components in one window. down: those that were called and cannot serve. failed: requests and messages that finally failed.

    optional: components whose refusals fail no request. deadlocked: those whose threads wait for each other (deadlock.py).
    """

    def __init__(
        self,
        components: Sequence[Usage],
        calls: Sequence[Call],
        down: Collection[int],
        failed: int,
        optional: Collection[int] = (),
        deadlocked: Collection[int] = (),
    ) -> None:
        self._optional, self._deadlocked = optional, deadlocked
        self._components, self._calls = components, calls
        self._down, self._failed = down, failed
        failures = Failures(components, calls)
        self._origins = {call: origin for call in calls if (origin := failures.origin(call))}
        self._callers: list[list[Call]] = [[] for _ in components]
        for call in calls:
            self._callers[call.target].append(call)
        self._shares: dict[tuple[int, int], float] = {}
        self._causes: dict[int, Cause] = {}

    def bottleneck(self, growing: Collection[int] = (), only_growing: bool = False) -> Bottleneck | None:
        """The bottleneck, or None if nothing is in use.

        growing: components whose queue is known to keep growing; only_growing: name their cause.
        """
        component_ids = growing if only_growing else range(len(self._components))
        symptoms = [symptom for component_id in component_ids for symptom in self._symptoms(component_id, component_id in growing)]
        if not only_growing:
            symptoms += self._timeouts()
        if not symptoms:
            return self._first_to_saturate()
        causes = sorted({symptom.cause.component for symptom in symptoms})
        excess = {cause: sum(symptom.excess for symptom in symptoms if symptom.cause.component == cause) for cause in causes}
        chosen = max(causes, key=lambda cause: self._gain(cause, excess[cause], causes)) if len(causes) > 1 else causes[0]
        return self._described([symptom for symptom in symptoms if symptom.cause.component == chosen])

    def _symptoms(self, component_id: int, grows: bool) -> Iterator[Symptom]:
        used, weight = self._components[component_id], TIE_BREAK_WEIGHT if component_id in self._optional else 1.0
        if used.kind == "clients":
            return
        if fault := self._fault(component_id):
            unserved = max(0, used.calls - used.ended * (fault.resource != "down"))
            yield Symptom(component_id, fault, used.waiting + used.paused + weight * unserved)
            return
        is_queued = used.waiting or used.deferred or used.cores.queued >= 1 or used.pool.queued >= 1
        if not (grows or is_queued or used.rejected or used.throttled):
            return
        if used.deferred and used.kind != "queue" and (grows or (used.kind == "gateway" and used.deferred >= MIN_FAILURES)):
            yield Symptom(component_id, self._behind_held_calls(component_id), used.deferred + used.throttled)
            return
        cores, pool, in_pool = used.cores, used.pool, used.waiting > 0 and used.pool.growth + used.deferred > used.cores.growth
        if (cores.utilisation >= SATURATED and cores.queued >= 1) or (grows and not in_pool):
            yield Symptom(
                component_id,
                Cause(cores.utilisation, component_id, "cores"),
                max(0, cores.growth) + TIE_BREAK_WEIGHT * cores.queued + used.expired,
            )
        is_full = max(pool.utilisation, used.account) >= SATURATED and pool.queued >= 1
        redelivers = used.kind == "queue" and used.deferred >= MIN_FAILURES
        is_blocked = in_pool and self._behind_pool(component_id, frozenset()).resource in FAULTS
        if is_full or redelivers or is_blocked or _refuses(used, used.rejected) or (grows and in_pool and not _scales(used)):
            excess = max(0, pool.growth) + TIE_BREAK_WEIGHT * pool.queued + weight * used.rejected + used.deferred + used.expired * is_full
            yield Symptom(component_id, self._behind_pool(component_id, frozenset()), excess)
        elif _scales(used):
            yield Symptom(component_id, Cause(1.0, component_id, "scaling"), max(0, pool.growth) + TIE_BREAK_WEIGHT * pool.queued)
        if _refuses(used, used.throttled):
            yield Symptom(component_id, Cause(1.0, component_id, _throttle(used)), weight * used.throttled)

    def _timeouts(self) -> list[Symptom]:
        """A symptom for each slow component. Timeouts that retries make up for, and those of optional calls, limit nothing."""
        lost: dict[Cause, float] = {}
        for call, origin in self._origins.items():
            count = min(max(call.timeouts, call.failures), self._failed)
            if origin.resource != "errors" and count >= max(MIN_FAILURES, FAILING * call.ended):
                cause = Cause(WASTING, origin.component, origin.resource)
                lost[cause] = max(lost.get(cause, 0.0), count)
        return [Symptom(cause.component, cause, count) for cause, count in lost.items()]

    def _wasting(self, component_id: int) -> Iterator[Cause]:
        """Components whose timeouts or errors, with the back-off after them, take at least half of a pool."""
        held = self._components[component_id].pool.used or sum(call.awaited for call in self._calls if call.source == component_id)
        for call, origin in self._origins.items():
            is_awaited = self._components[call.source].kind not in ASYNCHRONOUS
            share = 1.0 if call.source == component_id else self._share(component_id, call.source) * is_awaited
            if share and 2 * share * call.wasted >= held:
                yield Cause(WASTING, origin.component, origin.resource)

    def _fault(self, component_id: int) -> Cause | None:
        used = self._components[component_id]
        if component_id in self._down:
            return Cause(3.0, component_id, "down")
        if used.paused or used.unreachable:
            return Cause(3.0, component_id, "paused" if used.paused >= used.unreachable else "unreachable")
        return Cause(3.0, component_id, "deadlock") if component_id in self._deadlocked else None

    def _behind_pool(self, component_id: int, visited: frozenset[int]) -> Cause:
        """The cause of a full pool: its own size, its component's cores, or something that its calls wait for."""
        if component_id in self._causes:
            return self._causes[component_id]
        used = self._components[component_id]
        if used.account > used.pool.utilisation + TIE and (largest := self._largest_in_account()) not in visited | {component_id}:
            return self._behind_pool(largest, visited | {component_id})
        causes = [self._own_pool(component_id), *self._wasting(component_id)]
        if used.cores.used + used.cores.queued >= MATERIAL * used.pool.used and used.kind != "function":
            causes.append(Cause(used.cores.utilisation + TIE, component_id, "cores"))
        for other in range(len(self._components)):
            if other != component_id and other not in visited and (share := self._share(component_id, other)) > 0:
                causes += self._offered_by(other, share, used.pool.used, visited | {component_id})
        self._causes[component_id] = max(causes)
        return self._causes[component_id]

    def _behind_held_calls(self, component_id: int) -> Cause:
        """A gateway holds calls at its rate limit; a cache for a fetch, which may be slow because its target is saturated."""
        if self._components[component_id].kind == "gateway":
            return Cause(1.0, component_id, "rate_limit")
        return max(Cause(SATURATED, component_id, "single_flight"), self._behind_pool(component_id, frozenset()))

    def _largest_in_account(self) -> int:
        sharing = [number for number, used in enumerate(self._components) if used.account]
        return max(sharing, key=lambda number: self._components[number].cores.used)

    def _own_pool(self, component_id: int) -> Cause:
        """The size of a pool as a cause; for a function, that of its account where other functions take the rest of it."""
        used, net = self._components[component_id], self._net_utilisation(component_id)
        if used.account > used.pool.utilisation + TIE:
            return Cause(net + used.account - used.pool.utilisation, component_id, "account")
        return Cause(net, component_id, used.pool_name)

    def _offered_by(self, component_id: int, share: float, held: float, visited: frozenset[int]) -> Iterator[Cause]:
        """The causes at a component that gets `share` of its calls from a pool of which `held` places are in use."""
        used, least = self._components[component_id], MATERIAL * held
        if fault := self._fault(component_id):
            if fault.resource in ("down", "deadlock") or share * (used.paused + used.unreachable) >= min(least, 1.0):
                yield fault
            return
        if used.kind != "function" and share * (used.cores.used + used.cores.queued) >= least:
            yield Cause(used.cores.utilisation + TIE, component_id, "cores")
        if used.kind not in POOLS or used.kind == "queue":
            return
        if used.retries > MATERIAL * used.calls and share >= MATERIAL:  # the pool's calls back off from its refusals
            if used.rejected > MATERIAL * used.honest:
                yield self._behind_pool(component_id, visited)._replace(rank=2.0)
            elif used.throttled > MATERIAL * used.honest:
                yield Cause(2.0, component_id, _throttle(used))
        if used.pool.used and share * (used.pool.used + used.pool.queued) >= least:
            cause = Cause(1.0, component_id, "scaling") if _scales(used) else self._behind_pool(component_id, visited)
            yield cause._replace(rank=cause.rank + TIE * (cause.resource != "cores"))

    def _net_utilisation(self, component_id: int) -> float:
        """How full the pool would be if its calls were never queued."""
        used = self._components[component_id]
        if not used.pool.used:
            return 0.0
        blocked = used.cores.queued * (used.kind != "queue")
        for number, other in enumerate(self._components):
            queued = other.cores.queued + other.pool.queued * (other.kind != "queue") + other.paused + other.unreachable
            if queued and number != component_id:
                blocked += self._share(component_id, number) * queued
        return used.pool.utilisation * max(0.0, 1.0 - blocked / used.pool.used)

    def _share(self, source: int, target: int) -> float:
        """The share of the calls of `target` for which `source` waits, directly or through others."""
        if (source, target) not in self._shares:
            self._shares[source, target] = 0.0
            calls = self._callers[target]
            own = sum(
                call.attempts * (1.0 if call.source == source else self._share(source, call.source))
                for call in calls
                if call.source == source or self._components[call.source].kind not in ASYNCHRONOUS
            )
            self._shares[source, target] = own / (sum(call.attempts for call in calls) or 1.0)
        return self._shares[source, target]

    def _gain(self, cause: int, excess: float, causes: Collection[int]) -> float:
        """How many of `excess` extra calls to `cause` would succeed, given the spare capacity of the components downstream."""
        if self._fault(cause) or self._components[cause].kind == "queue":
            return excess
        if any(self._follows(other, cause) for other in causes if self._net_saturated(other)):
            return TIE_BREAK_WEIGHT * excess
        gain, served = excess, _served(self._components[cause])
        for number, other in enumerate(self._components):
            if number != cause and (visits := self._share(cause, number) * other.calls / served):
                pool = self._net_utilisation(number) if other.kind != "queue" else 0.0
                utilisation = 1.0 if self._fault(number) else max(other.cores.utilisation, pool, 1e-9)
                spare = _served(other) * (1.0 / utilisation - 1.0)
                gain = min(gain, excess - max(0.0, excess * visits - spare) / max(1.0, visits))
        return max(gain, TIE_BREAK_WEIGHT * excess)

    def _net_saturated(self, component_id: int) -> bool:
        return max(self._components[component_id].cores.utilisation, self._net_utilisation(component_id)) >= SATURATED

    def _follows(self, later: int, earlier: int) -> bool:
        """Whether most requests that `earlier` has served need `later` next."""
        to_earlier, to_later = self._find_calls_towards(earlier), self._find_calls_towards(later)
        if later == earlier:
            return False
        for (first_number, first), (second_number, second) in product(to_earlier, to_later):
            # Only if a caller has a single endpoint does a request that takes one of its links go on to the later ones.
            is_next_step = first.in_order and first.source == second.source and first_number < second_number
            if is_next_step and second.attempts >= self._components[second.source].ended / 2:
                return True
        return False

    def _find_calls_towards(self, component_id: int) -> list[tuple[int, Call]]:
        """The calls that wait for a component, directly or through others, each with its number."""
        numbered = enumerate(self._calls)
        return [(number, call) for number, call in numbered if call.target == component_id or self._share(call.target, component_id)]

    def _described(self, symptoms: Sequence[Symptom]) -> Bottleneck:
        cause, components = max(symptoms, key=lambda symptom: symptom.excess).cause, self._components
        component_ids = sorted({cause.component, *(symptom.component_id for symptom in symptoms)})
        longest = max(component_ids, key=lambda component_id: components[component_id].waiting)
        refusing = max(component_ids, key=lambda component_id: _refused_share(components[component_id]))
        queued, refused = components[longest].waiting, _refused_share(components[refusing])
        found = Bottleneck(
            cause.component,
            cause.resource,
            self._utilisation(cause),
            True,
            longest if queued else -1,
            queued,
            sum(components[component_id].waiting for component_id in component_ids),
            refusing if refused else -1,
            refused,
        )
        origin = self._origin_at(cause)
        return replace(found, failing_at=origin.seen_at, failing_share=origin.share) if origin else found

    def _origin_at(self, cause: Cause) -> Origin | None:
        origins = [origin for origin in self._origins.values() if (origin.component, origin.resource) == cause[1:]]
        return max(origins, key=lambda origin: (origin.seen_at == cause.component, origin.share), default=None)

    def _utilisation(self, cause: Cause) -> float:
        used = self._components[cause.component]
        if cause.resource == "account":
            return used.account
        return used.pool.utilisation if cause.resource in (used.pool_name, "deadlock") else used.utilisation

    def _first_to_saturate(self) -> Bottleneck | None:
        best = Cause(0.0, -1, "")
        for component_id, used in enumerate(self._components):
            if used.kind not in ("clients", "function"):
                best = max(best, Cause(used.cores.utilisation, component_id, "cores"))
        for component_id, used in enumerate(self._components):
            share = used.account if used.account and component_id == self._largest_in_account() else 0.0
            if used.kind in POOLS and max(share, used.pool.utilisation) > best.rank:
                pool = self._own_pool(component_id)
                best = max(best, pool._replace(rank=pool.rank / (1.0 + TIE)))
        return Bottleneck(best.component, best.resource, self._utilisation(best), False) if best.rank > 0 else None


def _served(used: Usage) -> int:
    return max(1, used.ended - used.refusals - used.expired)


def _refuses(used: Usage, count: int) -> bool:
    return count >= max(MIN_FAILURES, FAILING * used.honest)


def _refused_share(used: Usage) -> float:
    """The share of all calls that were refused; 0 if only attackers are refused."""
    return used.refusals / max(1, used.ended) if used.rejected + used.throttled else 0.0


def _throttle(used: Usage) -> str:
    if 2 * used.throttled_by_scaling > used.throttled:
        return "scaling"
    return "streams" if 2 * used.throttled_by_streams > used.throttled else "rate_limit"


def _scales(used: Usage) -> bool:
    """Whether calls wait for a function that is below its limit, and so for environments to be started."""
    is_below = max(used.pool.utilisation, used.account) < SATURATED and not _refuses(used, used.rejected)
    return used.may_grow and used.pool.queued >= 1 and is_below
