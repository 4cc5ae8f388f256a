"""Round robin: one after the other."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.proxy_hashes import count_before
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option


class RoundRobin(Option):
    name: Literal["round_robin"] = "round_robin"


@strategy(
    config=RoundRobin,
    title=N_("Round robin"),
    family=N_("Random or round robin"),
    description=N_("Cycles through the servers in order, regardless of their speed or queue length."),
    source="",
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    position = count_before(servers, count, int(shared[0]))  # the first eligible server after the previous one
    server = servers[position if position < count else 0]
    shared[0] = server + 1.0
    return server
