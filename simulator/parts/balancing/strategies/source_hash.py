"""Source hash: the address of the client, modulo the number of servers."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option

WEIGHT_AT_MOST = 256


class SourceHash(Option):
    name: Literal["source_hash"] = "source_hash"


def build(servers, weight, params, key):
    """[length, every server as often as its weight says, the lightest once]."""
    lightest = min((weight[server] for server in servers), default=1.0)
    places = [server for server in servers for _ in range(min(round(weight[server] / lightest), WEIGHT_AT_MOST))]
    return [len(places), *places]


@strategy(
    config=SourceHash,
    title=N_("Source hash"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Picks a server by taking the hash of the client address modulo the number of servers, adjusted for their weights. A "
                   "client always reaches the same server, but changing the number of servers remaps nearly all clients."),
    source="HAProxy 3.0, balance source with hash-type map-based (the default)",
    build=build,
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    return table[1 + hashed(key, source) % table[0]]
