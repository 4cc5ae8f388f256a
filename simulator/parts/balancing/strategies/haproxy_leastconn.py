"""HAProxy's leastconn: an idle server first, else the lowest load after adding this request."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.changes import get_change, note_change
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.ranking import begin_ranking, finish_ranking, set_rank
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option


class HAProxyLeastconn(Option):
    """This strategy has no options."""

    name: Literal["haproxy_leastconn"] = "haproxy_leastconn"


def observe(
    server: int, now_ns: int, latency_ns: int, outcome: int, in_flight: Integers, truth: Rows, memory: Rows, shared: Cells, params: Floats
) -> None:
    """Note that the server's load has just changed."""
    shared[0] += 1.0
    memory[server, 0] = shared[0]


@strategy(
    config=HAProxyLeastconn,
    title=N_("HAProxy leastconn"),
    family=N_("Load-based"),
    description=N_(
        "Picks an idle server if there is one, otherwise the server with the lowest (in-flight requests + 1) / weight. A tie "
        "goes to the server whose load changed longest ago."
    ),
    source="HAProxy 2.6, balance leastconn (lb_fwlc.c)",
    observe=observe,
    index=Index(follows_load=True, cells_per_server=CELLS_PER_SERVER),
)
def pick(
    k: int,
    now_ns: int,
    source: int,
    servers: Integers,
    count: int,
    in_flight: Integers,
    weight: Floats,
    truth: Rows,
    table: Integers,
    memory: Rows,
    shared: Cells,
    params: Floats,
    key: int,
) -> int:
    """The server with the lowest (load, time of its last change)."""
    for i in range(begin_ranking(shared, servers, count)):
        server = get_change(shared, servers, i)
        load = (in_flight[server] + 1) / weight[server] if in_flight[server] > 0 else 0.0
        set_rank(shared, server, load, memory[server, 0])
    best = finish_ranking(shared)
    shared[0] += 1.0
    memory[best, 0] = shared[0]
    note_change(shared, best)
    return best
