"""Random trees of components with known capacities."""

import random

from tests.systems.architecture.diagrams import at_rate, clients, constant, link

RATE, SECONDS = 100, 100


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
