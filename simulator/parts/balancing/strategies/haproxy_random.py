"""HAProxy's random: the power of two choices, drawn from a hash ring."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.parts.balancing.hashing import POSITIONS
from simulator.parts.balancing.proxy_hashes import nearest_point, next_among
from simulator.parts.balancing.proxy_tables import Table, haproxy_ring
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity

HAPROXY = "HAProxy 2.6, balance random (backend.c, lb_chash.c)"
SECOND, CURRENT, PREVIOUS = range(3)
"""A server's row of `memory`: the second of its last request, and its requests in that second and in the one before."""


class HAProxyRandom(Option):
    """The argument of `balance random(<draws>)`."""

    name: Literal["haproxy_random"] = "haproxy_random"
    draws: int = quantity(
        2, N_("Choices"), ge=1, le=16, source=HAPROXY, about=N_("How many servers are sampled at random and compared for each request.")
    )
    rate_breaks_ties: bool = quantity(
        False,
        N_("Break ties by request rate"),
        omit_default=True,
        source="HAProxy 3.4, balance random (backend.c, get_server_rnd)",
        about=N_("Of two equally loaded servers, picks the one with fewer requests in the last second, as HAProxy does since 3.4."),
    )


def build(servers: Integers, weight: Floats, params: Floats, key: int) -> Table:
    """The ring."""
    return haproxy_ring(servers, weight)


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
    params=lambda config: (config.draws, config.rate_breaks_ties),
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
    """The least loaded of the drawn servers; in a tie, the one with the lower request rate if that counts, and else the later draw."""
    best, best_rate, second = -1, 0.0, now_ns // S
    for j in range(int(params[0])):
        server = next_among(table, nearest_point(table, below(key, k * 64 + j, POSITIONS)), servers, count)
        rate = 0.0
        if params[1]:
            if memory[server, SECOND] != second:
                memory[server, PREVIOUS] = memory[server, CURRENT] if memory[server, SECOND] == second - 1 else 0.0
                memory[server, SECOND], memory[server, CURRENT] = second, 0.0
            rate = memory[server, CURRENT] + memory[server, PREVIOUS] * (S - now_ns % S) // S
        excess = -1.0 if best < 0 else in_flight[server] * weight[best] - in_flight[best] * weight[server]
        if excess < 0 or (excess == 0 and rate * weight[best] <= best_rate * weight[server]):
            best, best_rate = server, rate
    if params[1]:
        memory[best, CURRENT] += 1.0
    return best
