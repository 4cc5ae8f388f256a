"""How long the slowest requests take at an idle server."""

from collections.abc import Mapping
from functools import lru_cache
from statistics import median_low
from typing import NamedTuple

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import MS
from simulator.parts.load import laws
from simulator.parts.load.options import Delay, Service
from simulator.parts.load.workload import KIND_ROW
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.workload import drawn

DRAWS, STREAM = 10_000, key(0, "slowest")
_NO_RECORDING = np.zeros((2, 0), np.int64)


class ClassTimes(NamedTuple):
    """The requests of a class at an idle server. requests: how many, relative to the other classes. slowest_ms: with the round trip."""

    requests: float
    mean_ms: float
    slowest_ms: float


def find_slowest_ms(config: Config, inputs: Mapping[str, object], quantile: float) -> float:
    """In the most demanding class, with the round trip. The server has the median speed: a slow one's attempts may time out."""
    demands_ns = _list_demands_ns(config, laws.recorded_requests(config, dict(inputs)))
    work_ms = np.quantile(demands_ns, quantile) / MS * max((kind.demand for kind in config.classes), default=1.0)
    return float(work_ms / _find_speed(config) + _find_overhead_ms(config, quantile))


def list_class_times(config: Config, inputs: Mapping[str, object], quantile: float) -> list[ClassTimes]:
    """For each request class, from its own recorded requests. The mean leaves out those above the quantile, such as a rare export."""
    recorded = laws.recorded_requests(config, dict(inputs))
    demands_ns, overhead_ms = _list_demands_ns(config, recorded), _find_overhead_ms(config, quantile)
    classes = recorded[KIND_ROW] if len(recorded) > KIND_ROW else np.full(len(demands_ns), -1)
    all_shares, speed = sum(kind.share for kind in drawn(config.classes)), _find_speed(config)
    times = []
    for index, kind in enumerate(config.classes):
        is_own = classes == (index if kind.is_recorded() else -1)
        requests = np.count_nonzero(is_own) * (1.0 if kind.is_recorded() else kind.share / all_shares)
        if not requests:
            times.append(ClassTimes(0.0, 0.0, 0.0))
            continue
        is_recorded, scale = config.service.law == "recorded", kind.demand / MS / speed
        own_ns = demands_ns[is_own] if is_recorded else demands_ns
        slowest_ns = np.quantile(own_ns, quantile)
        mean_ns = own_ns[own_ns <= slowest_ns].mean() if is_recorded else laws.mean_demand_ns(config.service, recorded)
        times.append(ClassTimes(float(requests), float(scale * mean_ns), float(scale * slowest_ns + overhead_ms)))
    return times


def _list_demands_ns(config: Config, recorded: np.ndarray) -> np.ndarray:
    if config.service.law == "recorded":
        return np.asarray(recorded[1])
    return _draw_demands_ns(config.service)


@lru_cache(maxsize=16)
def _draw_demands_ns(service: Service) -> np.ndarray:
    """The pools of one configuration mostly have the same distribution."""
    law, params = laws.service_law(service)
    return np.array([laws.demand(law, params, _NO_RECORDING, STREAM, draw) for draw in range(DRAWS)])


@lru_cache(maxsize=16)
def _find_trip_ms(server_delay: Delay, quantile: float) -> float:
    delay = laws.delay_law(server_delay)
    return float(2 * np.quantile([laws.delay(*delay, STREAM, draw) for draw in range(DRAWS)], quantile) / MS)


def _find_speed(config: Config) -> float:
    return float(median_low(group.speed for group in config.servers for _server in range(group.count)))


def _find_overhead_ms(config: Config, quantile: float) -> float:
    """A cache miss and the round trip."""
    miss_ms, trip_ms = config.server_cache.miss_ms if config.server_cache.on else 0, _find_trip_ms(config.server_delay, quantile)
    return float(miss_ms / _find_speed(config) + trip_ms + 2 * config.zones.cross_ms)
