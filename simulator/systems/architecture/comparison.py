"""What decides which of two architectures is better, and their usual service time."""

from collections.abc import Mapping
from math import inf

from simulator.engine.client_measure import UNDER_LOAD, UNPROCESSED_MESSAGES, ClientMeasure, defects
from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.estimates.call_graph import CallGraph
from simulator.systems.architecture.findings import COUNTS

CLIENT_MEASURES = (
    *UNDER_LOAD,
    *defects(COUNTS, "forged", "changed", "lying", "stolen", "twice"),
    UNPROCESSED_MESSAGES,
    ClientMeasure("metrics.cost_per_h", N_("a cost of {value} per hour"), tier=2),
)


def service_time_ms(config: Config, _inputs: Mapping[str, object]) -> float:
    """The estimated latency of the slowest legitimate client's mean request. Recorded work counts as none."""
    profiles = CallGraph(config, inf).profiles
    return 1000 * max((profiles[clients.name, ""].latency_s for clients in config.clients if not clients.hostile), default=0.0)
