"""HAProxy's random: the power of two choices, drawn from a hash ring."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.hashing import POSITIONS
from simulator.parts.balancing.proxy_hashes import nearest_point, next_among
from simulator.parts.balancing.proxy_tables import Table, haproxy_ring, integer_weights
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity

HAPROXY = "HAProxy 2.6, balance random (backend.c, lb_chash.c)"


class HAProxyRandom(Option):
    """The argument of `balance random(<draws>)`."""

    name: Literal["haproxy_random"] = "haproxy_random"
    draws: int = quantity(
        2, N_("Choices"), ge=1, le=16, source=HAPROXY, about=N_("How many servers are sampled at random and compared for each request.")
    )


def build(servers: Integers, weight: Floats, params: Floats, key: int) -> Table:
    """The ring."""
    return haproxy_ring(tuple(map(int, servers)), integer_weights([weight[server] for server in servers]))


@strategy(
    config=HAProxyRandom,
    title=N_("HAProxy random"),
    family=N_("Load-based"),
    description=N_(
        "Samples two servers from a ring with 16 points per unit of weight and picks the one with fewer in-flight requests "
        "relative to its weight. With small weights the ring is uneven, so equal servers get unequal shares."
    ),
    source=HAPROXY,
    build=build,
    table_use="filtered",
    when_full="queue",
    params=lambda config: (config.draws,),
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
    """The least loaded of the drawn servers; the later draw in a tie."""
    best = -1
    for j in range(int(params[0])):
        server = next_among(table, nearest_point(table, below(key, k * 64 + j, POSITIONS)), servers, count)
        if best < 0 or in_flight[server] * weight[best] <= in_flight[best] * weight[server]:
            best = server
    return best
