"""Task placement: on the device, at the site or in the cloud."""

from typing import NamedTuple

from simulator.engine.clock import MS, ns_from_s
from simulator.parts.sums import plain_sum
from simulator.systems.edge.config import Config, LocalLink

PLACES = ("device", "edge", "cloud")
WEIGHT = 0.5
"""The weight of the newest sample in the exponentially weighted moving average of latency."""


class Cost(NamedTuple):
    """A placement's recent latency, None until its first task ends. tried: the number of the last task placed there."""

    ms: float | None = None
    tried: int = 0


def work_ns(config: Config, place: str) -> int:
    """The CPU time of one task at this placement."""
    return ns_from_s(config.tasks.mcycles / getattr(config.tasks, f"{place}_mcycles_s"))


def expected_ms(config: Config, place: str) -> float:
    """The latency estimated from the options, without contention: CPU time plus transfer time and a round trip per hop."""
    hops = {"device": 0, "edge": 1, "cloud": 3}[place]
    network = config.network
    return work_ns(config, place) / MS + plain_sum(_hop_ms(config, hop) for hop in (network.local, network.uplink, network.backbone)[:hops])


def choose(config: Config, costs: dict[str, Cost], number: int) -> str:
    """Place a node's task number `number` (from 1). Ties go to the nearer placement."""
    policy = config.tasks.place
    if policy == "rule":
        return min(PLACES, key=lambda place: expected_ms(config, place))
    if policy != "measured":
        return policy
    known = {place: cost.ms for place, cost in costs.items() if cost.ms is not None}
    if number <= len(PLACES) or number % config.tasks.probe_every == 0 or not known:
        return min(PLACES, key=lambda place: costs[place].tried)
    return min(known, key=known.__getitem__)


def with_sample(cost: Cost, latency_ns: int) -> Cost:
    """Update `cost` with the latency of one more task."""
    ms = latency_ns / MS
    return Cost(round(ms if cost.ms is None else WEIGHT * ms + (1 - WEIGHT) * cost.ms, 3), cost.tried)


def _hop_ms(config: Config, hop: LocalLink) -> float:
    return 2 * hop.delay_ms + (1000 * config.tasks.data_kb / hop.rate_kb_s if hop.rate_kb_s else 0.0)
