"""Architecture diagrams whose shape is extreme: deep, wide, fanning out, retrying in every layer, looping through queues."""

import random
from collections.abc import Callable, Iterator
from itertools import pairwise

Json = dict[str, object]


def call(part: str, **options: object) -> Json:
    return {"do": "call", "part": part, **options}


def together(*steps: Json) -> Json:
    return {"do": "together", "branches": [[step] for step in steps]}


def service(name: str, *steps: Json, errors: float = 0, **options: object) -> Json:
    return {"kind": "service", "name": name, "endpoints": [{"name": "get", "steps": list(steps), "errors": errors}], **options}


def clients(rate_per_s: float = 1, **options: object) -> Json:
    return {"kind": "clients", "name": "clients", "arrivals": {"law": "poisson", "rate_per_s": rate_per_s}, **options}


def chain(depth: int, steps: Callable[[str], list[Json]], errors: float = 0, link: Json | None = None) -> Json:
    """A chain of services s0, s1, ... Each runs `steps(name of the next)`, and the last has the error rate `errors`. `link` sets the
    options of every link.
    """
    names = [f"s{number}" for number in range(depth)]
    parts = [clients(), *(service(name, *steps(following)) for name, following in pairwise(names)), service(names[-1], errors=errors)]
    return {
        "parts": parts,
        "links": [{"source": source, "target": other, **link} for source, other in pairwise(["clients", *names]) if link],
    }


def fan_out(depth: int, width: int) -> Json:
    return chain(depth, lambda following: [together(*[call(following)] * width)])


def loop(copies: int, share: float = 1, work_ms: float = 0.1) -> Json:
    """A consumer that sends `copies` new messages to its own queue for each one it receives."""
    queue = {"kind": "queue", "name": "queue", "target": "consumer", "work": {"law": "deterministic", "mean_ms": work_ms}}
    return {"parts": [clients(), queue, service("consumer", call("queue", times=copies, share=share))], "links": []}


def every_kind() -> Json:
    """Every kind of component, step and threat, all of them in use."""
    saga = {"do": "saga", "steps": [{"part": "payments", "endpoint": "pay", "undo": "refund"}]}
    steps = [
        {"do": "work"},
        {"do": "pause"},
        call("cache", endpoint="read"),
        together(call("function")),
        saga,
        {"do": "publish", "part": "store", "queue": "queue"},
    ]
    endpoints = [{"name": "pay", "deed": "paid"}, {"name": "refund", "undoes": "paid"}, {"name": "ship", "deed": "shipped"}]
    threat = {"source": "shop", "target": "payments"}
    parts = [
        clients(20, asks=[{"part": "gateway"}]),
        {"kind": "gateway", "name": "gateway", "routes": [{"target": "balancer"}, {"target": "shop"}]},
        {"kind": "balancer", "name": "balancer", "target": "shop"},
        service("shop", *steps, instances=2),
        {"kind": "cache", "name": "cache", "target": "store"},
        {"kind": "store", "name": "store", "instances": 3},
        {"kind": "queue", "name": "queue", "target": "payments", "endpoint": "ship"},
        {"kind": "function", "name": "function", "steps": [{"do": "work"}]},
        {"kind": "service", "name": "payments", "endpoints": endpoints},
    ]
    return {
        "parts": [part | {"guessed": ["price"]} for part in parts],
        "links": [{"source": "balancer", "target": "shop"}],
        "agreements": [{"deeds": ["paid", "shipped"]}],
        "threats": {"forged": threat, "changed": threat, "replayed": threat, "lying": {"store": "store"}},
    }


def extreme() -> Iterator[tuple[str, Json]]:
    """(label, config)."""
    retries = {"tries": 100, "backoff_ms": 0, "timeout_ms": None}
    yield "99 services in a row", chain(99, lambda following: [call(following)])
    yield "8 layers of 16 parallel calls", fan_out(8, 16)
    yield "5 layers of 16 parallel calls", fan_out(5, 16)
    yield "99 layers of 16 parallel calls", fan_out(99, 16)
    yield "99 layers of 40 x 1,000 calls in sequence", chain(99, lambda following: [call(following, times=1000)] * 40)
    yield "3 layers of 1,000 calls in sequence", chain(3, lambda following: [call(following, times=1000)])
    yield "8 layers of 16 rare calls", chain(8, lambda following: [together(*[call(following, share=0.05)] * 16)])
    yield "100 attempts in each of 8 layers, all failing", chain(8, lambda following: [call(following)], 1, retries)
    yield "100 attempts in each of 8 layers, none failing", chain(8, lambda following: [call(following)], 0, retries)
    yield (
        "100 attempts in each of 8 layers, all timing out",
        chain(8, lambda following: [{"do": "pause"}, call(following)], 0, retries | {"timeout_ms": 0.001}),
    )
    yield "sagas of 10 steps in 8 layers", chain(8, lambda following: [{"do": "saga", "steps": [{"part": following, "undo": "get"}] * 10}])
    yield (
        "a compensation that always fails",
        chain(2, lambda following: [{"do": "saga", "steps": [{"part": following, "undo": "get"}]}], 1, {"backoff_ms": 0}),
    )
    yield (
        "parallel calls nested 3 deep",
        chain(2, lambda following: [together(*[together(*[together(*[call(following)] * 16)] * 16)] * 16)]),
    )
    leaves = [f"leaf{number}" for number in range(98)]
    wide = [together(*map(call, leaves[first : first + 16])) for first in range(0, len(leaves), 16)]
    yield "one service calls 98", {"parts": [clients(100), service("hub", *wide), *map(service, leaves)]}
    names = [f"s{number}" for number in range(40)]
    yield (
        "each of 40 services calls all later ones",
        {"parts": [clients(), *(service(name, *map(call, names[place + 1 :])) for place, name in enumerate(names))]},
    )
    yield "98 caches before 50 endpoints", _caches()
    yield "a queue loop that dies out", loop(1, 0.5)
    yield "a queue loop that never ends", loop(1)
    yield "a queue loop that doubles", loop(2)
    yield "a queue loop that grows 1,000-fold without delay", loop(1000, work_ms=0.0001)
    yield "closed clients that never wait", {"parts": [clients(arrivals={"law": "closed", "think_ms": 0}), service("s0")]}


def _caches() -> Json:
    names = [*(f"cache{number}" for number in range(98)), "origin"]
    origin = {"kind": "service", "name": "origin", "endpoints": [{"name": f"get{number}"} for number in range(50)]}
    caches = [{"kind": "cache", "name": name, "target": other} for name, other in pairwise(names)]
    return {"parts": [clients(things=100_000), *caches, origin]}


def drawn(rng: random.Random) -> Json:
    """Components and links of a random layered diagram, sometimes closed into a loop by a queue."""

    def steps(following: str) -> list[Json]:
        step = call(following, times=rng.choice((1, 1, 2, 1000)), share=rng.choice((1, 1, 0.5, 0.001)), needed=rng.random() < 0.8)
        return [{"do": rng.choice(("work", "pause"))}, together(*[step] * rng.choice((1, 2, 16)))]

    link = {"tries": rng.choice((1, 3, 100)), "timeout_ms": rng.choice((None, 0.001, 1000)), "backoff_ms": rng.choice((0, 100))}
    config = chain(rng.choice((2, 3, 8, 98)), steps, rng.choice((0, 0.1, 1)), link)
    config["parts"][0] = clients(rng.choice((0.001, 1, 1000)), patience_ms=rng.choice((None, 1000)))
    if rng.random() < 0.3:
        config["parts"][-1]["endpoints"][0]["steps"] = [call("queue")]
        config["parts"].append({"kind": "queue", "name": "queue", "target": "s0"})
    return config
