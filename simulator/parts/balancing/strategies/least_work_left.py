"""Least work left: where the request would wait least, as only somebody who knows every demand can tell."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.strategies import BUSY_UNTIL, strategy
from simulator.parts.options import Option


class LeastWorkLeft(Option):
    name: Literal["least_work_left"] = "least_work_left"


@strategy(
    config=LeastWorkLeft,
    title=N_("Least work left"),
    family=N_("Reference"),
    description=N_("Picks the server with the least remaining work, and therefore the shortest queueing delay. This is equivalent to a "
                   "single central queue. A real balancer does not know service times in advance, so this strategy serves as a baseline "
                   "for the others."),
    source="M. Harchol-Balter, Performance Modeling and Design of Computer Systems, 2013, section 24.1",
    truthful=True,
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    best, least = servers[0], 0.0
    for i in range(count):
        server = servers[i]
        wait = max(truth[server, BUSY_UNTIL] - now_ns, 0.0)
        fewer = (in_flight[server] + 1) * weight[best] < (in_flight[best] + 1) * weight[server]
        if i == 0 or wait < least or (wait == least and fewer):
            best, least = server, wait
    return best
