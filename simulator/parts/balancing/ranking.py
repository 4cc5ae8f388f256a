"""A tournament that finds the candidate with the lowest (cost, tie-breaker, number) in logarithmic time.

A strategy calls `begin_ranking`, then `set_rank` for each change that it has counted, and then `finish_ranking`.
"""

from math import inf

from simulator.parts.balancing.changes import END, FIRST_ENTRY, clear_changes, get_change, have_all_changed
from simulator.parts.balancing.forest import FIRST_LEAF, ROOTS, lay_out, needs_rebuild
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.parts.balancing.signatures import Cells, Integers
from simulator.parts.balancing.strategies import SHARED_CELLS

WIDTH = 3
COST, ORDER, TIES = range(SHARED_CELLS, SHARED_CELLS + WIDTH)
"""Node i has these cells of `shared`, plus WIDTH * i: the lowest cost below it, and the lowest order and the number of the servers with
that cost. A server's order is its tie-breaker, followed by its number in SERVER_BITS. Node 0 stands for all roots together."""
SERVER_BITS = 12
Rank = tuple[float, float, float]


def find_least_busy(shared: Cells, servers: Integers, count: int, in_flight: Integers) -> int:
    """Rank the candidates by their requests in flight, and return the winner."""
    for i in range(begin_ranking(shared, servers, count)):
        server = get_change(shared, servers, i)
        set_rank(shared, server, float(in_flight[server]), 0.0)
    return finish_ranking(shared)


def begin_ranking(shared: Cells, servers: Integers, count: int) -> int:
    """Withdraw the servers that are candidates no longer. Returns the number of the other changes, which `get_change` lists."""
    if needs_rebuild(shared, servers, count):
        leaves = lay_out(shared, servers[count - 1])
        for node in range(leaves, 2 * leaves):
            shared[WIDTH * node + COST] = inf
        return count
    end = FIRST_ENTRY
    for entry in range(FIRST_ENTRY, int(shared[END])):
        server = int(shared[entry])
        if is_among(servers, count, server):
            shared[end] = server
            end += 1
        elif server < shared[FIRST_LEAF]:
            set_rank(shared, server, inf, 0.0)
    shared[END] = end
    return end - FIRST_ENTRY


def set_rank(shared: Cells, server: int, cost: float, tie_breaker: float) -> None:
    """Give a server its place in the ranking. tie_breaker: a whole number."""
    node = int(shared[FIRST_LEAF]) + server
    rank = (cost, tie_breaker * (1 << SERVER_BITS) + server, 1.0)
    write_rank(shared, node, rank)
    if have_all_changed(shared):  # finish_ranking merges all pairs
        return
    while node >= 2 * shared[ROOTS]:
        rank = merge(rank, shared, node ^ 1)
        node >>= 1
        write_rank(shared, node, rank)


def finish_ranking(shared: Cells) -> int:
    """The winner."""
    roots = int(shared[ROOTS])
    if have_all_changed(shared):
        for node in range(int(shared[FIRST_LEAF]) - 1, roots - 1, -1):
            write_rank(shared, node, merge(read_rank(shared, 2 * node), shared, 2 * node + 1))
    clear_changes(shared)
    rank = read_rank(shared, roots)
    for node in range(roots + 1, 2 * roots):
        rank = merge(rank, shared, node)
    write_rank(shared, 0, rank)
    return int(shared[ORDER]) & ((1 << SERVER_BITS) - 1)


def get_lowest_cost(shared: Cells) -> float:
    """The winner's cost."""
    return shared[COST]


def count_ties(shared: Cells) -> int:
    """The number of servers with the lowest cost."""
    return int(shared[TIES])


def count_ties_before(shared: Cells, server: int) -> int:
    """The number of servers with the lowest cost whose numbers are lower than this one."""
    if server >= shared[FIRST_LEAF]:
        return count_ties(shared)
    node, roots, ties = int(shared[FIRST_LEAF]) + server, int(shared[ROOTS]), 0.0
    while node >= 2 * roots:
        ties += count_ties_below(shared, node ^ 1) * (node & 1)
        node >>= 1
    for root in range(roots, node):
        ties += count_ties_below(shared, root)
    return int(ties)


def find_tie(shared: Cells, position: int) -> int:
    """The server at this position, from 0, among those with the lowest cost."""
    node, leaves, remaining = int(shared[ROOTS]), int(shared[FIRST_LEAF]), float(position)
    while remaining >= count_ties_below(shared, node):
        remaining -= count_ties_below(shared, node)
        node += 1
    while node < leaves:
        on_the_left = count_ties_below(shared, 2 * node)
        goes_right = remaining >= on_the_left
        remaining -= on_the_left * goes_right
        node = 2 * node + int(goes_right)
    return node - leaves


def count_ties_below(shared: Cells, node: int) -> float:
    """The number of a node's servers that have the winner's cost."""
    return shared[WIDTH * node + TIES] * (shared[WIDTH * node + COST] == get_lowest_cost(shared))


def merge(rank: Rank, shared: Cells, sibling: int) -> Rank:
    """The rank of the parent of two nodes."""
    cost, order, ties = rank
    other = WIDTH * sibling
    other_cost = shared[other + COST]
    if other_cost > cost:
        return rank
    if other_cost < cost:
        return other_cost, shared[other + ORDER], shared[other + TIES]
    return cost, min(order, shared[other + ORDER]), ties + shared[other + TIES]


def read_rank(shared: Cells, node: int) -> Rank:
    """Load a node."""
    first = WIDTH * node
    return shared[first + COST], shared[first + ORDER], shared[first + TIES]


def write_rank(shared: Cells, node: int, rank: Rank) -> None:
    """Store a node."""
    first = WIDTH * node
    shared[first + COST], shared[first + ORDER], shared[first + TIES] = rank
