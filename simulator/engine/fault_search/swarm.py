"""Swarm testing: each seed draws its own mix of faults (Groce et al., "Swarm testing", ISSTA 2012).

A mix that suits one bug can hide another. Frequent crashes, for example, keep a lease from ever expiring at a paused holder.
"""

from collections.abc import Sequence
from typing import Literal, NamedTuple, TypeVar

from simulator.engine.chance import Stream, exp, log

WEIGHTS = {"partition": 3, "crash": 2, "pause": 2, "isolate": 2}
"""Faults that stop a node force a failover, so they are drawn more often than the others, whose weight is 1."""
SHARES = {"crash_at": 0.3}
"""Fault types that fewer seeds use. A node that never reaches its crash point counts as stopped for the rest of the run."""
LONGEST_SHARE = 1 / 4
DURATION_RANGE = 30
"""The mean duration is log-uniform, from LONGEST_SHARE of the fault period down to this many times less."""

Clients = Literal["exposed", "connected", "spared"]
CLIENTS: tuple[Clients, ...] = ("exposed", "connected", "connected", "spared", "spared")

T = TypeVar("T")


class Mix(NamedTuple):
    """How the guided nemesis behaves in one seed. Each `_chance` is a probability."""

    uniform: bool
    """Use the uniform nemesis in this seed, so that no schedule is out of reach."""
    faults: tuple[str, ...]
    """The fault types, repeated by weight."""
    duration_share: float
    """The mean fault duration as a share of the fault period, if it is varied."""
    concurrency: float
    """The mean number of faults in effect, if the rate is varied."""
    wait_chance: float
    """A fault that is due waits for one of the next state changes."""
    hub_chance: float
    """A fault that is due hits the node that talks to the most others. At 0 faults avoid that node, so that a job's master survives."""
    rare_chance: float
    """A rare transition brings the next fault forward."""
    reboot_chance: float
    """A node with an unsaved change crashes."""
    follow_chance: float
    """A node of another role ends up on the target's side of a partition."""
    outlast_chance: float
    """A fault lasts until a pending timer, such as a lease, has expired, if the duration is varied."""
    sequel_chance: float
    """The repair of a fault brings the next one forward: it stops a node before those that fell behind can catch up."""
    clients: Clients
    """With "exposed", clients are nodes like any other. With "connected", they reach both sides of a partition between servers.
    With "spared" they do too, and a fault that is aimed at a client or its link goes to a server instead.

    A client that is cut off from the old leader or the new one cannot observe that the two disagree.
    """


def draw_mix(seed: int, faults: Sequence[str]) -> Mix:
    """The mix of a seed. faults: the fault types that are allowed; at least one."""
    random = Stream(seed, "nemesis/mix")

    def one_of(values: Sequence[T]) -> T:
        return values[random.below(len(values))]

    share = one_of((0.3, 0.6, 1))
    some = [kind for kind in faults if random.uniform() < share * SHARES.get(kind, 1)] or [one_of(faults)]
    return Mix(
        uniform=random.below(10) == 0,
        faults=tuple(kind for kind in some for _ in range(WEIGHTS.get(kind, 1))),
        duration_share=LONGEST_SHARE * exp(-random.uniform() * log(DURATION_RANGE)),
        concurrency=one_of((0.4, 0.7, 1)),
        wait_chance=one_of((0.2, 0.9)),
        hub_chance=one_of((0, 0.3, 0.3, 0.8)),
        rare_chance=one_of((0, 0.1, 0.4)),
        reboot_chance=one_of((0, 0.9, 0.9)),
        follow_chance=one_of((0, 0.5, 0.5)),
        outlast_chance=one_of((0, 0.7)),
        sequel_chance=one_of((0, 0.7)),
        clients=one_of(CLIENTS),
    )
