"""Ring hash with bounded loads: no server gets much more than its share, whoever its sources are."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.hashing import hashed, successor
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.balancing.strategies.ring_hash import Ring, build
from simulator.parts.balancing.weighted_draw import TOTAL_LOAD, TOTAL_WEIGHT, update_sums
from simulator.parts.options import quantity

MIRROKNI = "V. Mirrokni, M. Thorup, M. Zadimoghaddam, Consistent hashing with bounded loads, SODA 2018"
JUMPS_AT_MOST = 64
ON = ("clockwise", "jump")


class BoundedRingHash(Ring):
    name: Literal["bounded_ring_hash"] = "bounded_ring_hash"
    balance_factor: float = quantity(
        150.0, N_("Balance factor"), "%", ge=100.0, le=10_000.0,
        source="HAProxy 3.0, hash-balance-factor; Envoy 1.31, ConsistentHashingLbConfig.hash_balance_factor (both off by default, "
               "both use 150 as their example)",
        about=N_("Caps a server's in-flight requests at this percentage of its fair share."))
    then: Literal["clockwise", "jump"] = quantity(
        "clockwise", N_("Overflow target"), labels={"clockwise": N_("Next server on the ring"), "jump": N_("Anywhere on the ring")},
        source=MIRROKNI,
        about=N_("Where a request goes when its server is full. In the original paper and HAProxy, it goes to the next server on the "
                 "ring, which may overflow in turn. In Envoy, it jumps to other ring positions derived from the client's hash."))


@strategy(
    config=BoundedRingHash,
    title=N_("Bounded-load ring hash"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Consistent hashing with bounded loads: a server that has reached its limit of in-flight requests is skipped. "
                   "Requests from very active clients spill over to other servers, while other clients stay on their usual server."),
    source=MIRROKNI,
    build=build,
    params=lambda config: (config.points, config.minimum_ring, config.maximum_ring, config.balance_factor / 100.0,
                           ON.index(config.then)),
    index=Index(follows_load=True, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    update_sums(servers, count, in_flight, weight, shared)
    requests, capacity = shared[TOTAL_LOAD] + 1.0, shared[TOTAL_WEIGHT]
    bound = params[3] * requests / capacity  # for a weight of 1; the bounds of all add up to more than the requests
    points, place = table[0], hashed(key, source)
    at = successor(table, place)
    if params[4] == 1.0:
        for j in range(JUMPS_AT_MOST):
            if in_flight[table[1 + points + at]] < bound * weight[table[1 + points + at]]:
                return table[1 + points + at]
            at = successor(table, hashed(key, (place << 8) + j))
    for _ in range(points):
        server = table[1 + points + at]
        if in_flight[server] < bound * weight[server]:
            return server
        at = at + 1 if at + 1 < points else 0
    return table[1 + points + at]
