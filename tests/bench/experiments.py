"""End-to-end experiment time: 1,000 configurations of 100,000 requests each (10^8), compared with the kernel alone.

A cell is ten seeds of ten thousand requests each (on average over the loads) that are sent after the warm-up. Polls as a page
does, once a second, with ?since=.
"""

import json
import os
import tempfile
import time
from pathlib import Path

from simulator.engine.clock import S
from simulator.engine.simulation import plan
from simulator.systems.load_balancer import build
from simulator.systems.load_balancer.config import Config
from tests.stack import Stack, Visitor, wait_until

RATES = 200
LOADS = (400, 800)
WARM_UP = 0.023
"""The share of a replication that the pilots leave out here, on average."""
SEEDS = 10
REQUESTS = 10_000
SERVERS = 10
STRATEGIES = ("random", "round_robin", "power_of_two", "least_connections", "peak_ewma")
LIMIT_S = 600

DOCUMENT = {"format": "distviz-scenario/1", "system": "load_balancer", "title": "Bench", "duration_s": round(REQUESTS / (sum(LOADS) / 2) / (1 - WARM_UP), 3),
            "config": {"arrivals": {"law": "poisson", "rate_per_s": 800}, "servers": [{"count": SERVERS}]}}


def main() -> dict:
    """Run the bench; its numbers, which it also prints."""
    found = {}
    for workers in (1, 2):
        with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
            stack = Stack(Path(folder) / "var", DISTVIZ_WORKERS=str(workers))
            try:
                found[workers] = _measured(stack.start(), workers, RATES)
            finally:
                stack.stop()
    return {"seconds": found[2]}


def _measured(stack: Stack, workers: int, rates: int) -> float:
    """Seconds from the POST to the whole table."""
    wait_until(lambda: stack.pids()["worker"] and len(stack.pool()) == workers + 1, 400, "the pool")
    visitor = Visitor(stack)
    _table(visitor, 4)  # the workers have compiled what they need
    began, used_s = time.monotonic(), _cpu_s([*stack.pool(), *stack.jobs()])
    said, size = _table(visitor, rates)
    spent_s, used_s = time.monotonic() - began, _cpu_s([*stack.pool(), *stack.jobs()]) - used_s
    cells = len(said["cells"])
    needed_s = _kernel_s(said["requests"])
    print(f"{workers + 1} job processes: {cells:,} configurations, {said['done']:,} replications, "
          f"{said['requests']:,} requests in {spent_s:.1f} s ({said['requests'] / spent_s:,.0f} requests/s), {size / 1e6:.1f} MB of JSON")
    print(f"CPU time: {used_s / needed_s:.1f} x the {needed_s:.1f} CPU-seconds that the kernel alone needs for the same number of requests")
    return spent_s


def _cpu_s(pids: list[int]) -> float:
    """CPU-seconds that these processes have used so far: other programs hardly change that."""
    ticks = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13] for pid in pids]
    return sum(int(one) for pair in ticks for one in pair) / os.sysconf("SC_CLK_TCK")


def _kernel_s(requests: int) -> float:
    """CPU-seconds of the kernel alone for so many requests, spread over the strategies and at the mean load."""
    spent, sent = 0.0, 0
    for name in STRATEGIES:
        options = DOCUMENT["config"] | {"strategy": {"name": name}, "arrivals": {"law": "poisson", "rate_per_s": sum(LOADS) / 2}}
        run = build(Config.model_validate(options), 1, plan(1000 * S), {}, {}, False)
        began = time.process_time()
        run.kernel(1000 * S)
        spent, sent = spent + time.process_time() - began, sent + int(run.cells["next_k"])
    return spent / sent * requests


def _table(visitor: Visitor, rates: int) -> tuple[dict, int]:
    """(the whole Experiment, how much was sent for it), polled as a page polls."""
    loads = [LOADS[0] + (LOADS[1] - LOADS[0]) * step / rates for step in range(rates)]
    axes = [{"path": "strategy", "values": [{"name": name} for name in STRATEGIES]}, {"path": "arrivals.rate_per_s", "values": loads}]
    said = visitor.post("/api/experiments/", {"document": DOCUMENT, "axes": axes, "seeds": SEEDS})
    cells, size, until = {}, 0, time.monotonic() + LIMIT_S
    while time.monotonic() < until:
        for cell in said["cells"]:
            cells[cell["number"]] = cell
        size += len(json.dumps(said))
        if said["state"] not in ("queued", "running"):
            assert said["state"] == "done" and said["answer"] and all(cell["done"] == SEEDS for cell in cells.values()), said["error"]
            return said | {"cells": [cells[number] for number in sorted(cells)]}, size
        time.sleep(1.0 if rates > 4 else 0.2)
        said = visitor.json(f"/api/experiments/{said['id']}/?since={said['stamp']}")
    raise AssertionError(f"the experiment did not finish within {LIMIT_S} s")
