"""First: fill one server, then the next, so that the rest may sleep."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.strategies import SLOTS, strategy
from simulator.parts.options import Option, quantity

HAPROXY = "HAProxy 3.0, balance first"


class First(Option):
    name: Literal["first"] = "first"
    maxconn: int | None = quantity(None, N_("Requests per server"), ge=1, le=1_000_000, source=HAPROXY,
                                   about=N_("How many in-flight requests a server accepts before the next server is used. Empty: the "
                                            "number of requests that the server can process concurrently (its slots)."))


@strategy(
    config=First,
    title=N_("First available"),
    family=N_("Load-based"),
    description=N_("Picks the first server that is not full, so that as few servers as possible are in use and the rest can be shut "
                   "down. If all are full, picks the server with the fewest requests relative to its capacity."),
    source=HAPROXY,
    truthful=True,
    params=lambda config: (config.maxconn or 0,),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    best, least = servers[0], 0.0
    for i in range(count):
        server = servers[i]
        most = params[0] if params[0] > 0.0 else truth[server, SLOTS]
        if in_flight[server] < most:
            return server
        if i == 0 or in_flight[server] / most < least:
            best, least = server, in_flight[server] / most
    return best
