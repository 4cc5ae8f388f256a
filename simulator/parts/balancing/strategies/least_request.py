"""Least request, as Envoy does it: of a few random servers the least loaded; with weights, a schedule that load bends."""

from typing import Literal

from simulator.engine.chance import below, exp, log
from simulator.engine.words import N_
from simulator.parts.balancing.changes import get_change, note_change
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.ranking import begin_ranking, finish_ranking, set_rank
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option, quantity

ENVOY = "Envoy 1.31, extensions.load_balancing_policies.least_request.v3.LeastRequest"
DEADLINE, ORDER = range(2)  # of `memory`
CLOCK, ORDERS = range(2)  # of `shared`


class LeastRequest(Option):
    name: Literal["least_request"] = "least_request"
    choice_count: int = quantity(2, N_("Choices"), ge=2, le=64, source=ENVOY,
                                 about=N_("How many randomly sampled servers are compared when all weights are equal. The same server "
                                          "can be sampled twice."))
    active_request_bias: float = quantity(
        1.0, N_("Active request bias"), ge=0.0, le=100.0, source=ENVOY,
        about=N_("When weights differ, a server's effective weight is weight / (in-flight requests + 1) ^ bias. 0: in-flight requests "
                 "are ignored."))


def build(servers, weight, params, key):
    """[whether all have the same weight]."""
    return [int(all(weight[server] == weight[servers[0]] for server in servers))]


def fewest_of_some(k, servers, count, in_flight, choices, key):
    """Plain choices with replacement."""
    best = servers[below(key, k * 64, count)]
    for j in range(1, choices):
        server = servers[below(key, k * 64 + j, count)]
        if in_flight[server] < in_flight[best]:
            best = server
    return best


def wait(weight, active, bias):
    """How long until a server's next turn, on the clock of the schedule."""
    if bias == 1.0:
        return (active + 1) / weight
    return exp(bias * log(active + 1.0)) / weight


@strategy(
    config=LeastRequest,
    title=N_("Least request (Envoy)"),
    family=N_("Load-based"),
    description=N_("If all servers have the same weight, samples two at random and picks the one with fewer in-flight requests. "
                   "Otherwise, uses weighted round robin and lowers a server's weight as its in-flight requests increase."),
    source=ENVOY,
    build=build,
    params=lambda config: (config.choice_count, config.active_request_bias),
    index=Index(follows_load=False, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    if table[0] == 1:
        return fewest_of_some(k, servers, count, in_flight, int(params[0]), key)
    for i in range(begin_ranking(shared, servers, count)):  # earliest deadline first
        server = get_change(shared, servers, i)
        if memory[server, ORDER] == 0.0 or memory[server, DEADLINE] < shared[CLOCK]:  # it is new, or was away
            memory[server, ORDER] = shared[ORDERS] + 1.0 + server
            memory[server, DEADLINE] = shared[CLOCK] + wait(weight[server], in_flight[server], params[1])
        set_rank(shared, server, memory[server, DEADLINE], memory[server, ORDER])
    best = finish_ranking(shared)
    shared[CLOCK] = memory[best, DEADLINE]
    shared[ORDERS] += 1.0 + len(weight)
    memory[best, ORDER] = shared[ORDERS]
    memory[best, DEADLINE] += wait(weight[best], in_flight[best], params[1])
    note_change(shared, best)
    return best
