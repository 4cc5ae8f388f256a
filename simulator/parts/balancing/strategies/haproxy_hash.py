"""HAProxy's hash-based algorithms: source, uri, hdr, url_param and hash."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.haproxy_orders import fill_map
from simulator.parts.balancing.planned_tables import Plan
from simulator.parts.balancing.proxy_hashes import HAPROXY, avalanche, hash_of, nearest_point, next_among
from simulator.parts.balancing.proxy_tables import Table, describe_servers, haproxy_map, haproxy_ring
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity

MANUAL = "HAProxy 2.6, balance source and uri, hash-type (lb_map.c, lb_chash.c)"


class HAProxyHash(Option):
    """The method of `hash-type`."""

    name: Literal["haproxy_hash"] = "haproxy_hash"
    consistent: bool = quantity(
        False,
        N_("Consistent hashing"),
        source=MANUAL,
        about=N_("On: a hash ring, so a failed server remaps only its own keys. Off: a static map, which remaps nearly all keys."),
    )


def build(servers: Integers, weight: Floats, params: Floats, key: int) -> Table:
    """The ring or the map."""
    return haproxy_ring(servers, weight) if params[0] else haproxy_map(*describe_servers(servers, weight))


@strategy(
    config=HAProxyHash,
    title=N_("HAProxy hash"),
    family=N_("Client affinity"),
    description=N_(
        "Hashes the client address or the path onto HAProxy's static map or hash ring. With a log that was imported for this "
        "hash, each request goes to the same server as in HAProxy."
    ),
    source=MANUAL,
    build=build,
    table_use="filtered",
    when_full="wait",
    params=lambda config: (config.consistent,),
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
    """The server of the source's hash. Only the ring can avoid a server."""
    position = hash_of(key, source, HAPROXY)
    if params[0] == 0.0:
        if table[0] < 0:
            fill_map(table)
        return table[1 + position % table[0]]
    return next_among(table, nearest_point(table, avalanche(position)), servers, count)
