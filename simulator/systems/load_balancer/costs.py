"""The memory and CPU time that the load balancer's tables and parallel requests need."""

from collections.abc import Iterator

from simulator.engine.cost import Cost
from simulator.engine.words import N_
from simulator.parts.costs import lookup_table
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.layout import REQUEST

FEWER_BALANCERS = N_("lower {field} or config.balancers.count")
SMALLER_FAN_OUT = N_("lower {field} or config.fan_out")


def costs(config: Config, _duration_ns: int, _inputs: object) -> Iterator[Cost]:
    """Every balancer builds a table of its own, and all of them are copied into one array."""
    weight = sum(group.count * (group.weight or 1) for group in config.servers)
    option, entries, build_s = lookup_table(config.strategy, weight)
    if entries:
        yield Cost(f"strategy.{option}", 16 * entries * config.balancers.count, build_s * config.balancers.count, FEWER_BALANCERS)
    arrivals = config.arrivals
    if arrivals.law == "closed" and arrivals.think_ms == 0 and all(group.queue_limit is None for group in config.servers):
        yield Cost("arrivals.clients", arrivals.clients * config.fan_out * REQUEST.itemsize, advice=SMALLER_FAN_OUT)
