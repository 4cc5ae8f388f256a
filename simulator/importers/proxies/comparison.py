"""Compares load balancer options by what they do, so that equivalent spellings are equal."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import product
from math import lcm
from operator import attrgetter

from simulator.importers.proxies.derivation import MAX_COUNT, Server
from simulator.importers.proxies.responsibility import APPLICATION, BALANCER_SIDE
from simulator.systems.load_balancer.config import Config

Matcher = Callable[[Config, Config, int, bool], list[list[Server]]]
"""A function such as `fates`."""

_SWITCHES = dict.fromkeys(("health", "outliers", "keep_alive"), ("on",)) | {
    "queue": ("on", "max_in_flight"),
    "slow_start": ("window_ms",),
    "rate_limit": ("rate_per_s",),
    "hedging": ("after_ms",),
}
"""Groups of options that do nothing unless one of these is set."""


def servers_of(config: Config, max_weight: int, has_first: bool = True) -> list[list[Server]]:
    """The servers of each group with their effective settings, and with whole weights in the same proportion.

    has_first: the product has the strategy `first`, whose limit per server becomes a connection limit.
    """
    passive, fills = config.passive, has_first and config.strategy.name == "first"
    limit = getattr(config.strategy, "maxconn", None)
    weights = _whole([group.weight or (1 if config.equal_weights else group.speed * group.slots) for group in config.servers], max_weight)
    return [
        [
            Server(
                weight,
                group.backup,
                group.disabled,
                group.max_connections or (limit or group.slots if fills and limit != MAX_COUNT else None),
                (passive.max_fails if group.max_fails is None else group.max_fails) if passive.on else 0,
                passive.fail_timeout_ms if group.fail_timeout_ms is None else group.fail_timeout_ms,
                group.unchecked and config.health.on,
            )
        ]
        * group.count
        for group, weight in zip(config.servers, weights, strict=True)
    ]


def fates(today: Config, wanted: Config, max_weight: int, has_first: bool = True) -> list[list[Server]]:
    """For each of today's servers, those that take its place. New servers follow the last one before them."""
    old_groups, new_groups = servers_of(today, max_weight, has_first), servers_of(wanted, max_weight, has_first)
    if len(new_groups) > len(old_groups) and len(flat(new_groups)) == len(flat(old_groups)):  # a group was split
        return [[server] for server in flat(new_groups)]
    found: list[list[Server]] = []
    ahead: list[Server] = []
    for old_places, new_places in _aligned(*([group.model_dump() for group in config.servers] for config in (today, wanted))):
        old, new = flat([old_groups[place] for place in old_places]), flat([new_groups[place] for place in new_places])
        found += [new[index : index + 1] for index in range(len(old))]
        (found[-1] if found else ahead).extend(new[len(old) :])
    found[-1].extend(ahead)
    return found


def match_by_position(today: Config, wanted: Config, max_weight: int, has_first: bool = True) -> list[list[Server]]:
    """Like `fates`, but every server keeps its number, by which faults name it."""
    count, new = sum(group.count for group in today.servers), flat(servers_of(wanted, max_weight, has_first))
    return [*(new[index : index + 1] for index in range(count - 1)), new[count - 1 :]]


def _aligned(old: Sequence[Mapping[str, object]], new: Sequence[Mapping[str, object]]) -> Iterator[tuple[range, range]]:
    """Pairs of runs of groups, in order, such that the fewest servers differ. A group that was removed or added has an empty partner.

    This is an edit distance. A position (i, j) means that old[:i] and new[:j] are aligned, and the table is filled from the end.
    """
    end = len(old), len(new)
    remaining_cost = {end: 0.0}
    successor: dict[tuple[int, int], tuple[int, int]] = {}
    for i, j in product(reversed(range(len(old) + 1)), reversed(range(len(new) + 1))):
        has_old, has_new = i < len(old), j < len(new)
        step_costs = {}  # of equal totals, the first wins: a pair, then an added group, then a removed one
        if has_old and has_new:
            step_costs[i + 1, j + 1] = _cost_of_pairing(old[i], new[j])
        if has_new:
            step_costs[i, j + 1] = 1.0
        if has_old:
            step_costs[i + 1, j] = 1.0
        totals = {after: cost + remaining_cost[after] for after, cost in step_costs.items()}
        if totals:
            successor[i, j] = min(totals, key=totals.__getitem__)
            remaining_cost[i, j] = totals[successor[i, j]]

    i = j = 0
    while (i, j) != end:
        next_i, next_j = successor[i, j]
        yield range(i, next_i), range(j, next_j)
        i, j = next_i, next_j


def _cost_of_pairing(before: Mapping[str, object], after: Mapping[str, object]) -> float:
    """Adding or removing a group costs 1. Another count is the cheapest difference, because the servers stay of the same kind."""
    changed = [name for name in before.keys() | after.keys() if before.get(name) != after.get(name)]
    return sum(0.1 if name == "count" else 0.3 for name in changed)


def flat(groups: list[list[Server]]) -> list[Server]:
    """The servers of all groups."""
    return [server for group in groups for server in group]


def behaviour(config: Config) -> dict[str, object]:
    """The balancer side by dotted path, without options that have no effect."""
    servers = flat(servers_of(config, 10**9))
    total = sum(server.weight for server in servers)
    found: dict[str, object] = {f"servers.{name}": [getattr(server, name) for server in servers] for name in Server._fields}
    found |= {
        "servers.weight": [round(server.weight / total, 5) for server in servers],
        "servers.count": len(servers),
        "strategy": _strategy(config, len({server.weight for server in servers}) == 1),
        "timeout_ms": config.timeout_ms,
    }
    for name in BALANCER_SIDE:
        value = getattr(config, name)
        if name in ("strategy", "passive", "equal_weights", "recorded_sources"):
            continue
        if not hasattr(value, "model_dump"):
            found[name] = value
        elif name not in _SWITCHES or any(_is_set(getattr(value, switch)) for switch in _SWITCHES[name]):
            found |= {f"{name}.{option}": getattr(value, option) for option in type(value).model_fields}
    if config.health.on:
        found |= {f"health.{name}": value for name, value in config.health.intervals_ms().items()}
    found["detection_ms"] = config.fixed_detection_ms()
    found["hedging.cancel"] = config.hedging.cancel  # it also applies to retries and timeouts
    found["sessions.max_age_s"] = config.sessions.max_age_s if config.pins_clients() else None
    if config.outliers.on and config.outliers.consecutive == 1:
        found["outliers.window_ms"] = None
    for path in found.keys() & {"retries.retry_on", "retries.statuses", "outliers.statuses"}:
        found[path] = set(attrgetter(path)(config))
    idle = [*APPLICATION, *["balancers.placement"] * (config.balancers.count == 1)]
    if not config.retries.retries:
        idle += [path for path in found if path.startswith("retries.") and path not in _without_retries(config)]
    return {path: value for path, value in found.items() if path not in idle}


def _is_set(value: object) -> bool:
    """A hedging delay of 0 is set."""
    return value is not None and value is not False


def _without_retries(config: Config) -> list[str]:
    """The retry options that have an effect although nothing is retried."""
    paths = ["retries.try_timeout_ms", "retries.connect_timeout_ms"]
    return [*paths, "retries.retrier"] if config.retries.retrier == "client" and config.retries.try_timeout_ms else paths


def _strategy(config: Config, equal_weights: bool) -> dict[str, object]:
    strategy = config.strategy.model_dump(exclude={"server_hashes"})
    if strategy["name"] == "first":
        return {"name": "first"}
    if strategy["name"] in ("haproxy_round_robin", "traefik_round_robin") or (equal_weights and strategy["name"] == "round_robin"):
        return {"name": "smooth_weighted_round_robin"}
    if equal_weights and strategy["name"] == "power_of_two" and strategy["choices"] == 1:
        return {"name": "random"}
    return strategy


def _whole(weights: list[float], most: int) -> list[int]:
    fractions = [Fraction(weight).limit_denominator(1000) for weight in weights]
    factor = lcm(*(fraction.denominator for fraction in fractions))
    if max(fractions) * factor <= most:
        return [max(1, int(fraction * factor)) for fraction in fractions]
    return [max(1, round(weight * most / max(weights))) for weight in weights]
