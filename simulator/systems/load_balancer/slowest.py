"""How long the slowest requests take at an idle server."""

from collections.abc import Mapping
from statistics import median_low

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import MS
from simulator.parts.load import laws
from simulator.systems.load_balancer.config import Config

DRAWS = 10_000


def find_slowest_ms(config: Config, inputs: Mapping[str, object], quantile: float) -> float:
    """In the most demanding class, with the round trip. The server has the median speed: a slow one's attempts may time out."""
    recorded, stream = laws.recorded_requests(config, dict(inputs)), key(0, "slowest")
    (law, params), delay = laws.service_law(config.service), laws.delay_law(config.server_delay)
    is_recorded = config.service.law == "recorded"
    demands_ns = recorded[1] if is_recorded else [laws.demand(law, params, recorded, stream, draw) for draw in range(DRAWS)]
    work_ms = np.quantile(demands_ns, quantile) / MS * max((kind.demand for kind in config.classes), default=1.0)
    miss_ms = config.server_cache.miss_ms if config.server_cache.on else 0
    speed = median_low(group.speed for group in config.servers for _server in range(group.count))
    trip_ms = 2 * np.quantile([laws.delay(*delay, stream, draw) for draw in range(DRAWS)], quantile) / MS
    return float((work_ms + miss_ms) / speed + trip_ms + 2 * config.zones.cross_ms)
