"""Ring hash: servers and sources on a circle; a source goes to the next server."""

from typing import Literal

import numpy as np

from simulator.engine.words import N_
from simulator.parts.balancing.hashing import hashed, successor
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity
from simulator.parts.ring import points_of, ring

ENVOY = "Envoy 1.31, extensions.load_balancing_policies.ring_hash.v3.RingHash"
KETAMA = "libketama 0.1 (R. Jones, 2007): 40 hashes of 4 points per server"


class Ring(Option):
    """What the strategies with a ring have in common."""

    points: int = quantity(160, N_("Virtual nodes per server"), ge=1, le=100_000, source=KETAMA,
                           about=N_("Number of virtual nodes for a server of weight 1. More virtual nodes spread the load more evenly."))
    minimum_ring: int = quantity(
        1024, N_("Minimum ring size"), ge=1, le=8_388_608, source=ENVOY,
        about=N_("If the ring would have fewer virtual nodes than this, each server gets more. In that case, adding or removing a "
                 "server also moves a few clients between the other servers."))
    maximum_ring: int = quantity(8_388_608, N_("Maximum ring size"), ge=1, le=8_388_608, source=ENVOY)


class RingHash(Ring):
    name: Literal["ring_hash"] = "ring_hash"


def build(servers, weight, params, key):
    """[n, the positions of n points, their servers]."""
    points = points_of([weight[server] for server in servers], params[0], int(params[1]), int(params[2]))
    positions, owners = ring(servers, points, key)
    return np.concatenate([np.array([len(owners)]), positions, owners])


@strategy(
    config=RingHash,
    title=N_("Ring hash"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Consistent hashing: each server has many virtual nodes on a ring, and a request goes to the first virtual node "
                   "after the hash of the client address. Adding or removing a server remaps only that server's share of the clients."),
    source=ENVOY,
    build=build,
    params=lambda config: (config.points, config.minimum_ring, config.maximum_ring),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    return table[1 + table[0] + successor(table, hashed(key, source))]
