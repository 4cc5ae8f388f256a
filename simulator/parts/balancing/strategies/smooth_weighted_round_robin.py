"""Smooth weighted round robin: in turns, the larger ones more often, never in bursts."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.credits import take_turn
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option


class SmoothWeightedRoundRobin(Option):
    name: Literal["smooth_weighted_round_robin"] = "smooth_weighted_round_robin"


@strategy(
    config=SmoothWeightedRoundRobin,
    title=N_("Smooth weighted round robin"),
    family=N_("Random or round robin"),
    description=N_("Cycles through the servers in proportion to their weights (by default, speed × slots) and interleaves them evenly. "
                   "For example, servers a, b and c with weights 5, 1 and 1 are picked in the order a a b a c a a. Does not react to "
                   "the current load."),
    source="NGINX 1.27, ngx_http_upstream_module, round robin with weight (ngx_http_upstream_get_peer)",
    index=Index(follows_load=False, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    return take_turn(servers, count, in_flight, weight, memory, shared, False)
