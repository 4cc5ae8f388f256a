"""Maglev: one look-up in a table that the servers have filled in turns."""

from typing import Literal

import numpy as np
from pydantic import field_validator

from simulator.engine.words import N_
from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.strategies import strategy
from simulator.parts.maglev import fill_maglev, plan_maglev
from simulator.parts.options import Option, quantity

EISENBUD = "D. Eisenbud et al., Maglev: a fast and reliable software network load balancer, NSDI 2016, section 3.4"


class Maglev(Option):
    name: Literal["maglev"] = "maglev"
    table_size: int = quantity(
        65_537, N_("Table size"), ge=3, le=5_000_011,
        source="Envoy 1.31, extensions.load_balancing_policies.maglev.v3.Maglev: table_size; Maglev itself: 65537",
        about=N_("Must be a prime number. A larger table spreads the load more evenly, and fewer clients move between the remaining "
                 "servers when a server is removed."))

    @field_validator("table_size")
    @classmethod
    def _is_prime(cls, size: int) -> int:
        if any(size % divisor == 0 for divisor in range(2, int(size**0.5) + 1)):
            raise ValueError(N_("The table size must be prime, so that every server's permutation covers all entries."))
        return size


def build(servers, weight, params, key):
    """The plan of the table."""
    return plan_maglev(servers, np.asarray(weight)[np.asarray(servers, np.intp)].tolist(), int(params[0]), key)


@strategy(
    config=Maglev,
    title=N_("Maglev"),
    family=N_("Client affinity"),
    when_full="wait",
    description=N_("Consistent hashing with a lookup table: the hash of the client address selects an entry. Servers take turns filling "
                   "the table, so their shares are nearly equal. When a server is added or removed, only a few clients move between "
                   "the other servers."),
    source=EISENBUD,
    build=build,
    params=lambda config: (config.table_size,),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    if table[0] < 0:
        fill_maglev(table)
    return table[1 + hashed(key, source) % table[0]]
