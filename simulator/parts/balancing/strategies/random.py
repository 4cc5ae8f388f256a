"""Random: every server is as likely as any other, whatever it is doing."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option


class Random(Option):
    name: Literal["random"] = "random"


@strategy(
    config=Random,
    title=N_("Random"),
    family=N_("Random or round robin"),
    description=N_("Picks a server uniformly at random, regardless of load. Needs no state and has no overhead."),
    source="",
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    return servers[below(key, k * 64, count)]
