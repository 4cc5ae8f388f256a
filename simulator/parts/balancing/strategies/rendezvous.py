"""Rendezvous hash: for each source the server with the highest score."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option
from simulator.parts.rendezvous import score


class Rendezvous(Option):
    name: Literal["rendezvous"] = "rendezvous"


@strategy(
    config=Rendezvous,
    title=N_("Rendezvous hash"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Computes a weighted hash score for each client–server pair and picks the server with the highest score. Needs no "
                   "lookup table, and removing a server remaps only that server's clients. Scans all servers for every request."),
    source="D. Thaler, C. Ravishankar, Using name-based mappings to increase hit rates, IEEE/ACM ToN 6(1), 1998",
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    item, best, highest = hashed(key, source), servers[0], -1.0
    for i in range(count):
        value = score(key, item, servers[i], weight[servers[i]])
        if value > highest:
            best, highest = servers[i], value
    return best
