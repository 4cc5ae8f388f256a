"""Caddy's weighted_round_robin, which gives a server all of its turns in a row."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.balancing.changes import clear_changes, count_changes, get_change
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option

WEIGHT = 0
"""The column of `memory` with the weight of every server that has ever been available."""
COUNTER, TOTAL, STEP, CURSOR, PASSED, POSITION = range(6)
"""Cells of `shared`. CURSOR: the server that the counter has reached. PASSED, POSITION: the sum and number of the weights before it."""


class CaddyWeightedRoundRobin(Option):
    """It has no options."""

    name: Literal["caddy_weighted_round_robin"] = "caddy_weighted_round_robin"


def add_up_weights(servers: int, memory: Rows, shared: Cells) -> None:
    """Set the counter's limit and step."""
    shared[TOTAL], shared[STEP] = 0.0, 1.0
    for server in range(servers):
        if memory[server, WEIGHT] > 0.0:
            shared[TOTAL] += memory[server, WEIGHT]
            shared[STEP] = min(shared[STEP], memory[server, WEIGHT])  # a weight below 1 still gets a turn


@strategy(
    config=CaddyWeightedRoundRobin,
    title=N_("Caddy weighted round robin"),
    family=N_("Random or round robin"),
    description=N_(
        "Sends each server as many consecutive requests as its weight. While a server is unavailable, the weights shift to the next ones."
    ),
    source="Caddy 2.11, lb_policy weighted_round_robin (selectionpolicies.go)",
    index=Index(follows_load=False, cells_per_server=0),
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
    """The counter selects a position in the list of all weights, which is then used as a position among the available servers."""
    is_outdated = False
    for i in range(count_changes(shared, count)):
        server = get_change(shared, servers, i)
        if memory[server, WEIGHT] != weight[server] and is_among(servers, count, server):
            memory[server, WEIGHT] = weight[server]
            is_outdated = True
    clear_changes(shared)
    if is_outdated:
        add_up_weights(len(weight), memory, shared)
    shared[COUNTER] += shared[STEP]
    if shared[COUNTER] >= shared[TOTAL]:
        shared[COUNTER] = 0.0
    if is_outdated or shared[COUNTER] == 0.0:
        shared[CURSOR] = shared[PASSED] = shared[POSITION] = 0.0
    server = int(shared[CURSOR])
    while shared[COUNTER] >= shared[PASSED] + memory[server, WEIGHT]:
        shared[PASSED] += memory[server, WEIGHT]
        shared[POSITION] += 1.0 if memory[server, WEIGHT] > 0.0 else 0.0
        server += 1
    shared[CURSOR] = server
    return servers[int(shared[POSITION]) % count]
