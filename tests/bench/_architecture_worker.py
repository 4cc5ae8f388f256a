"""Runs the diagram of architecture.py on request, in a process of either the current code or a release.

It reads lines with a duration in seconds, and prints the result of `run_distviz` for each.
"""

import json
import sys
import time

from simulator.engine.clock import S
from simulator.engine.simulation import plan, record
from simulator.systems.architecture.facts import ARCHITECTURE

RATE_PER_S, WORK_S, CORES = 12_000.0, 0.001, 10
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


def run_distviz(seconds: float) -> tuple[float, int, float, str]:
    """(CPU-seconds, calls, mean latency in s, digest), from the first event to the last table."""
    run_plan = plan(round(seconds * S))
    run = ARCHITECTURE.build(ARCHITECTURE.config.model_validate_json(json.dumps(diagram())), 1, run_plan, {}, {})
    began = time.process_time()
    for _segment in record(run, [], run_plan):
        pass
    took = time.process_time() - began
    return took, int(run.state.nodes["responses"].sum()), run.summary()["latency_ms"]["mean"] / 1000, run.trace.digest()


if __name__ == "__main__":
    for line in sys.stdin:
        print(json.dumps(run_distviz(*json.loads(line))), flush=True)
