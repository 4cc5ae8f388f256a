"""Bottleneck advice is correct: in an overloaded random diagram, doubling the reported bottleneck raises throughput more than doubling
anything else.
"""

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.architecture.diagrams import built, go
from tests.systems.architecture.random_trees import RATE, SECONDS, diagram

CAPACITIES = ("cores", "threads", "connections", "limit", "at_once")
NOISE, MATERIAL = 0.03, 0.1
"""Fractions of the throughput: the random variation between two runs, and the smallest gain worth advising."""


def doubled(config, number):
    part = config["parts"][number]
    larger = part | {name: 2 * part[name] for name in CAPACITIES if part.get(name)}
    return config | {"parts": [*config["parts"][:number], larger, *config["parts"][number + 1 :]]}


def outcome(config, seed):
    """(successful requests, or processed messages if there is a queue; the summary)."""
    found = go(built(config, seed, SECONDS, keep=False), SECONDS).summary()
    return found["queues"][0]["processed"] if found["queues"] else found["operations"]["ok"], found


def regret(seed):
    """The relative throughput gain from doubling the best other component, minus that from doubling the reported bottleneck. None if there
    is no overload, or if two components are equally limiting, so that doubling either gains almost nothing.
    """
    config = diagram(seed)
    done, found = outcome(config, seed)
    if done > 0.9 * RATE * SECONDS:
        return None
    assert not found["served"] and found["bottleneck_details"]["saturated"], seed
    gains = {
        part.get("name", part["kind"]): outcome(doubled(config, number), seed)[0] / done - 1
        for number, part in enumerate(config["parts"])
        if number
    }
    if max(gains.values()) < MATERIAL:
        return None
    return max(gain for name, gain in gains.items() if name != found["bottleneck"]) - gains[found["bottleneck"]]


@pytest.mark.parametrize("some", [*proof_seeds(5), *fixed_soak_seeds(150, pieces=5)])
def test_doubling_the_bottleneck_helps_most(some):
    regrets = {seed: found for seed in some if (found := regret(seed)) is not None}
    assert len(regrets) > len(some) / 2
    assert {seed: found for seed, found in regrets.items() if found > NOISE} == {}
