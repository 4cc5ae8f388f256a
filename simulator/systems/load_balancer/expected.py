"""Properties of the workload that are known before a run starts: the expected number of requests and their cache keys."""

from collections.abc import Mapping

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.parts.load.laws import InputMissing, expected_arrivals
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.recorded_traffic import read_traffic

NOTHING_RECORDED = np.zeros((2, 0), np.int64)


def expected_requests(config: Config, duration_ns: int, inputs: dict[str, object]) -> float:
    """The expected number of requests, or sub-requests with fan-out, within `duration_ns` if no action changes the load."""
    seconds, fastest = duration_ns / S, max(group.speed for group in config.servers)
    attacks = sum(attack.rate_per_s * min(attack.length_s, max(0.0, seconds - attack.start_s)) for attack in config.attacks)
    traffic = read_traffic(config, inputs)
    if config.arrivals.law == "recorded":
        sent = float(traffic.requests[0].searchsorted(duration_ns, "right"))
    else:
        sent = expected_arrivals(config, duration_ns, traffic.mean_demand_ns / fastest)
    return float(config.fan_out * (sent + attacks))


def recorded_keys(config: Config, inputs: Mapping[str, object]) -> NDArray[np.int64]:
    """The cache key of each recorded request, numbered from 0. Empty unless the cache uses recorded keys."""
    cache = config.balancers.cache
    if not cache.on or cache.keys.law != "recorded":
        return np.zeros(0, np.int64)
    recording = inputs.get(config.arrivals.recording) if config.arrivals.law == "recorded" else None
    keys: NDArray[np.int64] | None = getattr(recording, "asked", None)
    if keys is None:
        raise InputMissing(
            "config.balancers.cache.keys.law", N_("No recording that contains cache keys is available. Choose another key distribution.")
        )
    return np.unique(keys, return_inverse=True)[1].astype(np.int64)
