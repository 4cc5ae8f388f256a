"""NGINX's smooth weighted round robin among the least loaded servers, in logarithmic time.

In each turn, every server with the lowest load per weight earns its weight as credit. The one with the most credit wins, and pays what all
have earned. Here only the roots of a forest earn at once, and a node passes turns on to its children when one of them is needed. A node
also knows after how many turns a heavier server below it overtakes its winner, as in a kinetic tournament (J. Basch, L. Guibas,
J. Hershberger, Data structures for mobile data, SODA 1997).
"""

from math import inf

from simulator.parts.balancing.changes import END, FIRST_ENTRY, clear_changes, note_change
from simulator.parts.balancing.forest import FIRST_LEAF, HEIGHT, ROOTS, lay_out, needs_rebuild
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import SHARED_CELLS

WIDTH = 8
LOAD, WEIGHT, CREDIT, SERVER, TOTAL, TURNS, LEAD, SIDES = range(SHARED_CELLS, SHARED_CELLS + WIDTH)
"""Node i has these cells of `shared`, plus WIDTH * i. The first four describe its winner; LOAD is infinite for one that is no candidate.
TOTAL: the weight of the servers below it that tie with the winner. TURNS: those that it has not passed on. LEAD: the value of TURNS at
which its winner may change. SIDES: which of its children take part in its turns."""
LEFT, BOTH, RIGHT = -1.0, 0.0, 1.0
SAVED_CREDIT = 0
"""The column of `memory` that holds the credits while the forest is rebuilt."""


def take_turn(servers: Integers, count: int, in_flight: Integers, weight: Floats, memory: Rows, shared: Cells, by_load: bool) -> int:
    """The winner of the next turn. Unless `by_load`, all candidates take part."""
    if needs_rebuild(shared, servers, count):
        rebuild(servers, count, in_flight, weight, memory, shared, by_load)
    for entry in range(FIRST_ENTRY, int(shared[END])):
        server = int(shared[entry])
        if server < shared[FIRST_LEAF]:
            load = float(in_flight[server] * by_load) if is_among(servers, count, server) else inf
            update(shared, server, load, weight[server])
    clear_changes(shared)
    if not by_load:
        return share_credit(shared, 0.0, 1.0)
    least, is_alone = find_least_loaded(shared)
    if is_alone:
        return int(shared[least + SERVER])
    return share_credit(shared, shared[least + LOAD], shared[least + WEIGHT])


def find_least_loaded(shared: Cells) -> tuple[int, bool]:
    """The offset of the first root with the lowest load per weight, and whether its winner is the only server with that."""
    roots = int(shared[ROOTS])
    least, load, weight, is_alone = 0, inf, 1.0, False
    for node in range(roots, 2 * roots):
        root = WIDTH * node
        root_load, root_weight = shared[root + LOAD], shared[root + WEIGHT]
        is_alone &= root_load * weight > load * root_weight
        if root_load * weight < load * root_weight:
            least, load, weight, is_alone = root, root_load, root_weight, True
    return least, is_alone and shared[least + TOTAL] == weight


def share_credit(shared: Cells, load: float, weight: float) -> int:
    """One turn of the servers that have this load per weight. Returns its winner."""
    roots, has_levels = int(shared[ROOTS]), shared[HEIGHT] > 0.0
    best, most, total = 0, -inf, 0.0
    for node in range(roots, 2 * roots):
        root = WIDTH * node
        root_weight = shared[root + WEIGHT]
        if shared[root + LOAD] * weight != load * root_weight:
            continue
        credit = shared[root + CREDIT] = shared[root + CREDIT] + root_weight
        if has_levels:
            total += shared[root + TOTAL]
            shared[root + TURNS] += 1.0
            while shared[root + TURNS] >= shared[root + LEAD]:
                renew_lead(shared, node)
                credit = shared[root + CREDIT]
        else:
            total += root_weight
        if credit > most:
            best, most = root, credit
    server = int(shared[best + SERVER])
    shared[WIDTH * (int(shared[FIRST_LEAF]) + server) + CREDIT] -= total
    if has_levels:
        note_change(shared, server)
    return server


def update(shared: Cells, server: int, load: float, weight: float) -> None:
    """Give a server its load and weight, after the credit that it has earned with the old ones."""
    node, height = int(shared[FIRST_LEAF]) + server, int(shared[HEIGHT])
    for level in range(height, 0, -1):
        pass_turns_on(shared, node >> level)
    set_leaf(shared, WIDTH * node, load, weight)
    for level in range(1, height + 1):
        compare_children(shared, node >> level)


def renew_lead(shared: Cells, root: int) -> None:
    """Find a lowest node below this root whose winner may have changed, and compute it and its ancestors again."""
    node = root
    while True:
        pass_turns_on(shared, node)
        left = 2 * WIDTH * node
        if shared[left + TURNS] >= shared[left + LEAD]:
            node = 2 * node
        elif shared[left + WIDTH + TURNS] >= shared[left + WIDTH + LEAD]:
            node = 2 * node + 1
        else:
            break
    while node >= root:
        compare_children(shared, node)
        node >>= 1


def rebuild(servers: Integers, count: int, in_flight: Integers, weight: Floats, memory: Rows, shared: Cells, by_load: bool) -> None:
    """Build the forest from scratch. All servers keep their credit."""
    leaves = int(shared[FIRST_LEAF])
    for node in range(int(shared[ROOTS]), leaves):
        pass_turns_on(shared, node)
    for server in range(min(leaves, len(weight))):
        memory[server, SAVED_CREDIT] = shared[WIDTH * (leaves + server) + CREDIT]
    leaves = lay_out(shared, servers[count - 1])
    for server in range(leaves):
        leaf = WIDTH * (leaves + server)
        set_leaf(shared, leaf, inf, 1.0)
        shared[leaf + CREDIT] = memory[server, SAVED_CREDIT] if server < len(weight) else 0.0
        shared[leaf + SERVER] = server
        shared[leaf + LEAD] = inf
    for i in range(count):
        server = servers[i]
        set_leaf(shared, WIDTH * (leaves + server), float(in_flight[server] * by_load), weight[server])
    for node in range(leaves - 1, int(shared[ROOTS]) - 1, -1):
        compare_children(shared, node)


def set_leaf(shared: Cells, leaf: int, load: float, weight: float) -> None:
    """leaf: its offset."""
    shared[leaf + LOAD] = load
    shared[leaf + WEIGHT] = weight
    shared[leaf + TOTAL] = weight


def pass_turns_on(shared: Cells, node: int) -> None:
    """Credit a node's turns to those of its children that took part in them. The node then has to be computed again."""
    parent = WIDTH * node
    turns = shared[parent + TURNS]
    if turns == 0.0:
        return
    left, sides = 2 * parent, shared[parent + SIDES]
    if sides != RIGHT:
        shared[left + CREDIT] += turns * shared[left + WEIGHT]
        shared[left + TURNS] += turns
    if sides != LEFT:
        shared[left + WIDTH + CREDIT] += turns * shared[left + WIDTH + WEIGHT]
        shared[left + WIDTH + TURNS] += turns


def compare_children(shared: Cells, node: int) -> None:
    """Compute a node from its children, to which it has passed on its turns."""
    parent = WIDTH * node
    left = 2 * parent
    right = left + WIDTH
    left_weight, right_weight = shared[left + WEIGHT], shared[right + WEIGHT]
    left_load, right_load = shared[left + LOAD] * right_weight, shared[right + LOAD] * left_weight
    if left_load == right_load:
        advantage, gain = shared[left + CREDIT] - shared[right + CREDIT], right_weight - left_weight
        winner, sides = left + WIDTH * int(advantage < 0.0), BOTH
        total = shared[left + TOTAL] + shared[right + TOTAL]
        lead = min(shared[left + LEAD] - shared[left + TURNS], shared[right + LEAD] - shared[right + TURNS])
        if gain != 0.0 and (gain < 0.0) == (advantage < 0.0):  # the loser is the heavier one
            lead = min(lead, max(1.0, advantage / gain))
    else:
        right_wins = int(right_load < left_load)
        winner, sides = left + WIDTH * right_wins, LEFT + (RIGHT - LEFT) * right_wins
        total = shared[winner + TOTAL]
        lead = shared[winner + LEAD] - shared[winner + TURNS]
    shared[parent + LOAD] = shared[winner + LOAD]
    shared[parent + WEIGHT] = shared[winner + WEIGHT]
    shared[parent + CREDIT] = shared[winner + CREDIT]
    shared[parent + SERVER] = shared[winner + SERVER]
    shared[parent + TOTAL] = total
    shared[parent + TURNS] = 0.0
    shared[parent + LEAD] = lead
    shared[parent + SIDES] = sides
