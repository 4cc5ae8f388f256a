"""Join idle queue: servers report when they are idle, and wait in a balancer's list to be chosen."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.changes import get_change, note_change
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.outcomes import CRASHED
from simulator.parts.balancing.ranking import begin_ranking, finish_ranking, get_lowest_cost, set_rank
from simulator.parts.balancing.strategies import LOAD, NOTES, SLOTS, Index, strategy
from simulator.parts.options import Option

SINCE = 0  # of `memory`: the time since which the server waits in this balancer's list, plus 1; 0: it does not
WHERE, REPORTS = NOTES, NOTES + 1  # of `truth`
EVERYWHERE, IN_A_LIST, CHOSEN = range(3)  # WHERE. A server that has just started is in everybody's list
UNLISTED = 1e300


class JoinIdleQueue(Option):
    name: Literal["join_idle_queue"] = "join_idle_queue"


def served(server, now_ns, sojourn_ns, load, outcome, truth, memory, params, key):
    """A server that has become idle joins the list of a random balancer (JIQ-Random), and is in one list at most."""
    if outcome == CRASHED or truth[server, WHERE] != CHOSEN or truth[server, LOAD] >= truth[server, SLOTS]:
        return
    truth[server, REPORTS] += 1.0
    draw = -1 - (int(truth[server, REPORTS]) * 4096 + server)
    chosen = below(key, draw, len(memory))
    for balancer in range(len(memory)):
        memory[balancer, server, SINCE] = 0.0
    memory[chosen, server, SINCE] = now_ns + 1.0
    truth[server, WHERE] = IN_A_LIST


def listed_since(server, truth, memory):
    """The server's place in this balancer's list."""
    if truth[server, WHERE] == EVERYWHERE:
        return 0.0
    return memory[server, SINCE] if truth[server, WHERE] == IN_A_LIST and memory[server, SINCE] > 0.0 else UNLISTED


@strategy(
    config=JoinIdleQueue,
    title=N_("Join idle queue"),
    family=N_("Load-based"),
    description=N_("A server that becomes idle registers in a balancer's idle queue. The balancer picks the server that has been idle "
                   "longest, or a random server if the idle queue is empty. No probing is needed on the request path. In this model, "
                   "idle notifications arrive instantly."),
    source="Y. Lu et al., Join-Idle-Queue: a novel load balancing algorithm for dynamically scalable web services, "
           "Performance Evaluation 68(11), 2011: JIQ-Random",
    served=served,
    index=Index(follows_load=False, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    while True:
        for i in range(begin_ranking(shared, servers, count)):
            server = get_change(shared, servers, i)
            set_rank(shared, server, listed_since(server, truth, memory), 0.0)
        best = finish_ranking(shared)
        if get_lowest_cost(shared) == UNLISTED:
            return servers[below(key, k * 64, count)]
        note_change(shared, best)
        if get_lowest_cost(shared) == listed_since(best, truth, memory):  # else another balancer has taken it
            break
    if truth[best, LOAD] + 1.0 < truth[best, SLOTS]:  # another slot stays idle: it queues up again
        truth[best, WHERE], memory[best, SINCE] = IN_A_LIST, now_ns + 1.0
    else:
        truth[best, WHERE], memory[best, SINCE] = CHOSEN, 0.0
    return best
