"""Which scenario of a system runs under which of the thousand seeds.

Scenarios take turns. An expensive one takes proportionally fewer, at even intervals, so that the thousand seeds of a system cost at
most 900 CPU-seconds with and without the nemesis together.
"""

from collections.abc import Sequence

SEEDS = 1000
WEIGHTS = {
    # A limit divided by the measured CPU-seconds of one seed, with and without the nemesis. The limit is 1.5 s, and 0.4 s in
    # federated learning, which has no cheap scenario. Scenarios below the limit, and systems within the budget, have weight 1.
    "edge-everybody-reconnects": 1.5 / 2.6,
    "edge-ten-thousand": 1.5 / 16,
    "federated-thin-uplink": 0.4 / 0.47,
    "federated-two-digits": 0.4 / 0.56,
    "federated-server-dies": 0.4 / 0.81,
    "federated-first-rounds": 0.4 / 0.87,
    "federated-price-of-distrust": 0.4 / 1.3,
    "federated-late-nine": 0.4 / 1.4,
    "federated-two-liars": 0.4 / 1.5,
    "federated-privacy-budget": 0.4 / 5.7,
    "log-group-joins": 1.5 / 1.6,
    "log-group-coordinator": 1.5 / 3.3,
    "log-group-one-dies": 1.5 / 7.7,
    "copysets": 1.5 / 1.8,
    "hdfs-thousand-nodes": 1.5 / 37,
}


def schedule(keys: Sequence[str]) -> dict[int, str]:
    """Seed -> scenario. With equal weights, seed n goes to keys[n % len(keys)]."""
    offsets = {key: ((place - 1) % len(keys) + 0.5) / len(keys) for place, key in enumerate(keys)}
    turns = sorted(((turn + offsets[key]) / WEIGHTS.get(key, 1), key) for key in keys for turn in range(SEEDS))
    return {seed: key for seed, (_time, key) in enumerate(turns[:SEEDS], start=1)}
