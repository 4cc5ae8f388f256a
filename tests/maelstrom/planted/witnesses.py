"""For each planted bug, a scripted test that exposes it. A change to a program or to the random streams can require new seeds and times."""

from typing import NamedTuple

from simulator.engine.action import Action
from simulator.engine.clock import MS
from simulator.programs.runner import Trial
from tests.maelstrom.planted.catalogue import PlantedBug


class Witness(NamedTuple):
    """The times of the actions count from the start of the load. Faults end with the load."""

    actions: list[Action]
    seed: int
    time_limit_s: float = 6
    rate_per_s: float = 20
    latency_ms: float = 0
    distribution: str = "constant"

    def trial(self, bug: PlantedBug, correct: bool) -> Trial:
        """The test of the planted bug or of its correct version."""
        network = {"latency_ms": self.latency_ms, "distribution": self.distribution, "jitter_ms": 1}
        config = bug.config(time_limit_s=self.time_limit_s, rate_per_s=self.rate_per_s, network=network)
        return Trial(bug.command(correct), config, self.seed, self.actions, actions_start_ns=0)


def _at(at_ms: int, kind: str, target: str = "", **params: float | str) -> Action:
    return Action(at_ms * MS, kind, target, params)


def _pause(node: str, start_ms: int, end_ms: int) -> list[Action]:
    return [_at(start_ms, "pause", node), _at(end_ms, "resume", node)]


def _isolate(node: str, start_ms: int, end_ms: int) -> list[Action]:
    return [_at(start_ms, "isolate", node), _at(end_ms, "heal")]


WITNESSES = {
    # n2 and then n0 each append alone. n2 leads again, replicates its old write and serves a read. Then n0 leads and overwrites it.
    "figure-8": Witness(
        [_at(9661, "isolate", "n2"), *_isolate("n0", 10261, 11458), *_isolate("n0", 11458, 12253), _at(12253, "isolate", "n2")],
        seed=1,
        time_limit_s=17,
        rate_per_s=5,
        latency_ms=10,
    ),
    # Only n1 acknowledges the leader's writes. An older append then reaches it, and no later one does before the election.
    "stale-append-truncates": Witness(
        [
            _at(2100, "cut", "n0->n2"),
            _at(2000, "delay_link", "n0->n1", ms=400),
            _at(2100, "mend", "n0->n1"),
            _at(2390, "delay_link", "n0->n1", ms=3000),
        ],
        seed=9,
        rate_per_s=40,
        latency_ms=1,
        distribution="uniform",
    ),
    "unconfirmed-leader-read": Witness(_isolate("n0", 2000, 5000), seed=2, rate_per_s=10),
    "read-without-write-back": Witness([_at(500, "loss", share=0.2)], seed=2, rate_per_s=40, latency_ms=10, distribution="exponential"),
    # n0 misses the prepare of n1's write and accepts it. Then n2's earlier accept arrives.
    "accept-keeps-old-ballot": Witness(
        [
            _at(7095, "delay_link", "n2->n0", ms=221),
            _at(7286, "cut", "n1->n0"),
            _at(7296, "heal"),
            _at(7296, "cut", "n1->n2"),
            _at(7317, "isolate", "n1"),
        ],
        seed=1,
        time_limit_s=10,
        rate_per_s=5,
        latency_ms=5,
    ),
    # The holder pauses with a renewal in flight.
    "lease-counted-from-reply": Witness(_pause("n0", 2420, 7500), seed=8, time_limit_s=8, rate_per_s=6, latency_ms=20),
    "retry-grows-batch": Witness([_at(1000, "cut", "n1->n0"), _at(3000, "heal")], seed=1),
    "retries-run-out": Witness(_isolate("n4", 1000, 15000), seed=1, time_limit_s=16, rate_per_s=5),
    "cursor-jumps-gap": Witness(_isolate("n0", 1000, 3200), seed=1),
    # Both sides gain equally many elements.
    "size-as-digest": Witness(_isolate("n0", 5000, 6000), seed=7, rate_per_s=5),
    "retry-counts-twice": Witness([_at(1000, "cut", "n1->n0"), _at(3000, "heal")], seed=1),
    "overlapping-flushes": Witness(_pause("n0", 915, 2000), seed=5, latency_ms=20),
    "stale-subtotal-wins": Witness(_isolate("n0", 3000, 6000), seed=1),
    # n0 pauses between allocating an offset and writing its record.
    "poll-skips-unwritten-offset": Witness(_pause("n0", 3000, 5500), seed=5, rate_per_s=40, latency_ms=20),
    "fetch-appended-twice": Witness([_at(1000, "delay_link", "n0->n1", ms=700)], seed=1),
    # The delay begins between a lock request and its commit.
    "commit-without-fencing": Witness(
        [*(_at(190, "delay_link", f"n{number}->n0", ms=4000) for number in (1, 2, 3, 4)), _at(220, "heal")],
        seed=2,
        time_limit_s=8,
        rate_per_s=5,
        latency_ms=100,
    ),
    "commit-timeout-as-abort": Witness(_pause("n0", 1000, 2500), seed=1, latency_ms=50),
    "intermediate-write-replicated": Witness([_at(500, "loss", share=0.3)], seed=2),
    # n0 pauses during a compare-and-set that loses.
    "read-back-claims-id": Witness(_pause("n0", 1000, 2500), seed=1, latency_ms=50),
    "block-overrun": Witness(_isolate("n1", 500, 5500), seed=1),
}
