"""The gauges of a running architecture, and the size estimate for stored documents."""

from collections.abc import Mapping

import numpy as np

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.parts.load.options import Arrivals
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.wiring import calls
from simulator.systems.architecture.translation.recorded import recorded

GAUGES = {
    "waiting": (N_("Queued requests"), "", None),
    "busiest": (N_("Highest utilisation, last 2 s"), "%", None),
    "dead_letters": (N_("Dead letters"), "", None),
    "pending_messages": (N_("Pending messages"), "", None),
}
"""They have no functions, because tracing/sample_columns.py computes them for many samples at once."""


def legacy_estimate(config: Config, duration_ns: int, inputs: Mapping[str, object]) -> float:
    """The events of a run: three for each call, and for each request as many calls as all endpoints have together, at most fifty.

    Stored documents were accepted by this estimate, so it must not grow. New runs use costs.py.
    """
    steps = [step for part in config.parts if part.kind == "service" for endpoint in part.endpoints for step in endpoint.steps]
    processes = [client.arrivals for client in config.clients]
    times = recorded(config, inputs)[0]
    replayed = sum(arrivals.law == "recorded" for arrivals in processes) * int(np.searchsorted(times, duration_ns, "right"))
    generated = sum(_rate(arrivals) for arrivals in processes if arrivals.law != "recorded") * duration_ns / S
    return (replayed + generated) * 3 * min(50, 2 + len(list(calls(steps))))


def _rate(arrivals: Arrivals) -> float:
    options = vars(arrivals)
    return float(options.get("rate_per_s") or options.get("high_rate_per_s") or options.get("clients") or 100.0)
