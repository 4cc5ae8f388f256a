"""Calls per CPU-second of an architecture, compared with the same model in SimPy: 12 services, 40 instances, 15 calls per request.

Every call is recorded, with its timestamps and its instance. SimPy uses its documented pattern: a process per call, a Resource per
instance, `all_of` for parallel branches. SimPy, a release and the current code take turns, the latter two on
WebAssembly. Each result is the best of several runs, since background load can only slow a run down.
"""

import random
import time
from itertools import count
from pathlib import Path

import simpy

from tests.bench import _architecture_worker, _release
from tests.bench._architecture_worker import CORES, INSTANCES, RATE_PER_S, TREE, WORK_S

CALLS_PER_S, TIMES_SIMPY = 600_000, 25
"""Targets: throughput on the reference CPU (where the SimPy baseline does 30,000 requests/s), and speedup over SimPy."""
ROUNDS, SIMPY_S, DISTVIZ_S = 3, 0.2, 10
WORKER = Path(_architecture_worker.__file__)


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
    """Print the three throughputs and whether the target is met."""
    with _release.unpacked(_release.LATEST) as released:
        if released is None:
            return
        with _release.converse(released, WORKER) as old, _release.converse(_release.CURRENT, WORKER) as new:
            old(1)  # compiles the kernel or loads it from the cache
            new(1)
            rounds = [(run_simpy(SIMPY_S), old(DISTVIZ_S), new(DISTVIZ_S)) for _ in range(ROUNDS)]
    assert all(before[1:] == after[1:] for _simpy, before, after in rounds), "the results differ from those of the release"
    best = [max((calls / spent_s, mean_s) for spent_s, calls, mean_s, *_digest in runs) for runs in zip(*rounds, strict=True)]
    for name, (speed, mean_s) in zip(("SimPy", _release.LATEST[:7], "distviz"), best, strict=True):
        print(f"{name:8} {speed:10,.0f} calls per CPU-second, {speed / best[0][0]:4.1f} x SimPy   mean latency {mean_s * 1000:.2f} ms")
    verdict = "met" if best[-1][0] >= TIMES_SIMPY * best[0][0] else "MISSED"
    print(f"target: {TIMES_SIMPY} x SimPy ({verdict}); on the reference CPU: {CALLS_PER_S:,} calls per CPU-second")
