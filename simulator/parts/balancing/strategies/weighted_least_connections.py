"""Weighted least connections: the fewest requests in flight for its weight."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.credits import take_turn
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option


class WeightedLeastConnections(Option):
    name: Literal["weighted_least_connections"] = "weighted_least_connections"


@strategy(
    config=WeightedLeastConnections,
    title=N_("Weighted least connections"),
    family=N_("Load-based"),
    description=N_("Picks the server with the fewest in-flight requests relative to its weight (by default, speed × slots). Ties are "
                   "broken by smooth weighted round robin."),
    source="NGINX 1.27, ngx_http_upstream_module, least_conn",
    index=Index(follows_load=True, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    return take_turn(servers, count, in_flight, weight, memory, shared, True)
