"""Measures an application: its highest throughput, its traces at two loads, and its latency around the highest load."""

import asyncio
import os
import tempfile
import time
from pathlib import Path

from tests.validation.applications import load, site, store
from tests.validation.applications.definitions import Application
from tests.validation.applications.receiver import json_lines, receiving
from tests.validation.rig.programs import RigError, port_blocks
from tests.validation.services.rig.run import LATE_MS
from tests.validation.services.rig.traces import packed

WARM_UP_S, SATURATION_S, EXPORT_S = 8, 6, 6
LOADS = (0.6, 0.7, 0.8, 0.9, 1.0)
"""As shares of the highest throughput."""
ROUNDS, RUN_S = 3, 20


def measure(application: Application, output: Path = store.FOLDER, rounds: int = ROUNDS) -> None:
    site.install()
    cores = os.sched_getaffinity(0)
    with tempfile.TemporaryDirectory(prefix="distviz-application-") as folder:
        running = site.Site(application.name, Path(folder), next(port_blocks(3)))
        os.sched_setaffinity(0, {running.first_core})
        try:
            with receiving(running.receiver_port) as exports:
                application.start(running)
                _measure_running(application, running.port, exports, output, rounds)
        finally:
            running.stop()
            os.sched_setaffinity(0, cores)


def _measure_running(application: Application, port: int, exports: list[bytes], output: Path, rounds: int) -> None:
    """The traces are recorded after the first round, so that a drift of the machine's speed affects both sides alike."""
    asyncio.run(load.saturate(port, application.paths, WARM_UP_S))
    highest_per_s = asyncio.run(load.saturate(port, application.paths, SATURATION_S))
    if not highest_per_s:
        raise RigError(f"{application.name} served no request.")
    print(f"{application.name} serves up to {highest_per_s:.0f} requests/s.", flush=True)
    measured = []
    for number in range(rounds):
        measured.append([_run(application, port, share * highest_per_s, RUN_S, number) for share in LOADS])
        if number == 0:
            _record_traces(application, port, highest_per_s, exports, output)
    store.save_rounds(application.name, measured, output)


def _record_traces(application: Application, port: int, highest_per_s: float, exports: list[bytes], output: Path) -> None:
    for name, share in store.TRACED_LOADS.items():
        time.sleep(EXPORT_S)
        exports.clear()
        from_ns = time.time_ns()
        _run(application, port, share * highest_per_s, application.traced_s, 0)
        until_ns = time.time_ns()
        time.sleep(EXPORT_S)
        store.traces_file(application.name, name, output).write_bytes(packed(json_lines(exports, from_ns, until_ns)))


def _run(application: Application, port: int, rate_per_s: float, seconds: int, number: int) -> store.Run:
    """A run in which the generator was late is repeated once."""
    for _attempt in range(2):
        run = asyncio.run(load.offer(port, application.paths, round(rate_per_s, 1), seconds, f"{rate_per_s} {number}"))
        latencies = sorted(run.latencies_ms)
        p50, p99 = latencies[len(latencies) // 2], latencies[len(latencies) * 99 // 100]
        print(f"{run.rate_per_s} requests/s: p50 {p50} ms, p99 {p99} ms; the generator was {run.late_p99_ms} ms late at p99", flush=True)
        if run.late_p99_ms <= LATE_MS:
            return run
    raise RigError("The load generator was late. Is the machine idle?")
