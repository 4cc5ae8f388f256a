"""Stress tests from the POST to the verdict, beside the time that SimPy needs for as many requests.

The server is new and has an empty kernel cache. The results come over the WebSocket, as a page gets them.
`python -m tests.bench.stress OPTION` runs one part:
  --overhead    the CPU time of the sample in all of the server's processes, over that in one warm process
  --fairness    how much two huge tests of one visitor slow a small one of another
  --strategies  the CPU time of each strategy's row
"""

import json
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import fmean, median
from typing import NamedTuple

import psutil

import distviz
from simulator.python_api.cores import usable_cores
from simulator.python_api.remote_client import Client
from simulator.python_api.remote_recordings import upload_recordings
from simulator.python_api.scenarios import find_recordings, load_scenario, variable
from simulator.scenarios.document import parse
from simulator.studies.stress.balancer.pool import describe_pool
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP
from tests.bench import _release, _stress_worker
from tests.bench._meter import REFERENCE_PER_S, Yardstick, family_cpu_s
from tests.bench._stress_worker import EXAMPLE
from tests.stack import COMPILE_S, Stack, Visitor, wait_until
from tests.studies.computing import perform, plan_study
from tests.study_socket import follow_study

SMALL = {"servers": 10, "rate_per_s": 140, "service_ms": 50}
LARGE = {"servers": 100, "rate_per_s": 10_000, "service_ms": 7}
HUGE = {"servers": 1000, "rate_per_s": 14_000, "service_ms": 50}
DIAGRAM = Path(__file__).with_name("_web_shop.json")
"""The template "Web shop", which only the browser can build."""
FIRST_SEEDS = (101, 201, 301, 401)
OVERHEAD_SEEDS = range(101, 801, 100)


class Case(NamedTuple):
    """body: of the POST. first_s, target_s: the targets for the first cell and for the verdict."""

    title: str
    body: Mapping[str, object]
    target_s: float
    first_s: float | None = None


class Measured(NamedTuple):
    """job: the finished stress test. The CPU time is that of all of the server's processes."""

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
    """Print two lines for each case, then the overhead and the fairness."""
    yardstick = Yardstick()
    with _serve(has_empty_cache=True) as stack:
        visitor = Visitor(stack)
        for case in list_cases():
            _print_case(case, _measure(visitor, case.body), yardstick.speed())
    measure_overhead()
    measure_fairness()


def measure_overhead() -> None:
    """The server and the warm processes take turns, with the same seeds. The first turn warms them up.

    The same work takes more CPU time while other cores are busy, because they share caches or a physical core. So the target is
    checked against warm processes that keep as many cores busy as the server does. Each computes the whole table, and their mean counts.
    """
    with _serve() as stack, ExitStack() as started, ThreadPoolExecutor() as threads:
        visitor = Visitor(stack)
        document, turns = _upload_sample(visitor), []
        _measure(visitor, {"document": document})  # the worker has all its processes afterwards
        cores, script = min(len(stack.pool()), usable_cores()), Path(_stress_worker.__file__)
        alone, *warm = (started.enter_context(_release.converse(_release.CURRENT, script)) for _process in range(1 + cores))
        for first_seed in OVERHEAD_SEEDS:
            served = _measure(visitor, {"document": document, "first_seed": first_seed})
            computing = [threads.submit(process, "table", first_seed) for process in warm]
            beside_s = fmean(future.result()[0] for future in computing)
            alone_s, _shares = alone("table", first_seed)
            turns.append((served.cpu_s, served.first_s, served.elapsed_s, beside_s, alone_s))
    served_s, first_s, elapsed_s, beside_s, alone_s = map(median, zip(*turns[1:], strict=True))
    print(f"The sample through the server: {served_s:.2f} CPU-s; first cells after {first_s:.1f} s, verdict after {elapsed_s:.1f} s")
    print(f"  a warm process with {cores} cores busy: {beside_s:.2f} CPU-s; {served_s / beside_s:.2f} times (target: 1.25)")
    print(f"  a warm process alone: {alone_s:.2f} CPU-s; {served_s / alone_s:.2f} times", flush=True)


def measure_fairness() -> None:
    """The small test runs alone and beside the huge ones in turns. The first turn warms the workers up."""
    with _serve() as stack:
        modest, greedy, turns = Visitor(stack), Visitor(stack), []
        for first_seed in FIRST_SEEDS:
            small = {"pool": SMALL, "first_seed": first_seed}
            alone_s = _measure(modest, small).elapsed_s
            with _keep_busy(greedy):
                turns.append((_measure(modest, small).elapsed_s, alone_s))
    beside_s, alone_s = map(median, zip(*turns[1:], strict=True))
    times = f"{beside_s:.1f} s, against {alone_s:.1f} s alone"
    print(f"10 servers beside another visitor's two tests of 1,000: {times}: {beside_s / alone_s:.1f} times (target: 3)", flush=True)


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


@contextmanager
def _serve(has_empty_cache: bool = False) -> Iterator[Stack]:
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        cache = {"XDG_CACHE_HOME": f"{folder}/kernels"} if has_empty_cache else {}
        stack = Stack(Path(folder, "var"), NUMBA_CACHE_DIR=f"{folder}/numba", DISTVIZ_LEASE_S="20", **cache)
        try:
            wait_until(stack.start().pool, COMPILE_S, "the worker")
            yield stack
        finally:
            stack.stop()


def _upload_sample(visitor: Visitor) -> dict[str, object]:
    """The scenario of the sample, whose recording the visitor now has."""
    proxy = distviz.read_proxy_config(f"{EXAMPLE}nginx.conf")
    scenario = variable(load_scenario(distviz.read_log(f"{EXAMPLE}access.log.gz", proxy_config=proxy)))
    document = parse(scenario.to_dict())
    with Client(visitor.stack.url, None) as client:
        client._session.cookies.update(visitor.cookies)
        upload_recordings(client, document, find_recordings(scenario, document))
    return document.document()


@contextmanager
def _keep_busy(visitor: Visitor) -> Iterator[None]:
    """During the block, as many huge tests as a visitor may have are computing their cells."""
    keys = [visitor.post("/api/stress-tests/", {"pool": HUGE})["id"] for _test in range(2)]
    wait_until(lambda: all(visitor.json(f"/api/studies/{key}/")["done"] > 1 for key in keys), COMPILE_S, "a cell of each", every_s=0.5)
    yield
    for key in keys:
        assert visitor.post(f"/api/experiments/{key}/cancel/", {})["state"] == "cancelled", "a huge test ended before the small one"


def _measure(visitor: Visitor, body: Mapping[str, object]) -> Measured:
    server = psutil.Process(visitor.stack.process.pid)
    used_s, began, first_s = family_cpu_s(server), time.monotonic(), None
    started = visitor.post("/api/stress-tests/", body)
    for job in follow_study(visitor, started["id"]):
        if first_s is None and any(cell["values"] for row in job["stress"]["rows"] for cell in row["cells"]):
            first_s = time.monotonic() - began
    assert job["state"] == "done" and job["stress"]["report"], job["error"]
    elapsed_s = time.monotonic() - began
    return Measured(started | job, first_s or elapsed_s, elapsed_s, family_cpu_s(server) - used_s)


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
    parts = {"--overhead": measure_overhead, "--fairness": measure_fairness, "--strategies": profile_strategies}
    parts[sys.argv[1]]() if sys.argv[1:] else main()
