"""Least connections: the server with the fewest requests in flight."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.ranking import count_ties, count_ties_before, find_least_busy, find_tie
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option, quantity

TIES = ("lowest", "random", "rotating")


class LeastConnections(Option):
    name: Literal["least_connections"] = "least_connections"
    tie: Literal["lowest", "random", "rotating"] = quantity(
        "random", N_("Tie-breaking"), labels={"lowest": N_("Lowest index"), "random": N_("Random"), "rotating": N_("Next in rotation")},
        about=N_("How to choose among servers tied for the fewest requests: the lowest index, at random, or the next server after the "
                 "previous pick."),
    )


@strategy(
    config=LeastConnections,
    title=N_("Least connections"),
    family=N_("Load-based"),
    description=N_("Picks the server with the fewest in-flight requests, as counted by the balancer (join the shortest queue)."),
    source="W. Winston, Optimality of the shortest line discipline, J. Appl. Prob. 14, 1977",
    params=lambda config: (TIES.index(config.tie),),
    index=Index(follows_load=True, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    best = find_least_busy(shared, servers, count, in_flight)
    equals = count_ties(shared)
    if params[0] > 0.0 and equals > 1:
        position = below(key, k * 64, equals) if params[0] == 1.0 else count_ties_before(shared, int(shared[0]))
        best = find_tie(shared, position if position < equals else 0)
    shared[0] = best + 1.0
    return best
