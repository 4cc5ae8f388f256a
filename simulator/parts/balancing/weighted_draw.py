"""The power of d choices with weights. Compiled by Numba."""

from simulator.engine.chance import uniform
from simulator.parts.balancing.signatures import Cells, Floats, Integers


def least_loaded(
    key: int, index: int, servers: Integers, count: int, in_flight: Integers, weight: Floats, drawn: Cells, choices: int, replacement: bool
) -> int:
    """Sample `choices` servers in proportion to their weights and return the one with the fewest requests per weight.

    The draws are index, index + 1, ... of the random stream `key`. `drawn` is scratch space.
    """
    total, best = 0.0, -1
    for i in range(count):
        total += weight[servers[i]]
    for j in range(choices if replacement else min(choices, count)):
        remaining, server = uniform(key, index + j) * total, -1
        for i in range(count):
            if replacement or not was_drawn(drawn, j, servers[i]):
                server = servers[i]
                remaining -= weight[server]
                if remaining < 0.0:
                    break
        drawn[j] = float(server)
        total -= 0.0 if replacement else weight[server]
        if best < 0 or in_flight[server] * weight[best] <= in_flight[best] * weight[server]:
            best = server
    return best


def was_drawn(drawn: Cells, count: int, server: int) -> bool:
    """Whether `server` is in drawn[:count]."""
    found = False
    for j in range(count):
        found |= drawn[j] == server
    return found
