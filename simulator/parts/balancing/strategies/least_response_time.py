"""Least response time: the server whose answers have been fastest, given what it has to do."""

from typing import Literal

from simulator.engine.chance import exp
from simulator.engine.words import N_
from simulator.parts.balancing.changes import get_change
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.ranking import begin_ranking, finish_ranking, set_rank
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import CHOSEN, Option, quantity

AVERAGE, HEARD = range(2)  # of `memory`
UNKNOWN = 1e18  # the cost of a busy server that has not answered yet: one probe at a time


class LeastResponseTime(Option):
    name: Literal["least_response_time"] = "least_response_time"
    decay_ms: float = quantity(10_000.0, N_("Decay time"), "ms", ge=1.0, le=3_600_000.0, source=CHOSEN,
                               about=N_("Time constant of the moving average: a sample's weight decays to 1/e after this time."))


def observe(server, now_ns, latency_ns, outcome, in_flight, truth, memory, shared, params):
    """A moving average of the time to the last byte; the first answer is believed as it is."""
    keep = exp(-(now_ns - memory[server, HEARD]) / params[0]) if memory[server, AVERAGE] > 0.0 else 0.0
    memory[server, AVERAGE] = memory[server, AVERAGE] * keep + latency_ns * (1.0 - keep)
    memory[server, HEARD] = now_ns


@strategy(
    config=LeastResponseTime,
    title=N_("Least response time"),
    family=N_("Latency and load reports"),
    description=N_("Picks the server with the lowest score: average response time × in-flight requests (including "
                   "the new request). A server that has responded slowly is avoided until the others are busy."),
    source="NGINX Plus R32, ngx_http_upstream_module, least_time last_byte (least average response time and least number of "
           "active connections)",
    observe=observe,
    params=lambda config: (config.decay_ms * 1e6,),
    index=Index(follows_load=True, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    for i in range(begin_ranking(shared, servers, count)):
        server = get_change(shared, servers, i)
        cost = memory[server, AVERAGE] * (in_flight[server] + 1)
        if memory[server, AVERAGE] == 0.0 and in_flight[server] > 0:
            cost = UNKNOWN + in_flight[server]
        set_rank(shared, server, cost, 0.0)
    return finish_ranking(shared)
