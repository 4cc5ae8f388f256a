"""Sums of the candidates' weights and loads in a forest, and the power of d choices with weights, in logarithmic time."""

from simulator.engine.chance import uniform
from simulator.parts.balancing.changes import END, FIRST_ENTRY, clear_changes
from simulator.parts.balancing.forest import FIRST_LEAF, HEIGHT, ROOTS, lay_out, needs_rebuild
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.parts.balancing.signatures import Cells, Floats, Integers
from simulator.parts.balancing.strategies import SHARED_CELLS

WIDTH = 2
WEIGHT, LOAD = range(SHARED_CELLS, SHARED_CELLS + WIDTH)
"""Node i has these cells of `shared`, plus WIDTH * i: the sums of the candidates below it."""
TOTAL_WEIGHT, TOTAL_LOAD = range(62, 64)
"""Cells of `shared`. The first ones hold the servers that were drawn."""


def least_loaded(
    key: int, index: int, servers: Integers, count: int, in_flight: Integers, weight: Floats, shared: Cells, choices: int, replacement: bool
) -> int:
    """Sample `choices` servers in proportion to their weights and return the one with the fewest requests per weight.

    The draws are index, index + 1, ... of the random stream `key`.
    """
    update_sums(servers, count, in_flight, weight, shared)
    total, best = shared[TOTAL_WEIGHT], -1
    for j in range(choices if replacement else min(choices, count)):
        drawn = 0 if replacement else j
        server = find_server(shared, weight, drawn, uniform(key, index + j) * total)
        if server < 0:
            server = find_last_undrawn(shared, servers, count, drawn)
        shared[j] = server
        total -= 0.0 if replacement else weight[server]
        if best < 0 or in_flight[server] * weight[best] <= in_flight[best] * weight[server]:
            best = server
    return best


def update_sums(servers: Integers, count: int, in_flight: Integers, weight: Floats, shared: Cells) -> None:
    """Bring the forest, TOTAL_WEIGHT and TOTAL_LOAD up to date. The loads are right only for a strategy that follows them."""
    if needs_rebuild(shared, servers, count):
        rebuild(servers, count, in_flight, weight, shared)
    elif shared[END] == FIRST_ENTRY:
        return
    roots, leaves = int(shared[ROOTS]), int(shared[FIRST_LEAF])
    for entry in range(FIRST_ENTRY, int(shared[END])):
        server = int(shared[entry])
        if server < leaves:
            node, is_candidate = leaves + server, is_among(servers, count, server)
            shared[WIDTH * node + WEIGHT] = weight[server] * is_candidate
            shared[WIDTH * node + LOAD] = in_flight[server] * is_candidate
            while node >= 2 * roots:
                node >>= 1
                add_children(shared, node)
    clear_changes(shared)
    total_weight, total_load = 0.0, 0.0
    for node in range(roots, 2 * roots):
        total_weight += shared[WIDTH * node + WEIGHT]
        total_load += shared[WIDTH * node + LOAD]
    shared[TOTAL_WEIGHT], shared[TOTAL_LOAD] = total_weight, total_load


def rebuild(servers: Integers, count: int, in_flight: Integers, weight: Floats, shared: Cells) -> None:
    """Build the forest from scratch."""
    leaves = lay_out(shared, servers[count - 1])
    for node in range(leaves, 2 * leaves):
        shared[WIDTH * node + WEIGHT] = shared[WIDTH * node + LOAD] = 0.0
    for i in range(count):
        server = servers[i]
        shared[WIDTH * (leaves + server) + WEIGHT] = weight[server]
        shared[WIDTH * (leaves + server) + LOAD] = in_flight[server]
    for node in range(leaves - 1, int(shared[ROOTS]) - 1, -1):
        add_children(shared, node)


def add_children(shared: Cells, node: int) -> None:
    """Compute a node from its children."""
    left = 2 * WIDTH * node
    shared[WIDTH * node + WEIGHT] = shared[left + WEIGHT] + shared[left + WIDTH + WEIGHT]
    shared[WIDTH * node + LOAD] = shared[left + LOAD] + shared[left + WIDTH + LOAD]


def find_server(shared: Cells, weight: Floats, drawn: int, remaining: float) -> int:
    """The first server at which the weights add up to more than `remaining`, without the first `drawn` of the sample.

    -1 if rounding has led past the last one, or to a server that cannot be drawn.
    """
    roots, leaves, height = int(shared[ROOTS]), int(shared[FIRST_LEAF]), int(shared[HEIGHT])
    node = roots
    while node < 2 * roots:
        undrawn = weigh_undrawn(shared, weight, drawn, node, leaves, height)
        if remaining < undrawn:
            break
        remaining -= undrawn
        node += 1
    if node == 2 * roots:
        return -1
    for level in range(height - 1, -1, -1):
        undrawn = weigh_undrawn(shared, weight, drawn, 2 * node, leaves, level)
        goes_right = remaining >= undrawn
        remaining -= undrawn * goes_right
        node = 2 * node + int(goes_right)
    return node - leaves if weigh_undrawn(shared, weight, drawn, node, leaves, 0) > 0.0 else -1


def weigh_undrawn(shared: Cells, weight: Floats, drawn: int, node: int, leaves: int, level: int) -> float:
    """The weight of the candidates below a node, which is `level` above the leaves, that are not among the first `drawn` of the sample."""
    undrawn = shared[WIDTH * node + WEIGHT]
    for j in range(drawn):
        server = int(shared[j])
        if (leaves + server) >> level == node:
            undrawn -= weight[server]
    return undrawn


def find_last_undrawn(shared: Cells, servers: Integers, count: int, drawn: int) -> int:
    """The last candidate that is not among the first `drawn` of the sample."""
    for i in range(count - 1, 0, -1):
        was_drawn = False
        for j in range(drawn):
            was_drawn |= shared[j] == servers[i]
        if not was_drawn:
            return servers[i]
    return servers[0]
