"""NGINX's hash, hash ... consistent and ip_hash."""

from typing import Literal

import numpy as np

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.hashing import POSITIONS, hashed, successor
from simulator.parts.balancing.proxy_hashes import CRC32, NGINX_IP, hash_of, is_among, next_among
from simulator.parts.balancing.proxy_tables import Table, integer_weights, nginx_ring
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity

NGINX = "NGINX 1.22, ngx_http_upstream_module, hash and ip_hash"
METHODS = ("modulo", "consistent", "ip")
MODULO, CONSISTENT, IP = 0.0, 1.0, 2.0
REHASHES = 20
"""How often NGINX rehashes a key whose server is unavailable before it falls back to round robin."""
IP_PRIME, IP_FACTOR, IP_START = 6271, 113**3, 89
"""ip_hash maps a value h to (h * IP_FACTOR + a number that depends on the address) % IP_PRIME, starting from IP_START."""


class NginxHash(Option):
    """The directive, and the servers' places on the ring."""

    name: Literal["nginx_hash"] = "nginx_hash"
    method: Literal["modulo", "consistent", "ip"] = quantity(
        "consistent",
        N_("Hash method"),
        source=NGINX,
        labels={"modulo": N_("Modulo (hash)"), "consistent": N_("Ring (hash … consistent)"), "ip": N_("Client network (ip_hash)")},
    )
    server_hashes: str = quantity(
        "",
        N_("Server hashes"),
        source=NGINX,
        only_set=True,
        max_length=9000,
        pattern=r"^([0-9a-f]{8}( |$))*$",
        about=N_(
            "The CRC-32 of each server's address, in hexadecimal, which decides its points on the ring. Set when a configuration file is "
            "imported with a log. Empty: random points."
        ),
    )


def build(servers: Integers, weight: Floats, params: Floats, key: int) -> Table:
    """The ring, or [n, each server once per unit of weight]. params[1] counts the server hashes that follow it."""
    weights = integer_weights([weight[server] for server in servers])
    if params[0] != CONSISTENT:
        return np.concatenate([np.array([sum(weights)]), np.repeat(np.array(servers, np.int64), weights)])
    known = min(int(params[1]), len(params) - 2)
    ring = nginx_ring(
        tuple(int(params[2 + server]) if server < known else int(below(key, -POSITIONS - int(server), POSITIONS)) for server in servers),
        weights,
    )
    points = int(ring[0])
    return np.concatenate([ring[: 1 + points], np.array(servers, np.int64)[ring[1 + points :]]])


@strategy(
    config=NginxHash,
    title=N_("NGINX hash"),
    family=N_("Client affinity"),
    description=N_(
        "Hashes the client address or the path as NGINX does. Only the keys of an unavailable server are remapped. With a log "
        "that was imported for this hash, each request goes to the same server as in NGINX."
    ),
    source=NGINX,
    build=build,
    table_use="fixed",
    when_full="wait",
    params=lambda config: (
        METHODS.index(config.method),
        len(config.server_hashes.split()),
        *(int(name, 16) for name in config.server_hashes.split()),
    ),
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
    """The server of the source's hash. NGINX rehashes the text of a key, which is not recorded: a pseudo-random hash replaces it."""
    if params[0] == CONSISTENT:
        return next_among(table, successor(table, hash_of(key, source, CRC32)), servers, count)
    position = hash_of(key, source, NGINX_IP) % IP_PRIME if params[0] == IP else (hash_of(key, source, CRC32) >> 16) & 0x7FFF
    address = (position - IP_START * IP_FACTOR) % IP_PRIME
    for rehash in range(1, REHASHES + 2):
        server = table[1 + position % table[0]]
        if is_among(servers, count, server):
            return server
        position = (position * IP_FACTOR + address) % IP_PRIME if params[0] == IP else hashed(key, source * 32 + rehash)
    shared[0] += 1.0
    return servers[int(shared[0]) % count]
