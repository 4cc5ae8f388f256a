"""Stress tests from the POST to the verdict, beside the time that SimPy needs for as many requests.

The server is new and has an empty kernel cache. After the first cells it is polled once a second.
`python -m tests.bench.stress --strategies` instead lists the CPU time of each strategy's row.
"""

import json
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from simulator.scenarios.document import parse
from simulator.studies.stress.balancer.pool import describe_pool
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP
from tests.bench._meter import REFERENCE_PER_S, Yardstick, cpu_s
from tests.stack import COMPILE_S, Stack, Visitor, wait_until
from tests.studies.computing import perform, plan_study

SMALL = {"servers": 10, "rate_per_s": 140, "service_ms": 50}
LARGE = {"servers": 100, "rate_per_s": 10_000, "service_ms": 7}
DIAGRAM = Path(__file__).with_name("_web_shop.json")
"""The template "Web shop", which only the browser can build."""
FIRST_POLL_S, POLL_S, LIMIT_S = 0.25, 1.0, 1200


class Case(NamedTuple):
    """body: of the POST. first_s, target_s: the targets for the first cell and for the verdict."""

    title: str
    body: Mapping[str, object]
    target_s: float
    first_s: float | None = None


class Measured(NamedTuple):
    """job: the finished stress test. The CPU time is that of the server and of this client."""

    job: dict
    first_s: float
    elapsed_s: float
    cpu_s: float


def list_cases() -> list[Case]:
    """Each has other seeds, so that none reuses the results of another."""
    return [
        Case("10 servers, fresh installation", {"pool": SMALL}, 15),
        Case("10 servers", {"pool": SMALL, "first_seed": 101}, 6, first_s=2),
        Case("10 servers, all strategies", {"pool": SMALL, "first_seed": 201, "all_strategies": True}, 25),
        Case("A template diagram", {"document": json.loads(DIAGRAM.read_bytes())}, 20),
        Case("100 servers, 10,000 requests/s", {"pool": LARGE}, 60),
    ]


def main() -> None:
    """Print two lines for each case."""
    yardstick = Yardstick()
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        stack = Stack(Path(folder, "var"), XDG_CACHE_HOME=f"{folder}/kernels", NUMBA_CACHE_DIR=f"{folder}/numba")
        try:
            stack.start()
            wait_until(stack.pool, COMPILE_S, "the worker")
            visitor = Visitor(stack)
            for case in list_cases():
                _print_case(case, _measure(visitor, case), yardstick.speed())
        finally:
            stack.stop()


def profile_strategies() -> None:
    """Print the CPU time of each row, slowest first. The tasks run in this process."""
    document = parse(describe_pool(SMALL))
    study, spent_s = plan_study(StressStudy, document, {"all_strategies": True}), Counter[str]()
    setup, rows = perform(study, SETUP), study.plan["details"]["rows"]
    for task in study.list_tasks({SETUP: setup}).tasks:
        began = time.process_time()
        perform(study, task, setup)
        spent_s[rows[task.row]["kind"]] += time.process_time() - began
    for name, seconds in spent_s.most_common():
        print(f"{name:<36}{seconds:6.2f} CPU-s")
    print(f"{'all':<36}{spent_s.total():6.2f} CPU-s; SimPy: {study.plan['requests'] / (Yardstick().speed() * REFERENCE_PER_S):,.0f}")


def _measure(visitor: Visitor, case: Case) -> Measured:
    used_s, began, first_s = cpu_s(), time.monotonic(), None
    job = visitor.post("/api/stress-tests/", case.body)
    while job["state"] in ("queued", "running"):
        assert time.monotonic() - began < LIMIT_S, f"{case.title} did not finish within {LIMIT_S} s"
        time.sleep(FIRST_POLL_S if first_s is None else POLL_S)
        job = visitor.json(f"/api/stress-tests/{job['id']}/")
        if first_s is None and any(cell["values"] for row in job["stress"]["rows"] for cell in row["cells"]):
            first_s = time.monotonic() - began
    assert job["state"] == "done" and job["stress"]["report"], job["error"]
    elapsed_s = time.monotonic() - began
    return Measured(job, first_s or elapsed_s, elapsed_s, cpu_s() - used_s)


def _print_case(case: Case, measured: Measured, speed: float) -> None:
    """speed: of this host, relative to the reference machine."""
    table = measured.job["stress"]
    requests = round(plan_study(StressStudy, parse(measured.job["document"]), table["request"]).plan["requests"])
    size = f"{len(table['rows'])} rows, {len(table['tests'])} tests, {table['seeds']} seeds, faults of {table['fault_s']:g} s"
    first = f"first cells after {measured.first_s * speed:.1f} s" + (f" (target: {case.first_s})" if case.first_s else "")
    print(f"{case.title} ({size}): {first}, verdict after {measured.elapsed_s * speed:.1f} s (target: {case.target_s}), scaled")
    simpy_s = requests / (speed * REFERENCE_PER_S)
    peer = f"SimPy's documented pattern needs {simpy_s:,.0f}, or {simpy_s / measured.cpu_s:.0f} times as much"
    print(f"  unscaled: {measured.elapsed_s:.1f} s, and {measured.cpu_s:.1f} CPU-s for {requests:,} planned requests; {peer}", flush=True)


if __name__ == "__main__":
    profile_strategies() if "--strategies" in sys.argv[1:] else main()
