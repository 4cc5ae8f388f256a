"""Writes what is known about limits and caches as the options of a diagram's components and links."""

from simulator.importers.diagram.common import Json, rounded
from simulator.importers.traces.cache_aside import CacheAside
from simulator.importers.traces.cache_keys import Keys, fitted_keys, fitted_ttl_s
from simulator.importers.traces.model import Model
from simulator.importers.traces.queueing.holds import Link
from simulator.importers.traces.queueing.limits import Limit, Limits


def _option(limits: Limits, service: str, name: str, limit: Limit | None, bound: int | None, instances: int) -> Json:
    """`instances`: the component has so many more than were traced, to stay within the limit on cores."""
    if limit is None:
        return {f"min_{name}": -(-bound // instances)} if bound else {}
    value = -(-limits.per_instance(service, limit) // instances)
    if not limit.is_given:
        return {name: value, "inferred": [name]}
    return {name: value, "traced_processes": value // limit.value} if value >= 2 * limit.value else {name: value}


def thread_options(limits: Limits, service: str, instances: int = 1) -> Json:
    """The threads of a service, or their lower bound."""
    return _option(limits, service, "threads", limits.threads.get(service), limits.min_threads.get(service), instances)


def pool_options(limits: Limits, link: Link, instances: int) -> Json:
    """The pool of a link, or its lower bound. Traces record no acquisition timeout."""
    found = _option(limits, link[0], "pool_size", limits.pools.get(link), limits.min_pools.get(link), instances)
    return found | {"pool_timeout_ms": None} if link in limits.pools else found


def speed_options(limits: Limits, service: str) -> Json:
    """The range of an entry service's speed."""
    if service not in limits.speeds:
        return {}
    low, high = (min(1000.0, max(0.001, rounded(speed, 2))) for speed in limits.speeds[service])
    return {"guessed": ["speed"], "min_speed": low, "max_speed": high}


def merged(first: Json, second: Json) -> Json:
    """Both sets of options, with the names of all that were inferred or guessed."""
    found = first | second
    for origin in ("inferred", "guessed"):
        if both := [name for options in (first, second) if isinstance(names := options.get(origin), list) for name in names]:
            found[origin] = list(dict.fromkeys(both))
    return found


class Caches:
    """The caches that are used for cache-aside. All share one distribution of keys, which is that of the busiest pattern."""

    def __init__(self, model: Model, per_traced_s: float):
        """per_traced_s: the real rate of one traced request."""
        self._per_traced_s = per_traced_s
        self.patterns: dict[str, list[CacheAside]] = {}
        for aside in {aside.backend: aside for aside in model.cache_asides.values()}.values():
            self.patterns.setdefault(aside.read[0], []).append(aside)
        busiest = max(model.cache_asides.values(), key=lambda aside: len(aside.lookups), default=None)
        self.keys = fitted_keys(busiest.lookups) if busiest else Keys()

    def miss_share(self, cache: str) -> float:
        """The traced share of misses."""
        patterns = self.patterns[cache]
        return sum(aside.miss_share * len(aside.lookups) for aside in patterns) / sum(len(aside.lookups) for aside in patterns)

    def options(self, cache: str) -> Json:
        """The TTL that gives the traced hit rate, and a start in that state."""
        per_s = max(0.001, sum(len(aside.lookups) for aside in self.patterns[cache]) * self._per_traced_s)
        ttl_s = rounded(fitted_ttl_s(self.keys, per_s, self.miss_share(cache)), 3)
        return {"ttl_s": ttl_s, "warm_lookups_per_s": rounded(per_s, 4), "inferred": ["ttl_s"]}
