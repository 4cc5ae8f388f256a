"""Traefik's weighted round robin: earliest deadline first."""

from typing import Literal

from simulator.engine.chance import uniform
from simulator.engine.words import N_
from simulator.parts.balancing.changes import get_change, note_change
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.ranking import begin_ranking, finish_ranking, set_rank
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.options import Option

DEADLINE = 0
"""The column of `memory`. The first cell of `shared` is the deadline of the last turn."""
TIE = 1e-6
"""Traefik shuffles its servers at the start, which decides ties. Here each deadline is later by a random fraction of this many turns."""


class TraefikRoundRobin(Option):
    """It has no options."""

    name: Literal["traefik_round_robin"] = "traefik_round_robin"


def find_deadline(server: int, weight: Floats, memory: Rows, shared: Cells, key: int) -> float:
    """A server's deadline, or its next one if that has passed."""
    if memory[server, DEADLINE] > shared[0]:
        return memory[server, DEADLINE]
    turns = int(shared[0] * weight[server]) + 1
    deadline: float = (turns + TIE * uniform(key, -1 - server)) / weight[server]
    return deadline


@strategy(
    config=TraefikRoundRobin,
    title=N_("Traefik weighted round robin"),
    family=N_("Random or round robin"),
    description=N_("Schedules each server at intervals of 1 / weight, and picks the earliest deadline. Light servers come in a row."),
    source="Traefik 3.7, strategy wrr (loadbalancer/wrr/wrr.go)",
    index=Index(follows_load=False, cells_per_server=CELLS_PER_SERVER),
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
    """A server that was unavailable has lost its turns."""
    while True:
        for i in range(begin_ranking(shared, servers, count)):
            server = get_change(shared, servers, i)
            memory[server, DEADLINE] = find_deadline(server, weight, memory, shared, key)
            set_rank(shared, server, memory[server, DEADLINE], 0.0)
        best = finish_ranking(shared)
        note_change(shared, best)
        if find_deadline(best, weight, memory, shared, key) == memory[best, DEADLINE]:  # else it tied with the last turn
            break
    shared[0] = memory[best, DEADLINE]
    memory[best, DEADLINE] += 1.0 / weight[best]
    return best
