"""In an overloaded random diagram with connection pools, doubling the resource that is named raises throughput most."""

import json
import random

import pytest

from simulator.engine.clock import S
from simulator.engine.replication import Order
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.probe import Probe
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.architecture.diagrams import at_rate, built, clients, constant, go, link

RATE, SECONDS = 100, 60
NOISE, MATERIAL = 0.05, 0.15
"""Fractions of the throughput: the random variation between two runs, and the smallest gain worth advising."""


def diagram(seed):
    """One to three services, each called by an earlier one, and a database that one or two of them use."""
    rng = random.Random(seed)
    count = rng.randint(1, 3)
    ends = [(f"s{rng.randrange(number)}", f"s{number}") for number in range(1, count)]
    ends += [(f"s{number}", "db") for number in sorted({count - 1, rng.randrange(count)})]
    parts = []
    for name in (f"s{number}" for number in range(count)):
        steps = [{"do": "work", "time": at_rate(rng.uniform(40, 400))}, {"do": "pause", "time": constant(rng.choice((1, 10, 30)))}]
        steps += [{"do": "call", "part": target, **rng.choice(({}, {}, {"times": 2}))} for source, target in ends if source == name]
        sizes = {"instances": rng.choice((1, 2, 3)), "cores": rng.choice((1, 2, 4)), "threads": rng.choice((None, None, 4, 16))}
        parts.append({"kind": "service", "name": name, "endpoints": [{"steps": steps}], **sizes})
    timeout_ms = rng.choice((None, None, 200, 2000))
    links = [link(*pair, pool_size=rng.choice((1, 2, 4, 8)), pool_timeout_ms=timeout_ms) for pair in ends]
    database = {"kind": "store", "name": "db", "cores": rng.choice((2, 4, 16)), "read": at_rate(rng.uniform(20, 80))}
    database["connections"] = rng.choice((None, None, 5, 10))
    return {"parts": [clients(RATE), *parts, database], "links": [link("clients", "s0"), *links]}


def doubled(config):
    """((component, resource, target), the diagram with twice as much of that) for every resource."""
    for number, part in enumerate(config["parts"]):
        for option, resource in (("cores", "cores"), ("threads", "threads"), ("connections", "max_connections")):
            if part.get(option):
                yield (part["name"], resource, None), with_twice(config, "parts", number, option)
    for number, pooled in enumerate(config["links"]):
        if pooled.get("pool_size"):
            yield (pooled["source"], "connection_pool", pooled["target"]), with_twice(config, "links", number, "pool_size")


def with_twice(config, key, number, option):
    items = config[key]
    return config | {key: [*items[:number], items[number] | {option: 2 * items[number][option]}, *items[number + 1 :]]}


def succeeded(config, seed):
    return Probe(Config.model_validate_json(json.dumps(config)), seed, Order(SECONDS * S, 0, 1)).sample(SECONDS).ok


def comparison(seed):
    """(the resource that is named, the relative gain from doubling each); None without an overload, or if no single one helps."""
    config = diagram(seed)
    if (done := succeeded(config, seed)) > 0.9 * RATE * SECONDS:
        return None
    found = go(built(config, seed, SECONDS, keep=False), SECONDS).summary()
    details = found["bottleneck_details"]
    assert not found["served"] and details["saturated"], seed
    gains = {resource: (succeeded(larger, seed) - done) / max(1, done) for resource, larger in doubled(config)}
    return ((details["component"], details["resource"], details["target"]), gains) if max(gains.values()) >= MATERIAL else None


@pytest.mark.parametrize("some", [*proof_seeds(6), *fixed_soak_seeds(100, pieces=4)])
def test_doubling_the_named_resource_helps_most(some):
    compared = {seed: found for seed in some if (found := comparison(seed))}
    assert len(compared) >= len(some) / 3
    assert {seed: (named, gains) for seed, (named, gains) in compared.items() if max(gains.values()) - gains[named] > NOISE} == {}
