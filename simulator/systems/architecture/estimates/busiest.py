"""The component whose cores the mean load needs most, estimated without a run."""

from typing import NamedTuple

from simulator.engine.clock import S
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.estimates.call_graph import CallGraph
from simulator.systems.architecture.estimates.costs import expected_requests
from simulator.systems.architecture.estimates.flow import Flow

PERIOD_S = 60
"""Only load curves depend on the period that is estimated."""


class Busiest(NamedTuple):
    """part: its index. utilisation: the work that it is offered, as a multiple of what its cores can do."""

    part: int
    utilisation: float


def find_busiest_service(config: Config) -> Busiest | None:
    """None without a service, and for recorded arrivals, whose rate only the recording has."""
    if any(clients.arrivals.law == "recorded" for clients in config.clients):
        return None
    graph = CallGraph(config, PERIOD_S)
    work_s = Flow(graph, expected_requests(config, graph, PERIOD_S * S, {}), PERIOD_S).offered_work_s()
    services = [(index, part) for index, part in enumerate(config.parts) if part.kind == "service"]
    loads = [Busiest(index, work_s.get(part.name, 0) / (part.instances * part.cores * PERIOD_S)) for index, part in services]
    return max(loads, key=lambda load: load.utilisation, default=None)
