"""Calls per CPU-second of an architecture, compared with the same model in SimPy: 12 services, 40 instances, 15 calls per request.

Every call is recorded, with its timestamps and its instance. SimPy uses its documented pattern: a process per call, a Resource per
instance, `all_of` for parallel branches. Each result is the best of several runs, since background load can only slow a run down.
"""

import json
import random
import time
from itertools import count

import simpy

from simulator.engine.clock import S
from simulator.engine.simulation import plan, record
from simulator.systems.architecture.facts import ARCHITECTURE

CALLS_PER_S, TIMES_SIMPY = 600_000, 20
"""Targets: throughput on the reference CPU (where the SimPy baseline does 30,000 requests/s), and speedup over SimPy."""
RATE_PER_S, WORK_S, CORES, TIMES = 12_000.0, 0.001, 10, 3
TREE = {0: [(1, 2), 3], 1: [4, 5], 2: [6, 7], 3: [8, 9], 4: [10], 5: [11], 6: [10], 7: [11], 8: [10], 9: [], 10: [], 11: []}
"""The services that each service calls, in sequence; those in a tuple are called in parallel."""
INSTANCES = [3] * 10 + [6, 4]


def step(called: int | tuple[int, ...]) -> dict:
    """One step of an endpoint."""
    if isinstance(called, tuple):
        return {"do": "together", "branches": [[step(callee)] for callee in called]}
    return {"do": "call", "part": f"service_{called}"}


def diagram() -> dict:
    """The architecture's config."""
    work = {"do": "work", "time": {"law": "exponential", "mean_ms": WORK_S * 1000}}
    services = [
        {
            "kind": "service",
            "name": f"service_{number}",
            "instances": INSTANCES[number],
            "cores": CORES,
            "endpoints": [{"steps": [work, *map(step, called)]}],
        }
        for number, called in TREE.items()
    ]
    return {"parts": [{"kind": "clients", "arrivals": {"law": "poisson", "rate_per_s": RATE_PER_S}}, *services]}


def run_distviz(seconds: float) -> tuple[float, int, float]:
    """(CPU-seconds, calls, mean latency in s), from the first event to the last table."""
    run_plan = plan(round(seconds * S))
    run = ARCHITECTURE.build(ARCHITECTURE.config.model_validate_json(json.dumps(diagram())), 1, run_plan, {}, {})
    began = time.process_time()
    for _segment in record(run, [], run_plan):
        pass
    took = time.process_time() - began
    return took, int(run.state.nodes["responses"].sum()), run.summary()["latency_ms"]["mean"] / 1000


def run_simpy(seconds: float) -> tuple[float, int, float]:
    """The same in SimPy."""
    rng, env = random.Random(1), simpy.Environment()
    instances = [[simpy.Resource(env, capacity=CORES) for _ in range(number)] for number in INSTANCES]
    round_robin, calls, latencies = [count() for _ in INSTANCES], [], []

    def call(service: int):
        sent, number = env.now, next(round_robin[service]) % INSTANCES[service]
        with instances[service][number].request() as core:
            yield core
            began = env.now
            yield env.timeout(rng.expovariate(1 / WORK_S))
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
            yield env.timeout(rng.expovariate(RATE_PER_S))
            env.process(request())

    env.process(clients())
    began = time.process_time()
    env.run(until=seconds)
    return time.process_time() - began, len(calls), sum(latencies) / len(latencies)


def main() -> None:
    """Print both throughputs and whether the target is met."""
    run_distviz(1)  # warm-up: compiles the kernel or loads it from the cache
    found = {"SimPy": (run_simpy, 0.2), "distviz": (run_distviz, 10)}
    best = {
        name: max(((calls / spent_s, mean_s) for spent_s, calls, mean_s in (measure(seconds) for _ in range(TIMES))))
        for name, (measure, seconds) in found.items()
    }
    for name, (speed, mean_s) in best.items():
        print(f"{name:8} {speed:10,.0f} calls per CPU-second   mean latency {mean_s * 1000:.2f} ms")
    times = best["distviz"][0] / best["SimPy"][0]
    print(
        f"{times:.0f} x SimPy (target {TIMES_SIMPY}: {'met' if times >= TIMES_SIMPY else 'MISSED'}); "
        f"target on the reference CPU: {CALLS_PER_S:,} calls per CPU-second"
    )
