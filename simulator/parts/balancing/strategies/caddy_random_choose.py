"""Caddy's random_choose, which balances less well than the power of two choices."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.proxy_hashes import count_before, is_among
from simulator.parts.balancing.signatures import Cells, Floats, Integers, Rows
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option, quantity

CADDY = "Caddy 2.11.2, lb_policy random_choose (selectionpolicies.go)"
MAX_CHOICES = 16
SEQUENCES = 1 << 31
"""A request may need more draws than it has. So its first draw selects one of these sequences of draws."""


class CaddyRandomChoose(Option):
    """The size of the sample."""

    name: Literal["caddy_random_choose"] = "caddy_random_choose"
    choices: int = quantity(
        2,
        N_("Choices"),
        ge=2,
        le=MAX_CHOICES,
        source=CADDY,
        about=N_("How many servers are sampled at random and compared for each request."),
    )


def fill_slots(servers: Integers, count: int, shared: Cells, slots: int, key: int, sequence: int) -> None:
    """Put into each slot the last candidate that draws it, or -1. Server i draws one of the slots 0 to i, which need not exist.

    From server MAX_CHOICES on, all slots are equally likely. So the last server below n that draws one of m given slots is distributed
    like the highest of m distinct numbers below n, and the servers after it need no draws.
    """
    for slot in range(slots):
        shared[slot] = -1.0
    first = count_before(servers, count, MAX_CHOICES)
    empty, limit, draw = slots, servers[count - 1] + 1, sequence + MAX_CHOICES
    while empty > 0 and limit > MAX_CHOICES:
        highest = 0
        for j in range(empty):
            highest = max(highest, j + below(key, draw + j, limit - j))
        if highest >= MAX_CHOICES and is_among(servers, count, highest):
            shared[find_empty_slot(shared, below(key, draw + empty, empty))] = highest
            empty -= 1
        limit, draw = highest, draw + slots + 1
    for i in range(first if empty > 0 else 0):
        slot = below(key, sequence + i, servers[i] + 1)
        if slot < slots and shared[slot] < MAX_CHOICES:
            shared[slot] = servers[i]


def find_empty_slot(shared: Cells, position: int) -> int:
    """The slot at this position among the empty ones."""
    slot = 0
    while position > 0 or shared[slot] >= 0.0:
        position -= shared[slot] < 0.0
        slot += 1
    return slot


@strategy(
    config=CaddyRandomChoose,
    title=N_("Caddy random choose"),
    family=N_("Load-based"),
    description=N_(
        "Samples a few servers and picks an idle one. If all are busy, it often picks a more loaded one, unlike the power of two choices."
    ),
    source=CADDY,
    params=lambda config: (config.choices,),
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
    """Each server may overwrite a random slot, so a slot can stay empty. Every slot that is no worse than those before it may win."""
    slots, sequence = min(int(params[0]), len(weight)), below(key, k * 64, SEQUENCES) << 16
    fill_slots(servers, count, shared, slots, key, sequence)
    best, fewest, candidates = -1, 0, 0
    for slot in range(slots):
        server = int(shared[slot])
        if server >= 0 and in_flight[server] == 0:
            return server
        if server >= 0 and (best < 0 or in_flight[server] <= fewest):
            fewest, candidates = in_flight[server], candidates + 1
            best = server if below(key, k * 64 + 1 + slot, candidates) == 0 else best
    return best if best >= 0 else servers[below(key, k * 64 + 63, count)]  # Caddy would find no upstream
