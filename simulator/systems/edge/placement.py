"""Where a task runs: on its device, at the site or in the cloud."""

from typing import NamedTuple

from simulator.engine.clock import MS, ns_from_s
from simulator.systems.edge.config import Config, LocalLink

PLACES = ("device", "edge", "cloud")
WEIGHT = 0.5
"""Of the newest task in what a place is known to cost."""


class Cost(NamedTuple):
    """How long tasks took lately at a place; None before the first one is over. tried: the number of the last task that went there."""

    ms: float | None = None
    tried: int = 0


def work_ns(config: Config, place: str) -> int:
    """How long the processor of that place needs for a task."""
    return ns_from_s(config.tasks.mcycles / getattr(config.tasks, f"{place}_mcycles_s"))


def expected_ms(config: Config, place: str) -> float:
    """What a task takes by the options alone: its work, and on each hop its data and a round trip. Nobody else is there."""
    hops = {"device": 0, "edge": 1, "cloud": 3}[place]
    network = config.network
    return work_ns(config, place) / MS + sum(_hop_ms(config, hop) for hop in (network.local, network.uplink, network.backbone)[:hops])


def choose(config: Config, costs: dict[str, Cost], number: int) -> str:
    """The place of a node's task with this number, counted from 1. Of two that are equally good, the nearer one."""
    wanted = config.tasks.place
    if wanted == "rule":
        return min(PLACES, key=lambda place: expected_ms(config, place))
    if wanted != "measured":
        return wanted
    known = {place: cost.ms for place, cost in costs.items() if cost.ms is not None}
    if number <= len(PLACES) or number % config.tasks.probe_every == 0 or not known:
        return min(PLACES, key=lambda place: costs[place].tried)
    return min(known, key=known.__getitem__)


def measured(cost: Cost, took_ns: int) -> Cost:
    """`cost` after one more task."""
    ms = took_ns / MS
    return cost._replace(ms=round(ms if cost.ms is None else WEIGHT * ms + (1 - WEIGHT) * cost.ms, 3))


def _hop_ms(config: Config, hop: LocalLink) -> float:
    return 2 * hop.delay_ms + (1000 * config.tasks.data_kb / hop.rate_kb_s if hop.rate_kb_s else 0.0)
