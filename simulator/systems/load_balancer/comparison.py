"""What is needed to compare load balancers: their usual service time, and which of them are ideal baselines."""

from collections.abc import Mapping
from statistics import median_low

from simulator.engine.clock import MS
from simulator.parts.balancing.strategies import named
from simulator.parts.load import laws
from simulator.systems.load_balancer.config import Config

BASELINE_FAMILY = "Reference"


def service_time_ms(config: Config, inputs: Mapping[str, object]) -> float:
    """At a server of the median speed, so that one slow server does not raise the limit by which it is judged."""
    demand_ns: float = laws.mean_demand_ns(config.service, laws.recorded_requests(config, dict(inputs)))
    speeds: list[float] = [group.speed for group in config.servers for _server in range(group.count)]
    return demand_ns / MS / median_low(speeds)


def is_baseline(config: Config) -> bool:
    """Whether its strategy needs knowledge that no real balancer has."""
    return named(config.strategy.name).family == BASELINE_FAMILY
