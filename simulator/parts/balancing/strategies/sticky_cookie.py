"""Sticky cookie: a source comes back to the server that it met first."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.proxy_hashes import count_before, is_among
from simulator.parts.balancing.ranking import find_least_busy
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option, quantity

FIRST = ("round_robin", "random", "least_connections")


class StickyCookie(Option):
    name: Literal["sticky_cookie"] = "sticky_cookie"
    first: Literal["round_robin", "random", "least_connections"] = quantity(
        "round_robin", N_("Initial strategy"), source="HAProxy 3.0, balance: roundrobin",
        labels={"round_robin": N_("Round robin"), "random": N_("Random"), "least_connections": N_("Least connections")},
        about=N_("How a server is chosen for a client that has no cookie or whose server is unavailable."))


def first_choice(k, servers, count, in_flight, shared, how, key):
    """A server for a source without a cookie."""
    if how == 1.0:
        return servers[below(key, k * 64, count)]
    if how == 2.0:
        return find_least_busy(shared, servers, count, in_flight)
    position = count_before(servers, count, int(shared[0]))
    best = servers[position if position < count else 0]
    shared[0] = best + 1.0
    return best


@strategy(
    config=StickyCookie,
    title=N_("Sticky cookie"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Sticky sessions: a cookie pins each client to the server that it was first assigned, as long as that server is "
                   "available. All balancers honour the cookie. This only matters if clients send more than one request; see “Number of "
                   "sources”."),
    source="HAProxy 3.0, cookie <name> insert indirect, with option redispatch",
    cookies=True,
    params=lambda config: (FIRST.index(config.first),),
    index=Index(follows_load=True, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    if source < len(table) and table[source] > 0 and is_among(servers, count, table[source] - 1):
        return table[source] - 1
    server = first_choice(k, servers, count, in_flight, shared, params[0], key)
    if source < len(table):
        table[source] = server + 1
    return server
