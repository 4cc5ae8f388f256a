"""Calls per CPU-second of an architecture beside the same in SimPy: 12 services, 40 instances, 15 calls for each request.

Every call is recorded, with its times and its instance. SimPy runs the pattern of its manual: a process for each call, a Resource for each
instance, `&` where branches run together. Both are timed in turn, and the best of several counts, since other programs only slow them down.
"""

import json
import random
import time
from itertools import count

import simpy

from simulator.engine.clock import S
from simulator.engine.simulation import plan, record
from simulator.systems.architecture.facts import ARCHITECTURE

CALLS_PER_S, TIMES_SIMPY = 300_000, 10
"""What is to be reached: on a processor on which SimPy's pattern does 30,000 requests a second, and beside SimPy."""
RATE_PER_S, WORK_S, CORES, TIMES = 12_000.0, 0.001, 10, 3
TREE = {0: [(1, 2), 3], 1: [4, 5], 2: [6, 7], 3: [8, 9], 4: [10], 5: [11], 6: [10], 7: [11], 8: [10], 9: [], 10: [], 11: []}
"""Whom each service calls, one after the other; those in brackets together."""
INSTANCES = [3] * 10 + [6, 4]


def step(called: int | tuple[int, ...]) -> dict:
    """One step of an endpoint."""
    if isinstance(called, tuple):
        return {"do": "together", "branches": [[step(callee)] for callee in called]}
    return {"do": "call", "part": f"service_{called}"}


def drawing() -> dict:
    """The architecture."""
    work = {"do": "work", "time": {"law": "exponential", "mean_ms": WORK_S * 1000}}
    services = [{"kind": "service", "name": f"service_{number}", "instances": INSTANCES[number], "cores": CORES,
                 "endpoints": [{"steps": [work, *map(step, called)]}]} for number, called in TREE.items()]
    return {"parts": [{"kind": "clients", "arrivals": {"law": "poisson", "rate_per_s": RATE_PER_S}}, *services]}


def ours(seconds: float) -> tuple[float, int, float]:
    """(CPU-seconds, calls, mean latency in s), from the first event to the last table."""
    cut = plan(round(seconds * S))
    run = ARCHITECTURE.build(ARCHITECTURE.config.model_validate_json(json.dumps(drawing())), 1, cut, {}, {})
    began = time.process_time()
    for _segment in record(run, [], cut):
        pass
    took = time.process_time() - began
    return took, int(run.state.nodes["responses"].sum()), run.summary()["latency_ms"]["mean"] / 1000


def theirs(seconds: float) -> tuple[float, int, float]:
    """The same in SimPy."""
    draw, env = random.Random(1), simpy.Environment()
    instances = [[simpy.Resource(env, capacity=CORES) for _ in range(number)] for number in INSTANCES]
    turns, calls, latencies = [count() for _ in INSTANCES], [], []

    def call(service: int):
        sent, number = env.now, next(turns[service]) % INSTANCES[service]
        with instances[service][number].request() as core:
            yield core
            began = env.now
            yield env.timeout(draw.expovariate(1 / WORK_S))
        for called in TREE[service]:
            if isinstance(called, tuple):
                yield env.all_of([env.process(call(callee)) for callee in called])
            else:
                yield env.process(call(called))
        calls.append((service, number, sent, began, env.now))

    def request():
        sent = env.now
        yield env.process(call(0))
        latencies.append(env.now - sent)

    def clients():
        while True:
            yield env.timeout(draw.expovariate(RATE_PER_S))
            env.process(request())

    env.process(clients())
    began = time.process_time()
    env.run(until=seconds)
    return time.process_time() - began, len(calls), sum(latencies) / len(latencies)


def main() -> None:
    """Print both, and whether we are as quick as is wanted."""
    ours(1)  # compiled, or found in its cache
    found = {"SimPy": (theirs, 0.2), "distviz": (ours, 10)}
    best = {name: max(((calls / spent_s, mean_s) for spent_s, calls, mean_s in (play(seconds) for _ in range(TIMES))))
            for name, (play, seconds) in found.items()}
    for name, (speed, mean_s) in best.items():
        print(f"{name:8} {speed:10,.0f} calls per CPU-second   mean latency {mean_s * 1000:.2f} ms")
    times = best["distviz"][0] / best["SimPy"][0]
    print(f"{times:.0f} times SimPy (aim: {TIMES_SIMPY}, {'holds' if times >= TIMES_SIMPY else 'MISSED'}); "
          f"aim on the reference processor: {CALLS_PER_S:,} calls per CPU-second")
