"""Rendezvous hash: for each source the server with the highest score."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.changes import clear_changes, count_changes, get_change
from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.parts.balancing.strategies import SHARED_CELLS, Index, strategy
from simulator.parts.options import Option
from simulator.parts.rendezvous import NODES_AT_MOST, beats, score

WEIGHT = 0  # of `memory`: that of every server that has ever been a candidate
VERSION, KNOWN = range(2)  # of `shared`: how often those weights have changed; the number after that of the last such server
CACHED_PER_SERVER = 32
"""A source's winner among those servers is cached: item * NODES_AT_MOST + server, and the VERSION."""


class Rendezvous(Option):
    name: Literal["rendezvous"] = "rendezvous"


def note_weights(servers, count, weight, memory, shared):
    """A new server or weight outdates the cache."""
    for i in range(count_changes(shared, count)):
        server = get_change(shared, servers, i)
        if memory[server, WEIGHT] != weight[server] and is_among(servers, count, server):
            memory[server, WEIGHT] = weight[server]
            shared[VERSION] += 1.0
            shared[KNOWN] = max(shared[KNOWN], server + 1.0)
    clear_changes(shared)


def find_winner(key, item, servers, count, memory, known):
    """The winner among the first `known` servers; if that is 0, among the candidates."""
    best, highest = servers[0], 0.0
    for i in range(known if known > 0 else count):
        server = i if known > 0 else servers[i]
        if beats(key, item, server, memory[server, WEIGHT], highest):
            best, highest = server, score(key, item, server, memory[server, WEIGHT])
    return best


@strategy(
    config=Rendezvous,
    title=N_("Rendezvous hash"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Computes a weighted hash score for each client–server pair and picks the server with the highest score. Needs no "
                   "lookup table, and removing a server remaps only that server's clients. Scans all servers for every request."),
    source="D. Thaler, C. Ravishankar, Using name-based mappings to increase hit rates, IEEE/ACM ToN 6(1), 1998",
    index=Index(follows_load=False, cells_per_server=2 * CACHED_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    note_weights(servers, count, weight, memory, shared)
    item, known = hashed(key, source), int(shared[KNOWN])
    entry = SHARED_CELLS + 2 * (source % (CACHED_PER_SERVER * known))
    best = int(shared[entry]) - item * NODES_AT_MOST
    if shared[entry + 1] != shared[VERSION] or not 0 <= best < NODES_AT_MOST:
        best = find_winner(key, item, servers, count, memory, known)
        shared[entry], shared[entry + 1] = item * NODES_AT_MOST + best, shared[VERSION]
    return best if is_among(servers, count, best) else find_winner(key, item, servers, count, memory, 0)
