"""HAProxy's roundrobin and static-rr. With unequal weights, each has an order of its own."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.haproxy_orders import fill_cycle, fill_map
from simulator.parts.balancing.planned_tables import Plan
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.parts.balancing.proxy_tables import Table, describe_servers, haproxy_cycle, haproxy_map
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity

MANUAL = "HAProxy 2.6, balance roundrobin and static-rr (lb_fwrr.c, lb_map.c)"


class HAProxyRoundRobin(Option):
    """Which of the two algorithms."""

    name: Literal["haproxy_round_robin"] = "haproxy_round_robin"
    static: bool = quantity(False, N_("Static order"), source=MANUAL, about=N_("On: the order of static-rr. Off: that of roundrobin."))


def build(servers: Integers, weight: Floats, params: Floats, key: int) -> Table:
    """One cycle of the order."""
    table = haproxy_map if params[0] else haproxy_cycle
    return table(*describe_servers(servers, weight))


@strategy(
    config=HAProxyRoundRobin,
    title=N_("HAProxy round robin"),
    family=N_("Random or round robin"),
    description=N_(
        "Cycles through the servers in proportion to their weights, in the same order as HAProxy. A server that is full loses its turn."
    ),
    source=MANUAL,
    build=build,
    table_use="filtered",
    params=lambda config: (config.static,),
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
    table: Plan,
    memory: Rows,
    shared: Cells,
    params: Floats,
    key: int,
) -> int:
    """The next server of the cycle that may be chosen. Backup servers are not in the cycle, and take turns."""
    if table[0] < 0 and params[0]:
        fill_map(table)
    if table[0] < 0:
        fill_cycle(table)
    length = table[0]
    for step in range(length):
        place = (int(shared[0]) + step) % length
        if is_among(servers, count, table[1 + place]):
            shared[0] = place + 1.0
            return table[1 + place]
    shared[1] += 1.0
    return servers[int(shared[1]) % count]
