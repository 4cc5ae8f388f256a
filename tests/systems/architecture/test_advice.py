"""Bottleneck advice is correct: in an overloaded random diagram, doubling the reported bottleneck raises throughput more than doubling
anything else.
"""

import random

import pytest

from tests.fixed_seeds import fixed_soak_seeds
from tests.proof import proof_seeds
from tests.systems.architecture.diagrams import at_rate, built, clients, constant, go, link

pytestmark = pytest.mark.xdist_group("architecture")
RATE, SECONDS = 100, 100
CAPACITIES = ("cores", "threads", "connections", "limit", "at_once")
NOISE, MATERIAL = 0.03, 0.1
"""Fractions of the throughput: the random variation between two runs, and the smallest gain worth advising."""


def component(dice, name, steps, capacity):
    """A component whose own work allows `capacity` calls a second; its pool may allow fewer."""
    cores = dice.choice((1, 2, 4))
    work = at_rate(capacity / cores)
    kind = dice.choice(("service", "service", "function") if steps else ("service", "store", "store", "function"))
    if kind == "store":
        return {"kind": kind, "name": name, "cores": cores, "read": work, "connections": dice.choice((None, None, 3, 20))}
    steps = [{"do": "work", "time": work}, *steps]
    if kind == "function":
        return {
            "kind": kind,
            "name": name,
            "steps": steps,
            "start": constant(1),
            "limit": cores * dice.choice((1, 4, 20)),
            "wait_s": dice.choice((None, 1000)),
        }
    return {"kind": kind, "name": name, "cores": cores, "threads": dice.choice((None, None, 2, 8, 50)), "endpoints": [{"steps": steps}]}


def diagram(seed):
    """A tree of two to six components, perhaps behind a queue, with calls in sequence, in parallel, repeated or optional."""
    dice = random.Random(seed)
    count = dice.randint(2, 6)
    callers = [None, *[dice.randrange(max(0, number - 2), number) for number in range(1, count)]]
    calls = [{"do": "call", "part": f"c{number}", **dice.choice(({}, {}, {}, {"share": 0.5}, {"times": 2}))} for number in range(count)]
    capacities = [dice.uniform(120, 600) for _ in range(count)]
    for number in dice.sample(range(count), dice.choice((1, 1, 2))):
        capacities[number] = dice.uniform(25, 70)
    parts = []
    for number in range(count):
        steps = [calls[other] for other in range(count) if callers[other] == number]
        if len(steps) > 1 and dice.random() < 0.3:
            steps = [{"do": "together", "branches": [[step] for step in steps]}]
        parts.append(component(dice, f"c{number}", steps, capacities[number]))
    links = [link(f"c{caller}", f"c{number}") for number, caller in enumerate(callers) if caller is not None]
    if dice.random() < 0.25:
        queue = {"kind": "queue", "target": "c0", "at_once": dice.choice((2, 10, 50)), "tries": 1}
        return {"parts": [clients(RATE), queue, *parts], "links": [link("queue", "c0"), *links]}
    return {"parts": [clients(RATE), *parts], "links": [link("clients", "c0"), *links]}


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


@pytest.mark.parametrize("some", [*proof_seeds(15), *fixed_soak_seeds(150, pieces=5)])
def test_doubling_the_bottleneck_helps_most(some):
    regrets = {seed: found for seed in some if (found := regret(seed)) is not None}
    assert len(regrets) > len(some) / 2
    assert {seed: found for seed, found in regrets.items() if found > NOISE} == {}
